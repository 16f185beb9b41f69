package standalone

import (
	"math"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Limits of a playable file.
const (
	Presses = 2 // the number that should work from every step
	Batch   = 8 // results between two reports of progress

	maxDepth  = 6      // presses
	maxWork   = 70_000 // elements and events of all results; it keeps an export within a few seconds
	spareWork = 40_000 // the same limit, for more than Presses
)

// State is a state of a figure from which a reader can make calls.
type State struct {
	Key   string // states with the same key are merged
	Calls []Call
}

func (s *State) dropPresses() {
	for i := range s.Calls {
		s.Calls[i].Press = nil
	}
}

// Call is a button, or an index value if it has no label.
type Call struct {
	Label, Commands string
	IsExtra         bool // only the web app computes its result
	// Press keeps a simulation and its layouts alive, so a Play sets it to nil once it no longer needs it.
	Press func() (Result, bool)

	result int // its number in Play.results, from 1; 0 if it has not been computed
}

// Result is what a call shows, and the state after it.
type Result struct {
	Step
	Then   *State
	Events int // that were simulated for it
}

// Play computes the results of calls, breadth first.
type Play struct {
	Shallow bool // stop after Presses, even if spareWork allows more
	// IsContinued stops after one press, because the web app computes the others while the reader makes them.
	IsContinued bool
	// AppIsRunning leaves the first press of a continued figure to the app too, because the reader waits for no download.
	AppIsRunning bool

	states  []*State
	depths  []int // by state: the presses that lead to it
	starts  []int // by step: its state
	results []encoded

	state, call int // the next to compute
	work        int

	paints  paints
	pieces  []string // of markup, which all results share
	pieceOf map[string]int
}

// encoded is a Result as the file has it.
type encoded struct {
	pieces []int // indexes of Play.pieces
	then   int   // a state
}

// Start sets the state of the next step of the file.
func (p *Play) Start(s *State) { p.starts = append(p.starts, p.add(s, 0)) }

func (p *Play) add(s *State, depth int) int {
	isSame := func(other *State) bool {
		return other.Key == s.Key && slices.EqualFunc(other.Calls, s.Calls, func(a, b Call) bool { return a.Commands == b.Commands })
	}
	if i := slices.IndexFunc(p.states, isSame); i >= 0 {
		return i
	}
	p.states, p.depths = append(p.states, s), append(p.depths, depth)
	if p.appTakesOver(depth) {
		s.dropPresses()
	}
	return len(p.states) - 1
}

// appTakesOver reports whether the web app computes the calls of a state that some presses lead to.
func (p *Play) appTakesOver(depth int) bool { return p.IsContinued && (depth > 0 || p.AppIsRunning) }

// Len returns the number of results so far.
func (p *Play) Len() int { return len(p.results) }

// Compute computes up to n more results, and reports whether any remain. Doc.HTML computes the rest.
func (p *Play) Compute(n int) bool {
	for p != nil && p.state < len(p.states) {
		calls, depth := p.states[p.state].Calls, p.depths[p.state]
		hasUsualDepth := depth >= Presses && (p.Shallow || p.work >= spareWork)
		hasEnough := hasUsualDepth || p.appTakesOver(depth)
		switch {
		case hasEnough || p.work >= maxWork || depth == maxDepth:
			return false
		case p.call == len(calls):
			p.state, p.call = p.state+1, 0
			continue
		case calls[p.call].IsExtra:
			p.call++
			continue
		case n == 0:
			return true
		}
		if r, ok := calls[p.call].Press(); ok {
			pieces := p.encode(&r)
			p.results = append(p.results, encoded{pieces, p.add(r.Then, depth+1)})
			calls[p.call].result = len(p.results)
		}
		calls[p.call].Press = nil
		p.call++
		n--
	}
	return false
}

// finish computes the remaining results.
func (p *Play) finish() {
	p.Compute(math.MaxInt)
	for _, s := range p.states {
		s.dropPresses()
	}
	p.state = len(p.states)
}

var cutter = strings.NewReplacer("<tspan", "<tspan", "</t", "</t", "<", "\x00<")

// encode cuts the markup of a result before each element, and numbers the pieces.
func (p *Play) encode(r *Result) (pieces []int) {
	if p.pieceOf == nil {
		p.pieceOf = map[string]int{}
	}
	for piece := range strings.SplitSeq(cutter.Replace(r.markup(&p.paints))[1:], "\x00") {
		i, isKnown := p.pieceOf[piece]
		if !isKnown {
			i, piece = len(p.pieces), strings.Clone(piece) // a substring would keep the whole markup
			p.pieces, p.pieceOf[piece] = append(p.pieces, piece), i
		}
		pieces = append(pieces, i)
	}
	p.work += len(pieces) + r.Events
	return pieces
}

// Continuation is a result that the web app has computed for a figure in a post. web/player/calls.js reads it.
type Continuation struct {
	Markup string      `json:"markup"`
	Style  string      `json:"style"`
	Calls  [][2]string `json:"calls"` // a label and its commands
}

// Continuation returns the result with its own styles, whose classes differ from those of the figure's files.
func (r *Result) Continuation() Continuation {
	p := paints{prefix: "c"}
	c := Continuation{Markup: r.markup(&p), Calls: [][2]string{}}
	c.Style = p.css(0)
	for _, call := range r.Then.Calls {
		c.Calls = append(c.Calls, [2]string{call.Label, call.Commands})
	}
	return c
}

func (r *Result) markup(p *paints) string {
	item := dom.New("li").Set("style", roomFor(r.Step).css())
	step := r.Step // its markup is valid only with these paints
	step.print("p", &tables{paints: p})
	step.picture(item, keysOf(step))
	return item.HTML()
}

// presses returns how many presses work from every step.
func (p *Play) presses() int {
	for i, s := range p.states {
		if slices.ContainsFunc(s.Calls, func(c Call) bool { return c.result == 0 && !c.IsExtra }) {
			return p.depths[i]
		}
	}
	return maxDepth
}
