package migrate

// A nesting lists the collections around an object, beginning with the outermost. In { a = [helm_release.web] },
// the release has two levels: the key "a", and an element of a list.
type nesting []level

// A level is a place in a list, or in a map or an object. An empty key stands for any key.
type level struct {
	list bool
	key  string
}

var anyElement, anyKey = level{list: true}, level{}

// within returns the nesting with a further collection around it.
func (n nesting) within(outer level) nesting { return append(nesting{outer}, n...) }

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

// afterSteps says what some steps select from a value that has the object at this nesting. For the value
// { a = [helm_release.web] }:
//   - .a selects a list that contains the object. around has the remaining levels, and is empty for .a[0].
//   - .a[0].name leads into the object. inside has the steps within it, here .name.
//   - .b selects something else, so reached is false.
func (n nesting) afterSteps(steps path) (around nesting, inside path, reached bool) {
	for i, s := range steps {
		switch {
		case s.kind == splatStep:
			// A splat keeps a list, and puts any other value into one.
			around = around.within(anyElement)
			if len(n) > 0 && n[0].list {
				n = n[1:]
			}
		case len(n) == 0:
			// All collections are passed, so this step selects an attribute of the object.
			return nil, steps[i:], true
		case s.name != "" && n[0].key != "" && s.name != n[0].key:
			// Both keys are known, and they differ.
			return nil, nil, false
		default:
			// The keys are equal, or one is an index or computed, so the step may select the object's collection.
			n = n[1:]
		}
	}
	return append(around, n...), nil, true
}
