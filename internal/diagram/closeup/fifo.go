package closeup

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// fifo draws a FIFO as a comparison. Each key has a row: in the call's list, in knownObjects, and in the queue.
type fifo struct {
	chapter           []*sheet
	shared            keyList    // the rows of the whole chapter
	orders            [][]string // of those rows after each step
	cardW, deltaW     float64    // of the widest, px
	leastDeltaW       float64    // of a delta with its type above its version, px
	mostDeltas        int        // in one row
	stacked           int        // how many of them can stand above each other; 1 unless the view is narrow
	longestVersion    string
	hasList, hasKnown bool
	fieldsH           float64 // of the row below the FIFO, or 0 if no step is about HasSynced

	// The first paint sets these.
	list, known, queue layout.Rect // the columns, below their headings
	gap                float64
	nameW              float64 // the most room that a row has for its name
	keyW               float64 // of a queued key
	mostRows           int
	rowH               float64
}

// Distances in the FIFO close-up, px.
const (
	lowestFIFORow  = 36.0
	usualFIFORow   = 54.0
	highestFIFORow = 68.0
	stackedDeltaH  = 35.0
	fifoHeadingH   = 22.0
	columnGap      = 40.0
	positionW      = 32.0           // beside a queued key
	twoLineDeltaW  = 118.0          // a card with the type above the version
	bareDeltaW     = 70.0           // such a card without a token
	tallFIFORow    = tallCardH + 12 // leaves room for the track below a card
)

func (*fifo) exists(s *state.State) bool { return s.Recorder().HasPart("fifo " + s.Engine().Name) }

func hasKnownObjects(s *state.State) bool { return s.Structure.Name == "" || s.Structure.KnownObjects }

func (f *fifo) measure(chapter []*sheet) (w, h float64) {
	f.chapter = chapter
	f.shared = keyList{most: maxObjects}
	f.cardW, f.deltaW, f.leastDeltaW, f.mostDeltas = 112, 130, twoLineDeltaW, 1
	for _, s := range chapter {
		addRows(&f.shared, s.step)
		f.hasList = f.hasList || inputsOf(s.step) != nil && s.shows("list")
		if isAboutSync(s) && s.shows("fifo") {
			f.fieldsH = syncFieldsH
		}
		deltas := s.deltasByKey()
		for _, key := range keyIDs(s.step, f.shared.texts) {
			object, _, _ := s.stored(key)
			growth := widthOf(s.fitObject(s.step.Object(key), diagram.MaxTokenW)) - TokenSize
			f.cardW = max(f.cardW, growth+s.cardWidth("", cmp.Or(s.version(object), "@1")+"0"))
			if version := s.version(object); len(version) > len(f.longestVersion) {
				f.longestVersion = version
			}
			f.mostDeltas = max(f.mostDeltas, len(deltas[key]))
			for _, d := range deltas[key] {
				f.deltaW = max(f.deltaW, s.cardWidth(s.deltaType(d), s.deltaNote(d)))
			}
		}
	}
	if s := chapter[0]; s.state.Engine().Trays && s.growth() > 0 { // the deltas beside a key have no tokens
		f.deltaW -= TokenSize
		f.leastDeltaW = bareDeltaW
	}
	f.orderRows()
	f.hasKnown = chapter[0].shows("knownObjects")
	f.stacked = 1
	if s := chapter[0]; s.isNarrow() && s.state.Engine().Trays {
		const highestStack, mostLines = 3, 10
		f.stacked = max(1, min(f.mostDeltas, highestStack, mostLines/max(1, len(f.shared.texts))))
	}
	f.setColumns(chapter[0])
	rowH := max(usualFIFORow, f.stackH())
	if s := chapter[0]; s.isNarrow() && s.growth() > 0 { // a version goes below its name
		rowH = max(rowH, tallFIFORow)
	}
	h = chapter[0].room.H - f.queue.H + pad + float64(max(2, len(f.shared.texts)))*rowH
	f.mostRows = 0 // the room can still change
	return 2*(f.cardW+columnGap) + f.queueWidth() + 2*chapter[0].growth(), h
}

// stackH returns the height of a row whose deltas stand above each other.
func (f *fifo) stackH() float64 { return float64(f.stacked)*stackedDeltaH + pad }

// queueWidth returns the width that the FIFO needs with the smallest tokens. More than two deltas of a key do without their tokens.
func (f *fifo) queueWidth() float64 {
	return positionW + TokenSize + max(f.deltaW, min(float64(f.mostDeltas), 2.2)*f.leastDeltaW) + pad
}

// orderRows starts with the order of the first queue, and moves a row only when a later queue needs that.
func (f *fifo) orderRows() {
	if i := slices.IndexFunc(f.chapter, func(s *sheet) bool { return contents(s.state) != nil }); i >= 0 {
		f.shared.texts = inQueueOrder(f.shared.texts, f.chapter[i].state)
	}
	rows := f.shared.texts
	for _, s := range f.chapter {
		rows = inQueueOrder(rows, s.state)
		f.orders = append(f.orders, rows)
	}
}

