package programfigure

import (
	"go/ast"
	"go/token"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/internal/figure/program/steps"
)

// The most rows of a step's listing. On a page it scrolls, so it has the whole of a small program.
const (
	pageRows  = 120
	imageRows = 20
)

// gap is the row that stands for lines that are left out.
const gap = 0

// excerpt is the listing of one step.
type excerpt struct {
	file    *sourceFile // nil if the recording has no source for the program's calls
	rows    []int       // line numbers, or gap
	current []int       // the lines that the step runs, its own first
	latest  int         // the own line of the latest step that had one, or 0
	results map[int]result
}

// result is what the latest call on a line did.
type result struct {
	message steps.Message
	worker  string
	scene   *steps.Scene
}

// excerpts returns the listing of each step. It changes as little as it can: it keeps the lines of the calls and
// leaves out those that are far from them, and moves only if the calls alone do not fit.
func excerpts(all []steps.Step, recorded []program.Source, maxRows int) []excerpt {
	files := newSources(recorded)
	listings := make([]excerpt, len(all))
	results := map[*sourceFile]map[int]result{}
	var shown *sourceFile
	latest := 0
	for n, step := range all {
		for _, line := range step.Lines {
			at, ok := files.locate(line)
			if !ok {
				continue
			}
			if listings[n].current == nil {
				shown = at.file
			}
			results[at.file] = maps.Clone(results[at.file])
			if results[at.file] == nil {
				results[at.file] = map[int]result{}
			}
			if earlier := results[at.file][at.line].scene; earlier != step.Scene { // the code now uses another structure
				maps.DeleteFunc(results[at.file], func(_ int, r result) bool { return r.scene == earlier })
			}
			at.file.used[at.line], results[at.file][at.line] = true, result{line.Result, step.Worker, step.Scene}
			if at.file == shown {
				listings[n].current = append(listings[n].current, at.line)
			}
		}
		if listings[n].current != nil {
			latest = listings[n].current[0]
		}
		listings[n].file, listings[n].latest, listings[n].results = shown, latest, results[shown]
	}
	for n := len(all) - 2; n >= 0; n-- { // the steps before the first line show its file
		if listings[n].file == nil {
			listings[n].file = listings[n+1].file
		}
	}
	for _, file := range files.all {
		file.fillWindows(listings, maxRows)
	}
	return listings
}

// fillWindows sets the rows of the listings that show the file.
func (f *sourceFile) fillWindows(listings []excerpt, maxRows int) {
	rows := f.rows(maxRows)
	var window []int
	for n := range listings {
		l := &listings[n]
		if l.file != f {
			continue
		}
		if window == nil || l.current != nil && !slices.Contains(window, l.current[0]) {
			window = f.window(rows, listings[n:], maxRows)
		}
		l.rows = window
	}
}

// window returns the maxRows rows that have the lines of as many of the next steps as possible.
func (f *sourceFile) window(rows []int, next []excerpt, maxRows int) []int {
	const margin = 2 // rows
	if len(rows) <= maxRows {
		return rows
	}
	first, last := math.MaxInt, 0
	for _, l := range next {
		if l.file != f || l.current == nil {
			continue
		}
		at := slices.Index(rows, l.current[0])
		if max(last, at)-min(first, at) >= maxRows-2*margin && first <= last {
			break
		}
		first, last = min(first, at), max(last, at)
	}
	start := min(max(0, (min(first, last)+last+1-maxRows)/2), len(rows)-maxRows)
	return rows[start : start+maxRows]
}

// rows returns the lines that are nearest to the calls, as many as fit.
func (f *sourceFile) rows(maxRows int) (rows []int) {
	distances := f.distances()
	limits := slices.Compact(slices.Sorted(maps.Values(distances)))
	for _, limit := range limits {
		wider := f.within(distances, limit)
		if len(wider) > maxRows && rows != nil {
			break
		}
		rows = wider
	}
	if len(rows) > maxRows { // the listing moves anyway, so it can have some context
		return f.within(distances, 2)
	}
	return rows
}

