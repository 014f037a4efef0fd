package preview

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"net/url"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/redact"
	"github.com/kubewave/terraform-provider-component/internal/report"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

const fileKey, loginKey = "ConfigMap/shop/files", "Secret/shop/login"

// fileState is a component with one file, before or after an apply.
type fileState struct {
	lines []string
	// passwords are among its values, and token is in its Secret.
	passwords []any
	token     string
}

// fileUpdate is the plan between two such states.
type fileUpdate struct {
	before, after              fileState
	drifted, refreshed, inList bool
	// inSource means that the source has the file and the token in clear text.
	inSource bool
	// onlyLive is a value that somebody else has added to the Secret.
	onlyLive string
}

func (u fileUpdate) objects(s fileState) map[string]string {
	var file any = strings.Join(s.lines, "\n") + "\n"
	if u.inList {
		file = []any{"-c", file}
	}
	mask := "(sensitive, v1)"
	if s.token != u.before.token {
		mask = "(sensitive, v2)"
	}
	return map[string]string{fileKey: `{"data":{"file":` + diff.JSON(file) + "}}", loginKey: `{"data":{"token":"` + mask + `"}}`}
}

func inBase64(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }

// rendering returns the plan of a state. Its source has the harmless words of all files.
func (u fileUpdate) rendering(s fileState, prior *record.Prior, states ...fileState) Preview {
	source := "data file token -c host one two replica primary pool login password run as a b image slack_api_url with"
	if u.inSource {
		source += " " + strings.Join(s.lines, " ") + " " + s.token
	}
	login := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "v1", "kind": "Secret", "data": map[string]any{"token": inBase64(s.token)},
	}}
	file, _ := jsonvalue.Object(u.objects(s)[fileKey]).(map[string]any)

	p := Preview{Inputs: &inputs.Set{}}
	p.Baseline.Prior = prior
	p.Planned.Objects, p.Planned.Changes = u.objects(s), map[string]string{fileKey: "updated (2): .data.file"}
	p.Desired.Rendered = &desired.Rendered{Wants: []*component.Want{
		{Key: loginKey, ID: object.ID{Kind: "Secret"}, Object: login}, {Key: fileKey, Object: &unstructured.Unstructured{Object: file}},
	}}
	p.Desired.Rendered.Input.Files.FS = memfs.New(map[string][]byte{"app.yaml": []byte(source)})

	p.Component.Hidden.Passwords = redact.New()
	var versions [][]redact.Input
	for _, state := range states {
		values := map[string]any{"passwords": state.passwords}
		p.Component.Hidden.Passwords.AddGuesses(append(redact.Credentials(values), redact.CredentialVariables(values)...))
		versions = append(versions, redact.InputsIn("values", values))
	}
	p.Component.Hidden.Inputs = func() []redact.Input { return redact.JoinInputs(versions...) }
	return p.WithPrivacy("")
}

func (u fileUpdate) preview() Preview {
	// An edit is in the state's object, but was never applied.
	applied := u.before
	if u.drifted {
		applied.lines = u.after.lines
	}
	first := u.rendering(applied, nil, applied)

	prior := &record.Prior{State: record.State{Objects: u.objects(u.before), Changes: map[string]string{fileKey: "created (1)"}}}
	prior.Status = component.StatusReady
	prior.Private.PublicWords = first.PublicWordsToStore(first.Planned.Objects, true)
	prior.Private.SecretFields = first.Privacy().FieldsToStore(first.Planned.Objects)
	if u.drifted {
		prior.Changes[fileKey] = "drifted: .data.file"
	}
	if u.refreshed {
		prior.Private.SecretFields = fields.WithPasswords(prior.Objects, redact.New(u.before.token, u.onlyLive), nil)
	}
	return u.rendering(u.after, prior, u.after, u.before)
}

// printed returns all that users read about the update, by its place.
func (u fileUpdate) printed(t *testing.T, p Preview) map[string]string {
	t.Helper()
	type tree = map[string]any
	details, _ := p.Details(true)
	_, fieldFacts := p.Facts(true)
	data := tree{overview.FieldFactsKey: diff.JSON(fieldFacts)}
	state := func(s fileState, of record.State) tree {
		return tree{"values": tree{"passwords": s.passwords}, "objects": of.Objects, "changes": of.Changes, "report_data": data}
	}
	change := tree{"actions": []string{"update"}, "before": state(u.before, p.Baseline.Prior.State), "after": state(u.after, p.Planned.State)}
	r, err := report.Read(strings.NewReader(diff.JSON(tree{
		"format_version": "1.2", "resource_changes": []tree{{"mode": "managed", "type": "component", "change": change}},
	})))
	if err != nil {
		t.Fatal(err)
	}
	return map[string]string{
		"details": details, "overview": display.Text(overview.Of(p.Change(), nil)), "report": r.Markdown(report.CommentLimit),
		"report_data": diff.JSON(data),
		"warning":     display.Text(display.PendingChanges(p.Baseline.Prior.Objects, p.Planned.Objects, nil, p.Privacy().Of)),
	}
}

// fileWriter draws files, and remembers each secret as it has written it.
type fileWriter struct {
	*rand.Rand
	written []string
}

func (w *fileWriter) secret() string {
	word := func() string { return fmt.Sprintf("Zq%XxW%x", w.Uint32(), w.Uint32()) }
	rest := []string{"", "", "", "&/" + word(), " " + word(), word() + word(), "\n# " + word()}
	return word() + rest[w.IntN(len(rest))]
}

