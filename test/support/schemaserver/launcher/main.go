// Command launcher stands in for the provider; see the package schemaserver. It imports little, so it starts quickly.
package main

import (
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"path/filepath"
	"syscall"
)

func main() {
	program, err := os.Executable()
	if err != nil {
		log.Fatal(err)
	}
	dir := filepath.Join(filepath.Dir(program), "real")

	// With TLS, the CLI sends a certificate, for which the server has no answer.
	if os.Getenv("PLUGIN_CLIENT_CERT") != "" || !noteFirstStart() {
		provider := filepath.Join(dir, filepath.Base(program))
		log.Fatal(syscall.Exec(provider, append([]string{provider}, os.Args[1:]...), os.Environ()))
	}
	if err := relay(dir); err != nil {
		log.Fatal(err)
	}
}

// noteFirstStart reports whether this is the first start in a command that begins by reading schemas.
func noteFirstStart() bool {
	return os.Mkdir(os.Getenv("COMPONENT_TEST_FIRST_START"), 0o700) == nil
}

// relay connects the CLI to the server, until the CLI closes its connection.
func relay(dir string) error {
	address, err := os.ReadFile(filepath.Join(dir, "schema-address"))
	if err != nil {
		return err
	}
	server, err := net.Dial("tcp", string(address))
	if err != nil {
		return err
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}

	// This is the handshake of go-plugin, for version 6 of Terraform's protocol.
	fmt.Printf("1|6|tcp|%s|grpc|\n", listener.Addr())
	cli, err := listener.Accept()
	if err != nil {
		return err
	}

	go func() { _, _ = io.Copy(cli, server) }()
	_, _ = io.Copy(server, cli) // The CLI can also reset the connection.
	return nil
}
