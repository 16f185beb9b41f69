package render

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/extract"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
	"golang.org/x/net/html"
)

func renderHTML(t *testing.T, stdin string, args ...string) (file string, doc *html.Node) {
	t.Helper()
	code, file, stderr := command(t, stdin, append([]string{"render", "-o", "-", "--format", "html"}, args...)...)
	doc, err := html.Parse(strings.NewReader(file))
	if code != 0 || err != nil {
		t.Fatalf("render %s: exit code %d, %s, %v", args, code, stderr, err)
	}
	return file, doc
}

func attr(n *html.Node, name string) string {
	if i := slices.IndexFunc(n.Attr, func(a html.Attribute) bool { return a.Key == name }); i >= 0 {
		return n.Attr[i].Val
	}
	return ""
}

// find returns the elements that "name" or "name.class" selects.
func find(in *html.Node, selector string) (found []*html.Node) {
	name, class, _ := strings.Cut(selector, ".")
	for n := range in.Descendants() {
		if n.Type == html.ElementNode && n.Data == name && (class == "" || slices.Contains(strings.Fields(attr(n, "class")), class)) {
			found = append(found, n)
		}
	}
	return found
}

func textOf(nodes ...*html.Node) string {
	var b strings.Builder
	for _, in := range nodes {
		for n := range in.Descendants() {
			if n.Type == html.TextNode {
				b.WriteString(n.Data)
			}
		}
	}
	return b.String()
}

var strokeRule = regexp.MustCompile(`\.(p\d+)\{[^}]*stroke:var\(--i-(\w+)\);stroke-width:([\d.]+)`)

// outlineInks returns the colour of each class of a file that is thick enough for a subject's outline.
func outlineInks(doc *html.Node) map[string]string {
	inks := map[string]string{}
	for _, rule := range strokeRule.FindAllStringSubmatch(textOf(find(doc, "style")[0]), -1) {
		if width, _ := strconv.ParseFloat(rule[3], 64); width >= 2.5 {
			inks[rule[1]] = rule[2]
		}
	}
	return inks
}

// outlines reports whether a diagram has a subject's outline in a colour.
func outlines(svg *html.Node, inks map[string]string, ink string) bool {
	return slices.ContainsFunc(append(find(svg, "rect"), find(svg, "path")...), func(rect *html.Node) bool { return inks[attr(rect, "class")] == ink })
}

func gzipped(file string) int {
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	w.Write([]byte(file))
	w.Close()
	return packed.Len()
}

func TestEveryLessonsFileHasItsStepsAndCommentedListings(t *testing.T) {
	lessons := scenarios.List()
	if testing.Short() {
		lessons = []*scenarios.Lesson{scenarios.Find("dirty-and-processing"), scenarios.Find("status-loop"), scenarios.Find("forgotten-done")}
	}
	var sizes, plainSizes []int
	lib := extract.Library(t.Context(), nil, io.Discard)
	for _, l := range lessons {
		for _, lang := range scenarios.Languages {
			file, doc := renderHTML(t, "", l.ID, "--lang", lang)
			steps, inks := find(doc, "li"), outlineInks(doc)
			if len(steps) != len(l.Items) {
				t.Fatalf("%s has %d steps, want %d", l.ID, len(steps), len(l.Items))
			}
			for n, step := range steps {
				for _, problem := range stepProblems(l, n, lang, step, inks) {
					t.Errorf("%s, step %d, %s: %s", l.ID, n, lang, problem)
				}
			}
			if questions := len(find(doc, "section.ask")); questions != len(find(doc, "details.right")) {
				t.Errorf("%s: not each of %d questions has one right answer", l.ID, questions)
			}
			for _, problem := range listingProblems(file, lib) {
				t.Errorf("%s, %s: %s", l.ID, lang, problem)
			}
			sizes, plainSizes = append(sizes, gzipped(file)), append(plainSizes, len(file))
		}
	}
	slices.Sort(sizes)
	slices.Sort(plainSizes)
	median, largest := sizes[len(sizes)/2], sizes[len(sizes)-1]
	t.Logf("%d files, gzipped: median %d kB, largest %d kB; uncompressed: median %d kB, largest %d kB",
		len(sizes), median/1000, largest/1000, plainSizes[len(sizes)/2]/1000, plainSizes[len(sizes)-1]/1000)
}

