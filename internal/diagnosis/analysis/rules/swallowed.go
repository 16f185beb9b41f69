package rules

import (
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

// maxCheckDistance is how many lines after a call the check of its error can be.
const maxCheckDistance = 4

const swallowedInBranch = "swallowed.branch"

// swallowed returns the line after which the error of a write went no further, or nil if no lines show it.
// That is the outermost branch that was taken just after one of the calls that led to the write, or the
// return in that branch. Without such a branch, it is the return that ended the reconcile.
func swallowed(p *Pass, id analysis.WriteID) *analysis.Remark {
	w := &p.Writes[id]
	end := p.Reconciles[w.Reconcile].End
	path := codepath.Of(p.Rec, uint64(end))
	var found codepath.Block
	message := "swallowed.return"
	if returns := path.Returns(); len(returns) > 0 {
		found = returns[0]
		for _, ret := range returns { // prefer the function that made the write
			if call := p.Frame(w.Site); ret.Func.File == call.File && ret.Func.First <= call.Line && call.Line <= ret.Func.End {
				found = ret
			}
		}
	}
	for _, call := range p.UserFrames(w.Site) {
		if check := checkAfter(path, call); check.First != 0 {
			found, message = check, swallowedInBranch
			isItsReturn := func(b codepath.Block) bool {
				return b.Func == check.Func && b.Index == check.Index+1 && b.Kind == trace.BlockReturn
			}
			if i := slices.IndexFunc(path.Blocks, isItsReturn); i >= 0 {
				found = path.Blocks[i]
			}
		}
		if f := path.FuncAt(call); returnsNothing(path, f) && !path.IsLiteral(f) { // a literal can set a variable
			break
		}
	}
	if found.First == 0 {
		return nil
	}
	return &analysis.Remark{Message: message, Actor: evidence.Controller, Reconcile: w.Reconcile, Seq: w.Answered,
		Line: trace.Frame{Func: found.Func.Name, File: found.Func.File, Line: found.First}}
}

// checkAfter returns the first branch that was taken just after a call, or the zero Block. An else does not count,
// because it is the usual way on after a success.
func checkAfter(path codepath.Path, call trace.Frame) codepath.Block {
	function, end := path.FuncAt(call), call.Line
	for _, b := range path.Blocks { // as in RetryOnConflict, the call ends with its function literal
		if b.Kind == trace.BlockClosure && b.Func.File == call.File && b.Func.First == call.Line {
			end = b.Func.End
		}
	}
	for _, b := range path.Blocks {
		isNear := call.Line <= b.Branch && b.Branch <= end+maxCheckDistance
		if b.Func == function && isNear && (b.Kind == trace.BlockThen || b.Kind == trace.BlockCase) {
			return b
		}
	}
	return codepath.Block{}
}

// returnsNothing reports whether a function ran to its closing brace, which only one without results can do.
func returnsNothing(path codepath.Path, f codepath.Func) bool {
	return f.First < f.End && slices.ContainsFunc(path.Blocks, func(b codepath.Block) bool {
		return b.Func == f && b.Kind == trace.BlockReturn && b.First == f.End
	})
}
