package share

import (
	"net/url"
	"strconv"

	"github.com/informerscope/informerscope/internal/figure/calls"
	"github.com/informerscope/informerscope/internal/figure/codefigure"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// sharePost offers one HTML file, with the snippet that shows it.
func (dl *Dialog) sharePost() *dom.Node {
	file, snippet, note := dl.StandaloneOffer()
	if file == "" {
		return dom.Div().Hidden(true)
	}
	playable, isOffered := dl.sharedCalls()
	choice := dom.Input().Type("checkbox").DataSet("act", "share-calls").Attr("checked", playable).OnChange(dom.Send(calls.Toggle{}))
	return dom.Div().Class("post").Body(
		dl.shareField("post", dl.T("standalone.offer"), snippet, note, dl.fileButton("html", dl.T("standalone.save", "file", file))),
		dom.Label().Hidden(!isOffered).Body(choice, dom.Text(" "+dl.T("calls.choice"))))
}

// sourceChoice offers the listing for images, animations and embeds.
func (dl *Dialog) sourceChoice() *dom.Node {
	chosen, isOffered := dl.sharedSource()
	if !isOffered {
		return nil
	}
	labels := []string{codefigure.Nowhere: "share.source.none", codefigure.Below: "share.source.below", codefigure.Beside: "share.source.beside"}
	options := dom.Each(labels, func(i int) *dom.Node {
		return dom.Option().Value(strconv.Itoa(i)).Selected(i == int(chosen)).Text(dl.T(labels[i]))
	})
	choose := func(v float64) screen.Msg { return codefigure.Place(v) }
	return dom.Div().Class("copy").Body(dom.Label().For("share-source").Text(dl.T("share.source")),
		dom.Select().ID("share-source").DataSet("act", "share-source").Body(options...).OnChange(screen.Number(choose)))
}

// shareWays returns the menu of snippets, the chosen snippet and a preview.
func (dl *Dialog) shareWays(note string) []*dom.Node {
	way := dl.Way()
	m := dl.Excerpt()
	var ways []*dom.Node
	for i, w := range Ways {
		if dl.Leads(w) {
			ways = append(ways, dom.Option().Value(strconv.Itoa(i)).Selected(w.Name == way.Name).Text(dl.T("share."+w.Name)))
		}
	}
	var choice *dom.Node
	if way.Sized {
		choice = dl.frameChoice()
		switch {
		case m.W == 0 && dl.isRunningGraph():
			note = dl.T("front.share.fluid")
		case m.W == 0:
			note = dl.T("share.fluid")
		default:
			note = dl.T("share.fixed", "w", strconv.Itoa(m.W), "h", strconv.Itoa(m.H))
		}
	}
	body := []*dom.Node{
		dom.Div().Class("copy").Body(dom.Label().For("share-way").Text(dl.T("share.where")),
			dom.Select().ID("share-way").DataSet("act", "way").Body(ways...).OnChange(screen.Number(func(v float64) screen.Msg { return ShareWay{I: int(v)} }))),
		dl.shareField("snippet", dl.T("share."+way.Name), m.Fill(way.Text), note, choice),
	}
	for _, warning := range dl.ShareWarnings() {
		body = append(body, dom.P().Role("note").DataSet("role", "share-warning").Text(warning))
	}
	if way.File != "" {
		body = append(body, dl.shareField("once", dl.T("share.once", "file", way.File), m.Fill(way.Once), "", nil))
	}
	if dl.Shows(dl.Load) {
		return body // the picture has too many shapes to draw on each render
	}
	svg, w, h := dl.PictureSVG()
	if dl.Home.Model != nil {
		svg, w, h = dl.Home.Model.SharedPicture(dl.Lang(), dl.T, screen.OrAuto(dl.Hash.Theme))
	}
	if dl.Shows(dl.Tour) {
		svg, w, h = dl.Tour.Picture(screen.OrAuto(dl.Hash.Theme))
	}
	if w > 0 && h > 0 {
		body = append(body, dom.Img().Class("preview").Attr("alt", m.Alt).Attr("src", "data:image/svg+xml,"+url.PathEscape(svg)))
	}
	return body
}

// shareFiles returns the download buttons. For a local file, the formats that the app can reopen come first.
func (dl *Dialog) shareFiles() []*dom.Node {
	pictures := []*dom.Node{dl.fileButton("svg", "SVG"), dl.fileButton("png", "PNG")}
	runs := []*dom.Node{dl.fileButton("trace", dl.T("share.trace")), dl.fileButton("chrome", dl.T("share.chrome"))}
	if text, err := dl.Script(); text != "" || err != nil {
		script := dl.fileButton("iq", dl.T("share.scenario"))
		if dl.OwnFile() {
			runs = append([]*dom.Node{script}, runs...)
		} else {
			runs = append(runs, script)
		}
	}
	all := append(pictures, runs...)
	if dl.OwnFile() {
		all = append(runs, pictures...)
	}
	return append(dl.fileRow(all...), dl.shareFilm()...)
}

// fileRow returns download buttons, and the text of a file that the browser refuses to download.
func (dl *Dialog) fileRow(all ...*dom.Node) []*dom.Node {
	var file *dom.Node
	if dl.State.File != nil {
		file = dom.Textarea().ID("share-file").ReadOnly(true).Rows(6).Aria("label", dl.T("share.text")).Text(dl.Tell(dl.State.File))
	}
	return []*dom.Node{
		dom.Div().Class("tools").Role("group").Aria("label", dl.T("share.files")).Body(dom.Span().Class("lab").Text(dl.T("share.files"))).Append(all...),
		file,
	}
}

func (dl *Dialog) fileButton(act, label string) *dom.Node {
	return screen.Press("file-"+act, label, screen.Take{What: act})
}

// shareField returns a labelled text with a Copy button. choice can be nil.
func (dl *Dialog) shareField(name, label, value, note string, choice *dom.Node) *dom.Node {
	id := "share-" + name
	return dom.Div().Class("copy").Body(
		dom.Label().For(id).Text(label),
		dom.Textarea().ID(id).ReadOnly(true).Rows(2).Spellcheck(false).Text(value),
		screen.Press("copy-"+name, dl.T("share.copy"), screen.CopyField{ID: id}).Aria("label", dl.T("share.copy")+dl.T("join.colon")+label),
		choice,
		dom.Small().Hidden(note == "").Text(note),
	)
}

func (dl *Dialog) frameChoice() *dom.Node {
	return dom.Select().DataSet("act", "frame").Aria("label", dl.T("share.size")).Body(dom.Each(Frames, func(i int) *dom.Node {
		w, h := Frames[i][0], Frames[i][1]
		if dl.isRunningGraph() && w > 0 && float64(w) < demo.Compact.From {
			return nil // too small for the running graph
		}
		label := strconv.Itoa(w) + " × " + strconv.Itoa(h)
		if w == 0 {
			label = dl.T("share.column")
		}
		return dom.Option().Value(strconv.Itoa(i)).Selected(i == dl.State.Size).Text(label)
	})...).OnChange(screen.Number(func(v float64) screen.Msg { return ShareSize{I: int(v)} }))
}

// View returns a native dialog, which keeps the focus, closes on Escape and then restores the focus.
func (dl *Dialog) View() *dom.Node {
	d := dom.Dialog().ID(ShareID).Class("share").Aria("labelledby", "share-title").
		On("close", dom.Send(ShareClosed{})).
		OnClick(func(e dom.Event) dom.Msg {
			onBackdrop := e.Get("target").Get("id").String() == ShareID
			return dom.When(onBackdrop, CloseShare{})
		})
	if !dl.State.Open {
		return d
	}
	note := ""
	if dl.Has().Editor && dl.Editor.Model.Long {
		note = dl.T("edit.long")
	} else if dl.Has().Editor && dl.Editor.Model.Alone {
		note = dl.T("edit.alone")
	}
	own := dl.OwnFile()
	if own {
		note = dl.T("share.here")
	}
	link := dl.shareField("link", dl.T("share.link"), dl.Address(false), note, nil)
	title := dl.T("share.title")
	if dl.isRunningGraph() {
		title = dl.T("front.share.title")
	} else if dl.showsPost() {
		title = dl.T("share.block.title")
	}
	body := dom.Div().Class("inner").Body(
		dom.H2().ID("share-title").Body(dom.Text(title), dom.Button().Type("button").Class("close").DataSet("act", "share-close").Aria("label", dl.T("page.close")).Text("×").
			OnClick(dom.Send(CloseShare{}))),
	)
	if wait := dl.AfterVote(); wait != nil { // the files have every step
		return d.Body(body.Append(wait))
	}
	body.Append(dom.P().Class("quiet").Text(dl.about()))
	switch {
	case dl.Home.Model != nil:
		body.Append(dl.Home.Model.ShareFields(dl.T))
		body.Append(dl.shareWays("")...)
		body.Append(dom.Div().Class("tools").Body(dom.Span().Class("lab").Text(dl.T("share.files")), dl.fileButton("svg", "SVG"), dl.fileButton("png", "PNG")))
	case dl.Shows(dl.Load):
		body.Append(dl.shareWays("")...)
		if dl.Load.IsReady() {
			body.Append(dl.loadFiles()...)
		}
	case dl.Shows(dl.Tour):
		body.Append(dl.shareWays("")...)
		body.Append(dl.tourFiles()...)
	case dl.showsPost(): // no run is on the stage, and images would ignore the block's options
		body.Append(dl.blockField(), link)
		body.Append(dom.P().Class("quiet").Hidden(!dl.Editor.Model.OffersSteps()).Text(dl.T("share.block.steps")))
	case own: // a link cannot carry the file, so the downloads come first
		body.Append(dom.P().DataSet("role", "share-here").Text(dl.T("share.send")), dl.sourceChoice())
		body.Append(dl.shareFiles()...)
		body.Append(dl.blockField(), dl.sharePost(), link)
	case dl.Shows(dl.Start):
		body.Append(dl.sharePost(), link)
	default:
		body.Append(dl.blockField(), dl.sharePost(), dl.sourceChoice())
		body.Append(dl.shareWays(note)...)
		body.Append(dl.shareFiles()...)
	}
	return d.Body(body, dom.P().Class("said").Role("status").Aria("live", "polite").Text(dl.Tell(dl.State.Said)))
}
