package objectpath

import (
	"fmt"
	"strings"
)

const splitPrefix = "split("

var parentheses = strings.NewReplacer("（", "(", "）", ")")

// ParseIndexed reads the path of an index. It also accepts split(PATH), for which [Path.Values] returns the
// comma-separated parts of each value.
func ParseIndexed(text string) (Path, error) {
	inner, splits := strings.CutPrefix(parentheses.Replace(strings.TrimSpace(text)), splitPrefix)
	if !splits {
		return Parse(text)
	}
	inner, isClosed := strings.CutSuffix(inner, ")")
	if _, _, hasArgument := Cut(inner, ','); hasArgument || !isClosed {
		return Path{}, fmt.Errorf(`path "%s": split takes one path and splits its values at commas: use split(PATH)`, text)
	}
	p, err := Parse(inner)
	p.splits = true
	return p, err
}

// Split returns the path that splits the values of p.
func (p Path) Split() Path {
	p.splits = true
	return p
}

// Indexed returns the path as [ParseIndexed] reads it.
func (p Path) Indexed() string {
	if p.splits {
		return splitPrefix + p.String() + ")"
	}
	return p.String()
}

// splitValues returns the parts between the commas, without surrounding spaces and without empty parts.
func splitValues(values []string) (parts []string) {
	for _, value := range values {
		for part := range strings.SplitSeq(value, ",") {
			if part = strings.TrimSpace(part); part != "" {
				parts = append(parts, part)
			}
		}
	}
	return parts
}
