package dom

import (
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
)

func TestEncodings(t *testing.T) {
	root := New("p.a b").Set("hidden", "").Flag("aria-busy", true).Flag("aria-busy", false).OnClick(Send(Redraw{}))
	root.Add("b", "<\"\n").Set("title", `"&`).Add("", "!")
	root.Add("i", "")
	root.AddSVG(&svgwriter.Node{Name: "text", Attrs: []svgwriter.Attr{{Name: "x", Value: "1"}}, Text: "a", Children: []svgwriter.Node{{Text: "b"}}})
	root.Append(Lazy(Part{Render: func() *Node { return Text("part") }}))

	wantJSON := `["p",{"class":"a b","hidden":"","aria-busy":"false"},[["b",{"title":"\u0022&"},["<\u0022\u000a","!"]],["i",{},[]],["text",{"x":"1"},["a","b"]],"part"]]`
	if got := string(root.AppendJSON(nil)); got != wantJSON {
		t.Errorf("got  %s\nwant %s", got, wantJSON)
	}
	wantHTML := `<p class="a b" hidden="" aria-busy="false"><b title="&#34;&amp;">&lt;&#34;` + "\n" + `!</b><i></i><text x="1">ab</text>part</p>`
	if got := root.HTML(); got != wantHTML {
		t.Errorf("got  %s\nwant %s", got, wantHTML)
	}
	if got := Div().Append(root.Printed()).HTML(); got != "<div>"+wantHTML+"</div>" {
		t.Errorf("a printed tree becomes %s", got)
	}
	if got := root.TextContent(); got != "<\"\n!abpart" {
		t.Errorf("the text is %q", got)
	}
	if root.IsSVG() || !root.Children()[2].IsSVG() {
		t.Error("want only the drawing in the SVG namespace")
	}
}
