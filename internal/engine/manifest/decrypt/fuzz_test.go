package decrypt

import (
	"io/fs"
	"strings"
	"testing"
)

// FuzzDecrypt: whatever a file holds, decrypting it returns; a problem names the
// file, and without one the file can be read.
func FuzzDecrypt(f *testing.F) {
	identity, recipient := ageKey(f)
	for _, test := range cases {
		f.Add(test.name, seal(f, test.name, test.text, test.metadata, forAge(recipient)))
	}
	for _, name := range []string{"a.yaml", "a.json", "a.env", "a.ini", "a"} {
		for _, text := range []string{
			"sops:\n  mac: ENC[AES256_GCM,data:x,iv:x,tag:x,type:bytes]\n  lastmodified: \"2026-01-01T00:00:00Z\"\n  kms: [{context: {a: null}, created_at: \"2026-01-01T00:00:00Z\"}]\n",
			"sops: {mac: x}\n---\na: &a [*a]\n", `{"sops": {"mac": "x", "lastmodified": "2026-01-01T00:00:00Z", "age": [{"enc": "x", "recipient": "x"}]}, "a": [[]]}`,
			"sops_mac=x\nsops_age__list_0__map_enc=x\nsops_lastmodified=2026-01-01T00:00:00Z\n", "[sops]\nmac = x\nlastmodified = 2026-01-01T00:00:00Z\nage__list_99__map_enc = x\n",
			"sops:\n  key_groups: [{pgp: [{fp: a}]}, {age: []}]\n  shamir_threshold: -1\n  lastmodified: \"2026-01-01T00:00:00Z\"\n  mac: x\n",
		} {
			f.Add(name, []byte(text))
		}
	}
	ring, err := Keys{Age: []string{identity}}.ring()
	if err != nil {
		f.Fatal(err)
	}
	f.Fuzz(func(t *testing.T, name string, text []byte) {
		if !fs.ValidPath(name) || name == "." {
			name = "a.yaml"
		}
		source := sourceOf(map[string][]byte{name: text})
		found := decryptFile(t.Context(), source, name, ring)
		out, err := collect(source, []string{name}, []fileResult{found})
		if err != nil {
			if out != nil || !strings.HasPrefix(err.Error(), name+": ") {
				t.Fatalf("got %v, %v", out, err)
			}
			return
		}
		if clear := textIn(t, out.FS, name); len(out.Files) == 0 && clear != string(text) {
			t.Errorf("a file that is not encrypted was changed")
		}
	})
}
