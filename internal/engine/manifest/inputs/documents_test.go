package inputs

import (
	"os/exec"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/redact"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

func TestDocumentsOfValuesEqualThoseOfHelm(t *testing.T) {
	const earlier = "a: {earlier: 1}"
	for _, version := range []int{3, 4} {
		program := testneed.Program(t, "helm"+strconv.Itoa(version))
		for name, text := range map[string]string{
			"an override":                 "a: {b: 1, c: [2, 3]}\n---\na: {b: 5, c: [4]}\n",
			"empty documents":             "---\n---\n# nothing\n---\nb: 5\n---\n",
			"a null between two maps":     "a: {b: 1}\n---\nnull\n---\na: null\n---\na: {c: 2}\n",
			"anchors with one name":       "b: &x 1\nc: *x\n---\nd: &x 2\ne: *x\n",
			"byte order marks and CRLF":   "\ufeffb: 1\r\n---\r\n\ufeffc: 2\r\n",
			"a comment beside the marker": "b: 1\n--- # later\nc: 2\n",
			"end marks":                   "b: 1\n...\nc: 2\n---\nd: 3\n...\n",
			"a marker inside a block":     "b: |\n  ---\n  c: 1\n---\nd: 2\n",
		} {
			folder := directory(t, map[string]string{
				"Chart.yaml": "{apiVersion: v2, name: shop, version: 1.0.0}", "templates/out.yaml": "{{ toJson .Values }}",
				"earlier.yaml": earlier, "later.yaml": text,
			})
			command := exec.CommandContext(t.Context(), program, "template", ".", "--values", "earlier.yaml,later.yaml")
			command.Dir = folder.Path
			command.Env = []string{"HOME=" + t.TempDir()}
			said, err := command.Output()
			if err != nil {
				t.Fatalf("Helm %d, %s: %v", version, name, err)
			}
			want, _ := object.DecodeValue(said)

			c := withValuesFiles(folder, "", "earlier.yaml", "later.yaml")
			c.HelmVersion = version
			first, _ := ParseValues("the string", []byte(earlier), version)
			second, err := ParseValues("the string", []byte(text), version)
			if diff := cmp.Diff([]any{want, want}, []any{mustRead(t, c).Values, MergeValues(first, second)}); err != nil || diff != "" {
				t.Errorf("Helm %d, %s: %v\n%s", version, name, err, diff)
			}
		}
	}
}

func TestValuesFromReadsTheFirstDocument(t *testing.T) {
	l, err := layerOfEntry(0, component.Reference{Kind: "ConfigMap"}, []byte("a: 1\n---\na: 5\n"))
	if got := object.LeafText(l.values); err != nil || got != `{"a":1}` {
		t.Errorf("got %s, %v", got, err)
	}
}

func TestAnEncryptedDocumentAmongOthers(t *testing.T) {
	encrypted := contentOf(t, partlyEncrypted)
	for name, text := range map[string]string{
		"the first": encrypted + "---\nregion: north\n",
		"the last":  "region: north\n---\n" + encrypted,
	} {
		c := withDecryption(text)
		c.HelmVersion = 4
		in := mustRead(t, c)
		want := []string{
			`{"host":"postgres","password":"acegikmo","pin":4444}`,
			`{"host":"postgres","password":"bdfhjlnp","pin":3333}`,
			`{"db":{"host":"postgres"},"dropped":null,"level":"warn","region":"north","to":[{"name":"chat"}]}`,
			"(sensitive) north",
		}
		got := []string{
			object.LeafText(in.Values["db"]), object.LeafText(in.Alternatives[0].Values["db"]), object.LeafText(in.PublicValues(redact.New())),
			redact.New(in.Sensitive).Redact("acegikmo north"),
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}

		c.Decryption = nil
		if _, err := readOffline(t, c); err == nil || !strings.Contains(err.Error(), "add a decryption block") {
			t.Errorf("%s, without decryption: got %v", name, err)
		}
	}
}

func TestAnErrorInALaterDocumentOfAFile(t *testing.T) {
	c := withDecryption("a: 1\n---\nb:\n\tc: hidden\n")
	c.HelmVersion = 4
	_, err := readOffline(t, c)
	if err == nil || !strings.Contains(err.Error(), `"a.yaml" is not valid YAML (line 4`) || strings.Contains(err.Error(), "hidden") {
		t.Errorf("got %v", err)
	}
}
