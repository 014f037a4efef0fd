package record

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestPrivateStateOpensPlainAndPacked(t *testing.T) {
	t.Parallel()
	want := Private{Instance: "4f1c", Applies: 3}
	for i := range 500 {
		want.Capabilities.APIVersions = append(want.Capabilities.APIVersions, fmt.Sprint("storage.example.com/v1/Bucket", i))
	}
	var sizes []int
	for _, form := range []json.Marshaler{want, PackedPrivate(want)} {
		text, err := json.Marshal(form)
		if err != nil {
			t.Fatal(err)
		}
		if !bytes.HasPrefix(text, fmt.Appendf(nil, `{"schema":%d,`, SchemaVersion)) {
			t.Errorf("an earlier provider cannot read the format of %T: %.40s", form, text)
		}
		var got Private
		if err := json.Unmarshal(text, &got); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%T: %s", form, diff)
		}
		sizes = append(sizes, len(text))
	}
	if sizes[1] > sizes[0]/5 {
		t.Errorf("%d bytes are packed into %d", sizes[0], sizes[1])
	}
}

func TestDamagedPackedPrivateStateIsRefused(t *testing.T) {
	t.Parallel()
	good := zipped(t, `{"instance":"4f1c"}`)
	for name, test := range map[string]struct {
		packed []byte
		want   string
	}{
		"it is not compressed": {[]byte(`{"instance":"4f1c"}`), "invalid header"},
		"it is cut off":        {good[:len(good)-4], "unexpected EOF"},
		"it is no JSON":        {zipped(t, "instance"), "not in the format of this provider"},
		"it is too large":      {bytes.Repeat(zipped(t, strings.Repeat(" ", 1<<20)), 129), "more than 128 MiB"},
	} {
		text, err := json.Marshal(storedPrivate{Schema: SchemaVersion, Packed: test.packed})
		if err == nil {
			err = json.Unmarshal(text, new(Private))
		}
		if err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: expected %q, got %v", name, test.want, err)
		}
	}
}
