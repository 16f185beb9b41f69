package underload

import (
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/stage"
)

// SlideKey implements [screen.Slide].
func (*Page) SlideKey(name string) screen.Msg {
	switch name {
	case "PageDown", " ":
		return stage.Toggle{}
	case "PageUp", "Home":
		return stage.End{}
	}
	return nil
}
