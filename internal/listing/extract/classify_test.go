package extract

import (
	"strings"
	"testing"
)

func TestClassify(t *testing.T) {
	// Each line of this invented function starts with its kind.
	const marked = `ffunc bake(
f	loaves int,
f) {
/	// Heat first.
t	defer func() {
t		oven.updateMetrics(loaves)
t	}()
t	if loaves > 9 {
t		trace := begin(
t			loaves)
t	}
s	if loaves == 0 {
t		log.Print("empty")
s	} else if loaves == 1 {
t		log.Print("one")
}	}
s	if oven.cold {
t		oven.metrics.cold()
s		return
}	}
s	catalog.put(logger,
+		loaves)
}}
`
	var source, got strings.Builder
	for line := range strings.Lines(marked) {
		source.WriteString(line[1:])
	}
	lines, err := classify(source.String())
	for _, line := range lines {
		got.WriteString(string(line.Kind) + line.Text + "\n")
	}
	if err != nil || got.String() != marked {
		t.Errorf("got %v and\n%s", err, &got)
	}
}
