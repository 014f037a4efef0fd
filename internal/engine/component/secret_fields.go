package component

// SecretFields has the JSON pointers to the secret values of an object as its keys. The value is true for a
// write-only secret, and false for an ordinary one. So use [SecretFields.Has] to ask whether a field is secret.
type SecretFields map[string]bool

// Has reports whether a field is secret.
func (s SecretFields) Has(pointer string) bool {
	_, secret := s[pointer]
	return secret
}

// IsWriteOnly reports whether a field derives from a write-only input.
func (s SecretFields) IsWriteOnly(pointer string) bool { return s[pointer] }

// Add marks a field as secret. Plans compare its value, even if it was write-only before.
func (s *SecretFields) Add(pointer string) { s.put(pointer, false) }

// AddWriteOnly marks a field as one that derives from a write-only input.
func (s *SecretFields) AddWriteOnly(pointer string) { s.put(pointer, true) }

func (s *SecretFields) put(pointer string, writeOnly bool) {
	if *s == nil {
		*s = SecretFields{}
	}
	(*s)[pointer] = writeOnly
}
