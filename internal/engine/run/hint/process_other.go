//go:build !linux && !darwin && !windows

package hint

// readProcess knows nothing on the systems for which there is no release.
func readProcess(int) process { return process{} }
