// Package notice finds what a plan has to say beyond the difference of the manifests. Each file has the topics of
// one subject, with their wording and the code that finds them. [Warnings] turns all notices of a topic into one
// warning. A notice never refuses a plan: only package check does.
package notice
