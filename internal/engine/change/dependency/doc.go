// Package dependency holds operations back until other components allow them: an apply waits for its
// dependencies, and a deletion for its dependents. It also finds components that would wait for each other.
package dependency
