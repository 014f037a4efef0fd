package acceptance

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
)

// ownParts need no other chart.
var ownParts = []string{
	drawnSettings("NAME", randomText),
	drawnSettings("NAME", timedText),
	drawnSettings("NAME", "gen-{{ uuidv4 | sha256sum }}"),
	drawnSettings("NAME", `{{ .Capabilities.KubeVersion.Minor }} {{ .Capabilities.APIVersions.Has "nobody.GROUP/v1" }}`),
	`{{ $name := printf "NAME-gen-%s" (randAlpha 8 | lower) }}` + drawnSettings("{{ $name }}", "x") + "---" + drawnSettings("NAME", "{{ $name }}"),
	`{{ $old := lookup "v1" "Secret" .Release.Namespace "NAME" }}
{apiVersion: v1, kind: Secret, metadata: {name: NAME}, data: {key: '{{ dig "data" "key" (randAlphaNum 16 | b64enc) $old }}'}}`,
	drawnJob("NAME-"+randomText, ""),
	drawnJob("NAME", "helm.sh/hook: 'pre-install,pre-upgrade'"),
	drawnJob("NAME-"+randomText, "helm.sh/hook: 'pre-install,pre-upgrade'"),
	drawnJob("NAME-"+timedText, "helm.sh/hook: 'post-install,post-upgrade'"),
	drawnJob(randomText+"-NAME", "helm.sh/hook: 'post-install,pre-upgrade', helm.sh/hook-delete-policy: hook-succeeded"),
	drawnJob("NAME-"+randomText, "helm.sh/hook: pre-delete"),
}

// A peerPart asks for something of an earlier chart.
type peerPart struct {
	text string
	// kind means that it asks for the CRD, and required that it fails in the wrong order.
	kind, required bool
}

var peerParts = []peerPart{
	{kind: true, text: "{{ if " + hasPeerKind + " }}" + drawnMonitor + "{{ end }}"},
	{kind: true, text: drawnSettings("NAME", `{{ .Capabilities.APIVersions.Has (printf "%s/v1/Monitor" "PEER.GROUP") }}`)},
	{kind: true, text: `{{ if lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" "monitors.PEER.GROUP" }}` +
		drawnSettings("NAME", "found") + "{{ end }}"},
	{kind: true, required: true, text: "{{ if not " + hasPeerKind + ` }}{{ fail "install PEER first" }}{{ end }}` + drawnMonitor},
	{kind: true, required: true, text: drawnMonitor},
	{text: drawnSettings("NAME", `{{ dig "data" "version" "none" `+peerSettings+" }}")},
	{text: drawnSettings("NAME", `{{ dig "spec" "clusterIP" "" (lookup "v1" "Service" .Release.Namespace "PEER") | empty }}`)},
	{required: true, text: drawnSettings("NAME", "{{ "+peerSettings+".data.version }}")},
	{required: true, text: `{{ $found := "" }}{{ range (lookup "v1" "Service" .Release.Namespace "").items }}` +
		`{{ if eq .metadata.name "PEER" }}{{ $found = .metadata.name }}{{ end }}{{ end }}` +
		drawnSettings("NAME", `{{ required "PEER is missing" $found }}`)},
}

// The steps in the life of a drawn platform.
const (
	atInstall = 1
	atChange  = 2
)

// unorderedPrefix begins the names of objects that depend on the order in which Terraform happens to apply.
const unorderedPrefix = "unordered-"

type drawnPlatform struct {
	charts                                []*drawnChart
	unknownCluster, savedPlans, unordered bool
}

type drawnChart struct {
	name string
	// since is the step that adds the chart, and kindSince that which adds its CRD; zero for none.
	since, kindSince int
	// keepsKind means that the CRD is in crds/, and unknownValue that the first plan does not know a value.
	keepsKind, unknownValue bool
	// byHelm means that a helm_release installs the chart among the components. Those that ask for it have atApply.
	byHelm, atApply bool
	after           []string
	files           []drawnFile
}

type drawnFile struct {
	path, text   string
	since, until int
}

func drawPlatform(seed uint64) *drawnPlatform {
	random := rand.New(rand.NewPCG(seed, 0))
	p := &drawnPlatform{unknownCluster: random.IntN(3) == 0, savedPlans: random.IntN(2) == 0}
	for i := range 2 + random.IntN(3) {
		c := &drawnChart{name: "chart" + strconv.Itoa(i), since: atInstall, unknownValue: random.IntN(6) == 0}
		if i > 0 && random.IntN(5) == 0 {
			c.since = atChange
		}
		c.drawOwn(random)
		for _, peer := range p.charts {
			p.drawRelation(random, c, peer)
		}
		p.charts = append(p.charts, c)
	}
	return p
}

