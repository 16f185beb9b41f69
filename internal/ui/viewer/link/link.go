// Package link defines the URL parameters of the recording viewer.
package link

import (
	"net/url"
	"strings"
)

// Page is the value of the URL parameter p that opens the viewer.
const Page = "controller"

// The sources of a recording.
const (
	Sample = "sample" // shipped with the web app
	Server = "server" // served by "informerscope open" or "informerscope run"
	File   = "file"   // dropped or chosen by the user
)

// Link names a recording and a selection in it. The zero Link shows how to record.
type Link struct {
	Source, Process string
	Controller, Key string
	Reconcile       string // when it started, in seconds
	Finding         string
	Tab, Informer   string
	Time            string // the playhead, in seconds
	Range           string // the visible part of the timeline, "FROM-TO" in seconds
}

var names = [...]string{"rec", "process", "ctrl", "item", "reconcile", "finding", "tab", "cache", "time", "range"}

func (l *Link) fields() [len(names)]*string {
	return [...]*string{&l.Source, &l.Process, &l.Controller, &l.Key, &l.Reconcile, &l.Finding, &l.Tab, &l.Informer, &l.Time, &l.Range}
}

// From builds a Link from a function that returns the value of a URL parameter.
func From(get func(name string) string) (l Link) {
	for i, field := range l.fields() {
		*field = get(names[i])
	}
	return l
}

// Parse reads the result of String. It skips malformed and unknown parameters.
func Parse(query string) Link {
	values, _ := url.ParseQuery(query)
	return From(values.Get)
}

// Each calls f for every parameter that is set.
func (l Link) Each(f func(name, value string)) {
	for i, field := range l.fields() {
		if *field != "" {
			f(names[i], *field)
		}
	}
}

// String returns the link as a query string.
func (l Link) String() string {
	var parts []string
	l.Each(func(name, value string) { parts = append(parts, name+"="+url.QueryEscape(value)) })
	return strings.Join(parts, "&")
}
