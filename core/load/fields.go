package load

import (
	"strconv"
	"time"
)

// Kind is the type of a field's value.
type Kind string

// The kinds of field.
const (
	Whole   Kind = "whole"
	Decimal Kind = "decimal"
	Time    Kind = "time"
	Choice  Kind = "choice"
)

// Field is a setting as links, files and forms name it.
type Field struct {
	Name     string
	Min, Max float64 // a time is in nanoseconds
	// Word is "off" if the field can also be 0, and "auto" if it can be Auto.
	Word    string
	Choices []string

	in func(*Settings) any // returns a pointer to the value
}

const (
	off  = "off"
	auto = "auto"

	millisecond = float64(time.Millisecond)
	hour        = float64(time.Hour)
	longest     = float64(MaxDuration)
	maxRate     = 1_000_000
)

// Fields lists all settings except the question.
var Fields = []Field{
	{Name: "objects", Min: 1, Max: MaxObjects, in: func(s *Settings) any { return &s.Objects }},
	{Name: "start", Choices: []string{Create, Restart}, in: func(s *Settings) any { return &s.Start }},
	{Name: "workers", Min: 1, Max: MaxWorkers, in: func(s *Settings) any { return &s.Workers }},
	{Name: "reconcile", Max: hour, in: func(s *Settings) any { return &s.Work }},
	{Name: "slow-every", Min: 1, Max: MaxObjects, Word: off, in: func(s *Settings) any { return &s.SlowEvery }},
	{Name: "slow-reconcile", Max: hour, in: func(s *Settings) any { return &s.SlowWork }},
	{Name: "calls", Max: 1000, in: func(s *Settings) any { return &s.Calls }},
	{Name: "qps", Min: 0.01, Max: maxRate, Word: off, in: func(s *Settings) any { return &s.QPS }},
	{Name: "burst", Min: 1, Max: maxRate, in: func(s *Settings) any { return &s.Burst }},
	{Name: "queue", Choices: []string{ClientGoQueue, PriorityQueue}, in: func(s *Settings) any { return &s.Queue }},
	{Name: "handler", Choices: []string{PlainAdd, LimitedAdd}, in: func(s *Settings) any { return &s.Handler }},
	{Name: "poll", Min: millisecond, Max: longest, Word: off, in: func(s *Settings) any { return &s.Poll }},
	{Name: "poll-priority", Choices: []string{KeptPriority, LowPriority, NormalPriority}, in: func(s *Settings) any { return &s.PollPriority }},
	{Name: "resync", Min: float64(time.Second), Max: longest, Word: off, in: func(s *Settings) any { return &s.Resync }},
	{Name: "outage", Min: millisecond, Max: 24 * hour, Word: off, in: func(s *Settings) any { return &s.Outage }},
	{Name: "failures", Max: 90, in: func(s *Settings) any { return &s.Failures }},
	{Name: "limiter", Choices: []string{DefaultLimiter, BackoffLimiter, BucketLimiter}, in: func(s *Settings) any { return &s.Limiter }},
	{Name: "base-delay", Min: millisecond, Max: hour, in: func(s *Settings) any { return &s.BaseDelay }},
	{Name: "max-delay", Min: millisecond, Max: 24 * hour, in: func(s *Settings) any { return &s.MaxDelay }},
	{Name: "bucket-qps", Min: 0.01, Max: maxRate, in: func(s *Settings) any { return &s.BucketQPS }},
	{Name: "bucket-burst", Min: 1, Max: maxRate, in: func(s *Settings) any { return &s.BucketBurst }},
	{Name: "change", Choices: []string{Create, Edit}, in: func(s *Settings) any { return &s.Change }},
	{Name: "changes", Max: 100_000, in: func(s *Settings) any { return &s.Changes }},
	{Name: "change-at", Max: longest, Word: auto, in: func(s *Settings) any { return &s.ChangeAt }},
	{Name: "change-every", Max: longest, in: func(s *Settings) any { return &s.ChangeEvery }},
	{Name: "duration", Min: millisecond, Max: longest, Word: auto, in: func(s *Settings) any { return &s.Duration }},
}

// FieldOf returns the field with a name, or nil.
func FieldOf(name string) *Field {
	for i := range Fields {
		if Fields[i].Name == name {
			return &Fields[i]
		}
	}
	return nil
}

// Kind returns the type of the field's value.
func (f *Field) Kind() Kind {
	switch f.in(&Settings{}).(type) {
	case *int:
		return Whole
	case *float64:
		return Decimal
	case *time.Duration:
		return Time
	}
	return Choice
}

// Number returns the value of a field that is not a choice.
func (f *Field) Number(s *Settings) float64 {
	switch value := f.in(s).(type) {
	case *int:
		return float64(*value)
	case *float64:
		return *value
	case *time.Duration:
		return float64(*value)
	}
	return 0
}

// Get returns the field's value in the form that Set reads.
func (f *Field) Get(s *Settings) string {
	if choice, ok := f.in(s).(*string); ok {
		return *choice
	}
	return f.Format(f.Number(s))
}

// Written is like Get, but keeps a QPS of 0, so that a link or a saved file still gets its notice.
func (f *Field) Written(s *Settings) string {
	if f.Name == "qps" && s.IsQPSZero {
		return "0"
	}
	return f.Get(s)
}

// Format returns a number in the form that Set reads.
func (f *Field) Format(n float64) string {
	switch {
	case f.Word == off && n == 0, f.Word == auto && n == float64(Auto):
		return f.Word
	case f.Kind() == Time:
		return FormatTime(time.Duration(n))
	}
	return strconv.FormatFloat(n, 'f', -1, 64)
}

// Set reads a value as a user types it. If the value is invalid, Set changes nothing and returns the problem.
func (f *Field) Set(s *Settings, typed string) *Problem {
	if f.Kind() == Choice {
		for _, choice := range f.Choices {
			if isLabel(typed, choice, labels[f.Name+"."+choice]) {
				*f.in(s).(*string) = choice
				return nil
			}
		}
		return f.problem(typed)
	}
	n, problem := f.read(typed)
	if problem != nil {
		return problem
	}
	if f.Name == "qps" {
		written, err := f.parse(typed)
		s.IsQPSZero = err == nil && written == 0
	}
	switch value := f.in(s).(type) {
	case *int:
		*value = int(n)
	case *float64:
		*value = n
	case *time.Duration:
		*value = time.Duration(n)
	}
	return nil
}
