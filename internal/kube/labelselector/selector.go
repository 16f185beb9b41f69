// Package labelselector parses, prints and evaluates label selectors. It behaves like apimachinery's package
// labels, which would add klog, flag and net to the web app.
package labelselector

import (
	"slices"
	"strconv"
	"strings"
)

// Selector is a label selector. An empty Selector matches everything.
type Selector []Requirement

// Requirement is one term of a Selector.
type Requirement struct {
	Key      string
	Operator string
	Values   []string
}

// The operators of matchExpressions, followed by those that only kubectl's syntax has.
const (
	In           = "In"
	NotIn        = "NotIn"
	Exists       = "Exists"
	DoesNotExist = "DoesNotExist"
	Equals       = "="
	doubleEquals = "=="
	notEquals    = "!="
	lessThan     = "<"
	greaterThan  = ">"
)

// Labels returns the value of an object's label, and whether the object has the label.
type Labels func(key string) (value string, exists bool)

// Equal returns the selector key=value.
func Equal(key, value string) Selector {
	return Selector{{Key: key, Operator: Equals, Values: []string{value}}}
}

// Matches reports whether the labels meet every requirement.
func (s Selector) Matches(labels Labels) bool {
	for _, r := range s {
		if !r.matches(labels(r.Key)) {
			return false
		}
	}
	return true
}

func (r Requirement) matches(value string, exists bool) bool {
	switch r.Operator {
	case Exists:
		return exists
	case Equals, doubleEquals, In:
		return exists && slices.Contains(r.Values, value)
	case notEquals, NotIn:
		return !exists || !slices.Contains(r.Values, value)
	case lessThan, greaterThan:
		number, err := strconv.ParseInt(value, 10, 64)
		limit, _ := strconv.ParseInt(strings.Join(r.Values, ","), 10, 64) // Parse has checked it
		if r.Operator == lessThan {
			return err == nil && number < limit
		}
		return err == nil && number > limit
	}
	return !exists
}

// String returns the selector as kubectl's --selector takes it.
func (s Selector) String() string {
	var terms []string
	for _, r := range s {
		values := strings.Join(r.Values, ",")
		switch r.Operator {
		case Exists:
			terms = append(terms, r.Key)
		case DoesNotExist:
			terms = append(terms, "!"+r.Key)
		case Equals, doubleEquals, notEquals, lessThan, greaterThan:
			terms = append(terms, r.Key+r.Operator+values)
		default:
			terms = append(terms, r.Key+" "+strings.ToLower(r.Operator)+" ("+values+")")
		}
	}
	return strings.Join(terms, ",")
}
