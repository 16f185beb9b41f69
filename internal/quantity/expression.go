package quantity

import (
	"math"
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

// expression evaluates a constant Go expression in lower case.
type expression struct {
	rest    string
	invalid bool
}

// goDuration reads an expression such as time.minute + 30*time.second. It can end in the comma of a struct field.
func goDuration(text string) (time.Duration, error) {
	if len(text) > maxExpression {
		return 0, ErrSyntax
	}
	e := expression{rest: strings.TrimSuffix(text, ",")}
	result := e.sum()
	if e.invalid || e.rest != "" || result.power != 1 {
		return 0, ErrSyntax
	}
	return nanoseconds(result.value)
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
	case e.take("("), e.take("time.duration("), e.take("float64("):
		inner := e.sum()
		e.invalid = e.invalid || !e.take(")")
		return inner
	case e.take("time."):
		rest := strings.TrimLeftFunc(e.rest, unicode.IsLetter)
		unit, known := units[strings.TrimSuffix(e.rest, rest)]
		e.rest, e.invalid = rest, e.invalid || !known
		return operand{value: float64(unit), power: 1}
	}
	digits, rest := cutDigits(e.rest)
	n, err := readDigits(digits, "")
	e.rest, e.invalid = rest, e.invalid || err != nil
	return operand{value: n, isFloat: strings.ContainsAny(digits, ".e")}
}
