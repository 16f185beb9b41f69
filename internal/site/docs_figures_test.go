package site

import (
	"path"
	"strings"
	"testing"
)

func TestABlockOfTheManualBecomesAFigure(t *testing.T) {
	s, d := &site{Options: options(t), tree: &Tree{}}, docPages[0]
	s.Progress = func(string) {}
	p := s.page("zh", d.url("zh"))
	text, err := s.withFigures(t.Context(), d, p, "# Title\n\n```informerscope\nfigure: workqueue\ncode: false\nplayable: false\n```\n")
	if err != nil {
		t.Fatal(err)
	}
	body, err := docHTML(p, d, text)
	if err != nil || !strings.Contains(string(body), "<informerscope-figure") || !strings.Contains(string(body), "处理") {
		t.Fatalf("got %v and no Chinese figure: %s", err, body)
	}
	for _, a := range attributes(t, []byte(body)) {
		isURL := a.name == "href" || strings.HasPrefix(a.name, "src")
		if a.name == "style" || isURL && s.tree.Get(path.Join("zh/docs", a.value)) == nil {
			t.Errorf("an inline style or a missing file: %v", a)
		}
	}
	if _, err := s.withFigures(t.Context(), d, p, "\n```informerscope\nfigure: none\n```\n"); err == nil || !strings.HasPrefix(err.Error(), d.source("zh")+":3: ") {
		t.Errorf("a broken block gives %v", err)
	}
}
