package template

import (
	"errors"
	"fmt"
	"math"
	"reflect"
	"strings"
	"text/template"
)

// boundedFunctions returns the functions of sprig that can create large results from small
// arguments, with limits. They accept numbers of any type, because those of a template are int64.
func boundedFunctions(sprig template.FuncMap) template.FuncMap {
	until := sprig["until"].(func(int) []int)
	untilStep := sprig["untilStep"].(func(int, int, int) []int)
	randBytes := sprig["randBytes"].(func(int) (string, error))
	functions := template.FuncMap{
		"until": func(count any) ([]int, error) {
			n, err := toIntWithin(count, maxItems)
			return unlessFailed(err, func() []int { return until(n) })
		},
		"untilStep": func(start, stop, step any) ([]int, error) {
			n, err := toInts(start, stop, step)
			if err == nil {
				err = checkSteps(n[0], n[1], n[2])
			}
			return unlessFailed(err, func() []int { return untilStep(n[0], n[1], n[2]) })
		},
		"seq": boundedSeq(sprig["seq"].(func(...int) string)),
		"repeat": func(count any, text string) (string, error) {
			n, err := toIntWithin(count, maxOutput)
			// The limit is divided, because the product could overflow.
			if err == nil && n > 0 && len(text) > maxOutput/n {
				err = errTooLong
			}
			return unlessFailed(err, func() string { return strings.Repeat(text, max(n, 0)) })
		},
		"indent":  boundedIndent(sprig["indent"].(func(int, string) string)),
		"nindent": boundedIndent(sprig["nindent"].(func(int, string) string)),
		"replace": func(old, with, text string) (string, error) {
			if matches := strings.Count(text, old); matches > 0 && len(with) > maxOutput/matches {
				return "", errTooLong
			}
			return strings.ReplaceAll(text, old, with), nil
		},
		"concat": boundedConcat(sprig["concat"]),
		"join":   boundedJoin(sprig["join"].(func(string, any) string)),
		"randBytes": func(count any) (string, error) {
			n, err := toIntWithin(count, maxItems)
			if err != nil {
				return "", err
			}
			return randBytes(max(n, 0))
		},
	}

	for _, name := range []string{"randAlpha", "randAlphaNum", "randAscii", "randNumeric"} {
		random := sprig[name].(func(int) string)
		functions[name] = func(count any) (string, error) {
			n, err := toIntWithin(count, maxItems)
			return unlessFailed(err, func() string { return random(max(n, 0)) })
		}
	}
	return functions
}

// unlessFailed returns the error of a check, or else the result of compute.
func unlessFailed[T any](err error, compute func() T) (T, error) {
	if err != nil {
		var nothing T
		return nothing, err
	}
	return compute(), nil
}

// toIntWithin converts a value to a whole number from -limit to limit.
func toIntWithin(value any, limit int) (int, error) {
	n, err := toInt(value)
	if err == nil && (n > limit || n < -limit) {
		err = fmt.Errorf("%d exceeds the limit of %d", n, limit)
	}
	return n, err
}

func toInts(values ...any) ([]int, error) {
	numbers := make([]int, len(values))
	for i, value := range values {
		number, err := toInt(value)
		if err != nil {
			return nil, err
		}
		numbers[i] = number
	}
	return numbers, nil
}

// checkSteps returns an error if a sequence has too many numbers.
func checkSteps(start, stop, step int) error {
	if step == 0 {
		return errors.New("the step is 0")
	}
	if math.Abs((float64(stop)-float64(start))/float64(step)) > maxItems {
		return fmt.Errorf("the sequence has more than %d numbers", maxItems)
	}
	return nil
}

// boundedSeq limits the length of sprig's seq, which works like the Unix command. Its arguments are LAST, FIRST LAST,
// or FIRST STEP LAST. For a step of 0 or another number of arguments, sprig returns an empty string.
func boundedSeq(sprig func(...int) string) func(...any) (string, error) {
	return func(values ...any) (string, error) {
		n, err := toInts(values...)
		switch {
		case err != nil:
			return "", err
		case len(n) == 1:
			err = checkSteps(1, n[0], 1)
		case len(n) == 2:
			err = checkSteps(n[0], n[1], 1)
		case len(n) == 3 && n[1] != 0:
			err = checkSteps(n[0], n[2], n[1])
		}
		return unlessFailed(err, func() string { return sprig(n...) })
	}
}

// boundedIndent wraps sprig's indent or nindent. It refuses a negative number of spaces, and one that alone would
// make the text too large.
func boundedIndent(sprig func(int, string) string) func(any, string) (string, error) {
	return func(spaces any, text string) (string, error) {
		n, err := toIntWithin(spaces, maxItems)
		lines := strings.Count(text, "\n") + 1
		if err == nil && n > maxOutput/lines {
			err = errTooLong
		}
		if err == nil && n < 0 {
			err = fmt.Errorf("%d is not a valid number of spaces", n)
		}
		return unlessFailed(err, func() string { return sprig(n, text) })
	}
}

// boundedJoin limits the result of sprig's join. It checks the separators first, because a long one in a long list
// would take the memory before the result can be measured.
func boundedJoin(sprig func(string, any) string) func(string, any) (string, error) {
	return func(separator string, list any) (string, error) {
		v := reflect.ValueOf(list)
		isList := v.IsValid() && (v.Kind() == reflect.Slice || v.Kind() == reflect.Array)
		if isList && v.Len() > 0 && len(separator) > maxOutput/v.Len() {
			return "", errTooLong
		}
		return limitLength(sprig(separator, list))
	}
}

// boundedConcat limits the number of items that sprig's concat returns. It also refuses null, for which sprig panics.
func boundedConcat(sprig any) func(...any) (any, error) {
	function := reflect.ValueOf(sprig)
	return func(lists ...any) (any, error) {
		items := 0
		arguments := make([]reflect.Value, len(lists))
		for i, list := range lists {
			if list == nil {
				return nil, errors.New("a list is null")
			}
			arguments[i] = reflect.ValueOf(list)
			if arguments[i].Kind() == reflect.Slice {
				items += arguments[i].Len()
			}
		}

		if items > maxItems {
			return nil, fmt.Errorf("the list would have more than %d items", maxItems)
		}
		return function.Call(arguments)[0].Interface(), nil
	}
}
