package redact

import (
	"regexp"
	"strings"
)

// These match the line before a key.
var (
	lineStart  = regexp.MustCompile(`^[ \t#;-]*(export )?["']?$`)
	tagStart   = regexp.MustCompile(`<([\w.-]+:)?$`)
	nameOfPair = regexp.MustCompile(`(?i)(name|key)["']?\s*[:=>]\s*["']?$`)
)

// These match what follows a key.
var (
	valueOfPair = regexp.MustCompile(`^["']?(?:</\w+>|>\s*<)?[\s,]*["'<]?[Vv]alue\b`)
	element     = regexp.MustCompile(`^["']?(?:\s[^<>]*)?>\s*(?:<!\[CDATA\[(?s:(.*?))(?:\]\]>|$)|([^<]*?)\s*</)`)
	fallback    = regexp.MustCompile(`^:[-=]?([^-=?+}"'\s$][^}\r\n]*)`)
	separator   = regexp.MustCompile(`^(?:\\*["'])?\]?[ \t]*(?:=>|:=|==?|:)[ \t]*`)
	argument    = regexp.MustCompile(`^(?:["']?\s*\n[ \t]*- +|["'],\s*|[ \t]+)`)
	lastWord    = regexp.MustCompile(`^[ \t]+(?:"([^\n]*)"|'([^\n]*)'|(\S+?));?(?:[ \t]+#.*)?[ \t\r]*(?:\n|$)`)
	sqlString   = regexp.MustCompile(`^ +'([^'\s][^'\n]*)'`)
)

// These match a value.
var (
	quotedValue = regexp.MustCompile(
		`^(?s:"""(.*?)"""|'''(.*?)'''|"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|''|\\.)*)'|\\+"(.*?)\\+"|\[\s*["'](.*?)(?:["'],?\s*\]|$))`)
	restOfLine = regexp.MustCompile(`^((?:\\\r?\n|[^\r\n])*)`)
	// oneWord ends before the next setting of a query or a connection string.
	oneWord     = regexp.MustCompile(`^(\S*?)(?:[;&,][\w.-]+(?i: id| source| catalog)?=|["'][,})\]/>]|["']?[,;]?(?:\s|$)|\\n|</)`)
	inFlowMap   = regexp.MustCompile(`^([^\s,{}][^\n,{}]*?) *(?:\}|,[ "])`)
	noValue     = regexp.MustCompile(`^(?:~\\*["' ]|[{\[](?:\s|["'{}\]]|[\w-]+:|$)|(?i:true|false|null|none|nil|yes|no|on|off)(?:[,;}]|\s+#))`)
	blockHeader = regexp.MustCompile(`^(?:([|>][-+\d]*)[ \t]*)?(?:# .*)?\r?(?:\n|$)`)
	mapEntry    = regexp.MustCompile(`^(- +)?(#|[{\[]|["']?[\w./$-]+["']?(:(\s|$)| =))`)
)

// valueOfKey returns the value that follows a key in YAML, JSON, INI, TOML, XML, a script or a command line.
// It is empty if there is none. It parses no format, because files are often templates, or contain other files.
func valueOfKey(text string, key span) span {
	before := lineBefore(text, key.start)
	if nameOfPair.MatchString(before) {
		if pair := valueOfPair.FindString(text[key.end:]); pair != "" {
			key.end += len(pair)
			key.start = key.end - len("value")
			before = lineBefore(text, key.start)
		} else if at, ok := contentOfElement(text, key, before); ok {
			return at
		}
	}
	var form *regexp.Regexp
	between := separator.FindString(text[key.end:])
	switch {
	case strings.HasSuffix(before, "${"):
		form = fallback
	case tagStart.MatchString(before):
		form = element
	case between != "":
		return assignedValue(text, key, before, between)
	case strings.HasPrefix(text[key.start:], "--"), strings.HasSuffix(strings.TrimRight(before, `"' `), "define("):
		return nextArgument(text, key.end)
	case strings.TrimSpace(before) == "":
		form = lastWord
	case strings.EqualFold(text[key.start:key.end], "password"):
		form = sqlString
	default:
		return span{}
	}
	at, _ := capture(form, text, key.end)
	return at
}

