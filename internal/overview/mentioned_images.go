package overview

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

var (
	// word matches a part of a command line or of a configuration file.
	word = regexp.MustCompile(`[^\s"'=,;()\[\]{}<>\\]+`)
	// imageForm matches an image with a tag or a digest. Its groups are the registry, the path and the version.
	imageForm = regexp.MustCompile(`^([a-z\d-]+(?:(?:\.[a-z\d-]+)+(?::\d+)?|:\d+)/)?([a-z\d][a-z\d._/-]*)` +
		`(:\w[\w.-]*|(?::\w[\w.-]*)?@sha\d+:[a-f\d]+)$`)
	// imageSetting matches the name of a variable, flag or key whose value is an image.
	imageSetting = regexp.MustCompile(`(?i)images?:?$|^related_image_`)
	// releaseTag matches a version that cannot be a port.
	releaseTag = regexp.MustCompile(`^:v?\d+\.\d|^:latest$|@`)
)

// isImage reports whether a word is an image. Addresses such as "kube-system/dns:53" and taints such as
// "example.com/gpu:NoSchedule" have the same form, so the name of the setting or the version must confirm it.
func isImage(setting, text string) bool {
	match := imageForm.FindStringSubmatch(text)
	if match == nil {
		return false
	}

	registry := match[1]
	repository := match[2]
	version := match[3]
	const digits = "0123456789"

	// An IP address is ruled out first, because the later cases would accept it.
	switch {
	case strings.Trim(repository, digits+".") == "":
		// For example, "10.0.0.0/8:80".
		return false
	case imageSetting.MatchString(setting):
		// For example, "--solver-image=busybox:stable".
		return true
	case registry != "" && strings.ContainsAny(version, digits):
		// For example, "localhost:5000/agent:7". The taint above has no digit after its colon.
		return true
	}
	// For example, "rancher/pause:3.6".
	return strings.Contains(registry+repository, "/") && releaseTag.MatchString(version)
}

// imagesIn returns the images among the words of all texts in a value. setting is the name of the value.
func imagesIn(setting string, value any) (found []string) {
	switch v := value.(type) {
	case string:
		for _, text := range word.FindAllString(redact.WithoutPasswords(v), -1) {
			if strings.Contains(text, ":") && isImage(setting, text) {
				found = append(found, text)
			}
			// Each word may name the next one, as in "image: busybox:stable". In JSON, a colon stands alone between
			// them.
			if text != ":" {
				setting = text
			}
		}
	case []any:
		for _, item := range v {
			found = append(found, imagesIn(setting, item)...)
			// In a list of arguments, a flag names the items after it.
			if flag, _ := item.(string); strings.HasPrefix(flag, "-") {
				setting = flag
			}
		}
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			setting = key
			// In an item of "env", the field "name" names the value.
			if variable, ok := v["name"].(string); ok && key == "value" {
				setting = variable
			}
			found = append(found, imagesIn(setting, v[key])...)
		}
	}
	return found
}

// mentionedImages returns the images in the spec of an object or in the data of a ConfigMap. Operators get the
// images that they run in this way: through variables, commands and configuration files.
func mentionedImages(key string, content any) []string {
	switch {
	case isCRD(key):
		return nil
	case isConfigMap(key):
		return imagesIn("", jsonvalue.At(content, "data"))
	}
	return imagesIn("", jsonvalue.At(content, "spec"))
}

func isConfigMap(key string) bool { return strings.HasPrefix(key, "ConfigMap/") }

// mentionChanges returns the former and the new image for each mention that changes, apart from the images of
// containers. A mention has no fixed place, so the last part of the repository says which two belong together.
func mentionChanges(s states, containersBefore, containersAfter map[string]any) (pairs [][2]any) {
	// onlyInFirst returns the images that others lacks, each once, and without those of containers.
	onlyInFirst := func(these, others []string) (images []string) {
		for _, image := range these {
			isFurther := !slices.Contains(others, image) && !slices.Contains(images, image)
			if isFurther && !hasImage(containersBefore, image) && !hasImage(containersAfter, image) {
				images = append(images, image)
			}
		}
		return images
	}

	before := mentionedImages(s.key, s.before)
	after := mentionedImages(s.key, s.after)
	removed := onlyInFirst(before, after)
	added := onlyInFirst(after, before)
	removedCounts := countByBaseName(removed)
	addedCounts := countByBaseName(added)

	for _, image := range added {
		pair := [2]any{nil, image}
		// If a chart replaces server:1 by server:2 and server:2-gpu, nothing says which of them is the successor.
		if name := baseName(image); addedCounts[name] == removedCounts[name] {
			i := slices.IndexFunc(removed, func(former string) bool { return baseName(former) == name })
			pair[0] = removed[i]
			removed = slices.Delete(removed, i, i+1)
		}
		pairs = append(pairs, pair)
	}

	for _, image := range removed {
		pairs = append(pairs, [2]any{image, nil})
	}
	return pairs
}

func baseName(image string) string { return path.Base(referenceOf(image).repository) }

func countByBaseName(images []string) map[string]int {
	counts := map[string]int{}
	for _, image := range images {
		counts[baseName(image)]++
	}
	return counts
}
