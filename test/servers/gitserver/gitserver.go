// Package gitserver serves git repositories inside a test, with git itself: over HTTP by its
// http-backend, over SSH by git-upload-pack.
package gitserver

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/cgi"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// Server has bare repositories in a folder.
type Server struct {
	t      testing.TB
	folder string
}

// New returns a server without repositories.
func New(t testing.TB) *Server { return &Server{t: t, folder: t.TempDir()} }

// environment keeps the configuration of the user and of the machine out.
func environment() []string {
	return append(os.Environ(), "GIT_CONFIG_GLOBAL=/dev/null", "GIT_CONFIG_NOSYSTEM=1", "LC_ALL=C")
}

// Command returns a command of git that ignores the configuration of the machine.
func Command(ctx context.Context, args ...string) *exec.Cmd {
	command := exec.CommandContext(ctx, "git", args...)
	command.Env = environment()
	return command
}

// Git runs a command in a repository, and returns what it prints.
func (s *Server) Git(repository, input string, args ...string) string {
	s.t.Helper()
	command := Command(s.t.Context(), args...)
	command.Dir = filepath.Join(s.folder, repository)
	command.Stdin = strings.NewReader(input)
	var problems bytes.Buffer
	command.Stderr = &problems
	out, err := command.Output()
	if err != nil {
		s.t.Fatalf("git %s: %v\n%s", strings.Join(args, " "), err, problems.String())
	}
	return strings.TrimSpace(string(out))
}

// Commit puts files on a branch, which has no others then, and returns the commit. The repository is
// made when it is missing. A content "link:TARGET" is a symbolic link, "commit:HASH" a submodule.
func (s *Server) Commit(repository, branch string, files map[string]string) string {
	s.t.Helper()
	ref := "refs/heads/" + branch
	if _, err := os.Stat(filepath.Join(s.folder, repository)); err != nil {
		s.Git("", "", "init", "--quiet", "--bare", "--initial-branch="+branch, repository)
	}
	var stream strings.Builder
	fmt.Fprintf(&stream, "commit %s\ncommitter Test <test@example.com> 0 +0000\ndata 0\n", ref)
	if s.Git(repository, "", "for-each-ref", ref) != "" {
		fmt.Fprintf(&stream, "from %s^0\ndeleteall\n", ref)
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		content := files[name]
		mode := "100644"
		if commit, ok := strings.CutPrefix(content, "commit:"); ok {
			fmt.Fprintf(&stream, "M 160000 %s %q\n", commit, name)
			continue
		}
		if target, ok := strings.CutPrefix(content, "link:"); ok {
			content = target
			mode = "120000"
		}
		fmt.Fprintf(&stream, "M %s inline %q\ndata %d\n%s\n", mode, name, len(content), content)
	}
	s.Git(repository, stream.String(), "fast-import", "--quiet", "--force")
	return s.Git(repository, "", "rev-parse", ref)
}

// Tag puts an annotated tag on a commit, in the place of another one with its name.
func (s *Server) Tag(repository, name, commit string) {
	s.t.Helper()
	s.Git(repository, "", "-c", "user.name=Test", "-c", "user.email=test@example.com", "tag", "--force", "--annotate", "--message=", name, commit)
}

// ServeHTTP gives the repositories to everybody, below their names.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	Handler(s.folder).ServeHTTP(w, r)
}

// Handler serves the repositories in a folder.
func Handler(folder string) http.Handler {
	return &cgi.Handler{
		Path:       Command(context.Background()).Path,
		Args:       []string{"http-backend"},
		Dir:        folder,
		Env:        append(environment(), "GIT_PROJECT_ROOT="+folder, "GIT_HTTP_EXPORT_ALL=1"),
		InheritEnv: []string{"PATH"},
		Stderr:     io.Discard,
	}
}

// WithPassword lets only one user through.
func WithPassword(user, password string, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if name, given, _ := r.BasicAuth(); name != user || given != password {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		next.ServeHTTP(w, r)
	})
}
