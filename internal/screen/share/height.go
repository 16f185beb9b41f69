package share

import (
	"slices"

	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	"github.com/informerscope/informerscope/internal/screen/tour"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// embedHeight returns the height that a snippet reserves for what is shown.
func (dl *Dialog) embedHeight() link.Height {
	const lowestLoad = 460 // px
	switch {
	case dl.Home.Model != nil:
		return home.FluidHeight()
	case dl.Shows(dl.Tour):
		return tour.FluidHeight()
	case dl.Shows(dl.Load):
		return "max(" + link.Pixels(lowestLoad) + "," + link.DefaultHeight() + ")"
	case !dl.Detailed():
	case slices.Contains(stage.CodeTabs, dl.sharedHash(true).Code):
		return sourcepanel.FluidHeight()
	case dl.Has().Guided && !dl.AsksInFrame():
		return dl.Figure.Height()
	}
	return link.DefaultHeight()
}
