package codepath

import (
	"slices"

	"github.com/informerscope/informerscope/core/trace"
)

// Frame returns the first line of a block.
func (b Block) Frame() trace.Frame {
	return trace.Frame{Func: b.Func.Name, File: b.Func.File, Line: b.First}
}

// FuncAt returns the innermost function of the path that contains a line, or the zero Func. The first line of a
// function literal belongs to the function around it.
func (p Path) FuncAt(line trace.Frame) (found Func) {
	for _, b := range p.Blocks {
		f := b.Func
		contains := f.File == line.File && f.First <= line.Line && line.Line <= f.End
		isNested := found.First < f.First && f.First < line.Line
		if contains && (found.First == 0 || isNested) {
			found = f
		}
	}
	return found
}

// IsLiteral reports whether a function of the path is a function literal.
func (p Path) IsLiteral(f Func) bool {
	return slices.ContainsFunc(p.Blocks, func(b Block) bool { return b.Kind == trace.BlockClosure && b.Func == f })
}

// Origins returns the returns of other functions that led to the last of Returns, outermost first. An error or a
// requeue usually begins at one of them. A path has no values, so this goes by order: each is the last return before
// the branch that led to the previous one.
func (p Path) Origins() (origins []Block) {
	returns := p.Returns()
	if len(returns) == 0 {
		return nil
	}
	ret := returns[len(returns)-1]
	if !p.BranchTo(ret).Taken() { // as in "return result, r.saveStatus()", where an earlier call made the result
		if ret = p.earlyReturnInto(returns[0]); ret.First == 0 || len(returns) == 1 {
			return nil
		}
		origins = append(origins, ret)
	}
	for p.BranchTo(ret).Taken() {
		if ret = p.returnBefore(slices.Index(p.Blocks, p.BranchTo(ret))); ret.First == 0 || slices.Contains(origins, ret) {
			break
		}
		origins = append(origins, ret)
	}
	return origins
}

// earlyReturnInto returns the last return inside a branch that came back to the function of ret before ret, or the
// zero Block.
func (p Path) earlyReturnInto(ret Block) Block {
	for i := slices.Index(p.Blocks, ret); i > 0; i-- {
		if p.Blocks[i].Func != ret.Func {
			continue
		}
		if callee := p.returnBefore(i); p.BranchTo(callee).Taken() {
			return callee
		}
	}
	return Block{}
}

// returnBefore returns the last return of another function since the previous block of the function at an index, or
// the zero Block. It passes over function literals, which can be deferred.
func (p Path) returnBefore(at int) Block {
	for i := at - 1; i >= 0 && p.Blocks[i].Func != p.Blocks[at].Func; i-- {
		b := p.Blocks[i]
		if b.Kind == trace.BlockReturn && !p.IsLiteral(b.Func) {
			return b
		}
	}
	return Block{}
}
