package object

import (
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// StripCredentials returns a text without the credentials in its URLs.
func StripCredentials(text string) string {
	if !strings.Contains(text, "://") {
		return text // This only saves the time of the regular expression.
	}
	public, _ := splitText(text)
	return public
}

// CredentialsIn returns the credentials in the URLs of a value.
func CredentialsIn(value any) []string {
	var all []string
	for _, text := range jsonvalue.Texts(value) {
		_, secrets := splitText(text)
		all = append(all, secrets...)
	}
	return all
}

// splitText separates a text from the secrets in its URLs.
func splitText(text string) (public string, secrets []string) {
	strip := func(address string) string {
		stripped, found := splitAddress(address)
		secrets = append(secrets, found...)
		return stripped
	}

	public = wholeAddress.ReplaceAllStringFunc(text, strip)
	public = addresses.ReplaceAllStringFunc(public, strip)

	// A text without spaces can also be URLs that "|" joins, as in https://a?token=1|https://b?token=2. Read as one
	// URL, it has a single long token, but a message quotes only one of the URLs.
	if listed := addresses.FindAllString(text, -1); len(listed) > 1 && wholeAddress.MatchString(text) {
		for _, address := range listed {
			strip(address)
		}
	}
	return public, secrets
}

// splitAddress separates a URL from its secrets: the password, a token in the place of the user
// name, and secret query parameters.
func splitAddress(address string) (public string, secrets []string) {
	// A URL with a stray % in its path cannot be parsed. The error about that quotes it, so its query still counts.
	var user *url.Userinfo
	if parsed, err := url.Parse(address); err == nil {
		user = parsed.User
	}

	// A short user name without a password, as in ssh://git@example.org, is no secret.
	public = address
	if user != nil {
		password, hasPassword := user.Password()
		switch {
		case hasPassword:
			secrets = append(secrets, password)
		case len(user.Username()) >= longValue:
			secrets = append(secrets, user.Username())
		}
		if len(secrets) > 0 {
			// Remove all before the "@". Cutting the text, instead of printing the parsed URL, keeps its spelling.
			scheme, rest, _ := strings.Cut(public, "://")
			public = scheme + "://" + rest[strings.LastIndex(beforePath(rest), "@")+1:]
		}
	}

	head, query, hasQuery := strings.Cut(public, "?")
	if !hasQuery {
		return public, secrets
	}
	query, fragment, hasFragment := strings.Cut(query, "#")
	kept := slices.DeleteFunc(strings.Split(query, "&"), func(parameter string) bool {
		name, value, _ := strings.Cut(parameter, "=")
		if !secretParameter.MatchString(name) && !isToken(value) {
			return false
		}
		plain, err := url.QueryUnescape(value)
		if err != nil {
			plain = value // It has a percent sign that begins no escape, so the secret is the text as it is written.
		}
		secrets = append(secrets, plain)
		return true
	})

	if len(kept) > 0 {
		head += "?" + strings.Join(kept, "&")
	}
	if hasFragment {
		head += "#" + fragment
	}
	return head, secrets
}

// wholeAddress matches a text that is one URL. It can contain characters that would end a URL within a sentence, as
// in ?user=auth0|1&token=….
var wholeAddress = regexp.MustCompile(`^[A-Za-z][A-Za-z0-9+.-]*://\S+$`)

// addresses matches the URLs in a text.
var addresses = regexp.MustCompile(`[A-Za-z][A-Za-z0-9+.-]*://[^\s"'<>|\\^` + "`" + `]+`)

// secretParameter matches the names of query parameters that hold credentials, such as tokens and
// the signatures of presigned URLs.
var secretParameter = regexp.MustCompile(`(?i)token|secret|passw|pwd|credential|signature|^sig$|^se$|` +
	`api-?_?key|access-?_?key|auth|^key$|^code$|^x-(amz|goog|oss|cos)-`)

// longValue is the length from which a user name, or the value of any other parameter, can be taken for a token.
const longValue = 20

// beforePath returns the part of a URL, after its scheme, that names the server.
func beforePath(rest string) string {
	if end := strings.IndexAny(rest, "/?#"); end >= 0 {
		return rest[:end]
	}
	return rest
}

// isToken reports whether a value looks random: long, with letters and digits, and without the
// characters that separate words.
func isToken(value string) bool {
	hasDigit := strings.ContainsAny(value, "0123456789")
	hasSeparator := strings.ContainsAny(value, "./, ")
	hasLetter := strings.ContainsFunc(value, func(r rune) bool { return r > '9' })
	return len(value) >= longValue && hasDigit && hasLetter && !hasSeparator
}
