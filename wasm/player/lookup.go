package player

// Lookup is the state of the dialog that shows the search or the glossary over any page.
type Lookup struct {
	Panel   string // SearchPanel or GlossaryPanel; "" if the dialog is closed
	Query   string
	Initial string // Query at the time the dialog was opened
}

// The dialog's element id and its panels. SearchPanel is also the id of the search field.
const (
	LookupID      = "lookup"
	SearchPanel   = "search"
	GlossaryPanel = "glossary"
)

type (
	// ShowLookup opens a panel of the dialog. An empty Panel closes the dialog.
	ShowLookup struct{ Panel string }
	// SetQuery changes the query of the dialog.
	SetQuery struct{ Text string }
)

func (m ShowLookup) do(p *Player) {
	if m.Panel == p.Lookup.Panel {
		return
	}
	p.Lookup.Panel, p.Lookup.Initial = m.Panel, p.Lookup.Query
	p.emit(Dialog{LookupID, m.Panel != ""})
	if m.Panel == SearchPanel {
		p.emit(Select{ID: SearchPanel})
	}
}

func (m SetQuery) do(p *Player) { p.Lookup.Query = m.Text }
