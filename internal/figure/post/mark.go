package post

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/figure"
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

var (
	// planField matches the key plan at any depth, and topPlanField only at the start of a line.
	planField    = regexp.MustCompile(`(?i)\bplan["']?[ \t]*[:=：]`)
	topPlanField = regexp.MustCompile(`(?im)^["']?plan["']?[ \t]*[:=：]`)
	// looseField matches a key and its value on a line of their own or in braces, also after a broken opening line.
	looseField = regexp.MustCompile(`(?:^[\s<!#+-]*|[{,]\s*)["']?([\w-]+)["']?\s*[:=]\s*["']?([^\s,}"']+)["']?\s*(?:$|[,}#]|---|-->)`)
)

// planMark reads the mark. A file without blocks can use the key for something else, so only "true" counts there.
func (r *reader) planMark() PlanMark {
	fields := frontMatterFields(r.front)
	mark := PlanMark{HasMinutes: scalar(fields["minutes"]) != "", Line: 1}
	if at := planField.FindStringIndex(r.front); at != nil {
		mark.Line = r.lineAt(at[0])
	}
	value, isMarked := fields[planKey]
	isOn, isKnown := figure.ReadSwitch(scalar(value))
	hasBlocks := len(r.post.Blocks)+len(r.post.Skipped) > 0
	switch {
	case isOn:
		mark.IsPlan = true
	case !hasBlocks:
	case len(topPlanField.FindAllString(r.front, 2)) > 1: // the other one can say true
		mark.Problem = figure.NewProblem("mark.twice")
	case isKnown:
		mark.IsPost = true
	case isMarked:
		mark.Problem = figure.NewProblem("mark.value", "value", strconv.Quote(scalar(value)))
	default:
		mark.Problem, mark.Line = r.findFailedMark()
	}
	return mark
}

// findFailedMark returns the problem of a line that is almost "plan: true", and its number, or nil.
func (r *reader) findFailedMark() (problem *figure.Problem, line int) {
	end := 0
	for typed := range strings.Lines(string(withUnixBreaks(r.post.source))) {
		end += len(typed)
		isInFront := end-len(typed) < len(r.front)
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
