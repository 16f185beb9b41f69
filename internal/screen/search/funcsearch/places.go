package funcsearch

import (
	"strconv"
	"strings"
	"sync"

	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/scenarios"
)

// Place is a step in which a function runs.
type Place struct {
	Func          *upstream.Func
	Lesson        *scenarios.Lesson // nil if the step is in Figure
	Figure        catalog.Figure
	Engine, Queue string
	Step          int
}

// places reads the table, which has a line for each function: its name, a lesson or figure, the engine, the queue
// and the step. "make docs" writes it.
var places = sync.OnceValue(func() (all []Place) {
	for line := range strings.Lines(table) {
		words := strings.Fields(line)
		p := Place{Func: upstream.Named(words[0]), Lesson: scenarios.Find(words[1]), Engine: words[2], Queue: words[3]}
		p.Figure, _ = catalog.Find(words[1])
		p.Step, _ = strconv.Atoi(words[4])
		if p.Func != nil {
			all = append(all, p)
		}
	}
	return all
})
