package stage

import "github.com/informerscope/informerscope/internal/canvas/draw"

func (cd *Code) Columns() int                { return cd.codeColumns() }
func (cd *Code) PinAt(name string, step int) { cd.code.pinned = pinned{name: name, step: step} }
func (cd *Code) IsPinned() bool              { return cd.pin() != nil }
func (lp *Loop) Columns() int                { return lp.loopCodeOptions().Columns }
func (sr *Source) IsAtLine() bool            { return sr.momentOf().isInside }
func (cv *Canvas) IsAtLine() bool            { return cv.PictureKey().line.isInside }
func (cv *Canvas) LastDrawn() []draw.Shape   { return cv.drawn[0].Shapes }
