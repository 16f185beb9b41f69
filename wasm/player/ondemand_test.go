package player

import (
	"testing"

	"github.com/informerscope/informerscope/scenarios"
)

func TestALateTranslationReplacesTheEnglishButNotTheUsersText(t *testing.T) {
	translation, err := scenarios.Files("first-light.zh.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, typed := range []string{"", "# title\nMine\n"} {
		p := opened("#p=edit&s=first-light&lang=en")
		p.Edit.Prose = "" // as before the download
		follow(p, Translate{})
		want := translation
		if typed != "" {
			follow(p, Prosed{Text: typed})
			want = typed
		}
		if p.Update(noon, Got{What: "translations", Code: 200}); p.Edit.Prose != want {
			t.Errorf("after typing %q, the translation is %.60q", typed, p.Edit.Prose)
		}
	}
}
