package source

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"os"
	"strings"

	"github.com/go-git/go-git/v5/plumbing/protocol/packp"
	"github.com/skeema/knownhosts"
	"golang.org/x/crypto/ssh"
)

const sshScheme = "ssh"

// sshURL parses "ssh://git@host/path" and "git@host:path", and reports whether the address has one of these forms.
// In the second, the path is relative to the home directory of the user, and has no leading slash.
func sshURL(address string) (*url.URL, bool) {
	if parsed, err := url.Parse(address); err == nil {
		return parsed, parsed.Scheme == sshScheme && parsed.Host != ""
	}

	// url.Parse refuses the second form, because of its colon.
	user, rest, _ := strings.Cut(address, "@")
	host, path, ok := strings.Cut(rest, ":")
	isShortForm := ok && !strings.Contains(address, "://")
	return &url.URL{Scheme: sshScheme, User: url.User(user), Host: host, Path: path}, isShortForm
}

// gitOverSSH runs git-upload-pack on the server.
type gitOverSSH struct {
	client         *ssh.Client
	release        func() bool
	stdin          io.WriteCloser
	stdout, stderr io.Reader
}

// dial connects to an SSH server, whose host key must be known.
func (r Registry) dial(ctx context.Context, at *url.URL) (gitServer, error) {
	port := at.Port()
	if port == "" {
		port = "22"
	}
	address := net.JoinHostPort(at.Hostname(), port)
	config, err := r.sshConfig(at, address)
	if err != nil {
		return nil, err
	}

	connection, err := new(net.Dialer).DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	// The package ssh does not support contexts, so closing the connection is the only way to interrupt it.
	release := context.AfterFunc(ctx, func() { _ = connection.Close() })
	accepted, channels, requests, err := ssh.NewClientConn(connection, address, config)
	if err != nil {
		release()
		_ = connection.Close()
		return nil, explainHandshake(address, err)
	}

	server := &gitOverSSH{client: ssh.NewClient(accepted, channels, requests), release: release}
	if err := server.start(at.Path); err != nil {
		server.close()
		return nil, fmt.Errorf("running git on the server: %w", err)
	}
	return server, nil
}

// start runs git-upload-pack for a repository, and connects to its input and output.
func (s *gitOverSSH) start(path string) error {
	session, err := s.client.NewSession()
	if err != nil {
		return err
	}
	s.stdin, err = session.StdinPipe()
	if err != nil {
		return err
	}
	s.stdout, err = session.StdoutPipe()
	if err != nil {
		return err
	}
	s.stderr, err = session.StderrPipe()
	if err != nil {
		return err
	}

	// The server passes the command to a shell, so the path is quoted.
	return session.Start(uploadPack + " '" + strings.ReplaceAll(path, "'", `'\''`) + "'")
}

func (s *gitOverSSH) refs(context.Context) (*packp.AdvRefs, error) {
	refs, err := readRefs(s.stdout)
	if errors.Is(err, packp.ErrEmptyInput) {
		// The command has ended without output. Its standard error says why, for example that the repository does
		// not exist.
		text, _ := io.ReadAll(io.LimitReader(s.stderr, 1<<10))
		return nil, fmt.Errorf("the server closed the connection: %s", strings.Join(strings.Fields(string(text)), " "))
	}
	return refs, err
}

func (s *gitOverSSH) ask(_ context.Context, request *packp.UploadPackRequest) (io.ReadCloser, error) {
	text, err := encodeRequest(request)
	if err == nil {
		_, err = text.WriteTo(s.stdin)
	}
	return io.NopCloser(s.stdout), err
}

func (s *gitOverSSH) close() {
	s.release()
	_ = s.client.Close()
}

// sshConfig returns the user, the key and the expected host keys. It uses neither an agent nor
// files of the user.
func (r Registry) sshConfig(at *url.URL, address string) (*ssh.ClientConfig, error) {
	var missing []string
	required := []struct{ name, value string }{
		{"ssh_private_key", r.SSHPrivateKey},
		{"ssh_known_hosts", r.SSHKnownHosts},
	}
	for _, needed := range required {
		if needed.value == "" {
			missing = append(missing, needed.name)
		}
	}
	if len(missing) > 0 {
		return nil, fmt.Errorf("set %s in a registry block of the provider with the url ssh://%s",
			strings.Join(missing, " and "), at.Host)
	}

	key, err := r.sshKey()
	if err != nil {
		return nil, err
	}
	known, err := r.knownHosts()
	if err != nil {
		return nil, err
	}

	user := at.User.Username()
	if user == "" {
		user = "git"
	}
	return &ssh.ClientConfig{
		User:              user,
		Auth:              []ssh.AuthMethod{ssh.PublicKeys(key)},
		HostKeyCallback:   known.HostKeyCallback(),
		HostKeyAlgorithms: known.HostKeyAlgorithms(address),
	}, nil
}

// sshKey parses ssh_private_key, with ssh_passphrase if that is set.
func (r Registry) sshKey() (ssh.Signer, error) {
	if r.SSHPassphrase != "" {
		key, err := ssh.ParsePrivateKeyWithPassphrase([]byte(r.SSHPrivateKey), []byte(r.SSHPassphrase))
		if err != nil {
			return nil, fmt.Errorf("ssh_private_key in the registry block cannot be read with ssh_passphrase: %w", err)
		}
		return key, nil
	}

	key, err := ssh.ParsePrivateKey([]byte(r.SSHPrivateKey))
	var locked *ssh.PassphraseMissingError
	switch {
	case errors.As(err, &locked):
		return nil, errors.New("ssh_private_key in the registry block is encrypted. Set ssh_passphrase as well")
	case err != nil:
		return nil, fmt.Errorf("ssh_private_key in the registry block cannot be read: %w", err)
	}
	return key, nil
}

// knownHosts parses ssh_known_hosts. The library only reads files, so the text goes into a temporary one. That is
// safe, because host keys are public.
func (r Registry) knownHosts() (*knownhosts.HostKeyDB, error) {
	file, err := os.CreateTemp("", "known-hosts-*")
	if err != nil {
		return nil, err
	}
	defer os.Remove(file.Name())
	_, err = file.WriteString(r.SSHKnownHosts)
	if err := errors.Join(err, file.Close()); err != nil {
		return nil, err
	}

	known, err := knownhosts.NewDB(file.Name())
	if err != nil {
		// The error names the library and the temporary file, which mean nothing to the user.
		reason := strings.NewReplacer("knownhosts: ", "", file.Name()+":", "").Replace(err.Error())
		return nil, fmt.Errorf("ssh_known_hosts in the registry block cannot be read: %s", strings.TrimSpace(reason))
	}
	return known, nil
}

// explainHandshake explains why a handshake has failed.
func explainHandshake(address string, err error) error {
	switch {
	case knownhosts.IsHostUnknown(err):
		return fmt.Errorf("ssh_known_hosts in the registry block contains no key for %s", address)
	case knownhosts.IsHostKeyChanged(err):
		return fmt.Errorf("the host key of %s does not match ssh_known_hosts. Either the server has a new key, or the connection is "+
			"being intercepted", address)
	case strings.Contains(err.Error(), "unable to authenticate"):
		return errors.New("the server does not accept ssh_private_key from the registry block")
	}
	return err
}
