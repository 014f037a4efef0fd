package generate

import (
	"maps"
	"strings"
)

// storedIdentity returns the identity under which the value of a call is stored. It tries the call's own, then the
// one from [Session.MovedCalls], and then the same identity in a file that no longer exists. Without a match, it returns
// the call's own. A value that is found under another identity stays stored there.
func (s *Session) storedIdentity(identity string) string {
	if _, ok := s.stored[identity]; ok {
		return identity
	}
	if former, ok := s.former[identity]; ok {
		return former
	}

	// A new version of the chart may have renamed the file. With several candidates, it is unknown which one that
	// was.
	own := withoutFile(identity)
	candidates := s.storedWhere(identity, func(other string) bool { return withoutFile(other) == own })
	if len(candidates) != 1 {
		return identity
	}
	return candidates[0]
}

// storedWhere returns the matching identities of stored values that may belong to the file of a call. These are the
// values of the same file, and of files that no longer exist. call is the call's identity.
func (s *Session) storedWhere(call string, matches func(identity string) bool) []string {
	file, _, _ := strings.Cut(call, "#")
	var found []string
	for identity := range s.stored {
		storedFile, _, _ := strings.Cut(identity, "#")
		fileIsGone := !s.files[storedFile]
		if (storedFile == file || fileIsGone) && matches(identity) {
			found = append(found, identity)
		}
	}
	return found
}

// MovedCalls returns the identities that calls had in a previous version of the templates. New versions
// may generate the same password in another helper template. So a call without a value gets one
// that no other call uses. Both must belong to the same place in the same file, with the same
// function and arguments. There must be only one such call and one such value.
//
// The result is only known at the end of a rendering. If it is not nil, the caller must repeat the
// rendering with it.
func (s *Session) MovedCalls() map[string]string {
	missedByResult := map[string][]string{}
	for _, call := range s.missed {
		missedByResult[resultPartOf(call)] = append(missedByResult[resultPartOf(call)], call)
	}

	found := map[string]string{}
	for result, calls := range missedByResult {
		unused := s.storedWhere(calls[0], func(identity string) bool {
			return resultPartOf(identity) == result && !s.used[identity]
		})
		if len(calls) == 1 && len(unused) == 1 {
			found[calls[0]] = unused[0]
		}
	}
	if len(found) == 0 {
		return nil
	}

	// If this rendering is already a repetition, the next one also needs the matches that it was given.
	maps.Copy(found, s.former)
	return found
}

// withoutFile returns an identity, which has the form "file#result.call.number", without its file.
func withoutFile(identity string) string {
	_, own, _ := strings.Cut(identity, "#")
	return own
}

// resultPartOf returns the part "result" of an identity. It covers the function, its arguments, and where the file
// uses the value, but not the included templates that lead to the call.
func resultPartOf(identity string) string {
	result, _, _ := strings.Cut(withoutFile(identity), ".")
	return result
}