// listingProblems compares each function of a file with its source, including the comments.
func listingProblems(file string, lib *listing.Library) (problems []string) {
	_, listings, _ := strings.Cut(file, `id="listings">`)
	var data struct{ Funcs map[string][]string }
	if err := json.NewDecoder(strings.NewReader(listings)).Decode(&data); err != nil {
		return []string{"cannot read the listings: " + err.Error()}
	}
	hasComment := false
	for name, fields := range data.Funcs {
		var want []string
		for _, line := range lib.Lines(upstream.Named(name)) {
			want = append(want, line.Text)
			hasComment = hasComment || line.Kind == listing.Comment
		}
		const facts = 3 // the first line number, the credit and the URL
		if !slices.Equal(fields[facts:], want) {
			problems = append(problems, name+" differs from its source")
		}
	}
	if !hasComment {
		problems = append(problems, "no listing has a comment")
	}
	return problems
}

// stepProblems compares a step of a file with the scenario.
func stepProblems(l *scenarios.Lesson, n int, lang string, step *html.Node, inks map[string]string) (problems []string) {
	item, caption := l.Items[n], textOf(find(step, "p.caption")...)
	if want := text.Plain(l.Said(lang, item.Beat, l.Engines[len(l.Engines)-1])); caption == "" || item.Beat != "" && !strings.HasPrefix(caption, want) {
		problems = append(problems, "the caption is "+strconv.Quote(caption)+", want "+strconv.Quote(want))
	}
	subject, isFault := strings.CutPrefix(item.Subject, "!")
	ink, isDrawn := map[bool]string{false: "text", true: "err"}[isFault], false
	if first, _, _ := strings.Cut(strings.ReplaceAll(subject, ",", " "), " "); l.Program() != nil && !isFault { // the colours of "Start here"
		ink = cmp.Or(map[string]string{"object": "text", "watch": "ok", "cache": "ok", "handler": "dirty", "channel": "dirty", "queue": "dirty"}[first], "proc")
	}
	for part := range strings.SplitSeq(subject, ",") {
		if metric, ok := strings.CutPrefix(part, "metric "); !ok {
			isDrawn = isDrawn || part != ""
		} else if !strings.Contains(caption, "\n"+metric+" ") {
			problems = append(problems, "the caption lacks the value of "+metric)
		}
	}
	for _, layout := range []string{"svg.wide", "svg.narrow"} {
		if svg := find(step, layout); len(svg) != 1 || attr(svg[0], "aria-label") == "" || isDrawn && !outlines(svg[0], inks, ink) {
			problems = append(problems, layout+" is missing, has no label, or does not outline "+item.Subject)
		}
	}
	if asks := n+1 < len(l.Items) && l.Items[n+1].Gate != nil; asks != (len(find(step, "section.ask")) == 1) {
		problems = append(problems, "a question is missing or misplaced")
	}
	if labels := textOf(find(step, "svg")...); strings.Contains(labels, "›") {
		problems = append(problems, "the diagram has a link that does nothing")
	}
	if len(find(step, "section.code")) != 1 {
		problems = append(problems, "there is no code")
	}
	return problems
}

func TestAFileHasTheRangeTheEngineAndLinks(t *testing.T) {
	_, doc := renderHTML(t, "", "two-fifos", "--engine", "classic", "--from", "2", "--to", "4", "--lang", "zh", "--base", "https://docs.example.org/iq")
	links := find(doc, "a.full")
	if len(links) != 3 || len(find(doc, "li")) != 3 {
		t.Fatalf("got %d links and %d steps, want 3 of each", len(links), len(find(doc, "li")))
	}
	hash, onSite := strings.CutPrefix(attr(links[1], "href"), "https://docs.example.org/iq/v1/")
	if h, problems := route.Parse(hash); !onSite || problems != nil || h.Lesson != "two-fifos" || h.Step != 3 || h.Engine != "classic" || h.Lang != "zh" {
		t.Errorf("the link of step 3 is %s", attr(links[1], "href"))
	}
	if _, other := renderHTML(t, "", "two-fifos", "--from", "2", "--to", "4", "--lang", "zh"); textOf(find(doc, "svg")...) == textOf(find(other, "svg")...) || find(other, "a.full") != nil {
		t.Error("without --engine and --base, want other diagrams and no link")
	}
}

