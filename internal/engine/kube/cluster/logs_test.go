package cluster

import (
	"bufio"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"k8s.io/client-go/rest"
)

// The server is a fake, because the local cluster has no kubelet that loses logs.
func TestOnlyTheContainerIsQuoted(t *testing.T) {
	t.Parallel()
	const at = "2026-01-02T03:04:05.123456789Z "
	for name, c := range map[string]struct{ answer, want string }{
		"lines lose their time":          {at + "one\n" + at + "\n" + at + "  two\n", "one\n\n  two\n"},
		"the container is silent":        {"", ""},
		"the last line has no end":       {at + "one\n" + at + "two", "one\ntwo"},
		"the container prints a time":    {at + at + "one\n", at + "one\n"},
		"the kubelet has lost the file":  {`failed to try resolving symlinks in path "/var/log/pods/x/0.log": no such file`, ""},
		"the container is removed":       {"unable to retrieve container logs for containerd://73ad", ""},
		"the kubelet fails after a line": {at + "one\nfailed to read log file", "one\n"},
		"the node has no timestamps":     {"one two\nthree\n", "one two\nthree\n"},
	} {
		t.Run(name, func(t *testing.T) {
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if r.FormValue("timestamps") == "true" {
					_, _ = io.WriteString(w, c.answer)
				}
			}))
			defer server.Close()
			logs := connectTo(t, &rest.Config{Host: server.URL})
			var lost error
			if c.want == "" && c.answer != "" {
				lost = ErrLogLost
			}
			if got, err := logs.PodLog(t.Context(), "shop", "web", "main", false, 5); !errors.Is(err, lost) || got != c.want {
				t.Errorf("the log is %q, %v; want %q", got, err, c.want)
			}
			stream, err := logs.StreamLog(t.Context(), "shop", "web", "main", 5, true)
			if err != nil {
				t.Fatal(err)
			}
			defer stream.Close()
			var got strings.Builder
			lines := bufio.NewScanner(stream)
			for lines.Split(ScanLog); lines.Scan(); {
				got.Write(lines.Bytes())
			}
			if lines.Err() != nil || got.String() != c.want {
				t.Errorf("the stream is %q, %v; want %q", &got, lines.Err(), c.want)
			}
		})
	}
}
