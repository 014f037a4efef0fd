package template

import (
	"bytes"
	"context"
	"fmt"
)

// run is the evaluation of one file.
type run struct {
	ctx    context.Context
	values map[string]any
	// changed means that a function has changed a map, possibly one of the values.
	changed bool

	top     bytes.Buffer
	inner   []*bytes.Buffer // of include and tpl, which give their output back
	marks   []mark
	written int
	steps   int
	most    int // steps
	depth   int
}

// mark is the origin of a part of the output.
type mark struct {
	offset     int
	file, line int32
	printed    bool // a value, whose lines are not those of the template
}

// Write implements [io.Writer] for text/template.
func (r *run) Write(text []byte) (int, error) {
	r.written += len(text)
	if r.written > maxWritten || r.top.Len()+len(text) > maxOutput {
		return 0, errTooLarge
	}
	if n := len(r.inner); n > 0 {
		return r.inner[n-1].Write(text)
	}
	return r.top.Write(text)
}

// nested returns the output of evaluate.
func (r *run) nested(evaluate func() error) (string, error) {
	buffer := &bytes.Buffer{}
	r.inner = append(r.inner, buffer)
	defer func() { r.inner = r.inner[:len(r.inner)-1] }()
	err := evaluate()
	return buffer.String(), err
}

func (r *run) enter() error {
	r.depth++
	if r.depth > maxDepth {
		return fmt.Errorf("templates include each other more than %d levels deep", maxDepth)
	}
	return nil
}

// at counts a step, and records the line of the text that follows.
func (r *run) at(file, line int) error {
	r.steps++
	if r.steps > r.most {
		return fmt.Errorf("the template takes more than %d steps. Check it for an endless loop", r.most)
	}
	if err := r.ctx.Err(); err != nil {
		return err
	}
	r.mark(mark{file: int32(file), line: int32(line)})
	return nil
}

func (r *run) mark(m mark) {
	if len(r.inner) > 0 {
		return
	}
	m.offset = r.top.Len()
	if last := len(r.marks) - 1; last >= 0 && r.marks[last].offset == m.offset {
		r.marks[last] = m
		return
	}
	r.marks = append(r.marks, m)
}

// line returns the current line of the template.
func (r *run) line() int {
	if len(r.marks) == 0 {
		return 0
	}
	return int(r.marks[len(r.marks)-1].line)
}

// printed returns the value to print. text is the expression in the template.
func (r *run) printed(file, line int, text string, value any) (any, error) {
	r.mark(mark{file: int32(file), line: int32(line), printed: true})
	switch v := value.(type) {
	case nil:
		return nil, fmt.Errorf("%s is null. Set a default, or print it with toJson", text)
	case float64:
		return plain(v), nil
	case float32:
		return plain(float64(v)), nil
	}
	if tooBig(value) {
		return nil, errTooLarge
	}
	return value, nil
}
