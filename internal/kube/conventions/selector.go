package conventions

import (
	"strings"

	"github.com/informerscope/informerscope/internal/kube/labelselector"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// PodSelector returns the selector of a built-in kind that selects Pods. It returns false if there is none.
func PodSelector(raw []byte) (s labelselector.Selector, ok bool) {
	o := split(raw)
	selector := rawjson.Lookup(o.spec, "selector")
	switch {
	case o.kind == "Service", o.kind == "ReplicationController":
		s = equalities(selector)
		return s, len(s) > 0 && stringAt(o.spec, "type") != "ExternalName"
	case o.group != "apps" && o.group != "batch" && o.group != "policy":
		return nil, false
	}
	return labelSelector(selector), selector != nil
}

func labelSelector(selector []byte) labelselector.Selector {
	return append(equalities(rawjson.Lookup(selector, "matchLabels")), expressions(selector)...)
}

func expressions(selector []byte) (s labelselector.Selector) {
	for _, e := range list(selector, "matchExpressions") {
		r := labelselector.Requirement{Key: stringAt(e, "key"), Operator: stringAt(e, "operator")}
		for _, value := range list(e, "values") {
			r.Values = append(r.Values, rawjson.Text(value))
		}
		if r.Operator == labelselector.In && len(r.Values) == 1 {
			r.Operator = labelselector.Equals
		}
		s = append(s, r)
	}
	return s
}

func equalities(labels []byte) (s labelselector.Selector) {
	for m := range rawjson.Members(labels) {
		s = append(s, labelselector.Equal(string(m.Name()), rawjson.Text(m.Value))...)
	}
	return s
}

// Selects reports whether a selector matches the value of metadata.labels.
func Selects(s labelselector.Selector, labels []byte) bool {
	return s.Matches(func(key string) (string, bool) {
		value := rawjson.Lookup(labels, key)
		return rawjson.Text(value), value != nil
	})
}

// Likeness is higher the more the value of metadata.labels looks like what the selector asks for. It is 0 if no
// value is alike. A label counts most if its key and its value are right.
func Likeness(s labelselector.Selector, labels []byte) (score int) {
	for _, r := range s {
		best := 0
		for m := range rawjson.Members(labels) {
			hasKey, have := string(m.Name()) == r.Key, strings.ToLower(rawjson.Text(m.Value))
			for _, want := range r.Values {
				want = strings.ToLower(want)
				overlaps := have != "" && (strings.Contains(have, want) || strings.Contains(want, have))
				switch {
				case hasKey && have == want:
					best = max(best, 2)
				case have == want, hasKey && overlaps:
					best = max(best, 1)
				}
			}
		}
		score += best
	}
	return score
}

// Labels returns the value of metadata.labels as kubectl's --show-labels prints it.
func Labels(labels []byte) string { return equalities(labels).String() }
