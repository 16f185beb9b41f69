package stage

import (
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/stage/zonelist"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/wasm/scene"
)

// Inspector explains the key, the zone or the word that the user points at.
type Inspector struct {
	*Stage
	Card      string // the tooltip, or ""
	cardOf    string // the ID of its shape
	zoneItems zonelist.Pager
}

// Hovering over a shape shows its tooltip, and a click opens its panel.
type (
	// Hover is the pointer over a token or a title, by its id; "" is elsewhere.
	Hover struct{ ID string }
	// Click is a press on the picture: what was hit there, and the title that it is in.
	Click struct{ Hit, Title string }
	// Pick opens the inspector on a key by its name, or closes it; PickToken by its id.
	Pick      struct{ Name string }
	PickToken struct{ ID string }
	// Held is a finger that rests on the picture.
	Held struct{ ID string }
	// Explain opens a zone, or closes it when it is open; "" closes it.
	Explain struct{ Zone string }
	// Turn opens another zone than the one that is open.
	Turn struct{ Zone string }
)

func (m Hover) do(in *Inspector) {
	in.Quiet = true // the card is all that changes
	in.showCard(m.ID)
}

// refreshCard keeps the card true where the picture has changed under it.
func (in *Inspector) refreshCard() {
	if in.Card != "" && in.Card != in.Cards([]string{in.cardOf})[0] {
		in.showCard(in.cardOf)
	}
}

func (in *Inspector) NoCard() {
	if in.Card != "" {
		in.showCard("")
	}
}

func (m Click) do(in *Inspector) {
	switch {

	case in.ShowsLoop():
		in.Loop.selectInLoop(m.Hit)
	case in.Canvas.followLink(m.Hit):
	case strings.HasPrefix(m.Hit, "key:"):
		in.Pick(in.Called(m.Hit))
	case m.Title != "":
		in.Explain(m.Title)
	case m.Hit == "zone:heap" && in.HasHeap():
		in.Send(Tree{})
	case in.Hash.Token != "":
		in.Pick("")
	default:
		in.Quiet = true
	}
}

func (m Pick) do(in *Inspector) { in.Pick(m.Name) }

func (m PickToken) do(in *Inspector) {
	if in.ShowsLoop() {
		in.Loop.selectInLoop(m.ID)
		return
	}
	in.Pick(in.Called(m.ID))
}

// Pick opens the inspector on a key, or closes it.
func (in *Inspector) Pick(name string) {
	if in.Hash.Token == name {
		name = ""
	}
	in.Hash.Token = name
	if in.IsStreaming() {
		in.Stream.Inspect()
	}
	in.NoCard()
	if in.Head() != nil && in.Has().Guided {
		in.Head().Playing = false
	}
}

func (m Held) do(in *Inspector) {
	if in.ShowsLoop() {
		in.showCard(m.ID)
		return
	}
	if !strings.HasPrefix(m.ID, "key:") {
		return
	}
	if name := in.Called(m.ID); in.Hash.Token != name {
		in.Pick(name)
	}
	in.showCard(m.ID)
}

// Limits of touch gestures.
const (
	swipePx  = 48                     // the shortest swipe
	swipeMax = 700 * time.Millisecond // the slowest swipe
	HoldFor  = 500 * time.Millisecond // the shortest long press
	HoldPx   = 10                     // how far a long press can move
)

// Swiped is what a finger says that went that way in that time: sideways it steps; nil is
// nothing.
func Swiped(dx, dy float64, took time.Duration) screen.Msg {
	switch {
	case dx*dx < swipePx*swipePx || dy*dy > dx*dx/4 || took > swipeMax:
		return nil
	case dx < 0:
		return Next{}
	}
	return Back{}
}

// ExplainID is the id of the panel that explains a zone.
const ExplainID = "explain"

func (m Explain) do(in *Inspector) { in.Explain(m.Zone) }

func (in *Inspector) Explain(zone string) {
	if zone == in.Hash.Zone {
		zone = ""
	}
	in.Hash.Zone = zone
	*in.Term = ""
	in.NoCard()
	if zone != "" {
		in.Emit(effect.Focus{ID: ExplainID + "-title"})
	} else {
		in.Emit(effect.Focus{})
	}
}

