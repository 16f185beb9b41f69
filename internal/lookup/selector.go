package lookup

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// selector is a label selector, sorted by key. It behaves like apimachinery's, which would add klog, flag and net
// to the web app.
type selector []requirement

type requirement struct {
	key      string
	operator string // as it is written; "" requires the key, and "!" forbids it
	values   []string
}

const (
	maxLabelName   = 63
	maxLabelPrefix = 253
)

var (
	// selectorTerm matches a requirement and its comma. The groups are "!", the key, an operator and its value,
	// and a set operator and its values.
	selectorTerm = regexp.MustCompile(`^\s*(!?)\s*([-\w./]+)(?:\s*(==?|!=|<|>)([^,]*)|\s+(in|notin)\s*\(([^)]*)\))?\s*,`)
	labelName    = regexp.MustCompile(`^[[:alnum:]]([-\w.]*[[:alnum:]])?$`)
	labelPrefix  = regexp.MustCompile(`^[a-z0-9]+((-+|\.)[a-z0-9]+)*$`)
)

// parseSelector reads kubectl's syntax, such as "app=web,tier notin (db,cache),!canary".
func parseSelector(text string) (s selector, ok bool) {
	if strings.TrimSpace(text) == "" {
		return nil, true
	}
	for rest := text + ","; rest != ""; {
		m := selectorTerm.FindStringSubmatch(rest)
		if m == nil {
			return nil, false
		}
		not, operator, values := m[1], m[3]+m[5], m[4]+m[6]
		r := requirement{key: m[2], operator: not + operator}
		for value := range strings.SplitSeq(values, ",") {
			r.values = append(r.values, strings.TrimSpace(value))
		}
		slices.Sort(r.values)
		r.values = slices.Compact(r.values)
		hasTwoOperators := not != "" && operator != ""
		if hasTwoOperators || !r.valid() {
			return nil, false
		}
		s, rest = append(s, r), rest[len(m[0]):]
	}
	slices.SortStableFunc(s, func(a, b requirement) int { return strings.Compare(a.key, b.key) })
	return s, true
}

func isLabelName(name string) bool { return len(name) <= maxLabelName && labelName.MatchString(name) }

func (r requirement) valid() bool {
	for _, value := range r.values {
		_, err := strconv.ParseInt(value, 10, 64)
		lacksNumber := err != nil && (r.operator == "<" || r.operator == ">")
		if lacksNumber || value != "" && !isLabelName(value) {
			return false
		}
	}
	if prefix, name, ok := strings.Cut(r.key, "/"); ok {
		return len(prefix) <= maxLabelPrefix && labelPrefix.MatchString(prefix) && isLabelName(name)
	}
	return isLabelName(r.key)
}

func (r requirement) matches(labels map[string]string) bool {
	value, exists := labels[r.key]
	switch r.operator {
	case "":
		return exists
	case "!":
		return !exists
	case "=", "==", "in":
		return exists && slices.Contains(r.values, value)
	case "!=", "notin":
		return !exists || !slices.Contains(r.values, value)
	}
	number, err := strconv.ParseInt(value, 10, 64)
	limit, _ := strconv.ParseInt(r.values[0], 10, 64) // valid has checked it
	if r.operator == "<" {
		return err == nil && number < limit
	}
	return err == nil && number > limit
}

func (s selector) matches(labels map[string]string) bool {
	for _, r := range s {
		if !r.matches(labels) {
			return false
		}
	}
	return true
}

func (s selector) String() string {
	var terms []string
	for _, r := range s {
		switch r.operator {
		case "!":
			terms = append(terms, "!"+r.key)
		case "in", "notin":
			terms = append(terms, r.key+" "+r.operator+" ("+strings.Join(r.values, ",")+")")
		default:
			terms = append(terms, r.key+r.operator+r.values[0])
		}
	}
	return strings.Join(terms, ",")
}