// template returns a way to write a secret into a file. Only if it may wrap does it break the secret into two lines.
func (w *fileWriter) template(mayWrap bool) func(secret string) string {
	encodings := []func(string) string{
		strings.Clone, strings.Clone, strings.ToUpper, url.QueryEscape, inBase64,
		func(s string) string { return inBase64("shop:" + s) },
		func(s string) string { return hex.EncodeToString([]byte(s)) },
		func(s string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(s))) },
	}
	layouts := []string{
		"login: %s", "login: %s", "  - %s", "login: |\n  %s", "password = %s", "run --as '%s' \\\r", "<a>%s</a>", "image: a/%s:1.2",
		strings.Repeat("a, ", 50) + "%s, b",
	}
	encode, layout, wraps := encodings[w.IntN(len(encodings))], layouts[w.IntN(len(layouts))], mayWrap && w.IntN(5) == 0
	return func(secret string) string {
		text := encode(secret)
		w.written = append(w.written, text)
		if at := len(text) * 2 / 3; wraps {
			text = text[:at] + "\n  " + text[at:]
		}
		return fmt.Sprintf(layout, text)
	}
}

// update draws a file with a password that stays, and with a second secret to which anything can happen.
func (w *fileWriter) update() fileUpdate {
	staying, former, next := w.secret(), w.secret(), w.secret()
	lines := []string{"host: one", "", "[pool]", w.template(false)(staying)}
	// Nothing declares this secret, and its key is in no list.
	hook := fmt.Sprintf("Zq%XxW%xQ9", w.Uint64(), w.Uint64())
	w.written = append(w.written, hook)
	lines = append(lines, "slack_api_url: https://chat.example/T01/"+hook)
	w.Shuffle(len(lines), func(i, j int) { lines[i], lines[j] = lines[j], lines[i] })
	u := fileUpdate{refreshed: w.IntN(2) == 0, inList: w.IntN(4) == 0}
	u.before = fileState{lines: lines, passwords: []any{staying}}
	u.after = fileState{lines: slices.Clone(lines), passwords: []any{staying}}
	if w.IntN(3) > 0 {
		u.after.lines[slices.Index(lines, "host: one")] = "host: two"
	}
	if w.IntN(3) == 0 {
		next = former
	}
	write, at := w.template(true), w.IntN(len(lines)+1)
	u.before.lines = slices.Insert(u.before.lines, at, write(former))
	if w.IntN(3) == 0 { // It moves.
		write, at = w.template(true), w.IntN(len(lines)+1)
	}
	removed := w.IntN(4) == 0
	if !removed {
		u.after.lines = slices.Insert(u.after.lines, at, write(next))
	}
	switch w.IntN(5) {
	case 0: // Somebody has typed the former one into the cluster.
		u.drifted, u.after.passwords = true, append(u.after.passwords, next)
	case 1:
		u.before.token, u.after.token = former, next
	case 2: // The new value has a key that suggests no secret.
		u.before.passwords = append(u.before.passwords, former)
	default:
		u.before.passwords, u.after.passwords = append(u.before.passwords, former), append(u.after.passwords, next)
	}
	if w.IntN(2) == 0 && !removed && !u.drifted { // The change is reverted.
		u.before, u.after = u.after, u.before
	}
	return u
}

func TestRandomFilesKeepTheirSecrets(t *testing.T) {
	const telling = 8 // No output has so many characters of a secret by chance.
	for _, seed := range testneed.Seeds(50, 1, 864487136) {
		for i := range uint64(300) {
			w := fileWriter{Rand: rand.New(rand.NewPCG(seed, i))}
			u := w.update()
			for place, text := range u.printed(t, u.preview()) {
				for _, secret := range w.written {
					for at := range len(secret) - telling + 1 {
						if part := secret[at : at+telling]; strings.Contains(text, part) {
							t.Fatalf("seed %d, file %d: %q is in the %s of %#v:\n%s", seed, i, part, place, u, text)
						}
					}
				}
			}
		}
	}
}

func TestAChangeBesideAPasswordPrintsNoOtherLine(t *testing.T) {
	for _, seed := range testneed.Seeds(50, 1) {
		for i := range uint64(100) {
			w := fileWriter{Rand: rand.New(rand.NewPCG(seed, i))}
			lines := []string{"host: one", "community: blue-heron", "[pool]", "password: plum-Tree7"}
			w.Shuffle(len(lines), func(i, j int) { lines[i], lines[j] = lines[j], lines[i] })
			passwords := []any{"plum-Tree7"}[:w.IntN(2)]
			u := fileUpdate{before: fileState{lines: lines, passwords: passwords}, after: fileState{lines: slices.Clone(lines), passwords: passwords}}
			u.inList = w.IntN(2) == 0
			u.inSource = w.IntN(2) == 0
			u.after.lines[slices.Index(lines, "host: one")] = "host: two"
			printed := u.printed(t, u.preview())
			for place, text := range printed {
				if strings.Contains(text, "heron") || strings.Contains(text, "plum") || !strings.Contains(printed["details"], "host: two") {
					t.Fatalf("seed %d, file %d: the %s of %#v:\n%s", seed, i, place, u, text)
				}
			}
		}
	}
}
