package phrase

import (
	"strings"
	"testing"
	"time"
)

func TestPhrases(t *testing.T) {
	names := []string{"c", "a", "b"}
	for _, c := range []struct{ got, want string }{
		{Counted(0, "pod", "pods"), "0 pods"},
		{Counted(1, "pod", "pods"), "1 pod"},
		{FirstOf(names, 3), "c, a, b"},
		{FirstOf(names, 2), "c, a and 1 more"},
		{strings.Join(FirstLines(names, 1), "|"), "c|and 2 more"},
		{strings.Join(Titled("Images:", names[:2]), "|"), "Images:|  c|  a"},
		{strings.Join(Titled("Images:", nil), "|"), ""},
		{SortedList(names), "a, b, c"},
		{Visible("a\x1b[2J\tb\u202e"), "a\\u001b[2J\tb\\u202e"},
		{ShortDuration(time.Hour), "1h"},
		{ShortDuration(90 * time.Second), "1m30s"},
	} {
		if c.got != c.want {
			t.Errorf("got %q, want %q", c.got, c.want)
		}
	}
}
