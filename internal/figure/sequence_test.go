package figure_test

import (
	"bytes"
	"fmt"
	"html"
	"image/gif"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/site/figurehost"
)

// twoKeys has a step with its own word for each of "tea", "jam" and "W2".
const twoKeys = "view: sequence\n\nAdd tea\nW1 Get\nAdd jam\nW2 Get\nW1 Done\n"

const widgetLoop = `kind Widget spec.replicas:int
object Widget web spec.replicas=2

controller widget {
  For Widget
  Reconcile {
    w = Get Widget
  }
}

start
run until idle
`

var svgDesc = regexp.MustCompile(`(?s)<desc>(.*?)</desc>`)

// wordsOf returns the texts that some markup draws, with a bar after each.
func wordsOf(markup string) (words string) {
	for _, element := range svgText.FindAllString(markup, -1) {
		words += html.UnescapeString(tag.ReplaceAllString(element, "")) + "|"
	}
	return words
}

func imageOf(t *testing.T, text string) string {
	t.Helper()
	return string(mustDraw(t, "format: svg\nplain: true\n"+text).Files[0].Data)
}

// manySteps returns a scenario whose captions keep its rows from folding.
func manySteps(keys int) string {
	text := "view: sequence\n\n"
	for i := range keys {
		text += fmt.Sprintf("Add key-%[1]d\nW1 Get\nW1 Done\n@done-%[1]d That was number %[1]d.\n", i)
	}
	return text
}

func TestTheOptionsSelectASequencesRows(t *testing.T) {
	for _, c := range []struct{ text, has, lacks string }{
		{twoKeys, "Add tea|,Add jam|,Done|", ""},
		{"step: 1\n" + twoKeys, "Add tea|,Add jam|,Done|", ""},
		{"key: jam\n" + twoKeys, "Add jam|", "tea"},
		{"lanes: queue, W2\n" + twoKeys, "W2|", "W1"},
		{"to: 2\n" + twoKeys, "Add tea|", "jam"},
		{"to: 0\n" + twoKeys, "", "tea"},
		{"from: 3\nto: 4\n" + twoKeys, "Add jam|", "Add tea,Done"},
		{"lesson: dirty-and-processing\nview: sequence\n", "Workqueue|,Done|", "dirty set|"},
		{"view: sequence\nstructure: DeltaFIFO\n\nAdd tea\nPop\n", "Pop", "knownObjects|"},
		{"view: sequence\n\n" + widgetLoop, "Get web|", "Informer|"},
		{widgetLoop + "@@view sequence\n", "Get web|", "Informer|"},
		{"Add tea\nW1 Get\n@@view sequence\n", "Add tea|", ""},
		{twoKeys + "@@view workqueue\n", "dirty", "Add tea|"},
	} {
		words := wordsOf(imageOf(t, c.text))
		for word := range strings.SplitSeq(c.has, ",") {
			if !strings.Contains(words, word) {
				t.Errorf("%q lacks %q: %s", c.text, word, words)
			}
		}
		for word := range strings.SplitSeq(c.lacks, ",") {
			if word != "" && strings.Contains(words, word) {
				t.Errorf("%q has %q: %s", c.text, word, words)
			}
		}
	}
}

func TestAnSVGDescribesEveryRow(t *testing.T) {
	for _, options := range []string{"step: 1\n", "animate: true\n"} {
		desc := svgDesc.FindStringSubmatch(imageOf(t, options+twoKeys))[1]
		if !regexp.MustCompile(`Add tea.*Add jam.*Done`).MatchString(desc) {
			t.Errorf("%q has the description %q", options, desc)
		}
	}
}

func TestASequenceRefusesWhatItCannotDraw(t *testing.T) {
	for _, c := range []struct{ text, en, zh string }{
		{"key: tee\n" + twoKeys, `p.md:11: key "tee": expected tea, jam (did you mean "tea"?)`, "tea, jam"},
		{"lanes: W3\n" + twoKeys, `p.md:11: lanes "W3": expected client, server, reflector, cache, handler, queue, worker, W1, W2`, "W1, W2"},
		{"lanes: W1\n\nAdd a\nW1 Get\n", "p.md:11: lanes applies only to a sequence", "只适用于时序图"},
		{"key: a\n\nAdd a\n", "p.md:11: key applies only to the view sequence", "只适用于 sequence"},
		{"from: 3\nstep: 1\nformat: svg\n" + twoKeys, "p.md:12: step 1: expected", "3"},
		{"sheet: true\n" + twoKeys, "p.md:11: a sequence already shows all steps", "去掉 sheet"},
		{"queue: client-go, priority\nlesson: dirty-and-processing\nview: sequence\n", "p.md:13: view cannot be used with a comparison", "对比"},
		{"engine: classic, atomic\nview: sequence\n\ncreate a\n", "p.md:11: a sequence shows one run", "只显示一次运行"},
		{"informer: Widget\nview: sequence\n\n" + widgetLoop, "p.md:11: informer selects a part of a graph", "lanes"},
		{"view: sequence\nload: polling\n", "a load scenario cannot be drawn as a sequence", "负载场景"},
		{"lanes: W1\nload: polling\n", "p.md:11: a load scenario cannot be drawn as a sequence", "去掉 lanes"},
		{"screen: home\nview: sequence\n", "p.md:12: a screen cannot be drawn as a sequence", "无法画成时序图"},
	} {
		for lang, want := range map[string]string{"en": c.en, "zh": c.zh} {
			if _, err := draw(t, c.text, lang); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("%q: got %v, want %q", c.text, err, want)
			}
		}
	}
}