// fitObject fits the token of a card. It has its namespace if there is room and the footer does not give it.
func (s *sheet) fitObject(t diagram.Token, w float64) diagram.Token {
	if s.view.Namespace == "" {
		return t.FitKey(TokenSize, w)
	}
	return fit(t, w)
}

// setColumns shares the room. A name that cannot be whole everywhere gets the same width in each column.
func (f *fifo) setColumns(s *sheet) {
	const usualCard, shortName = 132.0, 60.0
	columns, narrowestCard := 0.0, 78.0
	if s.growth() > 0 { // the deltas need the room that a name takes from them
		narrowestCard = 72
	}
	for _, isShown := range []bool{f.hasList, f.hasKnown} {
		if isShown {
			columns++
		}
	}
	nameW := s.tokenRoom(s.room.W - columns*(f.cardW+TokenSize+4) - f.queueWidth() + TokenSize)
	if !s.isNarrow() || f.mostDeltas == 1 || f.stacked > 1 {
		besideName := cardMargins + s.width(draw.Regular(cmp.Or(f.longestVersion, "@1"))) + TokenSize + 4
		evenShare := (s.room.W - columns*besideName - f.queueWidth() + TokenSize) / (columns + 1)
		nameW = max(nameW, s.tokenRoom(max(shortName, evenShare)))
	}
	f.keyW = TokenSize // a RealFIFO has no keys, so its deltas have the names
	if s.state.Engine().Trays {
		f.keyW = nameW
	}
	queueW := f.queueWidth() + nameW - TokenSize
	if !s.shows("fifo") {
		queueW = 0
	}
	share := (s.room.W - queueW) / max(1, columns)
	f.gap = max(TokenSize+4, min(columnGap, share-f.cardW))
	if s.isNarrow() {
		const oneDeltaW = 66
		spare := s.room.W - columns*narrowestCard - positionW - nameW - oneDeltaW
		f.gap = max(12, min(20, spare/max(1, columns)))
	}
	cardW := max(narrowestCard, min(max(f.cardW+s.growth()/2, usualCard), share-f.gap)) // a token passes beside its text
	f.nameW = max(nameW, min(1, columns)*s.besideNote(cardW, cmp.Or(f.longestVersion, "@1")))

	footerH := 0.0
	for range 2 { // a higher footer can leave out more rows, which it then counts
		f.mostRows = max(1, min(maxObjects, int((s.room.H-fifoHeadingH-footerH-pad)/lowestFIFORow)))
		for _, step := range f.chapter {
			footerH = max(footerH, f.fieldsH+s.paragraphHeight(s.room.W, f.footer(step, f.rows(step))...))
		}
	}
	rest := s.room.Inset(layout.Insets{Top: fifoHeadingH, Bottom: footerH + 2})
	f.rowH = min(max(highestFIFORow, f.stackH()), (rest.H-pad)/float64(max(1, min(f.mostRows, len(f.shared.texts)))))
	take := func(column *layout.Rect, isShown bool) {
		if isShown {
			*column = layout.Rect{X: rest.X, Y: rest.Y, W: cardW, H: rest.H}
			rest = rest.Inset(layout.Insets{Left: cardW + f.gap})
		}
	}
	take(&f.list, f.hasList)
	take(&f.known, f.hasKnown)
	f.queue = rest
}

// rows returns the keys of a sheet from top to bottom.
func (f *fifo) rows(s *sheet) []string {
	rows := f.shared
	for i, order := range f.orders {
		if f.chapter[i].state.Seq <= s.step.Prev.Seq {
			rows.texts = order
		}
	}
	if rows.isShort || len(rows.texts) > f.mostRows {
		rows = keyList{most: f.mostRows}
		addNews(&rows, s.step)
		addRows(&rows, s.step)
	}
	if s.step.State.Structure.Call.Outcome == state.OutcomeRequeued && s.state.Seq < s.step.State.Seq {
		return inQueueOrder(rows.texts, s.step.Prev) // the key is seen to go to the back
	}
	return inQueueOrder(inQueueOrder(rows.texts, s.step.Prev), s.step.State)
}

