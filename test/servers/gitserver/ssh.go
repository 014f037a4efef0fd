package gitserver

import (
	"bytes"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/pem"
	"errors"
	"io"
	"net"
	"os/exec"
	"regexp"
	"testing"

	"golang.org/x/crypto/ssh"
	"golang.org/x/crypto/ssh/knownhosts"
)

// Key is a new private key, encrypted when there is a passphrase.
func Key(t testing.TB, passphrase string) (private string, public ssh.PublicKey) {
	t.Helper()
	_, key, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	signer, err := ssh.NewSignerFromKey(key)
	if err != nil {
		t.Fatal(err)
	}
	block, err := ssh.MarshalPrivateKey(key, "")
	if passphrase != "" {
		block, err = ssh.MarshalPrivateKeyWithPassphrase(key, "", []byte(passphrase))
	}
	if err != nil {
		t.Fatal(err)
	}
	return string(pem.EncodeToMemory(block)), signer.PublicKey()
}

// SSH serves the repositories to who has the key, at an address host:port. known is the line of a
// file known_hosts for it.
func (s *Server) SSH(allowed ssh.PublicKey) (address, known string) {
	s.t.Helper()
	private, public := Key(s.t, "")
	host, err := ssh.ParsePrivateKey([]byte(private))
	if err != nil {
		s.t.Fatal(err)
	}
	config := &ssh.ServerConfig{PublicKeyCallback: func(_ ssh.ConnMetadata, key ssh.PublicKey) (*ssh.Permissions, error) {
		if !bytes.Equal(key.Marshal(), allowed.Marshal()) {
			return nil, errors.New("another key")
		}
		return nil, nil
	}}
	config.AddHostKey(host)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { _ = listener.Close() })
	go func() {
		for {
			connection, err := listener.Accept()
			if err != nil {
				return
			}
			go s.connection(connection, config)
		}
	}()
	address = listener.Addr().String()
	return address, knownhosts.Line([]string{address}, public)
}

func (s *Server) connection(connection net.Conn, config *ssh.ServerConfig) {
	defer connection.Close()
	_, channels, requests, err := ssh.NewServerConn(connection, config)
	if err != nil {
		return
	}
	go ssh.DiscardRequests(requests)
	for asked := range channels {
		channel, requests, err := asked.Accept()
		if err != nil {
			return
		}
		go s.session(channel, requests)
	}
}

var uploadPack = regexp.MustCompile(`^git-upload-pack '/?([^']*)'$`)

// session runs the one program that there is.
func (s *Server) session(channel ssh.Channel, requests <-chan *ssh.Request) {
	defer channel.Close()
	for request := range requests {
		var payload struct{ Command string }
		if request.Type != "exec" || ssh.Unmarshal(request.Payload, &payload) != nil {
			_ = request.Reply(false, nil)
			continue
		}
		command := uploadPack.FindStringSubmatch(payload.Command)
		_ = request.Reply(command != nil, nil)
		if command != nil {
			s.upload(channel, command[1])
		}
		return
	}
}

func (s *Server) upload(channel ssh.Channel, repository string) {
	git := exec.Command("git-upload-pack", repository)
	git.Dir, git.Env = s.folder, environment()
	git.Stdout, git.Stderr = channel, channel.Stderr()
	in, err := git.StdinPipe()
	if err != nil {
		return
	}
	go func() {
		// It ends when the client does.
		_, _ = io.Copy(in, channel)
		_ = in.Close()
	}()
	_ = git.Run()
	_, _ = channel.SendRequest("exit-status", false, ssh.Marshal(struct{ Status uint32 }{0}))
}