// distances rates each line of the functions that have calls. Only a call has 0.
func (f *sourceFile) distances() map[int]int {
	distances := map[int]int{}
	used := slices.Sorted(maps.Keys(f.used))
	for _, line := range used {
		distances[line] = 0
	}
	for _, declaration := range f.syntax.Decls {
		hasCall := func(n ast.Node) bool {
			return slices.ContainsFunc(used, func(line int) bool { return f.covers(n, line) })
		}
		if !hasCall(declaration) {
			continue
		}
		for line := f.lineOf(declaration.Pos()); line <= min(f.lineOf(declaration.End()), len(f.lines)); line++ {
			nearest := slices.MinFunc(used, func(a, b int) int { return abs(a-line) - abs(b-line) })
			distances[line] = 2 * abs(nearest-line)
			if program.Constructs(f.lines[line-1]) {
				distances[line] = min(distances[line], 1)
			}
		}
		for n := range ast.Preorder(declaration) { // the blocks around a call explain it
			switch n.(type) {
			case *ast.BlockStmt, *ast.CaseClause, *ast.CommClause:
				if opening := f.lineOf(n.Pos()); hasCall(n) {
					distances[opening] = min(distances[opening], 1)
				}
			}
		}
	}
	rate := func(first, last, distance int) {
		for line := first; line <= min(last, len(f.lines)); line++ {
			if _, isRated := distances[line]; !isRated {
				distances[line] = distance
			}
		}
	}
	for _, function := range f.passedFunctions() { // it is shown whole, if there is room
		rate(f.lineOf(function.Pos()), f.lineOf(function.End()), wholeFile-1)
	}
	first, last := f.body()
	rate(first, last, wholeFile)
	return distances
}

// wholeFile is the distance of the lines that only a listing of the whole file has.
const wholeFile = math.MaxInt

// body returns the first and the last line of the file without its package clause and its imports.
func (f *sourceFile) body() (first, last int) {
	first, last = max(1, f.lineOf(f.syntax.Package))+1, len(f.lines)
	for _, declaration := range f.syntax.Decls {
		if imports, ok := declaration.(*ast.GenDecl); ok && imports.Tok == token.IMPORT {
			first = f.lineOf(imports.End()) + 1
		}
	}
	for first <= last && f.isBlank(first) {
		first++
	}
	for first <= last && f.isBlank(last) {
		last--
	}
	return first, last
}

func (f *sourceFile) isBlank(line int) bool { return strings.TrimSpace(f.lines[line-1]) == "" }

// passedFunctions returns the functions that the file gives to a constructor, such as key and index functions.
func (f *sourceFile) passedFunctions() (functions []*ast.FuncDecl) {
	passed := map[string]bool{}
	for n := range ast.Preorder(f.syntax) {
		if call, ok := n.(*ast.CallExpr); ok && program.Constructs(f.lines[f.lineOf(call.Pos())-1]) {
			for argument := range ast.Preorder(call) {
				if name, ok := argument.(*ast.Ident); ok {
					passed[name.Name] = true
				}
			}
		}
	}
	for _, declaration := range f.syntax.Decls {
		if function, ok := declaration.(*ast.FuncDecl); ok && function.Recv == nil && passed[function.Name.Name] {
			functions = append(functions, function)
		}
	}
	return functions
}

func abs(n int) int { return max(n, -n) }

// within returns the lines up to a distance, with a gap for each stretch between them. It leaves out blank lines,
// which the line numbers still show, except from a whole file. There, several blank lines are a gap, because they
// stand for code that did not run.
func (f *sourceFile) within(distances map[int]int, limit int) (rows []int) {
	previous := 0
	for _, line := range slices.Sorted(maps.Keys(distances)) {
		isSpare := f.isBlank(line) && !f.used[line] && limit < wholeFile
		if distances[line] > limit || isSpare {
			continue
		}
		if f.isBlank(line) && !f.used[line] && len(rows) > 0 && f.isBlank(line-1) {
			rows[len(rows)-1], previous = gap, line
			continue
		}
		var omitted []int
		for between := previous + 1; previous > 0 && between < line; between++ {
			if !f.isBlank(between) {
				omitted = append(omitted, between)
			}
		}
		if len(omitted) > 1 {
			omitted = []int{gap}
		}
		rows, previous = append(append(rows, omitted...), line), line
	}
	return rows
}
