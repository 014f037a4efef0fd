package redact

import (
	"regexp"
	"strings"
)

var (
	// substitution and backticks match the beginning of a command that has arguments.
	substitution = regexp.MustCompile(`^\$\([ \t]*[\w./-]+[ \t]`)
	backticks    = regexp.MustCompile("^`([\\w./-]+)[ \\t]")
	// shellSetting matches a variable or a flag of a shell, up to its value.
	shellSetting = regexp.MustCompile(`^([\w.-]+=|--[\w.-]+[ \t]+)"?$`)
)

// isCommand reports whether a script takes the value of a key from a command, as in TOKEN=$(curl …). The value is
// then no password. The command can continue on further lines.
func isCommand(text string, key, value span) bool {
	// If the key has no value, value is the zero span, and so begins before the key. A very long value always counts
	// as a password, so that the caller skips it, instead of searching it again for each key in it.
	if value.start < key.end || value.end-value.start >= largeValue {
		return false
	}

	setting := text[key.start:value.start]
	rest := text[value.start:]
	if program := backticks.FindStringSubmatch(rest); program != nil {
		// Other languages put strings in backticks, but have spaces around their "=". And a random word is no
		// program, but a password that begins with a backtick.
		return shellSetting.MatchString(setting) && !looksRandom(program[1])
	}
	// A shell runs nothing in single quotes.
	return substitution.MatchString(rest) && !strings.HasSuffix(setting, "'")
}

// shellWord matches one argument of a command, with its quotes.
const shellWord = `(?:'[^']*'|"[^"]*"|[^\s|;&<>()'"` + "`])+"

var (
	// secretArguments match the arguments from which a command takes a secret: what it echoes or reads from a
	// here-string, and the password of a login.
	secretArguments = []*regexp.Regexp{
		regexp.MustCompile(`\b(?:echo|printf)(?:[ \t]+-[neE-]+)*((?:[ \t]+` + shellWord + `)+)`),
		regexp.MustCompile(`<<<?[ \t]*(` + shellWord + `)`),
		// This is a login such as curl -u admin:PASSWORD.
		regexp.MustCompile(`\s(?:-[a-zA-Z]*[uU]|-a|--(?:proxy-)?user|--auth)[ \t=]*[^\s:+]*:([^\s)]+)`),
		// Many services take an API key as the user, without a password.
		regexp.MustCompile(`\s(?:-[a-zA-Z]*u|--user)[ \t=]*([^\s:]+):["']?[\s)]`),
		regexp.MustCompile(`\b(?:mysql|mariadb|mongo|sshpass|login)[^|;\n]*?\s-p[ \t]*(` + shellWord + `)`),
		regexp.MustCompile(`\bredis-cli[^|;\n]*?\s-a[ \t]*(` + shellWord + `)`),
	}
	// filledIn matches the variables, inner commands and formats in an argument. '$word' is no variable.
	filledIn = regexp.MustCompile(`('\$\w)|\$\w+|\$\{\w+\}|\$\([^)]*\)?|%s|\\n`)
	// continuation joins the lines of a command that end with a backslash.
	continuation = strings.NewReplacer("\\\r\n", " ", "\\\n", " ")
)

// commandWithSecret returns the command with which a value begins, if the secret is written in it. An example is
// PASSWORD=$(echo aHVudGVyMg== | base64 -d).
func commandWithSecret(text string, value span) (_ span, ok bool) {
	if value.start == value.end {
		return span{}, false // The key has no value.
	}

	command := leadingCommand(text[value.start:min(len(text), value.start+largeValue)])
	joined := continuation.Replace(command)
	for _, form := range secretArguments {
		for _, match := range form.FindAllStringSubmatch(joined, -1) {
			// echo "$TOKEN" reveals nothing. An argument only counts if letters or digits remain without its variables.
			literal := filledIn.ReplaceAllString(match[1], "$1")
			if alphanumericRun.MatchString(literal) {
				return span{value.start, max(value.end, value.start+len(command))}, true
			}
		}
	}
	return span{}, false
}

// commandToken matches a bracket, or a part of a command in which brackets do not count.
var commandToken = regexp.MustCompile(`'[^'\n]*'|"[^"\n]*"|\\.|[()]`)

// leadingCommand returns the command substitution at the start of a text, in backticks or in $(…); empty if
// there is none. One without an end takes the rest of its line.
func leadingCommand(text string) string {
	switch {
	case strings.HasPrefix(text, "`"):
		if inner, _, closed := strings.Cut(text[1:], "`"); closed {
			return "`" + inner + "`"
		}
	case strings.HasPrefix(text, "$("):
		// Find the bracket that closes the first one. Inner commands have brackets, too.
		for end, depth := 0, 0; ; {
			token := commandToken.FindStringIndex(text[end:])
			if token == nil {
				break
			}
			switch text[end+token[0]] {
			case '(':
				depth++
			case ')':
				depth--
			}
			end += token[1]
			if depth == 0 {
				return text[:end]
			}
		}
	default:
		return ""
	}
	return restOfLine.FindString(text)
}
