// Package catalog holds a short scenario for each part of client-go, to illustrate a walk-through of its
// source, and a few sequence diagrams. Captions name no object, so they stay true when an author changes the names.
package catalog

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/scenarios"
)

// Figure is one illustration. Its scenario marks the step for a still image with "!".
type Figure struct {
	ID     string
	Lesson string // the id of the lesson that explains more
}

// Group is the figures of one structure of client-go, or the sequence diagrams.
type Group struct {
	ID      string
	Figures []Figure
}

// TitleKey returns the key of the message that names the group.
func (g Group) TitleKey() string { return "figures.group." + g.ID }

// Groups lists the figures by structure.
var Groups = []Group{
	{"store", storeFigures},
	{"fifo", fifoFigures},
	{"informer", informerFigures},
	{"workqueue", workqueueFigures},
	{"sequence", sequenceFigures},
}

// All lists the figures in the order of a walk-through.
var All = slices.Concat(storeFigures, fifoFigures, informerFigures, workqueueFigures, sequenceFigures)

var storeFigures = []Figure{
	{"indexer", "late-index"},
	{"indexers", "late-index"},
	{"index-func", "late-index"},
	{"by-index", "late-index"},
	{"index-by-object", "late-index"},
	{"store-get", "late-index"},
	{"lister", "own-write"},
	{"list-all", "late-index"},
}

var fifoFigures = []Figure{
	{"deltafifo", "two-fifos"},
	{"key-of", "two-fifos"},
	{"delete-unknown", "two-fifos"},
	{"deltafifo-replace", "gone-relist"},
	{"replace-without-known", "gone-relist"},
	{"emit-replaced", "resync-is-not-relist"},
	{"deltafifo-resync", "resync-is-not-relist"},
	{"dedup-deltas", "two-fifos"},
	{"pop-waits", "two-fifos"},
	{"add-if-not-present", "two-fifos"},
	{"err-requeue", "two-fifos"},
	{"has-synced", "synced-twice"},
	{"close", "late-index"},
}

var informerFigures = []Figure{
	{"list-watch", "watch-ends"},
	{"reflector", "watch-ends"},
	{"listeners", "slow-handler"},
	{"processor-listener", "slow-handler"},
	{"factory", "late-handler"},
	{"custom-resync", "resync-periods"},
}

var workqueueFigures = []Figure{
	{"workqueue", "dirty-and-processing"},
	{"delaying-queue", "inside-the-heap"},
	{"waiting-loop", "inside-the-heap"},
	{"rate-limiting-queue", "backoff-ladder"},
	{"fast-slow", "backoff-ladder"},
	{"max-of", "everyone-waits"},
}

var sequenceFigures = []Figure{
	{"stale-read", "read-own-writes"},
	{"update-conflict", "conflict"},
	{"relist", "gone-relist"},
	{"streaming-list", "streaming-start"},
	{"two-workers", "one-hot-key"},
}

// FirstStep is the step at which a figure starts. Step 0 is empty.
const FirstStep = 1

// Find returns the figure with an id, in any letter case.
func Find(id string) (Figure, bool) {
	for _, f := range All {
		if strings.EqualFold(f.ID, id) {
			return f, true
		}
	}
	return Figure{}, false
}

// CodeBlock returns the Markdown that shows the figure in a post.
func (f Figure) CodeBlock() string { return "```informerscope\nfigure: " + f.ID + "\n```" }

// Cover returns the step of a figure's scenario that a still image shows.
func Cover(l *scenarios.Lesson) int {
	return slices.IndexFunc(l.Items, func(item scenarios.Item) bool { return item.Marker })
}

// load returns the figure's file, and its scenario with assertions and translations.
func (f Figure) load() (string, *scenarios.Lesson, error) {
	source, err := files.ReadFile("scenarios/" + f.ID + ".iq")
	if err != nil {
		return "", nil, err
	}
	l, err := scenarios.Parse(f.ID+".iq", string(source))
	if err != nil {
		return "", nil, err
	}
	if err := f.translate(l); err != nil {
		return "", nil, err
	}
	return string(source), l, nil
}

// translate adds the translations that are available to the figure's scenario.
func (f Figure) translate(l *scenarios.Lesson) error {
	for _, lang := range scenarios.Languages[1:] {
		name := "scenarios/" + f.ID + "." + lang + ".md"
		translation, err := readTranslation(name)
		if err == nil && translation != "" {
			err = l.Translate(name, lang, translation)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// renamingHints go in the header of the scenario that an author edits, by language.
var renamingHints = map[string]string{
	"en": "# Change a name everywhere: in the header, in the steps and after @@.\n",
	"zh": "# 改名时请同时修改文件头、各个步骤和 @@ 后面的名称。\n",
}

// Source returns the scenario for an author to edit. It has its texts in one language, and no assertions,
// which other objects would fail.
func (f Figure) Source(lang string) (string, error) {
	source, l, err := f.load()
	if err != nil {
		return "", err
	}
	var out strings.Builder
	inAssertions := false
	for line := range strings.Lines(source) {
		inAssertions = line == "----\n" || inAssertions && line != "\n"
		word, rest, _ := strings.Cut(line, " ")
		isCaption := strings.HasPrefix(word, "@") && !strings.HasPrefix(word, "@@")
		switch {
		case inAssertions:
			continue
		case isCaption || word == "title:":
			line = word + " " + l.Text(lang, strings.Trim(word, "@!:")) + "\n"
		case word == "view:":
			line += cmp.Or(renamingHints[lang], renamingHints["en"])
		case word == "step":
			line = "step " + l.Label(lang, strings.TrimSuffix(rest, " {\n")) + " {\n"
		}
		out.WriteString(line)
	}
	return out.String(), nil
}