// halfMigrated leaves the first chart to a helm_release. All others ask for it, and no plan can warn them of a
// wrong order, so they depend on it.
func (p *drawnPlatform) halfMigrated() *drawnPlatform {
	first := p.charts[0]
	first.byHelm = true
	for _, c := range p.charts[1:] {
		c.atApply = true
		if !slices.Contains(c.after, first.name) {
			c.after = append(c.after, first.name)
		}
	}
	return p
}

// stepFrom draws the step that adds a part.
func stepFrom(random *rand.Rand, earliest int) int { return max(earliest, atInstall+random.IntN(3)/2) }

func (c *drawnChart) add(folder, prefix, text string, since, until int) {
	name := fmt.Sprintf("%s%s-%d", prefix, c.name, len(c.files))
	text = strings.NewReplacer("NAME", name, "SELF", c.name).Replace(text)
	c.files = append(c.files, drawnFile{path: c.name + "/" + folder + "/" + name + ".yaml", text: text, since: since, until: until})
}

func (c *drawnChart) drawOwn(random *rand.Rand) {
	c.add("templates", "", drawnBase, c.since, atChange)
	switch random.IntN(5) {
	case 0, 1:
		// Helm only reads crds/ when it installs.
		c.kindSince, c.keepsKind = c.since, true
		c.add("crds", "", drawnCRD, c.since, atChange)
		c.add("templates", "", strings.ReplaceAll(drawnMonitor, "PEER", c.name), stepFrom(random, c.since), atChange)
	case 2, 3:
		c.kindSince = stepFrom(random, c.since)
		c.add("templates", "", drawnCRD, c.kindSince, atChange)
	}
	for range random.IntN(3) {
		since := stepFrom(random, c.since)
		c.add("templates", "", ownParts[random.IntN(len(ownParts))], since, max(since, atChange-random.IntN(4)/3))
	}
}

// drawRelation adds parts that ask for an earlier chart. It only draws what Helm can do in every permitted order.
func (p *drawnPlatform) drawRelation(random *rand.Rand, c, peer *drawnChart) {
	ordered, prefix := random.IntN(3) > 0, unorderedPrefix
	if ordered {
		c.after, prefix = append(c.after, peer.name), ""
	}
	possible := slices.DeleteFunc(slices.Clone(peerParts), func(part peerPart) bool {
		// Helm cannot uninstall an object after its CRD.
		needsOrder := part.required || strings.Contains(part.text, drawnMonitor) && !peer.keepsKind
		return part.kind && peer.kindSince == 0 || needsOrder && !ordered
	})
	for range 1 + random.IntN(3)/2 {
		part, earliest := possible[random.IntN(len(possible))], c.since
		if part.required {
			earliest = max(earliest, peer.since, peer.kindSince)
		}
		c.add("templates", prefix, strings.ReplaceAll(part.text, "PEER", peer.name), stepFrom(random, earliest), atChange)
	}
	p.unordered = p.unordered || !ordered
}

// archive returns the files of a step, with resources of the type component or helm_release.
func (p *drawnPlatform) archive(step int, resource string) string {
	var files, main strings.Builder
	present := map[string]string{}
	for _, c := range p.charts {
		if c.since > step {
			continue
		}
		present[c.name] = resource
		if c.byHelm {
			present[c.name] = "helm_release"
		}
		fmt.Fprintf(&files, "-- %s/Chart.yaml --\n{apiVersion: v2, name: %[1]s, version: %d.0.0}\n", c.name, step)
		for _, file := range c.files {
			if file.since <= step && step <= file.until {
				fmt.Fprintf(&files, "-- %s --\n%s\n", file.path, file.text)
			}
		}
		main.WriteString(c.block(present))
	}
	return files.String() + "-- main.tf --\n" + main.String() + `resource "terraform_data" "late" { input = "KUBECONFIG" }` + "\n"
}

// block returns the resource of a chart. present has the resource type of each chart.
func (c *drawnChart) block(present map[string]string) string {
	resource := present[c.name]
	source, from := `source = { helm_chart = { path = "./`+c.name+`" } }`, `"plan"`
	if resource == "helm_release" {
		source = `chart = "./` + c.name + `"`
	} else if c.atApply {
		source += "\n  render_at_apply = true"
	}
	if c.unknownValue {
		from = "basename(terraform_data.late.output)"
	}
	var after []string
	for _, name := range c.after {
		if present[name] != "" {
			after = append(after, present[name]+"."+name)
		}
	}
	return fmt.Sprintf(`resource %q %q {
  name       = %[2]q
  namespace  = "NAMESPACE"
  values     = [yamlencode({ from = %s })]
  depends_on = [%s]
  %s
}
`, resource, c.name, from, strings.Join(after, ", "), source)
}