// contentOfElement returns the text of an element that has a key as an attribute, as in <entry key="password">.
func contentOfElement(text string, key span, before string) (_ span, ok bool) {
	const longestTag = 1000
	if !strings.HasSuffix(strings.TrimRight(before, "\"' \t"), "=") {
		return span{}, false // The key is not the value of an attribute, as in the YAML "name: password".
	}
	if !strings.Contains(text[max(key.start-longestTag, 0):key.start], "<") {
		// No tag is open. The pattern would look for its end, and read a long script again for each key.
		return span{}, false
	}
	return capture(element, text, key.end)
}

// assignedValue returns the value behind a key and its separator.
func assignedValue(text string, key span, before, between string) span {
	from := key.end + len(between)
	beginsLine := lineStart.MatchString(before)
	if endsString(before, text[from:]) {
		return span{}
	}
	if at, ok := capture(quotedValue, text, from); ok {
		return at
	}
	// Images, hosts and ARNs have a colon without a space, too.
	isProperty := beginsLine && strings.HasSuffix(strings.ToLower(text[key.start:key.end]), "password")
	isName := between == ":" && !isProperty && !blockHeader.MatchString(text[from:])
	hasColon := strings.HasSuffix(strings.TrimSpace(between), ":")
	form := oneWord
	switch {
	case isName, strings.Contains(between, "=="), noValue.MatchString(text[from:]):
		return span{}
	case beginsLine && hasColon:
		return yamlValue(text, from, len(before))
	case beginsLine:
		form = restOfLine
	case hasColon && strings.Contains(before, "{") && inFlowMap.MatchString(text[from:]):
		form = inFlowMap
	}
	at, _ := capture(form, text, from)
	return at
}

var closingQuote = regexp.MustCompile(`^["']([\s,;)\]]|$)`)

// endsString reports whether a quote ends the string that contains the key, as in a prompt.
func endsString(before, rest string) bool {
	return closingQuote.MatchString(rest) && strings.Count(strings.TrimRight(before, `"'`), rest[:1])%2 == 1
}

// nextArgument returns the argument that follows a flag, in a command line or in a list.
func nextArgument(text string, from int) span {
	gap := argument.FindString(text[from:])
	at, ok := capture(quotedValue, text, from+len(gap))
	if !ok {
		at, _ = capture(oneWord, text, from+len(gap))
	}
	if gap == "" || strings.HasPrefix(text[at.start:], "-") {
		return span{}
	}
	return at
}

// yamlValue returns a scalar or a list of scalars, which can continue on the lines below their key.
func yamlValue(text string, from, indent int) span {
	at, _ := capture(restOfLine, text, from)
	header := blockHeader.FindStringSubmatch(text[from:])
	if header != nil {
		at = span{}
	}
	isBlock := header != nil && header[1] != ""
	_, below, _ := strings.Cut(text[from:], "\n")
	next := len(text) - len(below)
	for line := range strings.Lines(below) {
		content := strings.TrimSpace(line)
		end := next + len(strings.TrimRight(line, " \t\r\n"))
		next += len(line)
		if content == "" {
			continue
		}
		if !isBlock && at.end == 0 {
			content = strings.TrimPrefix(content, "value: ")
		}
		isMap := !isBlock && mapEntry.MatchString(content)
		lineIndent := len(line) - len(strings.TrimLeft(line, " \t-"))
		if isMap || lineIndent <= indent {
			break
		}
		if at.end == 0 {
			at.start = end - len(strings.TrimPrefix(content, "- "))
		}
		at.end = max(at.end, end)
	}
	return at
}

// capture returns the first group of a pattern that matches at an offset, without white space at its end.
func capture(pattern *regexp.Regexp, text string, from int) (_ span, ok bool) {
	groups := pattern.FindStringSubmatchIndex(text[from:])
	for i := 2; i < len(groups); i += 2 {
		if start := from + groups[i]; groups[i] >= 0 {
			return span{start, start + len(strings.TrimRight(text[start:from+groups[i+1]], " \t"))}, true
		}
	}
	return span{}, false
}

// lineBefore returns the end of the line before an offset, without a byte order mark.
func lineBefore(text string, at int) string {
	const longest = 200
	text = text[max(at-longest, 0):at]
	return strings.TrimPrefix(text[strings.LastIndexByte(text, '\n')+1:], "\ufeff")
}
