package template

import (
	"errors"
	"fmt"
	"slices"
	"text/template"
)

var errNull = errors.New("the argument is null. Set a default")

// printingFunctions returns functions that convert values to texts. They return an error for null,
// for which the originals of sprig and text/template would print "<nil>", or nothing. All but printf
// print floats as in JSON.
func printingFunctions(sprig template.FuncMap) template.FuncMap {
	toString := sprig["toString"].(func(any) string)
	functions := template.FuncMap{
		"toString": func(value any) (string, error) {
			return checkedPrinter(func(values ...any) string { return toString(values[0]) })(value)
		},
		"printf": func(format string, values ...any) (string, error) {
			if slices.Contains(values, any(nil)) {
				return "", errNull
			}
			return limitLength(fmt.Sprintf(format, values...))
		},
	}

	for name, function := range map[string]func(...any) string{
		"print": fmt.Sprint, "println": fmt.Sprintln,
		"html": template.HTMLEscaper, "js": template.JSEscaper, "urlquery": template.URLQueryEscaper,
		"quote":  sprig["quote"].(func(...any) string),
		"squote": sprig["squote"].(func(...any) string),
		"cat":    sprig["cat"].(func(...any) string),
	} {
		functions[name] = checkedPrinter(function)
	}
	return functions
}

// checkedPrinter wraps a function that prints its arguments. The result refuses null and huge values, and formats
// floats as in JSON.
func checkedPrinter(function func(...any) string) func(...any) (string, error) {
	return func(values ...any) (string, error) {
		texts := slices.Clone(values)
		for i, value := range texts {
			switch v := value.(type) {
			case nil:
				return "", errNull
			case float64:
				texts[i] = formatFloat(v)
			}
			if tooLargeToPrint(value) {
				return "", errTooLong
			}
		}
		return limitLength(function(texts...))
	}
}

// limitLength returns an error if a text is too large. Texts below the limit are small enough for all
// functions.
func limitLength(text string) (string, error) {
	if len(text) > maxOutput {
		return "", errTooLong
	}
	return text, nil
}

var errTooLong = fmt.Errorf("the string would be larger than %d MiB", maxOutput>>20)
