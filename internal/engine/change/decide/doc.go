// Package decide holds the rules for what an apply does to an object. [On] takes everything that
// the decision depends on, a [Situation], and returns an [Action]. The package makes no requests.
package decide
