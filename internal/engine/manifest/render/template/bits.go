package template

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"net/netip"
	"reflect"
	"strconv"
	"text/template"
)

// bitFunctions returns the template functions for bits and IPv4 addresses, with which templates can compute subnets.
func bitFunctions() template.FuncMap {
	return template.FuncMap{
		"bitwiseAnd":        bitwiseOperator(math.MaxUint64, func(a, b uint64) uint64 { return a & b }),
		"bitwiseOr":         bitwiseOperator(0, func(a, b uint64) uint64 { return a | b }),
		"bitwiseXor":        bitwiseOperator(0, func(a, b uint64) uint64 { return a ^ b }),
		"bitwiseShiftLeft":  shiftOperator(func(by, value uint64) uint64 { return value << by }),
		"bitwiseShiftRight": shiftOperator(func(by, value uint64) uint64 { return value >> by }),
		"parseIPv4Address":  parseIPv4,
		"formatIPv4Address": formatIPv4,
	}
}

// bitwiseOperator returns a template function that combines any number of arguments. start is the neutral element,
// such as all ones for AND.
func bitwiseOperator(start uint64, combine func(a, b uint64) uint64) func(...any) (uint64, error) {
	return func(values ...any) (uint64, error) {
		result := start
		for _, value := range values {
			number, err := toUint64(value)
			if err != nil {
				return 0, err
			}
			result = combine(result, number)
		}
		return result, nil
	}
}

// shiftOperator returns a template function for a shift. The value comes last, so that it can be piped in.
func shiftOperator(shift func(by, value uint64) uint64) func(by, value any) (uint64, error) {
	return func(by, value any) (uint64, error) {
		places, err := toUint64(by)
		if err != nil {
			return 0, err
		}
		number, err := toUint64(value)
		return shift(places, number), err
	}
}

// toUint64 converts a value of any numeric type to a whole number that is not negative. It also accepts a string in
// Go's syntax, such as "0xff".
func toUint64(value any) (uint64, error) {
	v := reflect.ValueOf(value)
	switch {
	case value == nil:
		return 0, errors.New("a number is null")
	case v.CanInt() && v.Int() >= 0:
		return uint64(v.Int()), nil
	case v.CanUint():
		return v.Uint(), nil
	case v.CanFloat() && v.Float() >= 0 && v.Float() == math.Trunc(v.Float()) && v.Float() < 1<<64:
		return uint64(v.Float()), nil
	case v.Kind() == reflect.String:
		if number, err := strconv.ParseUint(v.String(), 0, 64); err == nil {
			return number, nil
		}
	}
	return 0, fmt.Errorf("%v is not a whole number from 0 to 2^64-1", value)
}

// parseIPv4 converts an address such as "192.168.1.1" to a number.
func parseIPv4(value any) (uint32, error) {
	address, err := netip.ParseAddr(fmt.Sprint(value))
	if err != nil || !address.Is4() {
		return 0, fmt.Errorf("%q is not an IPv4 address", fmt.Sprint(value))
	}
	bytes := address.As4()
	return binary.BigEndian.Uint32(bytes[:]), nil
}

// formatIPv4 is the reverse of [parseIPv4].
func formatIPv4(value any) (string, error) {
	number, err := toUint64(value)
	if err != nil || number > math.MaxUint32 {
		return "", fmt.Errorf("%v is not a 32-bit number", value)
	}
	var bytes [4]byte
	binary.BigEndian.PutUint32(bytes[:], uint32(number))
	return netip.AddrFrom4(bytes).String(), nil
}

// toInt converts a value of any type that templates use to a whole number.
func toInt(value any) (int, error) {
	if number, ok := value.(json.Number); ok {
		value = number.String()
	}
	v := reflect.ValueOf(value)
	switch {
	case value == nil:
		return 0, errors.New("a number is null")
	case v.CanInt():
		return int(v.Int()), nil
	case v.CanUint() && v.Uint() <= math.MaxInt64:
		return int(v.Uint()), nil
	case v.CanFloat() && v.Float() == math.Trunc(v.Float()) && math.Abs(v.Float()) < 1<<53:
		// From 2^53 on, a float cannot hold every whole number.
		return int(v.Float()), nil
	case v.Kind() == reflect.String:
		if number, err := strconv.Atoi(v.String()); err == nil {
			return number, nil
		}
	}
	return 0, fmt.Errorf("%v is not a whole number", value)
}
