package migrate

// A nesting lists the collections around an object, beginning with the outermost.
type nesting []level

// A level is a place in a list, or in a map or an object. An empty key stands for any key.
type level struct {
	list bool
	key  string
}

var anyElement, anyKey = level{list: true}, level{}

// in returns the nesting with a further collection around it.
func (n nesting) in(outer level) nesting { return append(nesting{outer}, n...) }

// instancesOf returns the collection in which Terraform holds the instances of a resource or a module call.
func instancesOf(b block) nesting {
	switch {
	case b.Body.Attributes["count"] != nil:
		return nesting{anyElement}
	case b.Body.Attributes["for_each"] != nil:
		return nesting{anyKey}
	}
	return nil
}

// after returns the nesting in the value that some steps select, and the steps that lead into the object itself.
// reached is false if the steps select something else.
func (n nesting) after(steps path) (around nesting, inside path, reached bool) {
	for i, s := range steps {
		switch {
		case s.kind == splatStep:
			// A splat keeps a list, and puts any other value into one.
			around = around.in(anyElement)
			if len(n) > 0 && n[0].list {
				n = n[1:]
			}
		case len(n) == 0:
			return nil, steps[i:], true
		case s.name != "" && n[0].key != "" && s.name != n[0].key:
			return nil, nil, false
		default:
			n = n[1:]
		}
	}
	return append(around, n...), nil, true
}
