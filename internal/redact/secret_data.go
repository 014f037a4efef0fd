package redact

import (
	"encoding/base64"
	"encoding/json"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"
)

// GuessInSecretData returns the texts in the data of a Secret that look like a password, a token or a key. names
// are the IDs of the objects beside the Secret. This is a guess, so it must only affect what is printed.
//
// A value counts if its key suggests a secret. Any other value counts unless it is an ordinary word, a
// name, or the host of a Service. Of a document, only the values count that have such a key or look random.
func GuessInSecretData(data map[string][]byte, names []string) []string {
	g := secretFinder{objectIDs: strings.Join(names, "\n")}
	for key, value := range data {
		g.scanEntry(key, string(value))
	}
	slices.Sort(g.found)
	return slices.Compact(g.found)
}

// secretFinder collects the secrets in the data of one Secret.
type secretFinder struct {
	// objectIDs has the IDs of the objects beside the Secret, one on each line. Plans print them anyway.
	objectIDs string
	found     []string
}

var (
	pemCertificate = regexp.MustCompile(`-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\s]*-----END CERTIFICATE-----`)
	// structure tells a configuration from a mere list of lines.
	structure = regexp.MustCompile(`(?m):(\s|$)|=[^=\r\n]|[{<]|^-----`)
	// assignment matches a key and its value anywhere, and setting only if they fill a line.
	assignment = regexp.MustCompile(`([\w.-]+)["']?[ \t]*[:=>][ \t]*("[^"\n]*"|'[^'\n]*'|[^\s,;&<]+)`)
	setting    = regexp.MustCompile(`(?m)^[ \t]*(?:export )?([\w.-]+)(?:[ \t]*=[ \t]*(\S.*)|[ \t]+(\S+)[ \t\r]*$)`)
	// reference matches what a program replaces with a secret from elsewhere.
	reference = regexp.MustCompile(`^(\$\w*[{(].*[})]|\$[A-Z_]+|\{\{.*)$`)
	// userinfo matches the password of a URL, or of a login without a scheme, as in app:PASSWORD@db.
	userinfo = regexp.MustCompile(`(?:://|^)[^\s:/@]*:([^\s/]+)@`)
	// unquoted matches a text up to white space, a quote or a comma. undelimited also ends at the signs of URLs
	// and assignments, and at brackets.
	unquoted    = regexp.MustCompile("[^\\s\"'`,]+")
	undelimited = regexp.MustCompile("[^\\s\"'`,;:=@/\\\\&?(){}\\[\\]<>|]+")
)

// add notes texts as secrets, except for those that are too short, too common, or a variable such as ${PASSWORD}.
func (g *secretFinder) add(texts ...string) {
	for _, text := range texts {
		text = strings.TrimSpace(text)
		if len(text) >= minLength && !isCommon(text) && !reference.MatchString(text) {
			g.found = append(g.found, text)
		}
	}
}

// scanEntry notes the secrets in one value of a Secret.
func (g *secretFinder) scanEntry(key, value string) {
	if !utf8.ValidString(value) {
		// Binary data, such as a keystore, is secret as a whole.
		g.add(value)
		return
	}

	// Certificates are public, and a value such as ${PASSWORD} only stands for a secret.
	value = strings.TrimSpace(pemCertificate.ReplaceAllString(value, ""))
	if IsVariable(value) {
		return
	}

	// Most of a configuration file is no secret, so only some of its values count.
	isJSON := strings.IndexAny(value, "{[") == 0 && json.Valid([]byte(value))
	if isJSON || (strings.Contains(value, "\n") && structure.MatchString(value)) {
		g.scanDocument(value)
		return
	}

	// This is a single value, or a list with one on each line. A harmless line can still contain a secret, as the
	// URL of a Service can have a password.
	for line := range strings.Lines(value) {
		line = strings.TrimSpace(line)
		// This bypasses the filter of g.add. Under a key such as "password", even "none" or "$ECRET" is the secret.
		if len(line) >= minLength && (isSecretEntry(key) || !g.isPublic(key, line)) {
			g.found = append(g.found, line)
		}
		g.scan(line)
	}
}

// isPublic reports whether a whole value is harmless, given that its key does not suggest a secret.
func (g *secretFinder) isPublic(key, value string) bool {
	if address, err := url.Parse(value); err == nil && address.Host != "" {
		// A URL within the cluster is harmless, apart from its password, which scan finds. A host without a dot
		// counts as such. Outside the cluster, the address itself can be the secret, as that of a webhook is.
		return g.isService(address.Hostname()) || !strings.Contains(address.Host, ".")
	}

	// One ordinary word, a version or size, and a name that plans print anyway are harmless under any key.
	if isCommon(value) || isLoneWord(value) || versionOrQuantity.MatchString(value) || g.isName(value) {
		return true
	}
	// Under a key such as "username" or "host", so are several words, as in "shop-admin".
	return isNameKey(key) && !looksRandom(value)
}

// scanDocument finds the secrets in a configuration file of any format.
func (g *secretFinder) scanDocument(text string) {
	g.scan(text)
	if len(text) >= largeText {
		return // Such a file is not worth parsing.
	}

	// A parser also finds what the patterns miss, such as a password with spaces, or a list under the key "token".
	decoder := yaml.NewDecoder(strings.NewReader(text))
	for {
		var content any
		if decoder.Decode(&content) != nil {
			return // That was the last document, or the file is neither YAML nor JSON.
		}
		g.add(Credentials(content)...)
	}
}

