package generate

import (
	"crypto/sha256"
	"encoding/hex"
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
type Session struct {
	stored component.Generated
	drawn  component.Generated
	// texts contains the texts of the values. It is nil until it is needed.
	texts texts
	now   time.Time
	// functions are the original functions of the templates.
	functions template.FuncMap
	// files are the templates that exist.
	files map[string]bool
	// former contains the identities under which calls find their values; see [Session.Former].
	former map[string]string
	// used contains the identities of the stored values that calls have used. missed contains those
	// of the calls without a stored value.
	used   map[string]bool
	missed []string
	// rewrite rewrites an argument of tpl.
	rewrite func(text string) string
	frames  []*frame
	// sharesKeys is set by [Session.ShareKeys].
	sharesKeys bool
	// avoided is set by [Session.Avoid].
	avoided component.Generated
}

// frame is a file during its rendering, or a template that it includes.
type frame struct {
	file string
	// path identifies the templates between the file and this one. outer identifies the place in
	// the file that includes the first of them.
	path  []string
	outer string
	// calls counts the calls with the same identity.
	calls map[string]int
}

// NewSession returns a session that uses stored values, and never changes them. now is the time for
// new values. files are the paths of all templates. former is the result of [Session.Former] for
// the same templates.
func NewSession(stored component.Generated, now time.Time, files []string, former map[string]string) *Session {
	s := &Session{stored: stored, drawn: component.Generated{}, now: now.UTC(), files: map[string]bool{}, former: former, used: map[string]bool{}}
	for _, file := range files {
		s.files[file] = true
	}
	s.Start()
	return s
}

// Start marks the beginning of a new file, even if the previous one has failed.
func (s *Session) Start() {
	s.frames = []*frame{nil}
	s.begin("")
}

// Values returns the stored values, used or not, together with the new ones. It returns nil if
// there are none.
func (s *Session) Values() component.Generated {
	if len(s.stored)+len(s.drawn) == 0 {
		return nil
	}
	all := maps.Clone(s.stored)
	if all == nil {
		all = component.Generated{}
	}
	maps.Copy(all, s.drawn)
	return all
}

// Drew reports whether a call has generated a new value. If none has, another rendering gives the
// same result.
func (s *Session) Drew() bool { return len(s.drawn) > 0 }

// Asked reports whether a call has needed a value, stored or new.
func (s *Session) Asked() bool { return len(s.drawn)+len(s.used) > 0 }

// Helpers returns the content of the variable in rewritten templates. functions are the original
// functions. rewrite is called for each argument of tpl.
func (s *Session) Helpers(functions template.FuncMap, rewrite func(text string) string) map[string]any {
	s.functions = functions
	s.rewrite = rewrite
	ordered := OrderedFunctions()
	return map[string]any{
		"begin":   s.begin,
		"enter":   s.enter,
		"leave":   s.leave,
		"rewrite": rewrite,
		"text": func(site, text string, items ...any) string {
			_ = s.enter(site, "tpl", items...)
			return s.rewrite(text)
		},
		"value": s.function, "items": itemsOf, "keys": ordered["keys"], "values": ordered["values"],
	}
}

// begin marks the beginning of a file. If another template includes the file, its frame replaces
// that of the template, so that the values are the same.
func (s *Session) begin(file string) string {
	s.frames[len(s.frames)-1] = &frame{file: file, calls: map[string]int{}}
	return ""
}

// enter marks the beginning of an included template, and returns its name.
func (s *Session) enter(site, name string, items ...any) string {
	outer := s.frames[len(s.frames)-1]
	inner := &frame{file: outer.file, outer: outer.outer, calls: map[string]int{}}
	inclusion := outer.numbered(digest([]any{site, name, itemNames(items)}))
	inner.path = append(slices.Clone(outer.path), inclusion)
	if inner.outer == "" {
		inner.outer = digest([]any{site, itemNames(items)})
	}
	s.frames = append(s.frames, inner)
	return name
}

// leave marks the end of an included template, and returns its text.
func (s *Session) leave(text string) string {
	s.frames = s.frames[:len(s.frames)-1]
	return text
}

// numbered makes an identity unique in the frame.
func (f *frame) numbered(identity string) string {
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

// function returns the function with the given name for one place in a template. The function
// returns a stored value if there is one.
func (s *Session) function(name, site, place string, items ...any) (any, error) {
	if KindOf(name) == Clock {
		read := func() time.Time { return s.time(name, site, place, items) }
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
		s.recognise(&c)
		c.identity = s.identity(name, site, items, c.identifying())
		return s.draw(c, original.Type(), func() []reflect.Value { return s.generateAnother(c, arguments) })
	}).Interface(), nil
}

// time returns the time for a function that reads the clock.
func (s *Session) time(name, site, place string, items []any) time.Time {
	c := call{function: name, place: place, identity: s.identity(name, site, items, nil)}
	read := func() []reflect.Value { return []reflect.Value{reflect.ValueOf(s.now)} }
	now, _ := reflect.TypeAssert[time.Time](s.draw(c, reflect.TypeFor[func() time.Time](), read)[0])
	return now
}

// identity returns the identity of a call, as "file#result.call.number". result identifies the use
// of the result in the file, and call the path to the call.
func (s *Session) identity(function, site string, items []any, arguments []any) string {
	current := s.frames[len(s.frames)-1]
	outer := current.outer
	if outer == "" {
		outer = digest([]any{site, itemNames(items)})
	}
	result := digest([]any{outer, function, arguments})
	call := digest([]any{current.path, function, site, itemNames(items), arguments})
	return current.file + "#" + current.numbered(result+"."+call)
}

// draw returns the stored result of a call. If there is none, it calls the original function and
// stores the result.
func (s *Session) draw(c call, function reflect.Type, original func() []reflect.Value) []reflect.Value {
	if result, ok := s.storedResult(c, function); ok {
		return result
	}
	results := original()
	if len(results) == 2 && !results[1].IsNil() {
		return results
	}
	text, err := json.Marshal(results[0].Interface())
	if err != nil {
		return results
	}
	s.drawn[c.identity] = component.GeneratedValue{Function: c.function, Place: c.place, Value: text, SignedBy: c.madeOf()}
	if s.texts != nil {
		s.texts.add(c.identity, s.drawn[c.identity])
	}
	// Later renderings also see the decoded value.
	if read, ok := decoded(text, function); ok {
		return read
	}
	return results
}

// storedResult returns the stored result of a call, if it still matches the arguments. The result
// may come from this rendering, because several templates can include the same file.
func (s *Session) storedResult(c call, function reflect.Type) ([]reflect.Value, bool) {
	found, ok := s.drawn[c.identity]
	if !ok {
		from := s.find(c.identity)
		found, ok = s.stored[from]
		if ok {
			s.used[from] = true
		} else {
			s.missed = append(s.missed, c.identity)
		}
	}
	if !ok || found.Function != c.function || !c.fits(found.Value) {
		return nil, false
	}
	return decoded(found.Value, function)
}

// decoded parses a stored result as the results of a function.
func decoded(text json.RawMessage, function reflect.Type) ([]reflect.Value, bool) {
	result := reflect.New(function.Out(0))
	if err := json.Unmarshal(text, result.Interface()); err != nil {
		return nil, false
	}
	results := []reflect.Value{result.Elem()}
	if function.NumOut() == 2 {
		results = append(results, reflect.Zero(function.Out(1)))
	}
	return results, true
}

// digest returns a digest of a value. The order of maps does not matter.
func digest(value any) string {
	text, err := json.Marshal(value)
	if err != nil {
		text = fmt.Appendf(nil, "%v", value)
	}
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:10])
}
