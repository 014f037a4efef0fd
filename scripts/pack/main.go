// Command pack is the second half of scripts/bundle. It packs builds of the provider into
// terraform.d/plugins of a configuration, and enters them in the lock file.
//
//	pack BUILDS VERSION CONFIGURATION
//
// BUILDS has a folder for each platform, such as linux_amd64, with the program in it.
package main

import (
	"archive/zip"
	"bytes"
	"fmt"
	"os"
	"path/filepath"

	"golang.org/x/mod/sumdb/dirhash"
)

const address = "registry.terraform.io/kubewave/component"

func main() {
	if len(os.Args) != 4 {
		fmt.Fprintln(os.Stderr, "usage: pack BUILDS VERSION CONFIGURATION")
		os.Exit(2)
	}
	if err := pack(os.Args[1], os.Args[2], os.Args[3]); err != nil {
		fmt.Fprintln(os.Stderr, "pack:", err)
		os.Exit(1)
	}
}

func pack(builds, version, configuration string) error {
	lock, err := readLock(filepath.Join(configuration, ".terraform.lock.hcl"))
	if err != nil {
		return err
	}
	platforms, err := os.ReadDir(builds)
	if err != nil {
		return err
	}
	mirror := filepath.Join(configuration, "terraform.d", "plugins", filepath.FromSlash(address))
	if err := os.MkdirAll(mirror, 0o755); err != nil {
		return err
	}
	var hashes []string
	for _, platform := range platforms {
		archive := filepath.Join(mirror, fmt.Sprintf("terraform-provider-component_%s_%s.zip", version, platform.Name()))
		if err := writeArchive(archive, filepath.Join(builds, platform.Name())); err != nil {
			return err
		}
		hash, err := dirhash.HashZip(archive, dirhash.Hash1)
		if err != nil {
			return err
		}
		hashes = append(hashes, hash)
	}
	lock.pin(version, hashes)
	return lock.write()
}

// writeArchive packs the programs of a folder. The archive marks them as executable, which a file on
// Windows cannot do. It has no times, so git sees no change if the build is the same.
func writeArchive(path, folder string) error {
	programs, err := os.ReadDir(folder)
	if err != nil {
		return err
	}
	var packed bytes.Buffer
	archive := zip.NewWriter(&packed)
	for _, program := range programs {
		content, err := os.ReadFile(filepath.Join(folder, program.Name()))
		if err != nil {
			return err
		}
		header := &zip.FileHeader{Name: program.Name(), Method: zip.Deflate}
		header.SetMode(0o755)
		entry, err := archive.CreateHeader(header)
		if err != nil {
			return err
		}
		if _, err := entry.Write(content); err != nil {
			return err
		}
	}
	if err := archive.Close(); err != nil {
		return err
	}
	return os.WriteFile(path, packed.Bytes(), 0o644)
}