// scan finds the secrets inside a text: by the key before them, by their place in a URL, or by their looks.
func (g *secretFinder) scan(text string) {
	g.add(urlPasswords(text)...)

	for _, match := range setting.FindAllStringSubmatch(text, -1) {
		if isSecretSetting(match[1]) {
			// Only one group is set: the second for "key = value", and the third for "key value".
			g.add(unquote(match[2] + match[3]))
		}
	}
	g.scanAssignments(text)

	for _, field := range unquoted.FindAllString(text, -1) {
		random := slices.DeleteFunc(undelimited.FindAllString(field, -1), func(part string) bool {
			return len(part) < minLength || !looksRandom(part) || g.isName(part)
		})
		g.add(random...)
		if len(random) > 0 && !strings.ContainsAny(field, ":{[") {
			// Delimiters such as "/" and "=" can be part of the secret, as in base64. But with a colon or a bracket,
			// the field is rather a URL or a piece of a document.
			g.add(field)
		}
	}
}

// scanAssignments finds the values behind keys that suggest a secret.
func (g *secretFinder) scanAssignments(text string) {
	for {
		at := assignment.FindStringSubmatchIndex(text)
		if at == nil {
			return
		}

		key := text[at[2]:at[3]]
		value := unquote(text[at[4]:at[5]])
		next := at[5]
		// Only a value that the first two cases have not taken is searched further.
		switch {
		case key == "auth":
			// Docker stores "user:password" in base64.
			login, _ := base64.StdEncoding.DecodeString(value)
			if _, password, ok := strings.Cut(string(login), ":"); ok {
				g.add(value, password)
			}
		case isSecretSetting(key) && strings.IndexAny(value, "{[") != 0:
			// A map or a list is no secret itself, as in secret: {name: login}.
			g.add(value)
		case len(value) < largeValue:
			// The value can contain further keys, as the query of a URL does.
			next = at[4]
		}
		text = text[next:]
	}
}

// largeValue is the size in bytes from which a value is not searched for keys. That keeps the search linear.
const largeValue = 2 << 10

// unquote returns a value without its quotes. A value without any ends before the brackets that close around it.
func unquote(value string) string {
	value = strings.TrimSpace(value)
	if len(value) >= 2 && strings.ContainsAny(value[:1], `"'`) && value[len(value)-1] == value[0] {
		return value[1 : len(value)-1]
	}
	if strings.ContainsAny(value, "{[(") {
		return value // The value opens a bracket, so a closing one can be its own.
	}
	return strings.TrimRight(value, `}])"'`)
}

// urlPasswords returns the passwords of the URLs in a text, as they are written and without their escapes.
func urlPasswords(text string) []string {
	var all []string
	for _, match := range userinfo.FindAllStringSubmatch(text, -1) {
		all = append(all, match[1])
		if plain, err := url.PathUnescape(match[1]); err == nil {
			all = append(all, plain)
		}
	}
	return all
}

var (
	hostAndPort = regexp.MustCompile(`^([a-z0-9.-]+)(:\d+)?$`)
	inCluster   = regexp.MustCompile(`\.svc(\.cluster\.local\.?)?$`)
	ordinal     = regexp.MustCompile(`-\d+$`)
)

// isName reports whether a text is printed anyway as a part of the ID of an object, or is the address of a Service.
func (g *secretFinder) isName(text string) bool {
	match := hostAndPort.FindStringSubmatch(text)
	return hasWord(g.objectIDs, text) || match != nil && g.isService(match[1])
}

// isService reports whether a host is that of a Service or of one of its pods. Either it ends like one, or
// each of its labels is a word in the IDs of the objects, as in "cache.shop".
func (g *secretFinder) isService(host string) bool {
	isUnknown := func(label string) bool {
		label = ordinal.ReplaceAllString(label, "") // The pod cache-0 belongs to the StatefulSet cache.
		return label == "" || !hasWord(g.objectIDs, label)
	}
	return inCluster.MatchString(host) || !slices.ContainsFunc(strings.Split(host, "."), isUnknown)
}

var (
	secretEntry   = regexp.MustCompile(`passw|pass$|secret|token|credential|(^|[-_.])(pass|pwd?|keys?|pin|salt|auth|cookie|seed)\d*($|[-_.])`)
	secretSetting = regexp.MustCompile(`password\d$|^password[-_.](admin|root)$|(^|[-_.])(pin|salt|pw|requirepass|masterauth|bindpw|key_base)$`)
	nameKey       = regexp.MustCompile(
		`(user|name|namespace|host|server|port|database|bucket|region|image|repository|version|file|path|type|method|mode|level|mail)s?$`)
)

// isSecretEntry reports whether a key of a Secret suggests a secret. Most do, so it accepts more than [IsCredential].
func isSecretEntry(key string) bool {
	// "auth-username" has a suspicious word, but ends like the key of a name.
	return IsCredential(key) || (secretEntry.MatchString(snakeCase(key)) && !isNameKey(key))
}

// isSecretSetting reports whether a key inside a document suggests a secret.
func isSecretSetting(key string) bool {
	return IsCredential(key) || secretSetting.MatchString(snakeCase(key))
}

// isNameKey reports whether a key suggests a name or a choice.
func isNameKey(key string) bool { return nameKey.MatchString(strings.ToLower(key)) }
