package generate

import (
	"maps"
	"strings"
)

// find returns the identity under which the value of a call is stored. It is that of the call, the
// one from [Session.Former], or the one with the previous name of the file. The value keeps this
// identity.
func (s *Session) find(identity string) string {
	if _, ok := s.stored[identity]; ok {
		return identity
	}
	if former, ok := s.former[identity]; ok {
		return former
	}
	own := unfiled(identity)
	candidates := s.storedWhere(identity, func(other string) bool { return unfiled(other) == own })
	if len(candidates) != 1 {
		return identity
	}
	return candidates[0]
}

// storedWhere returns the identities of stored values that may belong to the file of a call: those
// of the same file, and those of files that no longer exist.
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

// Former returns the identities that calls had in a previous version of the templates. New versions
// may generate the same password in another helper template. So a call without a value gets one
// that no other call uses. Both must belong to the same place in the same file, with the same
// function and arguments. There must be only one such call and one such value.
//
// The result is only known at the end of a rendering. If it is not nil, the caller must repeat the
// rendering with it.
func (s *Session) Former() map[string]string {
	asking := map[string][]string{}
	for _, call := range s.missed {
		asking[resultOf(call)] = append(asking[resultOf(call)], call)
	}
	found := map[string]string{}
	for result, calls := range asking {
		unused := s.storedWhere(calls[0], func(identity string) bool { return resultOf(identity) == result && !s.used[identity] })
		if len(calls) == 1 && len(unused) == 1 {
			found[calls[0]] = unused[0]
		}
	}
	if len(found) == 0 {
		return nil
	}
	maps.Copy(found, s.former)
	return found
}

// unfiled returns an identity without its file.
func unfiled(identity string) string {
	_, own, _ := strings.Cut(identity, "#")
	return own
}

// resultOf returns the part of an identity that describes the use of the result in the file.
func resultOf(identity string) string {
	result, _, _ := strings.Cut(unfiled(identity), ".")
	return result
}
