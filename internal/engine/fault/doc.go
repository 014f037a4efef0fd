// Package fault defines the errors and warnings that users see. There is a type for each subject of
// a problem: an attribute, the source, an object, and the component as a whole. The provider turns
// them into diagnostics of Terraform.
//
// Begin with [ObjectError] and [ComponentError]. Package cluster interprets the errors of API
// servers.
//
// # Where to look
//
//   - Which line explains a failed apply later? cause.go, live/diagnosis/culprit.go.
//   - Which objects share an error, and what is an administrator asked to grant? together.go,
//     run/session/report.go, apply/grant.go.
package fault
