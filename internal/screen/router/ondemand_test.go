package router_test

import (
	"testing"

	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

func TestALateTranslationReplacesTheEnglishButNotTheUsersText(t *testing.T) {
	translation, err := scenarios.Files("first-light.zh.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, typed := range []string{"", "# title\nMine\n"} {
		p := opened("#p=edit&s=first-light&lang=en")
		p.Editor.Model.Prose = "" // as before the download
		follow(p, editor.Translate{})
		want := translation
		if typed != "" {
			follow(p, editor.TypedTranslation{Text: typed})
			want = typed
		}
		if p.Update(noon, effect.Got{What: "translations", Code: 200}); p.Editor.Model.Prose != want {
			t.Errorf("after typing %q, the translation is %.60q", typed, p.Editor.Model.Prose)
		}
	}
}
