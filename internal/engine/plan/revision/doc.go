// Package revision chooses the objects that a plan shows. Begin with [Previewer.Current].
//
// A revision is always rendered as it was the first time, as an installation or as an upgrade. Otherwise, a chart
// that prints its revision or asks for "IsInstall" would have changes in the next plan.
//
// Each of these functions calls the next one, and may call it again:
//
//   - [Previewer.Current]: once, if a create asks for custom kinds, and discovery has changed.
//   - [Previewer.Preview]: once, if templates fail, and the cluster's kinds have changed.
//   - [Previewer.AsIs]: once if a takeover finds objects under other keys, once for the former version of
//     Kubernetes, and once for the next revision.
//   - withExports: once for each exported value that turns out to be unknown.
//   - [Previewer.Build]: once, if templates omit one of their own CRDs because its kind exists.
package revision
