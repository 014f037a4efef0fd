package redact

import (
	"regexp"
	"strings"
)

// These match the line before a key.
var (
	// lineStart matches what comes before the first word of a line: indentation, a dash, the sign of a comment.
	lineStart = regexp.MustCompile(`^[ \t#;-]*(export )?["']?$`)
	// tagStart matches the beginning of an XML tag, with its namespace.
	tagStart = regexp.MustCompile(`<([\w.-]+:)?$`)
	// nameOfPair matches the field whose value is the key, as in "name: DB_PASSWORD".
	nameOfPair = regexp.MustCompile(`(?i)(name|key)["']?\s*[:=>]\s*["']?$`)
)

// These match what follows a key.
var (
	// valueOfPair matches the text from such a name to the end of the next word "value".
	valueOfPair = regexp.MustCompile(`^["']?(?:</\w+>|>\s*<)?[\s,]*["'<]?[Vv]alue\b`)
	// element matches the rest of an XML tag, and the text of its element.
	element = regexp.MustCompile(`^["']?(?:\s[^<>]*)?>\s*(?:<!\[CDATA\[(?s:(.*?))(?:\]\]>|$)|([^<]*?)\s*</)`)
	// variableDefault matches the default in ${PASSWORD:-default}.
	variableDefault = regexp.MustCompile(`^:[-=]?([^-=?+}"'\s$][^}\r\n]*)`)
	// separator matches the sign of an assignment or comparison, and the quote and bracket that close the key.
	separator = regexp.MustCompile(`^(?:\\*["'])?\]?[ \t]*(?:=>|:=|==?|:)[ \t]*`)
	// argumentGap matches what is between a flag and its argument: in a YAML list, in a JSON list, or in a command.
	argumentGap = regexp.MustCompile(`^(?:["']?\s*\n[ \t]*- +|["'],\s*|[ \t]+)`)
	// lastWord matches a value that follows a space, and ends its line.
	lastWord  = regexp.MustCompile(`^[ \t]+(?:"([^\n]*)"|'([^\n]*)'|(\S+?));?(?:[ \t]+#.*)?[ \t\r]*(?:\n|$)`)
	sqlString = regexp.MustCompile(`^ +'([^'\s][^'\n]*)'`)
)

// These match a value.
var (
	// quotedValue matches a string in triple, double, single or escaped quotes, or a list of strings in brackets.
	quotedValue = regexp.MustCompile(
		`^(?s:"""(.*?)"""|'''(.*?)'''|"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|''|\\.)*)'|\\+"(.*?)\\+"|\[\s*["'](.*?)(?:["'],?\s*\]|$))`)
	// restOfLine matches a line, and those that a backslash continues.
	restOfLine = regexp.MustCompile(`^((?:\\\r?\n|[^\r\n])*)`)
	// oneWord ends before the next setting of a query or a connection string.
	oneWord = regexp.MustCompile(`^(\S*?)(?:[;&,][\w.-]+(?i: id| source| catalog)?=|["'][,})\]/>]|["']?[,;]?(?:\s|$)|\\n|</)`)
	// inFlowMap matches a value that ends with the comma or brace of {a: b, c: d}.
	inFlowMap = regexp.MustCompile(`^([^\s,{}][^\n,{}]*?) *(?:\}|,[ "])`)
	// noValue matches what is no password: the rest of PromQL's =~, the start of a map or list, a boolean or null.
	noValue = regexp.MustCompile(`^(?:~\\*["' ]|[{\[](?:\s|["'{}\]]|[\w-]+:|$)|(?i:true|false|null|none|nil|yes|no|on|off)(?:[,;}]|\s+#))`)
	// blockHeader matches the rest of a YAML line whose value is below it. Its group is the | or > of a block scalar.
	blockHeader = regexp.MustCompile(`^(?:([|>][-+\d]*)[ \t]*)?(?:# .*)?\r?(?:\n|$)`)
	// mapEntry matches a line that is no scalar: a comment, a key of its own, or a map or list in brackets.
	mapEntry = regexp.MustCompile(`^(- +)?(#|[{\[]|["']?[\w./$-]+["']?(:(\s|$)| =))`)
)

