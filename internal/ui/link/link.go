// Package link defines the URL parameters of the recording viewer.
package link

import (
	"net/url"
	"slices"
	"strings"
)

// Page is the value of the URL parameter p that opens the viewer.
const Page = "controller"

// The sources of a recording. A source can also be one of Cases, or a URL.
const (
	Sample = "sample" // shipped with the web app
	Server = "server" // served by "informerscope open" or "informerscope run"
	File   = "file"   // dropped or chosen by the user
	Report = "report" // inside a page from "informerscope export"
)

// AllProcesses is the Process that loads every process of a recording, so that stories join them.
const AllProcesses = "*"

// Cases are the recordings that a class diagnoses.
var Cases = [...]string{"case-1", "case-2", "case-3"}

// Shipped returns the file of a recording that comes with the web app, relative to the folder web, or "".
// The files are gzip data, but servers treat *.gz as a precompressed copy of another file.
func Shipped(source string) string {
	switch {
	case source == Sample:
		return "samples/operator.rec"
	case source == Report, slices.Contains(Cases[:], source):
		return "samples/" + source + ".rec"
	}
	return ""
}

// IsURL reports whether a source is the URL of a file. It can be relative to the page.
func IsURL(source string) bool { return strings.ContainsAny(source, "./:") }

// IsPublished reports whether a link to a source works for other people.
func IsPublished(source string) bool {
	return IsURL(source) || Shipped(source) != "" && source != Report
}

// Link names a recording and a selection in it. The zero Link shows how to record.
type Link struct {
	Source, Process string
	Controller, Key string
	Reconcile       string // when it started, in seconds
	Finding         string // its kind, or its number from 1
	Tab, Informer   string
	Time            string // the playhead, in seconds
	Range           string // the visible part of the timeline, "FROM-TO" in seconds
	Occurrence      string // of the finding, from 1; "" is its example
	Test, Object    string // of a story; an object is "RESOURCE/KEY", or only its key or name
}

var names = [...]string{"rec", "process", "ctrl", "item", "reconcile", "finding", "tab", "cache", "time", "range", "occurrence", "test", "object"}

func (l *Link) fields() [len(names)]*string {
	return [...]*string{&l.Source, &l.Process, &l.Controller, &l.Key, &l.Reconcile, &l.Finding, &l.Tab, &l.Informer, &l.Time, &l.Range, &l.Occurrence, &l.Test, &l.Object}
}

// From builds a Link from a function that returns the value of a URL parameter.
func From(get func(name string) string) (l Link) {
	for i, field := range l.fields() {
		*field = get(names[i])
	}
	return l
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
