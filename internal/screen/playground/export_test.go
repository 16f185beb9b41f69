package playground

import (
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

func (p *Page) TakeStep() bool                  { return p.act() }
func (br *Branches) Futures() string            { return br.futures() }
func (br *Branches) TakeFutures(lines string)   { br.takeFutures(lines, false) }
func (br *Branches) Differs() []tell.Difference { return br.differs() }

func (ex *Exercise) Explanation(x *scenarios.Exercise) *dom.Node { return ex.solutionExplanation(x) }
