package objectpath

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
)

var (
	filterSyntax = regexp.MustCompile(`^\?\( *@([.\[][^=!<> ]+)? *(?:(==|!=|<=?|>=?) *(?:["']([^"']*)["']|([^"'=<> ]*)))? *\)$`)
	literal      = regexp.MustCompile(`^(true|false|-?[0-9]+(\.[0-9]+)?)$`)
)

// parseFilter returns the step for a match of filterSyntax.
func parseFilter(m []string) (s step, err error) {
	operand, operator, quoted, bare := m[1], m[2], m[3], m[4]
	s = step{kind: filter, operator: operator, name: quoted + bare, quoted: operator != "" && !literal.MatchString(bare)}
	if operand != "" {
		s.operand, err = Parse(operand)
	}
	return s, err
}

// accepts reports whether a filter selects an item.
func (s step) accepts(item []byte) bool {
	if s.operator == "" {
		return s.operand.Matches(item)
	}
	values, _ := s.operand.Values(item) // a map equals no value
	if len(values) != 1 {
		return false
	}
	order := strings.Compare(values[0], s.name)
	if s.operator == "==" || s.operator == "!=" {
		return (order == 0) == (s.operator == "==")
	}
	if !s.quoted {
		left, leftErr := strconv.ParseFloat(values[0], 64)
		right, rightErr := strconv.ParseFloat(s.name, 64)
		if leftErr != nil || rightErr != nil {
			return false
		}
		order = cmp.Compare(left, right)
	}
	return strings.IndexByte(s.operator, "<=>"[order+1]) >= 0
}
