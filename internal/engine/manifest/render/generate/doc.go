// Package generate makes the random values of templates repeatable. Templates generate
// passwords, certificates, ids and timestamps while they are rendered. This package stores the
// result of each such call under the identity of the call, and returns it when the same call
// is made in a later rendering.
//
// # How calls are intercepted
//
// Helm does not let callers replace its functions, so the templates are rewritten. At the start
// of a template, a variable gets the functions of a [Session]. Calls then use these functions.
// Arguments, pipes and the types of results do not change:
//
//	randAlphaNum 10   ->  call (call $_generated.value "randAlphaNum" SITE PLACE) 10
//	include NAME .    ->  include (call $_generated.enter SITE NAME) . | call $_generated.leave
//	tpl TEXT .        ->  tpl (call $_generated.text SITE TEXT) . | call $_generated.leave
//
// SITE says what the result is used for, such as the object and the YAML key that get it. PLACE shows the
// call to users.
//
// Messages about a rewritten template contain wrong columns. If a template fails, callers evaluate
// the original again, and report its error.
//
// # Identity
//
// The identity of a call consists of
//
//   - the file that is rendered,
//   - the templates that lead from there to the call, and where each is included,
//   - the function, with its arguments,
//   - the target of the value: the name of the object, and the key in the YAML text or the variable,
//   - the texts next to the call, as in set $data "password" (randAlphaNum 10),
//   - the items of all loops around the call: the key of a map, a plain value, or the name of an
//     item that is a map,
//   - and a number, if all of this is the same for several calls.
//
// Lines and their numbers are not part of it. So a new version of a chart can move and edit them,
// and a list can get new items in front, without giving a value to another call. A file can also
// be renamed: a value is found under another file if that does not exist any more.
//
// A file that another one includes as a whole generates the same values as the file itself. This
// is how charts compute a checksum of their Secrets.
//
// Hashes, encrypted texts and signed certificates derive from secrets. The identity of a call
// contains the identities of generated secrets. So passwords and certificates from existing objects
// are kept, even if they do not match each other. Other secrets are not part of the identity. If
// such a secret has changed, the value is generated again.
package generate
