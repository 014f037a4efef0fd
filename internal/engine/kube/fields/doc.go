// Package fields works on the fields of objects as the state keeps them. It masks secrets, elides
// large values, fills both in from live objects, and names the fields that differ.
package fields