func TestAScenariosTextStaysText(t *testing.T) {
	const markup = `</script><img src=x onerror=alert(1)><!--`
	name := filepath.Join(t.TempDir(), "mine.iq")
	if err := os.WriteFile(name, []byte("id: mine\ntitle: </title>"+markup+"\n\nAdd a\n@said "+markup+"\n@@note Typed.Add:245 "+markup+"\n\nAdd \"<img>\"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	_, doc := renderHTML(t, "", name, "--base", "https://docs.example.org/")
	if find(doc, "img") != nil || len(find(doc, "script")) != 4 || !strings.Contains(textOf(find(doc, "p.caption")...), markup) || !strings.Contains(textOf(find(doc, "svg")...), "<img>") {
		t.Errorf("the scenario's text became markup: %s", textOf(find(doc, "main")...))
	}
	if results := textOf(find(doc, "script")[1]); !strings.Contains(results, `\u0026lt;img`) {
		t.Error("the results of calls do not have the key as text")
	}
	if link := attr(find(doc, "a")[0], "href"); !strings.Contains(link, "&iq=") {
		t.Errorf("the link %s does not hold the scenario", link)
	}
}

func TestAFindingsFileHasSourceOnlyOnRequest(t *testing.T) {
	for args, want := range map[string]bool{"sample --finding 1": false, "sample --finding 1 --source ../../..": true} {
		file, doc := renderHTML(t, "", strings.Fields(args)...)
		if got := strings.Contains(file, "// BUG"); got != want || !strings.Contains(textOf(doc), "How to fix it") || !strings.Contains(textOf(doc), "_controller.go:") {
			t.Errorf("%s: has source: %t, want %t, and the fix and the position", args, got, want)
		}
		if caption := textOf(find(doc, "p.caption")[1]); !strings.Contains(caption, "website controller sends a request to API server: Update") || strings.Contains(caption, " · ") {
			t.Errorf("%s: the caption is not made of sentences: %s", args, caption)
		}
	}
	if _, doc := renderHTML(t, synthetic.Watch(false), "-", "--finding", "1"); !strings.Contains(textOf(find(doc, "p.caption")[0]), "keep overwriting spec.replicas") {
		t.Errorf("the first caption of a watch's finding is %q", textOf(find(doc, "p.caption")[0]))
	}
}

func TestStartHereHasWorkingButtons(t *testing.T) {
	_, doc := renderHTML(t, "", "start")
	steps := find(doc, "li")
	if len(steps) != start.Steps() {
		t.Fatalf("got %d steps, want %d", len(steps), start.Steps())
	}
	for n, step := range steps[1:] {
		if caption := textOf(find(step, "p.caption")...); strings.Count(caption, "\n") != 1 || strings.Contains(caption, "U+") {
			t.Errorf("the caption of step %d is %q, want two lines", n+1, caption)
		}
		first := find(step, "div.start")[0].FirstChild
		if !slices.ContainsFunc(find(first, "button"), func(b *html.Node) bool { return attr(b, "data-then") != "" }) {
			t.Errorf("step %d has no working button", n+1)
		}
	}
}

func TestHTMLRefusesWhatItCannotHold(t *testing.T) {
	for args, want := range map[string]string{
		"sample -o x.html":                      "limited to 200: select fewer with --from and --to",
		"S02 -o x.html --step 2":                "select steps with --from and --to",
		"S02 -o x.html --width 500":             "--width does not apply to HTML",
		"S02 -o x.html --base javascript:alert": "expected the http or https URL",
		"S02 -o x.svg --base https://a.example": "--base applies only to HTML",
		"start -o x.svg":                        "only as HTML",
		"sample --finding 1 --to 2 -o x.html":   "--to cannot be used with --finding",
	} {
		if code, _, stderr := command(t, "", strings.Fields("render "+args)...); code != 2 || !strings.Contains(stderr, want) {
			t.Errorf("%s: got %d %s, want %q", args, code, stderr, want)
		}
	}
	if _, doc := renderHTML(t, "", "sample", "--from", "20", "--to", "22"); len(find(doc, "svg.wide")) != 3 {
		t.Error("a range of a trace does not have three diagrams")
	}
}

func TestAFileOpensOnItsFirstStepWithContent(t *testing.T) {
	for _, c := range []struct{ scenario, args, want string }{
		{"Add a\nAdd b", "-", "1"},
		{"Add a\nAdd b", "- --from 1", "0"},
		{"Add a", "- --to 0", "0"},
		{"@empty The queue is empty.\nAdd a", "-", "0"},
		{"? guess What happens? => this | that\nAdd a", "-", "0"},
	} {
		_, doc := renderHTML(t, "id: x\n\n"+c.scenario, strings.Fields(c.args)...)
		if got := attr(find(doc, "main")[0], "data-opening"); got != c.want {
			t.Errorf("%q with %s opens at index %s, want %s", c.scenario, c.args, got, c.want)
		}
	}
}

// Captions also appear in files, images and handouts, which lack the web app's controls.
func TestNoLessonNamesAControl(t *testing.T) {
	control := regexp.MustCompile(`(?i)\b(select|choose|open) “|\b(click|press|tap|drag|hover|button|panel|tab|inspector)\b|(选择|打开|按)“|点击|按钮|面板|标签页`)
	for _, l := range scenarios.List() {
		for _, lang := range scenarios.Languages {
			if found := control.FindString(l.Prose(lang)); found != "" {
				t.Errorf("%s (%s) says %q", l.ID, lang, found)
			}
		}
	}
}
