package generate

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"text/template"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// Session generates the values of one rendering. Templates are evaluated one after the other.
//
// Each value is stored under the identity of its call; see [Session.nextIdentity]. A part of that is the call's site:
// a text that says what the result is used for, such as the object and the YAML key.
type Session struct {
	// stored are the values of previous renderings, and newValues those that this one has generated.
	stored    component.Generated
	newValues component.Generated
	// identityByText recognises a generated secret when a template passes it to another function. It is nil until it
	// is needed.
	identityByText textIndex
	now            time.Time
	// functions are the original functions of the templates.
	functions template.FuncMap
	// files are the templates that exist.
	files map[string]bool
	// former maps the identity of a call that has moved to the identity of its stored value; see [Session.MovedCalls].
	former map[string]string
	// used contains the identities of the stored values that calls have used. missed contains those
	// of the calls without a stored value.
	used   map[string]bool
	missed []string
	// rewrite rewrites an argument of tpl.
	rewrite func(text string) string
	// frames is a stack: the current file, and the templates that it is including.
	frames []*frame
	// sharesKeys is set by [Session.ShareKeys].
	sharesKeys bool
	// avoided is set by [Session.Avoid].
	avoided component.Generated
}

// frame is a file during its rendering, or a template that it includes.
type frame struct {
	file string
	// path has a digest for each include between the file and this template. outerSite is a digest of where the file
	// makes the first of these includes. Both are empty in the frame of the file itself.
	path      []string
	outerSite string
	// calls counts the calls with the same identity.
	calls map[string]int
}

// NewSession returns a session that uses stored values, and never changes them. now is the time for
// new values. files are the paths of all templates. former is the result of [Session.MovedCalls] for
// the same templates.
func NewSession(stored component.Generated, now time.Time, files []string, former map[string]string) *Session {
	s := &Session{
		stored:    stored,
		newValues: component.Generated{},
		now:       now.UTC(),
		files:     map[string]bool{},
		former:    former,
		used:      map[string]bool{},
	}
	for _, file := range files {
		s.files[file] = true
	}
	s.Start()
	return s
}

// Start marks the beginning of a new file. It drops the frames that a failed file has left on the stack.
func (s *Session) Start() {
	s.frames = []*frame{nil}
	s.begin("")
}

// Values returns the stored values, used or not, together with the new ones. It returns nil if
// there are none.
func (s *Session) Values() component.Generated {
	if len(s.stored)+len(s.newValues) == 0 {
		return nil
	}

	all := maps.Clone(s.stored)
	if all == nil {
		all = component.Generated{}
	}
	maps.Copy(all, s.newValues)
	return all
}

// HasNewValues reports whether a call has generated a new value. If none has, another rendering gives the
// same result.
func (s *Session) HasNewValues() bool { return len(s.newValues) > 0 }

// NeededValues reports whether a call has needed a value, stored or new.
func (s *Session) NeededValues() bool { return len(s.newValues)+len(s.used) > 0 }

// Helpers returns the functions that rewritten templates call, which keep them in the variable $_generated. functions
// are the original template functions. rewrite is called for each argument of tpl.
func (s *Session) Helpers(functions template.FuncMap, rewrite func(text string) string) map[string]any {
	s.functions = functions
	s.rewrite = rewrite

	ordered := OrderedFunctions()
	return map[string]any{
		"begin":   s.begin,
		"enter":   s.enter,
		"leave":   s.leave,
		"rewrite": rewrite,
		// text is for tpl what enter is for include.
		"text": func(site, text string, items ...any) string {
			_ = s.enter(site, "tpl", items...)
			return s.rewrite(text)
		},
		"value":  s.repeatableFunction,
		"items":  withLoopKeys,
		"keys":   ordered["keys"],
		"values": ordered["values"],
	}
}

// begin marks the beginning of a file. If another template includes the whole file, as for the checksum of a Secret,
// this replaces the frame of that include. So the file gets the same values as when it is rendered itself.
func (s *Session) begin(file string) string {
	s.frames[len(s.frames)-1] = &frame{file: file, calls: map[string]int{}}
	return ""
}

// enter marks the beginning of an included template, and returns its name for include to use. site is that of the
// include, and items are the keys and items of the loops around it.
func (s *Session) enter(site, name string, items ...any) string {
	outer := s.frames[len(s.frames)-1]
	inner := &frame{file: outer.file, outerSite: outer.outerSite, calls: map[string]int{}}
	inclusion := outer.appendNumber(digest([]any{site, name, itemNames(items)}))
	inner.path = append(slices.Clone(outer.path), inclusion)
	if inner.outerSite == "" {
		// The file itself makes this include.
		inner.outerSite = digest([]any{site, itemNames(items)})
	}

	s.frames = append(s.frames, inner)
	return name
}

// leave marks the end of an included template. It is the next command in the pipeline, so it passes the output on.
func (s *Session) leave(text string) string {
	s.frames = s.frames[:len(s.frames)-1]
	return text
}

// appendNumber counts a use of an identity in the frame, and appends that count. So equal calls get different values.
func (f *frame) appendNumber(identity string) string {
	f.calls[identity]++
	return fmt.Sprintf("%s.%d", identity, f.calls[identity])
}

