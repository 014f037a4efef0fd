// Package decide says what an apply does to an object. It makes no requests.
//
// Each object has a [Change], whose [Action] only this package can set:
//
//  1. [On] has the rules. It takes everything that they depend on, a [Situation]. The plan applies them with
//     [Change.Decide].
//  2. The plan corrects the action where it knows more than the rules, as after a dry run: [Change.KeepMatching].
//  3. The apply corrects it as the cluster changes, as in [Change.CreateAbsent] and [Change.DecideAgain].
//
// decision.go has all ways in which an action is set, each named after its reason. findings.go has what the plan
// finds out besides, which the apply only reads. hook_rights.go guesses from the roles of a chart what its hooks do.
package decide
