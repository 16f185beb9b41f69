package labview

import "github.com/informerscope/informerscope/internal/ui/dom"

// Lab returns the page that offers the lab. web is the URL of the web app's files, with a final slash.
func (v View) Lab(web string) []*dom.Node {
	download := dom.A().Class("go").DataSet("act", "download-lab").Href(web+Archive).Attr("download", Archive).Text(v.Say("lab.download"))
	list := dom.Ol().Class("points")
	for _, s := range stages {
		list.Append(v.item("lab."+s.id, s.lesson))
	}
	install := dom.A().Href(v.Say("lab.install.url")).Target("_blank").Rel("noopener noreferrer").Text(v.Say("lab.install"))
	return []*dom.Node{
		dom.H1().Text(v.Say("lab.title")),
		v.paragraph("lab.lead").Class("lead"),
		dom.Div().Class("get").Body(download, dom.Pre().Text(v.Say("lab.commands"))),
		v.paragraph("lab.next"),
		dom.H2().Text(v.Say("lab.stages")),
		list,
		dom.H2().Text(v.Say("lab.fails")),
		v.paragraph("lab.fails.about").Append(dom.Text(" "), install),
		dom.H2().Text(v.Say("lab.cluster")),
		v.paragraph("lab.cluster.about"),
	}
}
