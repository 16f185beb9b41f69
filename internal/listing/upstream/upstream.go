// Package upstream holds facts about the functions of client-go and controller-runtime that a listing can show:
// their files, line numbers and checksums. The repository holds none of their text.
//
// Package walk turns the events of a step into the lines that ran. Package extract reads the text from the
// modules at build time. Package listing joins both with the notes, and every format draws its result.
package upstream

import (
	"embed"
	"slices"
	"strconv"
	"strings"
)

// Module is a pinned version of a library.
type Module struct {
	Name, Path, Version string
	Repository          string // on GitHub
}

// The newest versions, which the lessons teach and the listings show. No other place states them.
const (
	ClientGoVersion          = "v0.38.0"
	ControllerRuntimeVersion = "v0.25.3"
)

// MinimumClientGo is the version that go.mod requires, and so the one that this module's own code is built with.
const MinimumClientGo = "v0.37.4"

// The libraries, which have the same licence and copyright holder.
var (
	ClientGo          = Module{"client-go", "k8s.io/client-go", ClientGoVersion, "kubernetes/client-go"}
	ControllerRuntime = Module{"controller-runtime", "sigs.k8s.io/controller-runtime", ControllerRuntimeVersion, "kubernetes-sigs/controller-runtime"}
)

// Every file that contains a listing carries Notice.
const (
	Licence    = "Apache 2.0"
	LicenceURL = "https://www.apache.org/licenses/LICENSE-2.0"
	Notice     = "Source listings: Copyright The Kubernetes Authors. Licensed under the Apache License, Version 2.0, " + LicenceURL
)

func (m Module) String() string { return m.Name + " " + m.Version }

// FileURL returns the web page of a file.
func (m Module) FileURL(file string) string {
	return "https://github.com/" + m.Repository + "/blob/" + m.Version + "/" + file
}

// Func is a function of the pinned version.
type Func struct {
	Name        string   // "Typed.Add"
	File        string   // "util/workqueue/queue.go"
	First, Last int      // the lines of func and of the closing brace
	Sum         string   // the checksum of those lines
	Older       []string // its names in earlier versions
	Version     string   // "" unless this is the function as another version has it
}

// Module returns the library that has the function.
func (f *Func) Module() Module {
	if strings.HasPrefix(f.File, "pkg/") {
		return ControllerRuntime
	}
	m := ClientGo
	if f.Version != "" {
		m.Version = f.Version
	}
	return m
}

// Names returns the current name and the older ones.
func (f *Func) Names() []string { return append([]string{f.Name}, f.Older...) }

// URL returns the web page of a line.
func (f *Func) URL(line int) string { return f.Module().FileURL(f.File) + "#L" + strconv.Itoa(line) }

// Each table has a line with a file's path, and below it an indented line for each function:
// name, first line, last line, checksum and older names.
//
//go:embed functions/*.txt
var tables embed.FS

// Funcs lists every function that has a path.
var Funcs = readTables()

func readTables() (funcs []*Func) {
	entries, _ := tables.ReadDir("functions")
	for _, entry := range entries {
		table, _ := tables.ReadFile("functions/" + entry.Name())
		file := ""
		for line := range strings.Lines(string(table)) {
			words := strings.Fields(line)
			if len(words) == 1 {
				file = words[0]
			} else if len(words) > 1 {
				first, _ := strconv.Atoi(words[1])
				last, _ := strconv.Atoi(words[2])
				funcs = append(funcs, &Func{words[0], file, first, last, words[3], words[4:], ""})
			}
		}
	}
	return funcs
}

// Named returns the function with exactly this name, or nil.
func Named(name string) *Func {
	for _, f := range Funcs {
		if f.Name == name {
			return f
		}
	}
	return nil
}

// Find returns the functions that a user can mean by a current or an older name. The name can lack its
// receiver, and can have any case. "(*DeltaFIFO).Pop()" is read as "DeltaFIFO.Pop". Commas separate several names.
func Find(names string) (found []*Func) {
	for _, name := range strings.Split(names, ",") {
		found = append(found, find(name)...)
	}
	return found
}

func find(name string) (found []*Func) {
	for _, decoration := range []string{"(", ")", "*", "[T]"} {
		name = strings.ReplaceAll(name, decoration, "")
	}
	if f := Named(name); f != nil {
		return []*Func{f}
	}
	matches := func(full string) bool {
		return strings.EqualFold(full, name) || strings.EqualFold(Short(full), name)
	}
	for _, f := range Funcs {
		if matches(f.Name) || slices.ContainsFunc(f.Older, matches) {
			found = append(found, f)
		}
	}
	return found
}

// Short returns a function's name without its receiver.
func Short(name string) string { return name[strings.LastIndex(name, ".")+1:] }

// Author is what a scenario says about the listing of one step, in one language.
type Author struct {
	Func  string // the function to show if it runs in the step, as Find takes it
	Notes []Note
}

// Note is an author's plain text beside a line.
type Note struct {
	Func *Func
	Line int
	Text string
	// Removed is the Removed of the Line that the author cited.
	Removed string
}
