package figure

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/figure/codefigure"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/upstream"
)

// Code says which source of client-go is shown.
type Code struct {
	On         bool
	Func, Line string
}

// NewCode checks the options code, func and line, and sets those that another implies.
func NewCode(code Switch, function, line string) (Code, error) {
	c := Code{On: code == On, Func: function, Line: line}
	switch {
	case function == "" && line == "":
		return c, nil
	case function != "" && line != "":
		return c, badOption("line", "code.both")
	case code == Off:
		return c, c.problem(NewProblem("code.off"))
	}
	c.On = true
	if line == "" {
		return c, c.checkFunc()
	}
	c.Line = strings.ReplaceAll(line, "：", ":")
	c.Func, _, _ = strings.Cut(c.Line, ":")
	return c, c.checkLine()
}

func (o Options) code() (Code, error) { return NewCode(o.Code, o.Func, o.Line) }

// problem returns an error about the option that names the function.
func (c Code) problem(why error) error {
	option := "func"
	if c.Line != "" {
		option = "line"
	}
	return badOption(option, "code.problem", "value", shortened(cmp.Or(c.Line, c.Func)), "why", why)
}

func (c Code) checkFunc() error {
	if upstream.Find(c.Func) != nil {
		return nil
	}
	var known []string
	for _, function := range upstream.Funcs {
		for _, name := range function.Names() {
			known = append(known, name, upstream.Short(name))
		}
	}
	return c.problem(NewProblem("code.unknown", "advice", cmp.Or(near(c.Func, known), NewProblem("code.example"))))
}

func (c Code) checkLine() error {
	_, rest, _ := strings.Cut(c.Line, ":")
	cited, _, _ := strings.Cut(rest, ":")
	number, _, hasVersion := strings.Cut(cited, "@")
	if _, err := strconv.Atoi(number); err != nil {
		return c.problem(NewProblem("code.syntax"))
	}
	_, why := upstream.Locate(upstream.Find(c.Func), cited)
	if why == nil {
		return nil
	}
	if !hasVersion {
		var ranges *Problem
		for _, f := range upstream.Find(c.Func) {
			one := NewProblem("code.lines", "func", f.Name, "first", f.First, "last", f.Last, "module", f.Module(), "version", f.Module().Version)
			if ranges != nil {
				one = NewProblem("and", "first", ranges, "second", one)
			}
			ranges = one
		}
		why = ranges
	}
	return cmp.Or(c.checkFunc(), c.problem(why))
}

// Listings returns the listings of a film.
func (c Code) Listings(library *listing.Library, shown *film.Film) *codefigure.Options {
	options := &codefigure.Options{Library: library, Author: shown.Run.Author, Func: c.Func, Line: c.Line}
	if program := shown.Lesson.Program(); program != nil {
		options.Controller = func(at trace.Frame, lang string) (listing.Listing, bool) { return ownListing(program, at, lang) }
	}
	return options
}
