package decrypt

import (
	"bytes"
	"encoding/json"
	"errors"
	"path"
	"regexp"

	"github.com/getsops/sops/v3"
	"github.com/getsops/sops/v3/config"
	storesdotenv "github.com/getsops/sops/v3/stores/dotenv"
	storesini "github.com/getsops/sops/v3/stores/ini"
	storesjson "github.com/getsops/sops/v3/stores/json"
	storesyaml "github.com/getsops/sops/v3/stores/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// format is one of the formats in which SOPS writes a file.
type format struct {
	name  string
	store func(*config.StoresConfig) sops.Store
	// encrypted reports whether a text has the metadata of SOPS in the place for this format. It
	// returns an error if the text seems to be encrypted, but cannot be read.
	encrypted func(text []byte) (bool, error)
}

var (
	yamlFormat = &format{
		name:      "YAML",
		store:     func(c *config.StoresConfig) sops.Store { return storesyaml.NewStore(&c.YAML) },
		encrypted: encryptedYAML,
	}
	jsonFormat = &format{
		name:      "JSON",
		store:     func(c *config.StoresConfig) sops.Store { return storesjson.NewStore(&c.JSON) },
		encrypted: encryptedJSON,
	}
	dotenvFormat = &format{
		name:      "dotenv",
		store:     func(c *config.StoresConfig) sops.Store { return storesdotenv.NewStore(&c.Dotenv) },
		encrypted: matches(dotenvMark),
	}
	iniFormat = &format{
		name:      "INI",
		store:     func(c *config.StoresConfig) sops.Store { return storesini.NewStore(&c.INI) },
		encrypted: encryptedINI,
	}
	// SOPS wraps any other file in JSON.
	binaryFormat = &format{
		name:      "binary",
		store:     func(c *config.StoresConfig) sops.Store { return storesjson.NewBinaryStore(&c.JSONBinary) },
		encrypted: encryptedJSON,
	}
)

// formatOf returns the format that SOPS derives from the name of a file.
func formatOf(name string) *format {
	switch path.Ext(name) {
	case ".yaml", ".yml":
		return yamlFormat
	case ".json":
		return jsonFormat
	case ".env":
		return dotenvFormat
	case ".ini":
		return iniFormat
	}
	return binaryFormat
}

// recognise returns the format of an encrypted file; nil if the file is not encrypted. It returns an error if the
// file is damaged. If the name has none of the known extensions, as in config.env.encrypted, the content decides.
func recognise(name string, text []byte) (*format, error) {
	if !mayBeEncrypted(text) {
		return nil, nil
	}

	byName := formatOf(name)
	found, err := byName.encrypted(text)
	switch {
	case found && err == nil && byName == binaryFormat && !wrapsBinary(text):
		return jsonFormat, nil
	case found, err != nil:
		return byName, err
	case byName != binaryFormat:
		return nil, nil
	}
	for _, other := range []*format{yamlFormat, dotenvFormat, iniFormat} {
		if found, err := other.encrypted(text); found && err == nil {
			return other, nil
		}
	}
	return nil, nil
}

// wrapsBinary reports whether an encrypted JSON object has only what SOPS writes for binary data.
func wrapsBinary(text []byte) bool {
	var content map[string]any
	_ = json.Unmarshal(text, &content) // It is known to be an object.
	_, isText := content["data"].(string)
	return isText && len(content) == 2
}

// mayBeEncrypted looks for words that every encrypted file contains, so that other files are not
// parsed.
func mayBeEncrypted(text []byte) bool {
	return bytes.Contains(text, []byte("sops")) &&
		(bytes.Contains(text, []byte("lastmodified")) || bytes.Contains(text, []byte("mac")))
}

// These match parts of the metadata of SOPS in a text that is not parsed.
var (
	yamlMark   = regexp.MustCompile(`(?m)^["']?sops["']?\s*:`)
	jsonMark   = regexp.MustCompile(`"sops"\s*:\s*\{`)
	macMark    = regexp.MustCompile(`(?m)["']?\bmac["']?\s*:\s*["']?ENC\[AES256_GCM,`)
	dotenvMark = regexp.MustCompile(`(?m)^sops_(?:mac|lastmodified)=`)
	iniMark    = regexp.MustCompile(`(?m)^\s*\[sops\]`)
	iniMAC     = regexp.MustCompile(`(?m)^\s*(?:mac|lastmodified)\s*=`)
)

// metadataFields are fields that distinguish the metadata of SOPS from other maps with the same
// name. For example, a chart may have values called "sops".
var metadataFields = []string{"mac", "lastmodified"}

// matches returns a function for [format.encrypted] that only looks for a pattern.
func matches(mark *regexp.Regexp) func([]byte) (bool, error) {
	return func(text []byte) (bool, error) { return mark.Match(text), nil }
}

func encryptedINI(text []byte) (bool, error) { return iniMark.Match(text) && iniMAC.Match(text), nil }

// encryptedYAML reports whether any document has the metadata of SOPS. Invalid YAML, such as a template, does not
// count as encrypted. But with a top-level "sops" and an encrypted checksum, it is a damaged file, and an error.
func encryptedYAML(text []byte) (bool, error) {
	found := false
	for _, document := range documentsOf(text) {
		metadata, err := metadataOf(document)
		if err != nil {
			if yamlMark.Match(text) && macMark.Match(text) {
				return true, unreadableError("YAML", err)
			}
			return false, nil
		}
		found = found || metadata != nil
	}
	return found, nil
}

// encryptedJSON reports whether a text is a JSON object with the metadata of SOPS under the key "sops".
func encryptedJSON(text []byte) (bool, error) {
	var content struct {
		SOPS json.RawMessage `json:"sops"`
	}
	if !json.Valid(text) {
		// Invalid JSON is some other file, unless it looks like a file of SOPS that was damaged.
		if bytes.HasPrefix(bytes.TrimSpace(text), []byte("{")) && jsonMark.Match(text) && macMark.Match(text) {
			return true, errors.New("the file is encrypted with SOPS, but is not valid JSON. Restore it, or encrypt it again")
		}
		return false, nil
	}

	if err := json.Unmarshal(text, &content); err != nil {
		return false, nil //nolint:nilerr // A list or a scalar: SOPS writes objects only.
	}
	var metadata map[string]json.RawMessage
	if err := json.Unmarshal(content.SOPS, &metadata); err != nil {
		return false, nil //nolint:nilerr // Something else is called "sops" here.
	}
	for _, field := range metadataFields {
		if _, ok := metadata[field]; ok {
			return !isJSONDecryptedInCluster(text), nil
		}
	}
	return false, nil
}

// isJSONDecryptedInCluster is [isDecryptedInCluster] for a JSON object.
func isJSONDecryptedInCluster(text []byte) bool {
	var content map[string]any
	_ = json.Unmarshal(text, &content) // It is known to be an object.
	kind, _ := content["kind"].(string)
	annotation, _ := jsonvalue.At(content, "metadata", "annotations", object.DecryptAnnotation).(string)
	return object.IsDecryptedInCluster(kind, annotation)
}
