package template

import (
	"bytes"
	"context"
	"fmt"
)

// run is the evaluation of one file. It collects the output, notes which lines of the template have produced it, and
// enforces the limits. The rewritten templates call its methods; see [rewriter].
type run struct {
	ctx    context.Context
	values map[string]any
	// changedMap means that a function such as set or merge was called, and may have changed the values.
	changedMap bool

	fileOutput bytes.Buffer
	// nestedOutputs is a stack with a buffer for each running include or tpl. These functions return their output as
	// a string, instead of writing it to the file.
	nestedOutputs []*bytes.Buffer
	// marks are sorted by their offsets in fileOutput.
	marks []lineMark
	// bytesWritten also counts the nested outputs.
	bytesWritten int
	steps        int
	stepLimit    int
	// depth counts the templates that have begun and not yet ended.
	depth int
}

// lineMark says which line of which template file has produced the output from an offset on.
type lineMark struct {
	offset     int
	file, line int32
	// isValue means that an action has printed the text. Its line breaks are then not those of the template.
	isValue bool
}

// Write implements [io.Writer] for text/template. It writes to the innermost include or tpl, or else to the file.
func (r *run) Write(text []byte) (int, error) {
	r.bytesWritten += len(text)
	if r.bytesWritten > maxWritten || r.fileOutput.Len()+len(text) > maxOutput {
		return 0, errTooLarge
	}

	if n := len(r.nestedOutputs); n > 0 {
		return r.nestedOutputs[n-1].Write(text)
	}
	return r.fileOutput.Write(text)
}

// captureOutput calls evaluate, and returns what it writes instead of adding that to the file.
func (r *run) captureOutput(evaluate func() error) (string, error) {
	buffer := &bytes.Buffer{}
	r.nestedOutputs = append(r.nestedOutputs, buffer)
	defer func() { r.nestedOutputs = r.nestedOutputs[:len(r.nestedOutputs)-1] }()

	err := evaluate()
	return buffer.String(), err
}

// enterTemplate is called at the start of each template. It stops an endless recursion.
func (r *run) enterTemplate() error {
	r.depth++
	if r.depth > maxDepth {
		return fmt.Errorf("templates include each other more than %d levels deep", maxDepth)
	}
	return nil
}

// countStep is called before each piece of text and each turn of a loop. It stops an endless loop or a cancelled
// evaluation, and notes the line of the text that follows.
func (r *run) countStep(file, line int) error {
	r.steps++
	if r.steps > r.stepLimit {
		return fmt.Errorf("the template takes more than %d steps. Check it for an endless loop", r.stepLimit)
	}
	if err := r.ctx.Err(); err != nil {
		return err
	}

	r.addMark(lineMark{file: int32(file), line: int32(line)})
	return nil
}

// addMark notes the origin of the output that is written next.
func (r *run) addMark(m lineMark) {
	if len(r.nestedOutputs) > 0 {
		// The output of include or tpl only reaches the file when an action prints it, and gets that action's line.
		return
	}

	m.offset = r.fileOutput.Len()
	if last := len(r.marks) - 1; last >= 0 && r.marks[last].offset == m.offset {
		// Nothing was written since the last mark, so that one describes no output.
		r.marks[last] = m
		return
	}
	r.marks = append(r.marks, m)
}

// currentLine returns the line of the latest mark, or 0 if there is none yet.
func (r *run) currentLine() int {
	if len(r.marks) == 0 {
		return 0
	}
	return int(r.marks[len(r.marks)-1].line)
}

// preparePrint gets the value of each action that prints, and returns what text/template should print. It refuses
// null, and formats floats so that 21600000 does not become 2.16e+07. text is the action's expression, for errors.
func (r *run) preparePrint(file, line int, text string, value any) (any, error) {
	r.addMark(lineMark{file: int32(file), line: int32(line), isValue: true})

	switch v := value.(type) {
	case nil:
		return nil, fmt.Errorf("%s is null. Set a default, or print it with toJson", text)
	case float64:
		return formatFloat(v), nil
	case float32:
		return formatFloat(float64(v)), nil
	}
	if tooLargeToPrint(value) {
		return nil, errTooLarge
	}
	return value, nil
}