// zoneKeys is how many zones a key opens.
const zoneKeys = 6

// ZoneKey is the key that opens the zone of a place; "" is none.
func ZoneKey(i int) string {
	if i >= zoneKeys {
		return ""
	}
	return string(rune('1' + i))
}

// ZoneKey opens the zone of a number, or closes it; nil where the key is another.
func (in *Inspector) ZoneKey(k string) screen.Msg {
	isZoneKey := len(k) == 1 && k[0] >= '1' && k[0] <= '0'+zoneKeys
	if !in.Playing() || !isZoneKey {
		return nil
	}
	if all, i := in.Canvas.Zones(), int(k[0]-'1'); i < len(all) {
		return Explain{all[i]}
	}
	return nil
}

// ZoneState is where the values of a zone come from: of several side by side, that of one.
func (in *Inspector) ZoneState(of string) (*state.State, *sim.World) {
	for _, r := range in.Comparison.Rivals() {
		if in.Comparison.Column(r) == of {
			return r.Now, r.World
		}
	}
	if in.Head() != nil && !in.IsStreaming() && !in.HasLoop() {
		return in.Shown(), in.Head().World
	}
	return in.Shown(), nil
}

// HasHeap reports whether there is a heap that can be shown as array and tree: of what is shown by itself, once
// anything was put off.
func (in *Inspector) HasHeap() bool { return in.hasDelayed() && !in.Shown().Priorities() }

// SortsWaits reports whether what was put off waits in no heap: a queue with priorities sorts it by time.
func (in *Inspector) SortsWaits() bool { return in.hasDelayed() && in.Shown().Priorities() }

func (in *Inspector) hasDelayed() bool {
	s := in.Shown()
	showsOneRun := in.Hash.Stage() && s != nil && !in.isCompared()
	showsHeap := in.Plan() == scene.Tree || in.Plan() == scene.Heap
	return showsOneRun && (showsHeap || s.Walked(trace.HeapAdd))
}

// Followed is the object whose versions are compared: the one that was picked, else what
// the step is about, else the first there is. 0 is none.
func (in *Inspector) Followed() trace.ID {
	s := in.Shown()
	if s == nil || in.Plan() != scene.All {
		return 0
	}
	about, _ := strings.CutPrefix(in.Canvas.Focus(), "key:")
	if id, ok := s.Find(about); ok && isObject(s, id) {
		return id
	}
	if in.IsStreaming() { // of thousands nobody means the first
		return 0
	}
	for _, items := range [][]state.Item{s.Server.Objects.Items, s.Store.Items} {
		if len(items) > 0 {
			return items[0].Key
		}
	}
	if len(s.Server.Log) > 0 {
		return s.Server.Log[0].Key
	}
	return 0
}

// isObject reports whether the API server or the store has the object, or had it of late.
func isObject(s *state.State, id trace.ID) bool {
	_, served := s.Server.Objects.Get(id)
	_, stored := s.Store.Get(id)
	return served || stored || slices.ContainsFunc(s.Server.Log, func(e state.ServerEvent) bool { return e.Key == id })
}

func (m Turn) do(in *Inspector) {
	if m.Zone != in.Hash.Zone {
		in.Explain(m.Zone)
	}
}

// Called is what a key of the picture is called in table and link.
func (in *Inspector) Called(token string) string {
	token, _ = in.Comparison.cutColumn(token)
	return in.Listed.Called(in.Shown(), token)
}

// Cards are the lines of several tokens.
func (in *Inspector) Cards(ids []string) []string {
	if d := in.Loop.shownLoop(); d != nil {
		cards := make([]string, len(ids))
		for i, id := range ids {
			cards[i] = d.Tooltip(id)
		}
		return cards
	}
	if in.Canvas.ShowsGraph() {
		return in.Stream.Tooltips(ids)
	}
	if in.isCompared() {
		return in.Comparison.comparedCards(ids)
	}
	return in.Teller().Cards(in.Listed, in.Shown(), in.Moment(), ids)
}

// showCard shows the line of what has the id.
func (in *Inspector) showCard(id string) {
	in.Card = ""
	in.cardOf = id
	if id != "" {
		in.Card = in.Cards([]string{id})[0]
	}
	in.Emit(effect.Card{Text: in.Card})
}
