package overview

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// images collects the images that change.
type images struct {
	// changes holds the keys of the objects for each change.
	changes orderedGroups[imageChange]
	// withOldPods are the keys of the workloads whose pods keep their former image.
	withOldPods []string
}

// imageChange is a change of an image, and what happens to the pods.
type imageChange struct{ image, pods string }

// majorVersions matches the first numbers of both tags in a result of [describeImageChange].
var majorVersions = regexp.MustCompile(`[ :]v?(\d+)(?:[.-]\S*)? -> (?:\S+:)?v?(\d+)(?:[.-][^\s/]*)?$`)

// isMajor reports whether the image gets another major version.
func (c imageChange) isMajor() bool {
	match := majorVersions.FindStringSubmatch(c.image)
	return match != nil && match[1] != match[2]
}

// add notes the changed images of an object that exists after the apply. It reports whether there are any.
func (i *images) add(c Change, s states) bool {
	changes := imageChanges(s)
	if len(changes) == 0 {
		return false
	}

	pods := podsOf(c.Entries[s.key])
	old := podsWithOldImage(s)
	if s.before == nil {
		// A new object has no former pods.
		pods = ""
	} else if old != "" {
		pods = old
		i.withOldPods = append(i.withOldPods, s.key)
	}

	for _, change := range changes {
		if c.Entries[s.key].Verb == Adopted {
			change = strings.TrimSuffix(change, " (new)") // The object may run it already.
		}
		i.changes.add(imageChange{change, pods}, s.key)
	}
	return true
}

// podsOf returns what an entry of the attribute "changes" says about pods, such as "restarts 3 pods".
func podsOf(entry Entry) string {
	if entry.Verb == RanAgain {
		return "runs again"
	}
	return entry.AboutPods()
}

// podsWithOldImage says which pods keep their former image after an update. It is empty if there are none.
func podsWithOldImage(s states) string {
	strategy := jsonvalue.At(s.after, "spec", "updateStrategy")
	partition := asText(jsonvalue.At(strategy, "rollingUpdate", "partition"))

	switch {
	case parseKey(s.key).group != "apps" || asText(jsonvalue.At(s.after, "spec", "replicas")) == "0":
		// Only built-in workloads are known to have the fields below, and one without replicas has no pods.
		return ""
	case jsonvalue.At(s.after, "spec", "paused") == true:
		return "pods keep the old image while the rollout is paused"
	case jsonvalue.At(strategy, "type") == "OnDelete":
		return "pods keep the old image until you delete them (OnDelete)"
	case partition == "" || partition == "0":
		// A StatefulSet only updates the pods from its partition on. By default, these are all.
		return ""
	case s.hideValues:
		// With plan_details = "fields", the number is a value that must not be printed.
		return "pods below the partition keep the old image"
	}
	return "pods below partition " + partition + " keep the old image"
}

// imageChanges returns a text for each image of an object that changes.
func imageChanges(s states) []string {
	before := imagesOf(s.key, s.before)
	after := imagesOf(s.key, s.after)
	places := slices.AppendSeq(slices.Collect(maps.Keys(before)), maps.Keys(after))
	slices.Sort(places)

	// Pair the former and the new image of each place, such as a container.
	var pairs [][2]any
	for _, place := range slices.Compact(places) {
		was := before[place]
		is := after[place]
		// A container that is added, removed or renamed is no news if the object has its image on both sides.
		addsKnownImage := was == nil && hasImage(before, is)
		removesKeptImage := is == nil && hasImage(after, was)
		if !addsKnownImage && !removesKeptImage {
			pairs = append(pairs, [2]any{was, is})
		}
	}

	// Describe these pairs, and those of the images that are only mentioned, as in a variable for an operator.
	withheld := sync.OnceValue(s.withheldWords)
	var texts []string
	for _, pair := range append(pairs, mentionChanges(s, before, after)...) {
		change, differs := diff.Between(pair[0], pair[1])
		if !differs {
			continue
		}

		was := asText(change.Before)
		is := asText(change.After)
		text := describeImageChange(was, is)
		if s.hideValues || withheld()[was] || withheld()[is] {
			// The image must not be printed, so only say "added", "changed" or "removed".
			text = "image " + change.Verb()
		}
		if !slices.Contains(texts, text) {
			texts = append(texts, text)
		}
	}
	return texts
}

