package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/hashicorp/hcl/v2/hclwrite"
	"github.com/zclconf/go-cty/cty"
)

// A lockFile is the dependency lock file of a configuration.
type lockFile struct {
	path    string
	content *hclwrite.File
}

// readLock reads a lock file. A missing file counts as an empty one.
func readLock(path string) (lockFile, error) {
	text, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return lockFile{}, err
	}
	content, problems := hclwrite.ParseConfig(text, path, hcl.InitialPos)
	if problems.HasErrors() {
		return lockFile{}, fmt.Errorf("repair or delete the lock file: %w", problems)
	}
	return lockFile{path, content}, nil
}

// pin selects a version of the provider, and replaces its hashes. The command terraform providers lock
// would keep the former ones, so terraform init would accept an older build that it has already installed.
func (l lockFile) pin(version string, hashes []string) {
	body := l.content.Body()
	block := body.FirstMatchingBlock("provider", []string{address})
	if block == nil {
		if len(body.Blocks()) > 0 {
			body.AppendNewline()
		}
		block = body.AppendNewBlock("provider", []string{address})
	}
	block.Body().SetAttributeValue("version", cty.StringVal(version))
	block.Body().SetAttributeRaw("hashes", listOf(hashes))
}

// listOf returns a sorted list with a line for each item, as Terraform writes it.
func listOf(items []string) hclwrite.Tokens {
	newline := &hclwrite.Token{Type: hclsyntax.TokenNewline, Bytes: []byte("\n")}
	list := hclwrite.Tokens{{Type: hclsyntax.TokenOBrack, Bytes: []byte("[")}, newline}
	for _, item := range slices.Sorted(slices.Values(items)) {
		list = append(list, hclwrite.TokensForValue(cty.StringVal(item))...)
		list = append(list, &hclwrite.Token{Type: hclsyntax.TokenComma, Bytes: []byte(",")}, newline)
	}
	return append(list, &hclwrite.Token{Type: hclsyntax.TokenCBrack, Bytes: []byte("]")})
}

func (l lockFile) write() error { return os.WriteFile(l.path, l.content.Bytes(), 0o644) }
