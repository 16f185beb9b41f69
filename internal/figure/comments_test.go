package figure_test

import (
	"testing"

	"github.com/informerscope/informerscope/internal/figure"
)

func TestABlockLosesOnlyItsComments(t *testing.T) {
	for text, want := range map[string]string{
		"# note\nid: a #note\nstep: 2 ＃ note\nalt: Issue # 3\nworkers: W1 # note\n\nAdd a\n# note\n": "#\nid: a\nstep: 2\nalt: Issue # 3\nworkers: W1\n\nAdd a\n#\n",
		"#note\nfile: a#1.iq # note\nview: tree #note\n":                                             "#\nfile: a#1.iq\nview: tree\n",
		"screen: home # note\nworkers: 2 # note":                                                     "screen: home\nworkers: 2",
		"lang: zh # note\nload: polling#note\n#note\ntitle: Issue #3 # note\nobjects: 60 ＃ note\n":   "lang: zh\nload: polling\n\ntitle: Issue #3\nobjects: 60\n",
		"Notes\n\n```informerscope\ncode: true # note\nAdd a\n```\n\n## Notes\n":                     "code: true\nAdd a\n",
		"Ad a\n# note\n": "Ad a\n#\n",
		"":               "",
	} {
		if got := figure.WithoutComments(text); got != want {
			t.Errorf("%q becomes %q, want %q", text, got, want)
		}
	}
}
