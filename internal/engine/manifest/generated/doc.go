// Package generated follows the values that templates generate: passwords, certificates, ids and
// times. It finds the fields that contain them, reads them back from existing objects, and decides
// which certificates to renew.
//
// The package makes no requests. The record keeps the values.
//
// A takeover keeps fields where it cannot read values back. No search can undo "lower" or "sha256sum". The record
// stores the live text with a digest of the rendered one, so a real change still arrives. Reading values back
// comes first, because templates can then use them in new places.
//
// An apply stores generated values in the record before it writes the first object that contains them. Until a
// value exists, its objects are unknown in the plan.
package generated
