package usage

import "slices"

// call notes what a function of Helm does with its arguments, and returns the variables that its result may come from.
//
// A [variable] is any place that can hold a map, such as .Values.image or $x. Two are special: [anything] is a value of
// unknown origin, and a map that is passed to [elsewhere] may turn up under any other key.
func (u *Usage) call(function string, arguments []operand) []variable {
	if len(arguments) == 0 {
		return nil
	}

	first := arguments[0]
	rest := arguments[1:]
	last := len(arguments) - 1
	switch function {
	case "not", "empty", "eq", "ne", "kindIs", "kindOf", "typeIs", "typeOf":
		// These only test their arguments, which uses none of their keys.
		return nil
	case "default", "coalesce", "ternary", "and", "or", "required", "deepCopy", "mustDeepCopy", "omit", "unset",
		"list", "tuple", "first", "last", "append", "concat", "compact":
		// The result is one of the arguments, or is made of them. A list and its items count as the same.
		return valuesOf(arguments)
	case "merge", "mustMerge", "mergeOverwrite", "mustMergeOverwrite":
		// These also change their first argument.
		u.store(valuesOf(rest), first)
		return valuesOf(arguments)
	case "set":
		// set MAP KEY VALUE changes the map.
		u.store(u.passEntries(rest), first)
		return valuesOf(arguments)
	case "dict":
		return u.passEntries(arguments)
	case "index", "get":
		return u.lookUp(first, rest)
	case "hasKey":
		u.lookUp(first, rest)
		return nil
	case "dig":
		// dig KEY… FALLBACK MAP has the map last.
		fallback := arguments[max(last-1, 0)]
		return append(u.lookUp(arguments[last], arguments[:max(last-1, 0)]), fallback.value...)
	case "include":
		return u.include(first, valuesOf(rest))
	case "tpl":
		// The context does not count as used. What the text reads from it is found when [Usage.Add] gets that text.
		return u.callUnknown(arguments[:1])
	}
	return u.callUnknown(arguments)
}

// callUnknown stands for a function that may use all keys of its arguments, such as toYaml. Its result may be anything.
func (u *Usage) callUnknown(arguments []operand) []variable {
	u.useWhole(valuesOf(arguments))
	return []variable{anything}
}

// include notes that an argument becomes the dot of a template. Its result is a text that may be parsed into anything.
func (u *Usage) include(name operand, argument []variable) []variable {
	if name.text != "" {
		u.pass(argument, argumentOf(name.text))
	} else {
		// The name is computed, so the argument cannot be followed. Usually it names a file, as in
		// include (print $.Template.BasePath "/secret.yaml"), and the dot of a file may be anything anyway.
		u.pass(argument, elsewhere)
	}
	return []variable{anything}
}

// store notes that a value becomes a part of a map, as with merge and set.
func (u *Usage) store(value []variable, in operand) {
	// After $z := .Values.z, merge $z .Values.a also changes .Values.z. Such aliases are not followed backwards, so the
	// value may now be found under any key.
	u.pass(value, elsewhere)

	// If the map is a field, as in .Values.y.z, it may also be read as $y.z. So the value arrives at all fields with that
	// key, whatever their parent is. A variable such as $z has no key.
	for _, to := range in.value {
		if to.key != "" {
			to = everyField(to.key)
		}
		u.pass(value, to)
	}
}

// passEntries takes alternating keys and values, like dict, and notes under which key each value can now be found.
// It returns the values.
func (u *Usage) passEntries(arguments []operand) []variable {
	for i := 1; i < len(arguments); i += 2 {
		if key := arguments[i-1].text; key != "" {
			u.pass(arguments[i].value, everyField(key))
		} else {
			// The key is computed, so the value cannot be followed. All of its keys count as used.
			u.useWhole(arguments[i].value)
		}
	}
	return valuesOf(arguments)
}

// lookUp follows keys from a map or a list, as the function index does. A number leaves the value as it is, because a
// list and its items count as the same.
func (u *Usage) lookUp(in operand, keys []operand) []variable {
	value := in.value
	for _, key := range keys {
		switch {
		case key.text != "":
			// The key is a text in quotes.
			value = u.read(value, key.text)
		case len(key.value) > 0:
			// The key is computed, as in index .Values $name. It may be any, and so may the result.
			u.useWhole(value)
			// If the map is of unknown origin, too, as after another computed key, this may be a key of any map.
			u.computesPaths = u.computesPaths || slices.Contains(value, anything)
			value = append([]variable{anything}, value...)
		}
	}
	return value
}
