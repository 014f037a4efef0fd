// Package diff compares two states of an object, and decides which values may be printed. The
// details of a plan, its warnings and the report all use it, and only differ in their layout.
//
// Values are what encoding/json decodes. [Privacy.Cover] marks the secret ones. [Compare] hides both
// sides of a field if one of them is secret.
//
// compare.go decides which fields differ, and privacy.go which of their values are printed.
// free_fields.go says which values follow the rule for words, free_text.go covers them, and gaps.go words their lines.
package diff
