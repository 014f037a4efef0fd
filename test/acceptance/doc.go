// Package acceptance contains the stories that run the Terraform CLI step by step, with a build of the
// provider and the local cluster. It contains only tests. The golden texts are in testdata/golden.
package acceptance