// withheldWords returns the words that a comparison of the object's fields hides. For example, an argument with an
// image becomes sensitive. Its former value is then hidden too, because it could reveal the new one.
func (s states) withheldWords() map[string]bool {
	withheld := map[string]bool{}
	printed := map[string]bool{}
	addWords := func(words map[string]bool, value any) {
		for _, text := range jsonvalue.Texts(value) {
			for _, one := range word.FindAllString(text, -1) {
				words[one] = true
			}
		}
	}

	for _, change := range diff.Compare(s.before, s.after, diff.Whole) {
		sides := []any{change.Before, change.After}
		addWords(printed, sides)
		// Reveal returns the real values in place of the placeholders.
		addWords(withheld, diff.Reveal(sides))
	}

	maps.DeleteFunc(withheld, func(one string, _ bool) bool { return printed[one] })
	return withheld
}

// hasImage reports whether an image is among others. A masked one never is, because equal masks can stand for different
// images.
func hasImage(all map[string]any, image any) bool {
	return !diff.IsHidden(image) && slices.Contains(slices.Collect(maps.Values(all)), image)
}

// imagesOf returns the images of an object by their place, such as ".template.spec.containers[web]". It finds
// containers at any depth, so that custom resources count, too.
func imagesOf(key string, content any) map[string]any {
	found := map[string]any{}
	add := func(place string, image any) {
		if _, isText := image.(string); isText || diff.IsHidden(image) {
			found[place] = image
		}
	}

	var walk func(place string, value any)
	walk = func(place string, value any) {
		fields, _ := value.(map[string]any)
		for name, field := range fields {
			walk(place+"."+name, field)
			for i, item := range jsonvalue.Items(field) {
				// An item keeps its name when the list is reordered. Without a readable name, its index has to do.
				title, _ := jsonvalue.At(item, "name").(string)
				if title == "" || diff.IsHidden(title) {
					title = fmt.Sprint(i)
				}
				inner := place + "." + name + "[" + title + "]"
				if name != "containers" && name != "initContainers" {
					walk(inner, item)
					continue
				}
				add(inner, jsonvalue.At(item, "image"))
			}
		}
	}

	// A CRD may describe containers in its schema, but runs none.
	if !isCRD(key) {
		// Many custom resources have this field.
		add(".image", jsonvalue.At(content, "spec", "image"))
		walk("", jsonvalue.At(content, "spec"))
	}
	return found
}

// reference is the name of an image in its parts.
type reference struct{ repository, tag, digest string }

func referenceOf(image string) reference {
	var r reference
	r.repository, r.digest, _ = strings.Cut(image, "@")
	// A colon before the last slash belongs to the port of a registry.
	if colon := strings.LastIndex(r.repository, ":"); colon > strings.LastIndex(r.repository, "/") {
		r.tag = r.repository[colon+1:]
		r.repository = r.repository[:colon]
	}
	return r
}

// version returns the tag. The start of the digest follows if it is asked for, or if there is no tag.
func (r reference) version(withDigest bool) string {
	const digestShown = len("sha256:") + 12
	if r.digest == "" || (!withDigest && r.tag != "") {
		return r.tag
	}
	return r.tag + "@" + r.digest[:min(len(r.digest), digestShown)]
}

// String returns the image with its tag, or else with the start of its digest.
func (r reference) String() string {
	if r.tag == "" {
		return r.repository + r.version(false)
	}
	return r.repository + ":" + r.tag
}

// describeImageChange returns a text such as "nginx 1.28 -> 1.29". It prints a repository that stays only once.
func describeImageChange(before, after string) string {
	was := referenceOf(before)
	is := referenceOf(after)
	switch {
	case before == "":
		return is.String() + " (new)"
	case after == "":
		return was.String() + " (removed)"
	case was.repository != is.repository || diff.IsHidden(before) || before == after:
		// A mask has no repository to share. Two texts are only equal here if both are placeholders of secrets.
		return was.String() + " -> " + is.String()
	}

	// If the tag stays, only the digests show the change.
	sameTag := was.tag == is.tag
	from := cmp.Or(was.version(sameTag), "(no tag)")
	to := cmp.Or(is.version(sameTag), "(no tag)")
	return was.repository + " " + from + " -> " + to
}

// ImageSpellings returns the forms in which an overview prints the images among some texts, alone or as a change.
func ImageSpellings(texts []string) (spellings []string) {
	var images []string
	for _, text := range texts {
		images = slices.Concat(images, imageForm.FindAllString(text, 1), imagesIn("", text))
	}

	for _, image := range images {
		r := referenceOf(image)
		// A host with a port has the same form, but the port is no secret.
		if strings.Trim(r.tag, "0123456789") != "" || r.tag == "" {
			spellings = append(spellings, r.version(false))
		}
		spellings = append(spellings, r.repository, r.String())
		for _, other := range images {
			spellings = append(spellings, describeImageChange(image, other))
		}
	}
	return spellings
}
