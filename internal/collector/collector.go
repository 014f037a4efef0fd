// Package collector tunes the garbage collector of the program that imports it, unless GOGC is set.
//
// Terraform starts several providers for each command, and most of them end after a few requests. With
// Go's defaults, each would collect three times before main begins. Go initialises this package before
// most libraries only because it imports so little.
package collector

import (
	"os"
	"runtime"
	"runtime/debug"
)

const (
	// firstPercent delays the first collection until the heap has 40 MB, ten times Go's minimum.
	firstPercent = 1000
	// laterPercent favours speed over memory, because the process is short-lived.
	laterPercent = 200
)

func init() {
	if os.Getenv("GOGC") == "" {
		tune()
	}
}

// tune delays the first collection, and switches to laterPercent after it.
func tune() {
	debug.SetGCPercent(firstPercent)
	// Nothing refers to this new value, so the first collection frees it, and thereby runs the cleanup.
	runtime.AddCleanup(new(*int), func(percent int) { debug.SetGCPercent(percent) }, laterPercent)
}
