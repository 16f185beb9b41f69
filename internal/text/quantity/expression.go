package quantity

import (
	"math"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// maxExpression limits the bytes of a Go expression, and so the depth of its parentheses.
const maxExpression = 200

// operand is the value of a part of an expression.
type operand struct {
	value   float64
	power   int  // of time: 0 for a number and 1 for a duration
	isFloat bool // Go truncates the quotient of other operands
}

// expression evaluates a constant Go expression. Names from package time are in lower case.
type expression struct {
	rest    string
	invalid bool
}

// GoExpression writes a duration as Go code, in the largest unit that divides it: 90 * time.Second.
func GoExpression(d time.Duration) string {
	names := []string{"Hour", "Minute", "Second", "Millisecond"}
	for i, unit := range []time.Duration{time.Hour, time.Minute, time.Second, time.Millisecond} {
		if d%unit == 0 {
			return strconv.FormatInt(int64(d/unit), 10) + " * time." + names[i]
		}
	}
	return strconv.FormatInt(int64(d), 10) + " * time.Nanosecond"
}

// goDuration reads an expression such as time.minute + 30*time.second.
func goDuration(text string) (time.Duration, error) {
	n, err := evaluate(text, 1)
	if err != nil {
		return 0, err
	}
	return nanoseconds(n)
}

// evaluate returns the value of an expression with a given power of time. It can end in the comma of a struct field.
func evaluate(text string, power int) (float64, error) {
	if len(text) > maxExpression {
		return 0, ErrSyntax
	}
	e := expression{rest: strings.TrimSuffix(text, ",")}
	result := e.sum()
	if e.invalid || e.rest != "" || result.power != power {
		return 0, ErrSyntax
	}
	if math.IsNaN(result.value) || math.IsInf(result.value, 0) {
		return 0, ErrRange
	}
	return result.value, nil
}

func (e *expression) take(prefix string) (found bool) {
	e.rest, found = strings.CutPrefix(strings.TrimSpace(e.rest), prefix)
	return found
}

func (e *expression) sum() operand {
	left := e.product()
	for e.take("+") || strings.HasPrefix(e.rest, "-") { // factor reads the minus
		right := e.product()
		e.invalid = e.invalid || left.power != right.power
		left.value += right.value
		left.isFloat = left.isFloat || right.isFloat
	}
	return left
}

func (e *expression) product() operand {
	left := e.factor()
	for {
		divides := e.take("/")
		if !divides && !e.take("*") {
			return left
		}
		right := e.factor()
		left.isFloat = left.isFloat || right.isFloat
		if !divides {
			left.value *= right.value
			left.power += right.power
			continue
		}
		left.value /= right.value
		left.power -= right.power
		if !left.isFloat {
			left.value = math.Trunc(left.value)
		}
	}
}

func (e *expression) factor() operand {
	switch {
	case e.take("-"):
		negated := e.factor()
		negated.value = -negated.value
		return negated
	case e.take("("), e.take("time.duration("):
		inner := e.sum()
		e.invalid = e.invalid || !e.take(")")
		return inner
	case conversion.MatchString(e.rest):
		return e.converted()
	case e.take("time."):
		rest := strings.TrimLeftFunc(e.rest, unicode.IsLetter)
		unit, known := units[strings.TrimSuffix(e.rest, rest)]
		e.rest, e.invalid = rest, e.invalid || !known
		return operand{value: float64(unit), power: 1}
	}
	digits, rest := cutDigits(e.rest)
	n, err := readDigits(digits, "")
	e.rest, e.invalid = rest, e.invalid || err != nil || strings.Contains(digits, ",")
	return operand{value: n, isFloat: strings.ContainsAny(digits, ".e")}
}

// converted reads a conversion such as float32(50). Like Go, it refuses to make an integer of a fraction.
func (e *expression) converted() operand {
	name := conversion.FindStringSubmatch(e.rest)[1]
	e.take(name)
	inner := e.factor()
	inner.isFloat = !strings.Contains(name, "int")
	losesFraction := !inner.isFloat && inner.value != math.Trunc(inner.value)
	e.invalid = e.invalid || losesFraction
	return inner
}
