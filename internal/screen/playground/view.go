package playground

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

const allCommands = "all-commands"

func number(v float64) string { return strconv.FormatFloat(v, 'f', 2, 64) }

// Overlay returns the buttons that lie over the diagram. c can be nil.
func (c *Controls) Overlay() *dom.Node {
	overlay := dom.Div().Class("overlay")
	if c == nil {
		return overlay
	}
	for _, g := range c.Groups {
		slot, ok := find(c.Slots, g.Slot)
		if !ok {
			continue
		}
		group := c.group(g, c.title(g, g.Titled)).Append(c.menu(g)...).Style("--k", number(slot.Scale)).
			Style("left", number(slot.X)+"px").Style("top", number(slot.Y)+"px").Style("width", number(slot.W+1)+"px")
		if slot.IsLower {
			group.Class("lower")
		}
		if slot.IsRight {
			group.Class("right")
		}
		overlay.Append(group)
	}
	return overlay
}

// List returns the buttons that have no slot, for a place below the diagram. c can be nil.
func (c *Controls) List() *dom.Node {
	list := dom.Div().Class("action-list")
	if c == nil || len(c.unplaced()) == 0 {
		return list.Hidden(true)
	}
	row := dom.Div().Class("strip")
	list.Body(c.partChooser(), row)
	for _, g := range c.listed() {
		isWorker := strings.HasPrefix(g.Slot, pipeline.WorkerSlot)
		isNamedByChooser := c.ByPart && g.Name == g.Part.Label
		needsTitle := g.Titled && !isNamedByChooser
		isTitled := isWorker || needsTitle || !c.ByPart
		row.Append(c.group(g, c.title(g, isTitled)))
		list.Append(c.menu(g)...) // the row scrolls, and would clip the menu
	}
	return list
}

func (c *Controls) partChooser() *dom.Node {
	chooser := dom.Div().Class("parts").Role("group").Aria("label", c.Say("playground.parts")).Hidden(!c.ByPart)
	listed := c.ListedPart()
	for _, part := range c.parts() {
		chooser.Append(screen.Press(partPrefix+part.ID, text.Visible(part.Label), ShowPart{part.ID}).Aria("pressed", part.ID == listed))
	}
	return chooser
}

// group returns the controls of a group, without its menu.
func (c *Controls) group(g Group, title *dom.Node) *dom.Node {
	name := text.Visible(g.Name)
	group := dom.Div().Class("slot").Role("group").Aria("label", name).Body(title)
	if g.Choice != nil {
		group.Append(c.choice(g))
	}
	for _, a := range g.Actions {
		if !a.Rare {
			group.Append(c.action(g, a).Style("--w", number(buttonWidth(a.Label))))
		}
	}
	if g.hasRare() {
		toggle := ShowMenu{g.Slot}
		if c.Menu == g.Slot {
			toggle = ShowMenu{}
		}
		label := c.Say("playground.more", "name", name)
		group.Append(inGroup(screen.Press(morePrefix+g.Slot, "…", toggle), g).Style("--w", number(moreW)).
			Aria("expanded", c.Menu == g.Slot).Aria("label", label).Title(label))
	}
	return group
}

// title returns a group's name, or nil if it is not shown.
func (c *Controls) title(g Group, isShown bool) *dom.Node {
	if g.Objects != nil {
		return c.picker(g)
	}
	if !isShown {
		return nil
	}
	return titleOf(tell.Name(g.Name)).In(dom.Span().Class("name").Aria("hidden", true).Title(text.Visible(g.Name)).Style("--w", number(g.titleW())))
}

// picker returns a title that is a menu of objects.
func (c *Controls) picker(g Group) *dom.Node {
	kind := g.Part.Label
	name := text.Visible(g.Name)
	menu := dom.Select().DataSet("act", pickPrefix+kind).Aria("label", c.Say("playground.choose.object", "kind", kind)).Title(name)
	for _, object := range g.Objects {
		menu.Append(dom.Option().Value(object).Selected(object == g.Name).Text(tell.Name(object)))
	}
	menu.OnChange(dom.Typed(func(object string) dom.Msg { return ChooseObject{kind, object} }))
	return overLabel(inGroup(menu, g), tell.Name(g.Name), g.titleW())
}

// overLabel lays a select invisibly over its chosen label, because a select cannot wrap. w is the width, px.
func overLabel(menu *dom.Node, label string, w float64) *dom.Node {
	shown := titleOf(label).In(dom.Span().Aria("hidden", true))
	return dom.Span().Class("name picker").Style("--w", number(w)).Body(shown, menu)
}

// inGroup gives an element what Refocus needs to know.
func inGroup(e *dom.Node, g Group) *dom.Node {
	act, _ := e.Lookup("data-act")
	return e.ID(idPrefix+act).DataSet("slot", g.Slot)
}

func (c *Controls) action(g Group, a Action) *dom.Node {
	command := text.Visible(a.Command.String())
	b := inGroup(screen.Press(a.ID, text.Visible(a.Label), Do{a.Command}), g).Title(command)
	if a.Suggested {
		b.Class("suggested").Aria("description", c.Say("playground.suggested"))
	}
	return b
}

func (c *Controls) choice(g Group) *dom.Node {
	choice := g.Choice
	menu := dom.Select().DataSet("act", choice.What).Aria("label", c.Say("playground.choose."+choice.What))
	isTyping := c.OwnKey && g.takesOwnKey()
	for i, value := range choice.Values {
		menu.Append(dom.Option().Value(value).Selected(value == choice.Chosen && !isTyping).Text(choice.Labels[i]))
	}
	if g.takesOwnKey() {
		menu.Append(dom.Option().Value(ownKeyOption).Selected(isTyping).Text(c.Say("playground.key.own")))
	}
	inGroup(menu, g).OnChange(dom.Typed(func(value string) dom.Msg {
		if value == ownKeyOption {
			return AskForKey{}
		}
		return Choose{choice.What, value}
	}))
	fitsSelect := !slices.ContainsFunc(choice.Labels, func(label string) bool { return pickerWidth(label) > selectLabelW+arrowW })
	if fitsSelect && !isTyping { // the option that opens the field is too long
		return menu.Style("--w", number(minChoiceW))
	}
	return overLabel(menu, choice.Labels[max(0, slices.Index(choice.Values, choice.Chosen))], choice.room())
}

// menu returns a group's rare actions or its field if they are shown, after a backdrop that closes them.
func (c *Controls) menu(g Group) []*dom.Node {
	backdrop := dom.Div().Class("backdrop").OnClick(dom.Send(ShowMenu{}))
	if c.OwnKey && g.takesOwnKey() {
		return []*dom.Node{backdrop, c.ownKeyForm(g)}
	}
	if c.Menu != g.Slot || !g.hasRare() {
		return nil
	}
	menu := dom.Div().Class("menu").Role("group").Aria("label", c.Say("playground.more", "name", text.Visible(g.Name)))
	for _, a := range g.Actions {
		if a.Rare {
			menu.Append(c.action(g, a))
		}
	}
	if c.HasForm {
		menu.Append(inGroup(screen.Press(allCommands, c.Say("playground.all"), AllCommands{}), g).Class("quiet"))
	}
	return []*dom.Node{backdrop, menu}
}
