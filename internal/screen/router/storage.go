package router

import (
	"slices"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// storageChanged shows what another tab has stored. It skips sync, because a screen that stored something in answer
// would wake the other tab in turn.
func (r *Router) storageChanged() {
	r.Editor.RescueDraft()
	r.Playground.RescueDraft()
	r.Quiz.FollowOtherTabs()
	r.Quiet = !r.Class.HasNewClass() // the projector must not keep the answers of the previous class
	r.Emit(effect.Render{})
}

// settingKeys name what the browser stores besides the user's work.
var settingKeys = []string{languageKey, stage.CodeTabKey, class.PlaceKey}

// notStored tells the user, once on each page, that the browser has refused their work.
func (r *Router) notStored(m screen.NotStored) {
	if r.Editor.NotStored(m) { // it has its own status line
		return
	}
	isWork := !m.Tab && !slices.Contains(settingKeys, m.Name)
	// Browsers commonly deny storage to an embed, whose reader expects no record.
	if !isWork || r.Hash.Embed || r.hasSaidNotStored {
		r.Quiet = true
		return
	}
	r.hasSaidNotStored = true
	r.Say(tell.Message("storage.refused"), true)
}
