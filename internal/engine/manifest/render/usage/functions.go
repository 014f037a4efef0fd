package usage

import "slices"

// call notes what a function of Helm does with its arguments, and returns the variables of its result.
func (u *Usage) call(function string, arguments []operand) []variable {
	if len(arguments) == 0 {
		return nil
	}
	first := arguments[0]
	rest := arguments[1:]
	last := len(arguments) - 1
	switch function {
	case "not", "empty", "eq", "ne", "kindIs", "kindOf", "typeIs", "typeOf":
		return nil
	case "default", "coalesce", "ternary", "and", "or", "required", "deepCopy", "mustDeepCopy", "omit", "unset",
		"list", "tuple", "first", "last", "append", "concat", "compact":
		return valuesOf(arguments)
	case "merge", "mustMerge", "mergeOverwrite", "mustMergeOverwrite":
		u.store(valuesOf(rest), first)
		return valuesOf(arguments)
	case "set":
		u.store(u.entries(rest), first)
		return valuesOf(arguments)
	case "dict":
		return u.entries(arguments)
	case "index", "get":
		return u.lookUp(first, rest)
	case "hasKey":
		u.lookUp(first, rest)
		return nil
	case "dig":
		fallback := arguments[max(last-1, 0)]
		return append(u.lookUp(arguments[last], arguments[:max(last-1, 0)]), fallback.value...)
	case "include":
		return u.include(first, valuesOf(rest))
	case "tpl":
		return u.opaque(arguments[:1])
	}
	return u.opaque(arguments)
}

// opaque stands for a function that may do anything with its arguments.
func (u *Usage) opaque(arguments []operand) []variable {
	u.consume(valuesOf(arguments))
	return []variable{anything}
}

// include passes an argument to a template. A computed name is usually that of a file, whose argument
// counts as unknown anyway.
func (u *Usage) include(name operand, argument []variable) []variable {
	if name.text != "" {
		u.pass(argument, argumentOf(name.text))
	} else {
		u.pass(argument, elsewhere)
	}
	return []variable{anything}
}

// store notes that a value becomes a part of a map. Templates can have other names for that map.
func (u *Usage) store(value []variable, in operand) {
	u.pass(value, elsewhere)
	for _, to := range in.value {
		if to.key != "" {
			to = everyField(to.key)
		}
		u.pass(value, to)
	}
}

// entries notes that values get keys, which alternate with them. It returns the values.
func (u *Usage) entries(arguments []operand) []variable {
	for i := 1; i < len(arguments); i += 2 {
		if key := arguments[i-1].text; key != "" {
			u.pass(arguments[i].value, everyField(key))
		} else {
			u.consume(arguments[i].value)
		}
	}
	return valuesOf(arguments)
}

// lookUp follows keys from a map or a list. A computed key can be any.
func (u *Usage) lookUp(in operand, keys []operand) []variable {
	value := in.value
	for _, key := range keys {
		switch {
		case key.text != "":
			value = u.read(value, key.text)
		case len(key.value) > 0:
			u.consume(value)
			u.computesPaths = u.computesPaths || slices.Contains(value, anything)
			value = append([]variable{anything}, value...)
		}
	}
	return value
}
