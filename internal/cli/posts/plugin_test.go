package posts_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/cli/posts"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/site/figurehost"
)

func answer(t *testing.T, source string, q posts.Request) *posts.Response {
	q.Root, q.Path, q.Name, q.URL, q.Cache = t.TempDir(), "post.md", "post.md", "/blog/", t.TempDir()
	put(t, filepath.Join(q.Root, q.Path), source)
	run := &posts.Run{Host: figurehost.New(t.Context(), os.DirFS("../../../web"))}
	run.Host.App = nil
	record := run.Host.Record
	run.Host.Record = func(take figure.Take) *standalone.Doc {
		if take.Options.Alt == "panic" {
			panic("a bug")
		}
		return record(take)
	}
	return run.Answer(t.Context(), q, func(int, int) {})
}

func TestAPanicInOneBlockLeavesTheOthers(t *testing.T) {
	source := block("Add a") + block("alt: panic", "Add b") + block("Add c") + "```informerscope\nAdd d\n"
	got := answer(t, source, posts.Request{Markdown: source})
	if len(got.Errors) != 2 || !strings.Contains(got.Errors[0], "(a bug)") || !strings.Contains(got.Errors[1], "closing fence") || got.IsFinal {
		t.Errorf("got the errors %q; final: %t", got.Errors, got.IsFinal)
	}
	figures, errors := strings.Count(got.Markdown, "<informerscope-figure "), strings.Count(got.Markdown, "informerscope-error")
	if figures != 2 || errors != 2 || !strings.HasSuffix(got.Markdown, "\n```informerscope\nAdd d\n") {
		t.Errorf("got %d figures and %d errors in\n%s", figures, errors, got.Markdown)
	}
}

func TestAHostsParserChoosesTheBlocks(t *testing.T) {
	source := "---\nlang: zh\n---\n\n[x](#a-9)\n\n```informerscope\nAd hidden\n```\n\n```informerscope\nid: a\nAdd a\n```\n"
	got := answer(t, source, posts.Request{Blocks: []post.Found{{Text: "id: a\nAdd a", Line: 1}, {Text: "Ad included", Line: 40}}})
	if len(got.Errors) != 1 || !strings.HasPrefix(got.Errors[0], "post.md:41: 未知") {
		t.Errorf("got the errors %q", got.Errors)
	}
	if len(got.Warnings) != 1 || !strings.HasPrefix(got.Warnings[0], "post.md:5: ") {
		t.Errorf("got the warnings %q", got.Warnings)
	}
	if first := got.Blocks[0]; strings.Contains(first.HTML, "<script") || !strings.HasPrefix(first.Player, "/blog/informerscope-figures/player-") {
		t.Errorf("got %+v", first)
	}
}

func TestADraftTakesTheLanguageOfAChineseSite(t *testing.T) {
	for start, isChinese := range map[string]bool{
		"---\ntitle: workqueue\n---\n\n":                                     true,
		"---\nlang: en\n---\n\n":                                             false,
		"This post is in English, although the rest of its site is not.\n\n": false,
	} {
		source := start + block("Ad a")
		for _, q := range []posts.Request{{Markdown: source}, {Blocks: []post.Found{{Text: "Ad a"}}}} {
			q.SiteLang = "zh-CN"
			if got := answer(t, source, q).Errors[0]; strings.Contains(got, "未知") != isChinese {
				t.Errorf("after %q, got %s", start, got)
			}
		}
	}
}

func TestBuildsOfOneCommitNameFiguresAlike(t *testing.T) {
	want := posts.BuildID("informerscope dev, commit 43528d5db6dc; the npm package", nil)
	for version, isAlike := range map[string]bool{
		"informerscope v0.1.0, commit 43528d5db6dc; go1.26.8 linux/amd64":        true,
		"informerscope dev, commit 43528d5db6dc, modified; go1.26.8 linux/amd64": false,
		"informerscope dev, commit 0123456789ab; go1.26.8 linux/amd64":           false,
	} {
		if got := posts.BuildID(version, nil); (got == want) != isAlike {
			t.Errorf("%s has the id %s, and the package has %s", version, got, want)
		}
	}
}