// valueOfKey returns the value that follows a key in YAML, JSON, INI, TOML, XML, a script or a command line.
// It is empty if there is none. It parses no format, because files are often templates, or contain other files.
func valueOfKey(text string, key span) span {
	before := lineBefore(text, key.start)
	if nameOfPair.MatchString(before) {
		if pair := valueOfPair.FindString(text[key.end:]); pair != "" {
			// In {name: DB_PASSWORD, value: …}, the secret follows the word "value". So that becomes the key.
			key.end += len(pair)
			key.start = key.end - len("value")
			before = lineBefore(text, key.start)
		} else if at, ok := contentOfElement(text, key, before); ok {
			return at // No "value" follows the name. The secret is the text of <entry key="password">VALUE</entry>.
		}
	}

	// The order matters: ${PASSWORD:-x} has a separator, too, and --password=x is also a flag. The forms with
	// only a space come last, because they are the most like prose.
	var form *regexp.Regexp
	between := separator.FindString(text[key.end:])
	switch {
	case strings.HasSuffix(before, "${"):
		form = variableDefault // ${PASSWORD:-VALUE}
	case tagStart.MatchString(before):
		form = element // <password>VALUE</password>
	case between != "":
		return assignedValue(text, key, before, between) // password: VALUE, or password = VALUE
	case strings.HasPrefix(text[key.start:], "--"), strings.HasSuffix(strings.TrimRight(before, `"' `), "define("):
		return nextArgument(text, key.end) // --password VALUE, or PHP's define('DB_PASSWORD', 'VALUE')
	case strings.TrimSpace(before) == "":
		form = lastWord // requirepass VALUE, as a line of redis.conf
	case strings.EqualFold(text[key.start:key.end], "password"):
		form = sqlString // CREATE USER shop WITH PASSWORD 'VALUE'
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

// assignedValue returns the value behind a key and its separator. before is the line up to the key, and between is
// the separator with its spaces. The result is empty if no value is assigned.
func assignedValue(text string, key span, before, between string) span {
	from := key.end + len(between)
	beginsLine := lineStart.MatchString(before)
	if endsString(before, text[from:]) {
		return span{}
	}
	if at, ok := capture(quotedValue, text, from); ok {
		return at
	}

	// A colon without a space is mostly a part of an image, a host or an ARN, as in vault-token:1.2.3. The exceptions
	// are a line of Java properties, such as db.password:hunter2, and YAML whose value is on the next line.
	isProperty := beginsLine && strings.HasSuffix(strings.ToLower(text[key.start:key.end]), "password")
	isName := between == ":" && !isProperty && !blockHeader.MatchString(text[from:])
	hasColon := strings.HasSuffix(strings.TrimSpace(between), ":")

	// The format decides where a value without quotes ends. Within a line, it is usually one word, as in a query.
	// The order matters: the first case rules out what the others would take, and YAML begins a line, too.
	form := oneWord
	switch {
	case isName, strings.Contains(between, "=="), noValue.MatchString(text[from:]):
		return span{} // This is a name, a comparison, or a value such as a map or a boolean.
	case beginsLine && hasColon:
		return yamlValue(text, from, len(before))
	case beginsLine:
		form = restOfLine // password = two words, as in an INI file
	case hasColon && strings.Contains(before, "{") && inFlowMap.MatchString(text[from:]):
		form = inFlowMap // {password: two words, user: shop}
	}

	at, _ := capture(form, text, from)
	return at
}

var closingQuote = regexp.MustCompile(`^["']([\s,;)\]]|$)`)

// endsString reports whether rest begins with a quote that ends the string around the key, as in
// read -p "Your password: " answer. Such a quote begins no value. An odd number of quotes before the key has
// opened a string.
func endsString(before, rest string) bool {
	return closingQuote.MatchString(rest) && strings.Count(strings.TrimRight(before, `"'`), rest[:1])%2 == 1
}

// nextArgument returns the argument that follows a flag, in a command line or in a list.
func nextArgument(text string, from int) span {
	gap := argumentGap.FindString(text[from:])
	at, ok := capture(quotedValue, text, from+len(gap))
	if !ok {
		at, _ = capture(oneWord, text, from+len(gap))
	}

	// The flag has no argument if no gap follows it, or if the next word is another flag.
	if gap == "" || strings.HasPrefix(text[at.start:], "-") {
		return span{}
	}
	return at
}

// yamlValue returns a scalar or a list of scalars, which can continue on the lines below their key. from is the
// offset after the colon and its spaces, and indent is the column of the key. The result is empty for a map.
func yamlValue(text string, from, indent int) span {
	at, _ := capture(restOfLine, text, from)
	header := blockHeader.FindStringSubmatch(text[from:])
	if header != nil {
		at = span{} // The value begins on a later line. at.end is 0 until that is found.
	}
	// In a block scalar, after | or >, every line is text, even one such as "a: b".
	isBlock := header != nil && header[1] != ""

	// Extend the value over the following lines. next is the offset of the next one.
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
			// Charts often nest the secret, as in password: {value: …}. That is the only map that counts.
			content = strings.TrimPrefix(content, "value: ")
		}

		// The dash of an item counts as indentation, because a list can begin in the column of its key.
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
	// groups has a start and an end for the whole match, and then for each group. An unused group has -1.
	for i := 2; i < len(groups); i += 2 {
		if start := from + groups[i]; groups[i] >= 0 {
			return span{start, start + len(strings.TrimRight(text[start:from+groups[i+1]], " \t"))}, true
		}
	}
	return span{}, false
}

// lineBefore returns the end of the line before an offset, without a byte order mark. Its length is limited,
// because minified JSON is one long line.
func lineBefore(text string, at int) string {
	const longest = 200
	text = text[max(at-longest, 0):at]
	return strings.TrimPrefix(text[strings.LastIndexByte(text, '\n')+1:], "\ufeff")
}
