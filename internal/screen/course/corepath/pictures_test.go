package corepath_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// picture is the text of a step's diagram and timeline in one window.
type picture struct {
	window         string
	titles, labels []string
}

var windows = map[string]router.Resized{
	"laptop":   {W: 1366, H: 768, BoxW: 840, BoxH: 476},
	"sideways": {W: 640, H: 360, BoxW: 632, BoxH: 240},
	"phone":    {W: 390, H: 844, BoxW: 382, BoxH: 422},
}

var drawn = map[string][][]picture{}

// pictures returns each step of a lesson as the app draws it in each of the windows.
func pictures(l *scenarios.Lesson, lang, engine string) [][]picture {
	link := "#motion=none&s=" + l.ID + "&lang=" + lang
	if len(l.Engines) > 1 {
		link += "&engine=" + engine
	}
	if drawn[link] != nil {
		return drawn[link]
	}
	p := router.New(screen.Env{Text: func(lang, key string, args ...string) string { return text.For(lang).Text(key, args...) }})
	p.Update(time.Time{}, screen.Opened{Hash: link})
	steps := make([][]picture, len(l.Items))
	for name, size := range windows {
		p.Update(time.Time{}, size)
		for n := range steps {
			p.Update(time.Time{}, stage.Seek{N: n})
			diagram, _ := p.Canvas.Picture()
			timeline, _ := p.Scrubber.Draw(size.BoxW)
			pic := picture{window: name}
			for _, shape := range slices.Concat(diagram.Shapes, timeline) {
				label := ""
				for _, run := range shape.Runs {
					label += run.Text
				}
				if shape.Zone != "" {
					pic.titles = append(pic.titles, label)
				} else if label != "" {
					pic.labels = append(pic.labels, label)
				}
			}
			steps[n] = append(steps[n], pic)
		}
	}
	drawn[link] = steps
	return steps
}

// parts has, for each part of the machinery, the words that name it in a caption and in a diagram.
var parts = []struct{ said, drawn string }{
	{"API server", "API server"},
	{"reflector", "reflector"},
	{"FIFO", "FIFO"},
	{"Indexer", "Indexer"},
	{"`items`", "items"},
	{`\bindex\b|索引`, "index|索引"},
	{"handler", "handler"},
	{"predicate", "predicate|filtered by|过滤"},
	{`\b(the|one) (work)?queue\b|工作队列`, "queue|队列"},
	{"dirty set|dirty 集合", "dirty"},
	{"processing set|processing 集合", "processing"},
	{"delay heap|延迟堆", "heap|延迟堆"},
	{`\bW1\b`, "W1|processing"}, // the compact pipeline draws a worker as its key in the processing set
}

func TestEveryPartThatACaptionNamesIsDrawn(t *testing.T) {
	for _, part := range parts {
		said, label := regexp.MustCompile("(?i)"+part.said), regexp.MustCompile("(?i)"+part.drawn)
		for _, l := range corepath.Lessons() {
			for _, lang := range scenarios.Languages {
				for _, engine := range l.Engines {
					for n, step := range pictures(l, lang, engine) {
						name := said.FindString(l.Said(lang, l.Items[n].Beat, engine))
						for _, p := range step {
							if name != "" && !label.MatchString(strings.Join(slices.Concat(p.titles, p.labels), "\n")) {
								t.Errorf("%s@%d (%s, %s, %s): the caption names %q, which is not drawn", l.ID, n, lang, engine, p.window, name)
							}
						}
					}
				}
			}
		}
	}
}
