package diagnosis

import (
	"bytes"
	"errors"
	"io"
	"net/url"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchcut"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/findingview"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/reportpage"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/sharepanel"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// canShare reports whether there is a subject.
func (a *App) canShare() bool {
	if a.showsChanges() {
		return a.shownObjects() == nil && a.changes.model != nil && a.changes.model.Shared() != nil
	}
	return a.viewer.CanShare()
}

// subject returns what the Share dialog offers, or nil.
func (a *App) subject() *sharepanel.Subject {
	switch c := &a.changes; {
	case !a.share.Open || !a.canShare():
		return nil
	case a.showsChanges():
		s := c.model.Subject(a.lang(), c.source)
		s.CanCut = c.watch != nil && c.watch.entries != nil || c.model.Origin().CanCut
		return s
	}
	return a.viewer.Subject(a.lang())
}

// updateSharing handles the controls of the Share dialog. It returns false for other messages.
func (a *App) updateSharing(m Msg) bool {
	if (m.Action == sharepanel.SaveCut || m.Action == sharepanel.SaveReport) && a.requestCut(m.Action) {
		return true
	}
	switch m.Action {
	case sharepanel.SaveImage:
		if view := a.sharedView(false); view != nil {
			a.save(sharepanel.ImageName, "image/svg+xml", []byte(sharepanel.Image(view)), nil)
		}
	case sharepanel.SavePost:
		a.emit(Effect{Type: fetchEffect, Value: "standalone", URL: a.page.Web + standalone.AssetsFile})
	case sharepanel.SaveCut:
		var data []byte
		part, err := a.cut()
		if err == nil {
			data = reportpage.Gzip(part.Recording)
		}
		a.save(sharepanel.CutName, "application/gzip", data, err)
	case sharepanel.SaveReport:
		a.share.Say("viewer.share.preparing")
		a.emit(Effect{Type: reportEffect})
	default:
		if !a.share.Update(m.Action, m.Value) {
			return false
		}
	}
	a.redraw()
	return true
}

// sharedView returns the finding that the Share dialog offers, or nil.
func (a *App) sharedView(withSource bool) *findingview.View {
	shared := a.viewer.SharedView
	if a.showsChanges() && a.changes.model != nil {
		shared = a.changes.model.SharedView
	}
	view := shared(a.lang())
	if view != nil && !withSource {
		view.Source = nil
	}
	return view
}

// readStandaloneAssets takes the assets that SavePost has requested. Without a file, the message's value says why.
func (a *App) readStandaloneAssets(m Msg) (finish func()) {
	var assets standalone.Assets
	err := errors.New(m.Value)
	if len(m.Files) == 1 {
		content, _ := io.ReadAll(m.Files[0].reader()) // an incomplete file does not parse
		assets, err = standalone.ParseAssets(string(content))
	}
	return func() {
		app := a.page.Base
		if link.IsLocal(app) {
			app = ""
		}
		if view := a.sharedView(a.share.WithSource); view != nil && a.share.Open {
			a.save(sharepanel.PostName, "text/html", []byte(view.Standalone(app).HTML(assets)), err)
		}
	}
}

// requestCut asks the server for the cut that an action needs. It reports false if the browser has the data.
func (a *App) requestCut(action string) bool {
	c := &a.changes
	if !a.showsChanges() || !a.canShare() || !c.model.Origin().CanCut {
		return false
	}
	id := c.model.Shared().ID()
	if id == c.cutOf && c.fetched != nil {
		return false
	}
	c.request, c.saving, c.cutOf, c.fetched = c.request+1, action, id, nil
	a.share.Say("viewer.share.cutting")
	a.emit(Effect{Type: askEffect, Value: "cut?finding=" + url.QueryEscape(id), Stream: c.request})
	a.redraw()
	return true
}

// receiveCut takes the server's answer to requestCut, and repeats the action.
func (a *App) receiveCut(status float64, body string) {
	c, name := &a.changes, sharepanel.CutName
	action := c.saving
	if c.saving = ""; action == sharepanel.SaveReport {
		name = sharepanel.ReportName
	}
	switch w, _ := readWatch(strings.NewReader(body), "", func() {}); {
	case !a.share.Open: // the user has closed the dialog
	case status == 0:
		a.save(name, "", nil, errors.New(text.In(a.lang(), "viewer.share.unanswered")))
	case status != 200:
		a.save(name, "", nil, errors.New(strings.TrimSpace(body)))
	case w == nil || w.entries == nil:
		a.save(name, "", nil, errors.New("the cut is too large or damaged; use informerscope export"))
	default:
		c.fetched = w.entries
		a.updateSharing(Msg{Action: action})
	}
}

// save downloads a file, or says why there is none.
func (a *App) save(name, mediaType string, data []byte, err error) {
	if a.redraw(); err != nil {
		a.share.Say("viewer.share.failed", "file", name, "why", err.Error())
		return
	}
	a.share.Say("share.saved", "file", name)
	a.reply.Data = data
	a.emit(Effect{Type: saveEffect, Value: name, How: mediaType})
}

// cut returns the part of the recording or the watch that shows the subject.
func (a *App) cut() (part *reportpage.Report, err error) {
	s := a.subject()
	switch {
	case s == nil || !s.CanCut:
		return nil, errors.New("nothing is selected")
	case a.showsChanges():
		part = watchReport(a.changes.cut(), a.lang())
		part.Sections[0].Title = a.status()
	default:
		if part, err = a.viewer.Cut(a.lang(), a.share.WithSource); err != nil {
			return nil, err
		}
	}
	if part.Open = s.InCut; a.lang() != "en" { // the plain HTML is in that language
		part.Lang = a.lang()
	}
	return part, nil
}

// cut returns the entries that show the shared finding.
func (c *changeScreen) cut() []watchfile.Entry {
	if c.watch == nil {
		return c.fetched
	}
	whole := watchcut.New()
	for _, e := range c.watch.entries {
		whole.Add(e)
	}
	return whole.Finding(*c.model.Shared())
}

func watchReport(cut []watchfile.Entry, lang string) *reportpage.Report {
	tracker, part := changes.New(), &reportpage.Report{}
	var lines watchfile.Encoder
	for _, e := range cut {
		e.Apply(tracker)
		part.Recording = lines.Append(part.Recording, e)
	}
	words, summary, section := changes.Words{Lang: lang}, tracker.Summary(0), reportpage.Section{}
	for _, found := range summary.Findings {
		section.Findings = append(section.Findings, words.Explain(found, summary.Start))
	}
	limits := &section.Overview.NotChecked
	limits.Title = text.In(lang, "analysis.overview.unchecked")
	for _, notice := range append(words.Notices(summary), words.Say("blind")) {
		limits.Rows = append(limits.Rows, evidence.Row{Text: notice})
	}
	part.Sections = []reportpage.Section{section}
	return part
}

// readReportFiles takes the host's answer to reportEffect. Without files, its value says why.
func (a *App) readReportFiles(m Msg) (finish func()) {
	var files [][]byte
	var err error
	if len(m.Files) != 3 {
		err = errors.New(m.Value)
	}
	for _, f := range m.Files {
		data := make([]byte, f.Size)
		_, failed := io.ReadFull(f.reader(), data)
		files, err = append(files, data), errors.Join(err, failed)
	}
	return func() {
		if !a.share.Open {
			return // the user has closed the dialog
		}
		var page bytes.Buffer
		var part *reportpage.Report
		if err == nil {
			part, err = a.cut()
		}
		if err == nil {
			err = part.Write(&page, reportpage.App{Page: string(files[0]), Program: files[1], Translations: string(files[2])})
		}
		a.save(sharepanel.ReportName, "text/html", page.Bytes(), err)
	}
}