func TestTheEditorOffersTheLanesThatExist(t *testing.T) {
	_, err := draw(t, "lanes: nobody\n"+twoKeys, "en")
	if want := "expected " + strings.Join(figure.Choices("lanes"), ", ") + ", W1"; err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v, want %q", err, want)
	}
}

func TestABlockIgnoresADefaultSequenceThatItCannotUse(t *testing.T) {
	defaults := figure.Options{Format: figure.SVG, View: "sequence", Lanes: "queue"}
	for _, text := range []string{"screen: quiz\n", "figure: workqueue\nview: heap\n"} {
		job, err := figure.ReadBlock(text).Job(defaults, "en", files, ".")
		if err == nil {
			_, err = figure.Draw(t.Context(), job, figurehost.New(t.Context(), os.DirFS("../../web")))
		}
		if err != nil {
			t.Errorf("%q: %v", text, err)
		}
	}
}

func TestTheStepsOfASequenceShareOneDrawing(t *testing.T) {
	markup := markupOf(t, mustDraw(t, "playable: false\n"+manySteps(10)), "f.js")
	if n := strings.Count(wordsOf(markup), "Add key-7|"); n != 1 {
		t.Errorf("a row is drawn %d times in one layout", n)
	}
	if n := len(regexp.MustCompile(`<li>[^<]*Add key-7`).FindAllString(markup, -1)); n != 1 {
		t.Errorf("a row is listed %d times", n)
	}
}

func TestASequenceHasNoRowBeyondItsQuestion(t *testing.T) {
	const text = "playable: false\nview: sequence\n\nAdd tea\n? next What follows? => this | that\nAdd answer\n"
	markup := markupOf(t, mustDraw(t, text), "f.js")
	before, after, _ := strings.Cut(markup, `<li data-step="2"`)
	if strings.Contains(before, "answer") || !strings.Contains(wordsOf(after), "Add answer|") {
		t.Errorf("before the question: %s\nafter it: %s", wordsOf(before), wordsOf(after))
	}
}

func TestAReadersCallsReplaceTheLaterRows(t *testing.T) {
	s := storedCalls(t, "from: 2\nto: 4\nlanes: client queue W1\nview: sequence\n\nAdd tea\nAdd fig\nW1 Get\nAdd later\nW2 Get\n")
	r := ask(t, s.job, 3, []string{"W1 Done", "Add one"}, "two")
	words := wordsOf(r.Markup)
	if !regexp.MustCompile(`Add fig\|.*Done\|.*Add one\|.*Add two\|`).MatchString(words) {
		t.Errorf("the calls draw %s %s", words, r.Error)
	}
	if unwanted := regexp.MustCompile(`Add tea|later|W2`).FindString(r.Markup); unwanted != "" {
		t.Errorf("the calls draw %q: %s", unwanted, words)
	}
}

func TestATallAnimationKeepsItsTextAndCountsItsRows(t *testing.T) {
	d := mustDraw(t, "format: gif\nplain: true\ncut: true\n"+manySteps(10))
	config, err := gif.DecodeConfig(bytes.NewReader(d.Files[0].Data))
	if size := d.Images[0]; err != nil || size.H > 1100 || config.Height*size.W/config.Width > 1100 {
		t.Errorf("the GIF is %+v, %v", size, err)
	}
	svg := imageOf(t, "animate: true\n"+manySteps(10))
	sizes := regexp.MustCompile(`font-size="(\d+)`).FindAllStringSubmatch(svg, -1)
	if slices.ContainsFunc(sizes, func(m []string) bool { return len(m[1]) < 2 || m[1] < "13" }) {
		t.Error("the animation has text of less than 13 px")
	}
	if words := wordsOf(svg); !strings.Contains(words, "more rows") || !strings.Contains(words, "Add key-9|") {
		t.Errorf("the animation has the texts %s", words)
	}
}