// itemNames returns what identifies the items of the loops around a call, given as pairs of key
// and item.
func itemNames(items []any) []string {
	names := []string{}
	for i := 0; i+1 < len(items); i += 2 {
		names = append(names, itemName(items[i], items[i+1]))
	}
	return names
}

// repeatableFunction returns a replacement for a function such as randAlphaNum or now, for one call in a template.
// The replacement has the same signature, and returns the call's stored value if there is one. place describes the
// call for users, and items are the keys and items of the loops around it.
func (s *Session) repeatableFunction(name, site, place string, items ...any) (any, error) {
	if KindOf(name) == Clock {
		// For these functions, only the time is stored. The result is computed from it in each rendering.
		read := func() time.Time { return s.timeFor(name, site, place, items) }
		return ClockFunctions(read)[name], nil
	}

	original := reflect.ValueOf(s.functions[name])
	if original.Kind() != reflect.Func {
		return nil, fmt.Errorf("the function %q does not exist", name)
	}
	return reflect.MakeFunc(original.Type(), func(arguments []reflect.Value) []reflect.Value {
		c := call{function: name, place: place, arguments: make([]any, len(arguments))}
		for i, argument := range arguments {
			c.arguments[i] = argument.Interface()
		}

		// A hash of a generated password, for example, is identified by that password's identity, not by its text.
		s.findGeneratedSecrets(&c)
		c.identity = s.nextIdentity(name, site, items, c.identifyingArguments())
		return s.storedOrGenerated(c, original.Type(), func() []reflect.Value {
			return s.generateUnlikeAvoided(c, arguments)
		})
	}).Interface(), nil
}

// timeFor returns the time for a call that reads the clock: that of the rendering in which the call was first made.
func (s *Session) timeFor(name, site, place string, items []any) time.Time {
	c := call{function: name, place: place, identity: s.nextIdentity(name, site, items, nil)}
	read := func() []reflect.Value { return []reflect.Value{reflect.ValueOf(s.now)} }
	now, _ := reflect.TypeAssert[time.Time](s.storedOrGenerated(c, reflect.TypeFor[func() time.Time](), read)[0])
	return now
}

// nextIdentity counts a call, and returns its identity as "file#result.call.number". Records store values under it,
// so computing it differently would make components lose their passwords.
//
// The part "result" says only where the file uses the value, and "call" also through which templates. So
// [Session.MovedCalls] can recognise a call that has moved to another helper template.
func (s *Session) nextIdentity(function, site string, items []any, arguments []any) string {
	current := s.frames[len(s.frames)-1]
	outer := current.outerSite
	if outer == "" {
		// The call is in the file itself, and not in an included template.
		outer = digest([]any{site, itemNames(items)})
	}

	result := digest([]any{outer, function, arguments})
	call := digest([]any{current.path, function, site, itemNames(items), arguments})
	return current.file + "#" + current.appendNumber(result+"."+call)
}

// storedOrGenerated returns the stored result of a call. If there is none, it calls original, and adds the result to
// the new values. function is the signature of the template function.
func (s *Session) storedOrGenerated(c call, function reflect.Type, original func() []reflect.Value) []reflect.Value {
	if result, ok := s.storedResult(c, function); ok {
		return result
	}

	results := original()
	if len(results) == 2 && !results[1].IsNil() {
		return results // The function has returned an error, which is not stored.
	}
	text, err := json.Marshal(results[0].Interface())
	if err != nil {
		return results
	}

	s.newValues[c.identity] = component.GeneratedValue{
		Function: c.function,
		Place:    c.place,
		Value:    text,
		SignedBy: c.derivesFrom(),
	}
	if s.identityByText != nil {
		// The index has been built already, so it would miss this value.
		s.identityByText.add(c.identity, s.newValues[c.identity])
	}

	// Later renderings get the value from its JSON. Do the same now, so that all of them print the same.
	if read, ok := decodeResults(text, function); ok {
		return read
	}
	return results
}

// storedResult returns the stored result of a call, if it still matches the arguments. The result
// may come from this rendering, because several templates can include the same file.
func (s *Session) storedResult(c call, function reflect.Type) ([]reflect.Value, bool) {
	found, ok := s.newValues[c.identity]
	if !ok {
		// The value may be stored under another identity, if the call has moved or its file was renamed.
		from := s.storedIdentity(c.identity)
		found, ok = s.stored[from]
		if ok {
			s.used[from] = true
		} else {
			s.missed = append(s.missed, c.identity)
		}
	}

	// A stored hash or certificate is outdated if the user has since changed the password or the CA.
	// Comparing the function is only a safeguard, because the identity covers it.
	if !ok || found.Function != c.function || !c.matchesSecrets(found.Value) {
		return nil, false
	}
	return decodeResults(found.Value, function)
}

// decodeResults converts a stored value to the results of a function with the given signature. It returns false if
// the value does not fit the type.
func decodeResults(text json.RawMessage, function reflect.Type) ([]reflect.Value, bool) {
	result := reflect.New(function.Out(0))
	if err := json.Unmarshal(text, result.Interface()); err != nil {
		return nil, false
	}

	results := []reflect.Value{result.Elem()}
	if function.NumOut() == 2 {
		// The function also returns an error, which is nil.
		results = append(results, reflect.Zero(function.Out(1)))
	}
	return results, true
}