func (f *fifo) paint(s *sheet) {
	if f.mostRows == 0 {
		f.setColumns(s)
	}
	rows, input, deltas := f.rows(s), s.input(), s.deltasByKey()
	f.headings(s, input)
	ids := keyIDs(s.step, rows)
	for i, name := range rows {
		if key, isKnown := ids[name]; isKnown || name == "" {
			y := f.queue.Y + pad/3 + (float64(i)+0.5)*f.rowH
			fifoRow{f, s, key, y, input, deltas[key]}.paint()
		}
	}
	note := func(column layout.Rect, message string) {
		s.label(point(column.Centre().X, column.Y+pad/3+f.rowH/2), draw.Middle, column.W, s.say(message)...)
	}
	if f.hasKnown && !hasKnownObjects(s.state) {
		note(f.known, "closeup.fifo.nil")
	}
	isBlank := len(deltas) == 0 && len(input.objects) == 0 && s.shows("fifo")
	switch {
	case isBlank && s.state.Structure.PopWaits:
		waiter := fifoRow{fifo: f, y: f.queue.Y + pad/3 + f.rowH/2}.cell(f.queue.Inset(layout.Even(pad, 0)))
		s.plate(waiter, waiter.H/2, plate{lit: true, dashed: true})
		note(f.queue, "closeup.fifo.waiting")
	case isBlank && s.isEnd():
		note(f.queue, "closeup.empty")
	}
	if f.fieldsH > 0 {
		paintSyncFields(s, layout.Rect{Y: f.queue.Bottom(), W: s.room.W, H: f.fieldsH})
	}
	s.footer(s.room.Inset(layout.Insets{Top: f.queue.Bottom() + f.fieldsH + 2}), f.footer(s, rows), "closeup.version")
}

func (f *fifo) headings(s *sheet, input fifoInput) {
	const y = lineH / 2
	known := draw.Bold("knownObjects")
	knownX := min(f.known.X, f.queue.X-s.width(known))
	if f.hasList {
		message, room := "closeup.fifo.argument", f.list.W+f.gap-4
		switch {
		case input.method == methodReplace:
			message = "closeup.fifo.list"
		case input.method == methodResync:
			message = "closeup.fifo.resync"
		case len(input.objects) == 0:
			message = "closeup.fifo.call"
			input.method = cmp.Or(input.method, s.directCall().Method)
		}
		if f.hasKnown {
			room = knownX - 4
		}
		if input.method != "" {
			s.title(point(0, y), room, message, "method", input.method)
		}
	}
	if f.hasKnown && hasKnownObjects(s.state) {
		s.title(point(knownX, y), f.queue.X-knownX+1, "closeup.fifo.known").Zone = "store"
	} else if f.hasKnown {
		s.label(point(knownX, y), draw.Start, s.width(known), known)
	}
	if !s.shows("fifo") {
		return
	}
	message := "closeup.fifo.real"
	if s.state.Engine().Trays {
		message = "closeup.fifo.delta"
	}
	s.frame(f.queue, flow.InformerBox).ID = "zone:fifo"
	s.title(point(f.queue.X+6, y), f.queue.W-6, message).Zone = "fifo"
}

// footer returns the step's call, the FIFO's settings, and what the cards leave out.
func (f *fifo) footer(s *sheet, rows []string) [][]draw.Run {
	sentences := s.callSentences()
	say := func(isTrue bool, message string, args ...string) {
		if isTrue {
			sentences = append(sentences, s.say(message, args...))
		}
	}
	lone, kind := s.state.Structure, s.brief(s.state.Kind())
	say(lone.PopWaits && s.directCall().Method != "Pop", "closeup.fifo.waiting")
	say(s.still().input().method == methodReplace && s.step.State.Refl.RV != "", "closeup.fifo.rv", "rv", s.brief(s.step.State.Refl.RV))
	say(holdsList(s.step.State), "closeup.fifo.whole")
	say(s.still().input().method == methodResync && s.state.Engine().Trays && hasKnownObjects(s.state), "closeup.fifo.resyncs")
	say(lone.Closed, "closeup.fifo.closed")
	say(lone.Name != "" && !lone.EmitReplaced, "closeup.fifo.legacy")
	say(s.view.Namespace != "", "closeup.kind.namespace", "kind", kind, "name", s.brief(s.view.Namespace))
	say(s.view.Namespace == "" && kind != state.SimulatedType, "closeup.kind", "kind", kind)

	undrawn := map[trace.ID]bool{}
	for _, d := range contents(s.state) {
		undrawn[d.Key] = true
	}
	for _, item := range s.state.Store.Items {
		undrawn[item.Key] = true
	}
	ids, deltas := keyIDs(s.step, rows), s.deltasByKey()
	var drawn []diagram.Token
	for _, name := range rows {
		key := ids[name]
		if object, _, _ := s.stored(key); deltas[key] != nil || object != 0 || hasKey(s.input().objects, key) {
			drawn = append(drawn, fit(s.step.Object(key), f.nameW))
		}
		delete(undrawn, key)
	}
	say(len(undrawn) > 0, "closeup.more.keys", "n", draw.Number(len(undrawn)))
	slices.SortFunc(drawn, func(a, b diagram.Token) int { return cmp.Compare(a.Key, b.Key) })
	return append(sentences, s.legend(drawn)...)
}

// indent returns the distance from the left of the queue to its deltas.
func (f *fifo) indent() float64 { return positionW + f.keyW }
