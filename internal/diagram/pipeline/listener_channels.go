package pipeline

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// listenerChannels splits a listener's notifications between its ring buffer, pop and run.
// The list all has the handler's calls, which have a status, followed by the pending notifications.
func (d *description) listenerChannels(l *state.Listener, all *flow.List) flow.Block {
	calls := slices.IndexFunc(all.Cards, func(c flow.Card) bool { return c.Status == "" })
	if calls < 0 {
		calls = len(all.Cards)
	}
	held := len(l.Pending) - len(l.Ring())
	row := func(label string, cards []flow.Card, total int) flow.Block {
		const labelW = 150 // px
		title := d.title("", label)
		title.MinW = labelW
		if total == 0 {
			empty := d.title("", "channels.empty")
			empty.Inline = true
			return flow.Panel(title, empty)
		}
		return flow.Panel(title, &flow.List{Cards: cards, Total: total, Unit: all.Unit, Beside: true})
	}
	rows := flow.Named("",
		row("channels.ring", all.Cards[calls+held:], len(l.Ring())),
		row("channels.pop", all.Cards[calls:calls+held], held),
		row("channels.run", all.Cards[:calls], all.Total-len(l.Pending)))
	return flow.Func(func(f *flow.Flow) {
		if f.Level > layout.Count {
			rows.Set(f)
			return
		}
		f.Omitted++
		all.Set(f)
	})
}
