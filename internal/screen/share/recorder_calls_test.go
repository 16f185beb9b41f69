package share_test

import (
	"encoding/json"
	"flag"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/router"
)

var everyPress = flag.Bool("every-press", false, "compare every precomputed result of every figure with the app")

// playableFile reads a file as web/player/calls.js does.
type playableFile struct {
	starts  []int
	states  [][][3]any
	results [][2]any
	pieces  []string
}

func between(s, from, to string) string {
	_, s, _ = strings.Cut(s, from)
	s, _, _ = strings.Cut(s, to)
	return s
}

func (f *playableFile) markup(result int) string {
	var b strings.Builder
	for _, index := range f.results[result][0].([]any) {
		b.WriteString(f.pieces[int(index.(float64))])
	}
	return b.String()
}

var paintClass, tag = regexp.MustCompile(`class="p\d+"`), regexp.MustCompile(`<.*?>`)

// shownIn returns the caption and the wide diagram of a step, with the paints of its file written out.
func shownIn(markup, file string) string {
	svg := between(markup, `class="wide"`, "</svg>")
	svg = svg[strings.IndexByte(svg, '>'):]
	svg = paintClass.ReplaceAllStringFunc(svg, func(class string) string { return between(file, "."+between(class, `"`, `"`)+"{", "}") })
	return tag.ReplaceAllString(between(markup, `<p class="caption`, "</p>"), "") + strings.ReplaceAll(svg, "w0", "wp")
}

func TestAFileShowsWhatTheAppShowsAfterTheSamePresses(t *testing.T) {
	if testing.Short() {
		t.Skip("it draws every result twice")
	}
	ids := []string{"workqueue", "delaying-queue", "max-of", "indexer", "deltafifo-replace", "has-synced", "processor-listener", "factory"}
	if *everyPress {
		ids = nil
		for _, figure := range catalog.All {
			ids = append(ids, figure.ID)
		}
	}
	for _, id := range ids {
		t.Run(id, func(t *testing.T) {
			t.Parallel()
			p := opened("#s=" + id)
			last := 2
			if *everyPress {
				last = p.Head().Line.Last()
			}
			doc := p.Share.Recorder.Record(1, last, "https://here/?token=secret", nil, true)
			doc.Play.Shallow = !*everyPress
			html := doc.HTML(standalone.Assets{})
			var f playableFile
			if err := json.Unmarshal([]byte(between(html, `id="results">`, "</script>")), &[]any{&f.starts, &f.states, &f.results, &f.pieces}); err != nil {
				t.Fatal(err)
			}
			if strings.Contains(html, "secret") || len(f.results) == 0 {
				t.Fatalf("the file has a token, or no results: %d", len(f.results))
			}
			type path struct {
				state int
				link  string
			}
			var paths []path
			for i, state := range f.starts {
				paths = append(paths, path{state, between(doc.Steps[i].Link, "#", "\n") + "&turn=" + strconv.Itoa(i+1) + ":"})
			}
			app, visits := opened("#", router.Resized{W: 640, H: 360}), map[int]int{}
			for i := 0; i < len(paths); i++ {
				const maxVisits = 2 // the second one checks a merge
				if visits[paths[i].state]++; visits[paths[i].state] > maxVisits {
					continue
				}
				for _, call := range f.states[paths[i].state] {
					result := int(call[2].(float64)) - 1
					if result < 0 {
						continue
					}
					link := paths[i].link + url.QueryEscape(call[1].(string))
					app.Update(noon, screen.Opened{Hash: "#embed&" + link})
					app.InFigure = true
					app.PlayTurn()
					shown := standalone.Step{Caption: standalone.Spans(app.Lesson.Tale()), Tone: app.Canvas.Tone(), Wide: app.Share.Recorder.RecordedFigure()}
					want := (&standalone.Doc{Lang: "en", Steps: []standalone.Step{shown}}).HTML(standalone.Assets{})
					if got, want := shownIn(f.markup(result), html), shownIn(want, want); got != want {
						n := 0
						for n < min(len(got), len(want)) && got[n] == want[n] {
							n++
						}
						t.Fatalf("#%s\nfile: %.200s\napp:  %.200s", link, got[max(0, n-80):], want[max(0, n-80):])
					}
					paths = append(paths, path{int(f.results[result][1].(float64)), link + "%0A"})
				}
			}
		})
	}
}
