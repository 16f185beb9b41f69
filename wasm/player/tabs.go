package player

import "github.com/informerscope/informerscope/internal/screen/stage/loopplay"

// Tidy reports whether the page is a lesson that keeps its rarely used controls in the tab "About".
// An embed and a comparison have no side column for that tab.
func (p *Player) Tidy() bool {
	return p.Hash.Page == "lesson" && p.Head != nil && p.Head.Lesson != nil && p.Layout() != "embed" && p.Compared() == nil
}

// QuestionOpen reports whether a lesson's question waits for its answer.
func (p *Player) QuestionOpen() bool { return p.Ask.Open && p.Gate() != nil }

// SideTab returns the tab that a lesson about a single pipeline shows: code, state or about.
// It returns "" while a question has taken the code's room, because the state could mislead or give the answer away.
func (p *Player) SideTab() string {
	switch {
	case p.Tidy() && p.aboutOf == p.Hash.Lesson:
		return loopplay.AboutTab
	case p.CodeOpen():
		return loopplay.CodeTab
	case p.codeWanted():
		return ""
	}
	return loopplay.StateTab
}

// ShowSide selects one of the tabs that SideTab returns.
type ShowSide struct{ Tab string }

func (m ShowSide) do(p *Player) {
	if p.aboutOf = ""; m.Tab == loopplay.AboutTab {
		p.aboutOf = p.Hash.Lesson
	} else if m.Tab == loopplay.StateTab && p.SideTab() == "" {
		p.Hash.Code = "0"
	} else if m.Tab != p.SideTab() {
		p.foldCode()
	}
}
