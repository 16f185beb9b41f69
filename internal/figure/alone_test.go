package figure_test

import (
	"testing"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/post"
)

func TestABlockAloneIsReadAsInAPost(t *testing.T) {
	for _, text := range []string{
		"```informerscope\nstep: 1\nAdd a\n```",
		"\n\n~~~informerscope\r\nstep: 1\r\n\r\nAdd a\r\n~~~~\r\n\r\n",
		"\ufeff````{.Informerscope}\nAdd a\n```\n````\n",
		"Some text.\n\n- ```informerscope\n  Add a\n    W1 Get\n  ```\n\nMore text.\n",
		"> ```informerscope\n> Add a\n>\n> W1 Get\n> ```\n",
	} {
		p, err := post.Read("", []byte(text), post.Dialect{})
		if err != nil || len(p.Blocks) != 1 {
			t.Fatalf("%q is not a post with one block: %v", text, err)
		}
		got, second := figure.ReadAlone(text)
		if want := p.Blocks[0]; got.Text != want.Text || got.Line != want.Line || second != 0 {
			t.Errorf("%q has %q at line %d and a second block at %d, want %q at line %d", text, got.Text, got.Line, second, want.Text, want.Line)
		}
	}
}

func TestFencedNeverDoublesOrEndsEarly(t *testing.T) {
	const plain = "```informerscope\nAdd a\n```"
	for text, want := range map[string]string{
		"\nAdd a\n\n":                      plain,
		plain:                              plain,
		"~~~informerscope\r\nAdd a\r\n~~~": plain,
		"```informerscope\nAdd a":          plain,
		"```iq\nAdd a\n```\n":              plain,
		"```\nAdd a\n```":                  plain,
		"create a\n```yaml\nspec: {}\n```": "````informerscope\ncreate a\n```yaml\nspec: {}\n```\n````",
	} {
		if b, _ := figure.ReadAlone(text); figure.Fenced(b.Text) != want {
			t.Errorf("%q becomes %q, want %q", text, figure.Fenced(b.Text), want)
		}
	}
}

func TestASecondBlockIsFound(t *testing.T) {
	if _, second := figure.ReadAlone("```informerscope\nAdd a\n```\n\n```informerscope\nAdd b\n```\n"); second != 5 {
		t.Errorf("the second block is at line %d, want 5", second)
	}
}
