package post

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/text/frontmatter"
	"github.com/informerscope/informerscope/internal/text/pasted"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// planKey marks a class plan in the front matter.
const planKey = "plan"

// PlanMark is what a file says about being a class plan. The zero value says nothing.
type PlanMark struct {
	IsPlan bool // plan: true
	IsPost bool // plan: false
	// Problem is set if the author may have meant to mark a plan.
	Problem *figure.Problem
	Line    int // of the mark or the problem

	HasMinutes bool
}

// looseField matches a key and its value on a line of their own or in braces, also after a broken opening line.
var looseField = regexp.MustCompile(`(?:^[\s<!#+-]*|[{,]\s*)["']?([\w-]+)["']?\s*[:=]\s*["']?([^\s,}"']+)["']?\s*(?:$|[,}#]|---|-->)`)

// planMark reads the mark. A file without blocks can use the key for something else, so only "true" counts there.
func (r *reader) planMark() PlanMark {
	mark := PlanMark{HasMinutes: r.front.Get("minutes").Text != "", Line: 1}
	values := r.front.All(planKey)
	if len(values) > 0 {
		mark.Line = r.front.Line(planKey)
	}
	says := func(want bool) func(frontmatter.Value) bool {
		return func(v frontmatter.Value) bool {
			isOn, isKnown := figure.ReadSwitch(v.Text)
			return isKnown && isOn == want && !v.IsCollection
		}
	}
	firstOn := slices.IndexFunc(values, says(true))
	firstNotOff := slices.IndexFunc(values, func(v frontmatter.Value) bool { return !says(false)(v) })
	hasBlocks := len(r.post.Blocks)+len(r.post.Skipped) > 0
	switch {
	case firstOn == 0, firstOn > 0 && !hasBlocks:
		mark.IsPlan = true
	case !hasBlocks:
	case firstOn > 0:
		mark.Problem = figure.NewProblem("mark.twice")
	case firstNotOff >= 0:
		mark.Problem = figure.NewProblem("mark.value", "value", strconv.Quote(values[firstNotOff].Text))
	case len(values) > 0:
		mark.IsPost = true
	default:
		mark.Problem, mark.Line = r.findFailedMark()
	}
	return mark
}

// findFailedMark returns the problem of a line that is almost "plan: true", and its number, or nil.
func (r *reader) findFailedMark() (problem *figure.Problem, line int) {
	end := 0
	for typed := range strings.Lines(string(r.lines)) {
		end += len(typed)
		isInFront := end-len(typed) < len(r.front.Source)
		if !strings.ContainsAny(typed, ":=：＝") || fenceAround(r.fences, end-1) != nil { // a listing can show a plan
			continue
		}
		for _, field := range strings.SplitAfter(pasted.ASCII(typed, nil), ",") {
			m := looseField.FindStringSubmatch(field)
			if m == nil {
				continue
			}
			key := strings.ToLower(m[1])
			switch isOn, _ := figure.ReadSwitch(m[2]); {
			case isOn && key == planKey:
				return figure.NewProblem("mark.misplaced"), r.lineAt(end - 1)
			case isOn && isInFront && suggest.Distance(key, planKey) == 1:
				return figure.NewProblem("mark.key", "key", strconv.Quote(m[1])), r.lineAt(end - 1)
			}
		}
	}
	return nil, 0
}
