package object

import "fmt"

// These texts say how to correct a field that must be a string, by what it is instead. They contain no value.
const (
	// ScalarForStringAdvice also covers value = "true" in set, which Helm reads as a boolean despite the quotes.
	ScalarForStringAdvice = `Quote it. If it comes from set, add type = "string".`
	// MapForStringAdvice also covers a key such as example.com/role in set, which Helm splits at the dot.
	MapForStringAdvice = `It is a map. In a name of set, write each dot of a key as \\. (two backslashes and the dot). ` +
		`In YAML, quote the value.`
	// ListForStringAdvice also covers a value in braces in set, which is a list even with type = "string".
	ListForStringAdvice = `It is a list. In a value of set, write \\ before each brace and comma. In YAML, quote the value.`
)

// notAStringError returns the error of an entry in a map of strings. It never contains the value.
func notAStringError(field, key string, value any) error {
	advice := ScalarForStringAdvice
	switch value.(type) {
	case map[string]any:
		advice = MapForStringAdvice
	case []any:
		advice = ListForStringAdvice
	}

	return fmt.Errorf("%s: the value of %q must be a string. %s", field, key, advice)
}
