package play

import (
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/cli/clitest"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/upstream"
)

func TestAListingAlignsItsNotes(t *testing.T) {
	l := listing.Listing{Func: &upstream.Func{Name: "Oven.Bake"}, Credit: "kitchen v1", Rows: []listing.Row{
		{Number: 9, Indent: 1, Text: "heat()", State: listing.Ran, Note: "很热"},
		{Number: 10, Indent: 1, Text: "wait(forTheDough, andForTheOvenToo)", State: listing.Current, Note: "an hour", Author: "mine"},
		{Number: 11, Indent: 1, State: listing.Fold},
	}}
	const want = `
  Oven.Bake
  kitchen v1
  |    9    heat()                # 很热
  >   10    wait(forTheDough,
                andForTheOvenToo)
                               # an hour
          » mine
            …
`
	for _, coloured := range []bool{false, true} {
		var out strings.Builder
		p := teller{out: &out, width: 40, ink: ink{coloured}}
		p.listing(l)
		plain := regexp.MustCompile("\x1b.*?m").ReplaceAllString(out.String(), "")
		if plain != want || coloured == (plain == out.String()) {
			t.Errorf("with colour %t, got%swant%s", coloured, out.String(), want)
		}
	}
}

func TestPlayPrintsOnlyTheChosenFunction(t *testing.T) {
	for args, hasAdd := range map[string]bool{"--code": true, "--func=Done": false} {
		_, out, stderr := clitest.Run(t, Command(nil), "", "play", "dirty-and-processing", args)
		hasDone := strings.Contains(out, "  |  310 ") && strings.Contains(out, upstream.LicenceURL)
		if !hasDone || strings.Contains(out, "Typed.Add") != hasAdd {
			t.Errorf("%s: has Done with its licence: %t; want Add: %t; %s", args, hasDone, hasAdd, stderr)
		}
	}
}

func TestWithoutTheTextPlayWarnsAndPrintsTheLink(t *testing.T) {
	t.Setenv("PATH", "")
	t.Setenv("GOMODCACHE", t.TempDir())
	code, out, stderr := clitest.Run(t, Command(nil), "", "play", "dirty-and-processing", "--code")
	if code != 0 || !strings.Contains(stderr, "warning:") || !strings.Contains(out, upstream.Named("Typed.Add").URL(264)) {
		t.Errorf("got exit code %d and %q; want 0, a warning and the link", code, stderr)
	}
}

func TestPlayOpensAFigureOfTheGallery(t *testing.T) {
	_, out, stderr := clitest.Run(t, Command(nil), "", "play", "waiting-loop", "--code")
	if !strings.Contains(out, "delayingType.waitingLoop") {
		t.Errorf("got %q and %q, want the listing of waitingLoop", out, stderr)
	}
}
