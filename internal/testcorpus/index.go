package testcorpus

import (
	"embed"
	"io/fs"
)

//go:embed testdata
var testdata embed.FS

// Index is the JSON list of the entries of the corpus, with their sources and builds.
//
//go:embed testdata/corpus/index.json
var Index []byte

// OwnFiles returns the parts of the folders corpus and corpus-expected that were written for this project.
func OwnFiles() (fs.FS, error) { return fs.Sub(testdata, "testdata") }
