// Package trial renders a component with kinds, objects or values that do not exist yet. Such objects never become
// planned values, because Terraform's two plans do not see the same components. So a [Runner] returns only warnings,
// errors, estimates, and the decision to leave the objects unknown.
//
// A trial renders up to 8 times, because one answer can lead to the next question.
//
//   - [Runner.CheckPeers] makes up to two with the changes of other components, one for each component that is planned
//     later, and one for the estimate. Beside a component with unknown objects, it makes up to nine more. For the
//     kinds that a create asks for in vain, it usually makes one, and at most 42.
//   - [Runner.DeferAsRequested] makes one with the changes of other components, and one for the estimate.
//   - [Runner.ExplainFailure] makes up to 27 to find what a failing source lacks.
//   - [Runner.AnnounceGuess] makes up to two, to tell the others what a component with unknown objects may install.
//   - [Runner.Estimate] previews unknown values twice with placeholders, and once with their former values.
//
// # What other components install
//
// Without "depends_on", the two plans see different components. So a trial with their kinds and objects only
// decides whether the first plan leaves the objects unknown. The second plan asks only the cluster, and its
// apply keeps those answers.
package trial
