// Package run holds what one Terraform run knows, in the packages below it. session is the connection of a
// user, and progress the events of an apply.
//
// Terraform's protocol does not say what a request is a part of. The other packages infer that:
//
//   - replacements: An instance that was read, and then gets neither an update nor a deletion, is tainted,
//     so a create replaces it. If that is wrong, the later plan of the instance fails.
//   - replacements: A deletion that is planned after a create is that of a deposed instance, and nobody has
//     approved it. If that is wrong, the deletion keeps data that it could have deleted.
//   - moves: An object that one component loses and another one gains in the same run moves between them.
//     If the plans cannot see that in time, the second one fails and asks for depends_on.
//   - hint: Provider processes with the same parent belong to one run. Outside Linux, that is not known,
//     so one provider configuration does not see the moves of another one.
//   - hint: A create that follows the plan of a replacement in the same working directory is its first half.
//     Without the hint, the create fails because the component exists.
//   - hint: A complete component that a killed process has created is in no state. Without the hint, the
//     create fails in the same way.
//   - hint: The command line of the parent process tells a destroy. If that is missed, Terraform plans the
//     configuration first, and an error in it stops the destroy.
package run
