package pipeline

import "slices"

// Pool limits the memory of the Sizers of a long run. A Sizer keeps each step of its chapter once for each layout, so
// only those that were used last keep anything. The others make the same layouts again when asked. The zero Pool is
// ready to use.
type Pool struct {
	sizers []*Sizer // the latest last
}

// maxPooledSteps allows two full chapters, so that stepping back and forth between them makes no layout.
const maxPooledSteps = 70

func (p *Pool) use(z *Sizer) {
	if p == nil || len(p.sizers) > 0 && p.sizers[len(p.sizers)-1] == z {
		return
	}
	p.sizers = append(slices.DeleteFunc(p.sizers, func(other *Sizer) bool { return other == z }), z)
	for len(p.sizers) > 1 && p.steps() > maxPooledSteps {
		p.sizers[0].dropLayouts()
		p.sizers = slices.Delete(p.sizers, 0, 1)
	}
}

func (p *Pool) steps() (n int) {
	for _, z := range p.sizers {
		n += len(z.steps)
	}
	return n
}

// dropLayouts frees all that the Sizer can make again.
func (z *Sizer) dropLayouts() {
	z.steps, z.layouts, z.figures, z.contents, z.branched = nil, nil, nil, nil, nil
	clear(z.drawn[:])
}
