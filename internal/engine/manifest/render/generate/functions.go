package generate

import (
	"cmp"
	"fmt"
	"iter"
	"maps"
	"reflect"
	"slices"
	"text/template"
	"time"

	"github.com/Masterminds/sprig/v3"
)

// Kind is the reason why a function returns another result when it is called again.
type Kind int

const (
	// Repeatable functions always return the same for the same arguments.
	Repeatable Kind = iota
	// Random functions return random results.
	Random
	// Clock functions read the time, or the time zone of the machine.
	Clock
	// Unordered functions depend on the order of a map, which is random in Go.
	Unordered
)

// kinds contains the functions that are not repeatable.
var kinds = map[string]Kind{
	"randAlphaNum": Random, "randAlpha": Random, "randAscii": Random, "randNumeric": Random,
	"randBytes": Random, "randInt": Random, "shuffle": Random, "uuidv4": Random,
	"bcrypt": Random, "htpasswd": Random, "encryptAES": Random, "genPrivateKey": Random,
	"genCA": Random, "genCAWithKey": Random, "genSelfSignedCert": Random, "genSelfSignedCertWithKey": Random,
	"genSignedCert": Random, "genSignedCertWithKey": Random,

	"now": Clock, "ago": Clock, "durationRound": Clock,
	"date": Clock, "dateInZone": Clock, "date_in_zone": Clock, "htmlDate": Clock, "htmlDateInZone": Clock,
	"toDate": Clock, "mustToDate": Clock,

	"keys": Unordered, "values": Unordered,
}

// KindOf tells whether a template function is repeatable, or depends on chance, the clock or the order of a map.
func KindOf(function string) Kind { return kinds[function] }

// ClockFunctions returns the functions of sprig that read the clock or the time zone. They only
// call now if they need the time. Functions without an argument for the time zone use UTC, so that
// plans do not depend on the time zone of the machine.
func ClockFunctions(now func() time.Time) template.FuncMap {
	inZone := func(format string, date any, zone string) string {
		location, err := time.LoadLocation(zone)
		if err != nil {
			location = time.UTC // sprig also falls back to UTC for an unknown zone.
		}
		return timeOf(date, now).In(location).Format(format)
	}

	round, _ := sprig.TxtFuncMap()["durationRound"].(func(any) string)
	return template.FuncMap{
		"now":            func() time.Time { return now().UTC() },
		"ago":            func(date any) string { return now().Sub(timeOf(date, now)).Round(time.Second).String() },
		"date":           func(format string, date any) string { return inZone(format, date, "UTC") },
		"dateInZone":     inZone,
		"date_in_zone":   inZone,
		"htmlDate":       func(date any) string { return inZone(time.DateOnly, date, "UTC") },
		"htmlDateInZone": func(date any, zone string) string { return inZone(time.DateOnly, date, zone) },
		"toDate":         func(format, text string) time.Time { date, _ := time.Parse(format, text); return date },
		"mustToDate":     time.Parse,
		"durationRound": func(duration any) string {
			if date, ok := duration.(time.Time); ok {
				// Given a time, sprig would read the real clock to compute its age.
				duration = int64(now().Sub(date))
			}
			return round(duration)
		},
	}
}

// timeOf converts the date argument of a function as sprig does: a number is Unix time, and an unknown type means
// now.
func timeOf(value any, now func() time.Time) time.Time {
	switch v := value.(type) {
	case time.Time:
		return v
	case *time.Time:
		return *v
	case int64:
		return time.Unix(v, 0)
	case int:
		return time.Unix(int64(v), 0)
	case int32:
		return time.Unix(int64(v), 0)
	}
	return now()
}

// OrderedFunctions returns the functions of sprig that return the entries of maps. Unlike those of
// sprig, they sort them by key.
func OrderedFunctions() template.FuncMap {
	return template.FuncMap{
		"keys": func(from ...map[string]any) []string {
			list := []string{}
			for _, entries := range from {
				list = append(list, slices.Sorted(maps.Keys(entries))...)
			}
			return list
		},
		"values": func(from map[string]any) []any {
			list := []any{}
			for _, key := range slices.Sorted(maps.Keys(from)) {
				list = append(list, from[key])
			}
			return list
		},
	}
}

// withLoopKeys prepares the value of a rewritten range, which always has variables for key and item. A range over a
// number allows only one variable, so the number becomes a sequence of pairs. Other values stay as they are.
func withLoopKeys(over any) any {
	number := reflect.ValueOf(over)
	if !number.CanInt() && !number.CanUint() {
		return over
	}

	count := number.Convert(reflect.TypeFor[int]()).Int()
	return iter.Seq2[int, any](func(yield func(int, any) bool) {
		for i := range int(count) {
			// As in the original loop, the item has the type of the number.
			if !yield(i, reflect.ValueOf(i).Convert(number.Type()).Interface()) {
				return
			}
		}
	})
}

// namingFields contains the fields that identify an item of a list, the most common ones first.
var namingFields = []string{
	"name", "username", "userName", "user", "login", "id", "key", "email", "host", "hostname",
	"secretName", "existingSecret", "fullname", "database", "title",
}

// itemName returns the identity of an item in a loop. It does not depend on the position in a list,
// because new items may be inserted before it.
func itemName(key, item any) string {
	if kind := reflect.ValueOf(key).Kind(); kind == reflect.String {
		// The loop is over a map, whose keys do not shift.
		return fmt.Sprint(key)
	}
	fields := reflect.ValueOf(item)
	if fields.Kind() != reflect.Map || fields.Type().Key().Kind() != reflect.String {
		// An item without fields, such as a string, is identified by its value.
		return digest(item)
	}

	// field returns a field of the item if it is a string or a number, and otherwise "".
	field := func(name string) string {
		value := fields.MapIndex(reflect.ValueOf(name).Convert(fields.Type().Key()))
		if !value.IsValid() || !value.CanInterface() {
			return ""
		}
		switch v := value.Interface().(type) {
		case string:
			return v
		case int, int64, float64:
			return fmt.Sprint(v)
		}
		return ""
	}

	// An item such as {name: alice, role: admin} keeps its password when its other fields change.
	for _, name := range namingFields {
		if found := field(name); found != "" {
			// Items with the same name in different namespaces are different ones. "-" stands for no namespace.
			return cmp.Or(field("namespace"), "-") + "/" + found
		}
	}
	return digest(item)
}
