package class

import "github.com/informerscope/informerscope/internal/ui/dom"

// CodeID is the id of the dialog with the code.
const CodeID = "class-code"

const codeTitleID = "class-code-title"

// Bar returns the status line and its buttons. Without a model it returns a hidden placeholder.
func (s Screen) Bar() *dom.Node {
	if s.Model == nil {
		return dom.Div().Class("classbar").Hidden(true)
	}
	bar := s.statusBar(s.Line())
	say := s.Env.Say
	here, over := s.State == Here, s.State == Over
	if here && !s.Leads && !s.Follows {
		bar.Class("around")
	}
	if s.Leads {
		bar.Append(button("class-code", say("class.code", "code", s.Code), "C", ToggleCode{}).Hidden(over))
		if s.speakerLink != nil {
			bar.Append(s.speakerLink().Hidden(s.Projected))
		}
	} else {
		bar.Append(
			s.lostButton(),
			button("class-around", say("class.look"), "", Around{}).Hidden(!here || !s.Follows || s.View.Link == ""),
			button("class-return", say("class.return"), "R", Return{}).Hidden(over || s.Follows),
		)
	}
	rejoin := "class.again"
	if over && s.Leads {
		rejoin = "class.here"
	} else if over {
		rejoin = "attendee.here"
	}
	canRejoin := s.State == Away || s.Why == takenOver || s.Why == seatTaken
	return bar.Append(
		button("class-again", say(rejoin), "", Rejoin{}).Hidden(!canRejoin),
		button("class-leave", say("class.leave"), "", Leave{}),
	)
}

// statusBar returns a bar without buttons that shows a line. A screen reader reads the status when it changes.
func (s Screen) statusBar(line string) *dom.Node {
	announced := line
	if s.State == Here && s.Leads { // the counts change too often to be read out each time
		announced = s.announced
	}
	state := s.State
	if state == Over { // "over" is also the class of a diagram's overlay
		state = "ended"
	}
	return dom.Div().Class("classbar").Class(state).Role("region").Aria("label", s.Env.Say("class.title")).Body(
		dom.Span().Class("line").Aria("hidden", true).Text(line),
		dom.Span().Class("sr").Role("status").Text(announced),
	)
}

func (s Screen) lostButton() *dom.Node {
	return button("class-lost", s.Env.Say("class.iam"), "L", Lost{}).Hidden(s.State != Here || s.View.At == 0).Aria("pressed", s.IsLost())
}

// button returns a button. key is its keyboard shortcut, or "".
func button(act, label, key string, m dom.Msg) *dom.Node {
	b := dom.Button().Type("button").DataSet("act", act).Text(label).OnClick(dom.Send(m))
	if key != "" {
		b.Title(label + " (" + key + ")")
	}
	return b
}

// CodeDialog shows the room how to join. Without a model it returns a hidden placeholder.
func (s Screen) CodeDialog() *dom.Node {
	if s.Model == nil {
		return dom.Div().Hidden(true)
	}
	dialog := dom.Dialog().ID(CodeID).Class("code-large").Aria("labelledby", codeTitleID).On("close", dom.Send(CodeClosed{}))
	if !s.Large {
		return dialog
	}
	say := s.Env.Say
	var image *dom.Node
	if url := s.QRCode(); url != "" {
		image = dom.Img().Class("qr").Attr("src", url).Attr("alt", say("class.qr"))
	}
	return dialog.Body(dom.Div().Class("inner").Body(
		dom.H2().ID(codeTitleID).Text(say("class.join")),
		dom.P().Class("link").Text(s.JoinLink()),
		dom.P().Class("here").Hidden(image != nil).Text(say("class.own")),
		dom.Div().Class("both").Body(image, dom.P().Class("letters").Text(s.Code)),
		dom.P().Text(s.Counts(say)),
		button("class-code-close", say("page.close"), "", ToggleCode{}),
	))
}
