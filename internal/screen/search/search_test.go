package search

import (
	"flag"
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/scenarios"
)

func eachQuery(t *testing.T, file string, f func(query string, want []string)) {
	t.Helper()
	data, err := os.ReadFile("testdata/" + file)
	if err != nil {
		t.Fatal(err)
	}
	n := 0
	for line := range strings.Lines(string(data)) {
		if queries, want, ok := strings.Cut(line, " => "); ok && line[0] != '#' {
			for query := range strings.SplitSeq(queries, " | ") {
				f(query, strings.Fields(want))
				n++
			}
		}
	}
	t.Logf("%s: %d queries", file, n)
}

// answers lists the first three results in the notation of testdata/queries.txt.
func answers(r Results) (got []string) {
	if !r.Covered() {
		for _, t := range r.Topics {
			got = append(got, "!"+t.ID)
		}
		return append(got, "!")
	}
	for _, s := range r.Steps[:min(3, len(r.Steps))] {
		got = append(got, stepID(s))
	}
	return got
}

func stepID(s Step) string {
	if s.Lesson == nil {
		return "start@" + start.IDs()[s.N]
	}
	return s.Lesson.ID + "@" + s.Lesson.Items[s.N].Beat
}

var queriesFlag = flag.String("queries", "", "file with one query on each line, for TestPrint")

// TestPrint prints what a user sees first for each query:
//
//	go test ./internal/screen/search -run TestPrint -v -queries /path/to/file
func TestPrint(t *testing.T) {
	if *queriesFlag == "" {
		t.Skip("needs -queries")
	}
	data, err := os.ReadFile(*queriesFlag)
	if err != nil {
		t.Fatal(err)
	}
	for query := range strings.Lines(string(data)) {
		r := Find(query)
		fmt.Printf("%s\n  covered=%t unsure=%t lessonsLead=%t\n", strings.TrimSpace(query), r.Covered(), r.Unsure, r.LessonsLead)
		for _, topic := range r.Topics {
			fmt.Printf("  topic %s (%s): %s | %s\n", topic.ID, topic.Coverage, topic.Title("en"), topic.Note("en"))
		}
		if r.Defines {
			fmt.Printf("  term %s: %s\n", r.Terms[0].ID, r.Terms[0].Text("en"))
		}
		for i, s := range r.Steps[:min(3, len(r.Steps))] {
			fmt.Printf("  %d. %s: %s\n", i+1, stepID(s), s.Caption("en"))
		}
		for _, topic := range r.Related {
			fmt.Printf("  related question %s: %s | %s\n", topic.ID, topic.Title("en"), topic.Note("en"))
		}
	}
}

func TestQueries(t *testing.T) {
	for _, file := range []string{"queries.txt", "paraphrases.txt"} {
		eachQuery(t, file, func(query string, want []string) {
			got := answers(Find(query))
			if !slices.ContainsFunc(got, func(answer string) bool {
				lesson, _, _ := strings.Cut(answer, "@")
				return slices.Contains(want, answer) || slices.Contains(want, lesson)
			}) {
				t.Errorf("%q finds %v, want one of %v", query, got, want)
			}
		})
	}
}

func TestParaphrasesAreNotListed(t *testing.T) {
	eachQuery(t, "paraphrases.txt", func(query string, _ []string) {
		for _, topic := range topics() {
			if slices.ContainsFunc(slices.Concat(topic.names, topic.phrases), func(s string) bool { return strings.EqualFold(s, query) }) {
				t.Errorf("topic %s lists %q", topic.ID, query)
			}
		}
	})
}

func TestLessonIsFoundByItsQuestion(t *testing.T) {
	for _, l := range scenarios.List() {
		for _, lang := range scenarios.Languages {
			query := l.Text(lang, "question")
			if got := answers(Find(query)); !slices.ContainsFunc(got, func(a string) bool { return strings.HasPrefix(a, l.ID+"@") }) {
				t.Errorf("%q finds %v, want %s", query, got, l.ID)
			}
		}
	}
}

func TestQuotedCaptionFindsItsStep(t *testing.T) {
	for _, l := range scenarios.List() {
		for _, lang := range scenarios.Languages {
			last := Step{Lesson: l, N: len(l.Items) - 1}
			if query := last.Caption(lang); query != "" && !slices.Contains(Find(query).Steps, last) {
				t.Errorf("%q finds %v, want the last step of %s", query, answers(Find(query)), l.ID)
			}
		}
	}
}

func TestTopicsAreComplete(t *testing.T) {
	for _, topic := range topics() {
		if topic.Title("en") == "" || len(topic.Steps) == 0 && (topic.symptom || topic.shown()) {
			t.Errorf("%s needs a title and a step", topic.ID)
		}
		for _, fault := range slices.Concat(scenarios.ChineseFaults(topic.Title("zh")), scenarios.ChineseFaults(topic.Note("zh"))) {
			t.Errorf("%s: %s", topic.ID, fault)
		}
	}
}

func TestPartialCoverageIsReported(t *testing.T) {
	for query, want := range map[string]string{"409": "", "two informers": "", "IndexField": "", "EnableWarmup": "standby", "which key is hot": "hot-key", "resync": ""} {
		got := ""
		for _, topic := range Find(query).Topics {
			if topic.Coverage != Covered {
				got += topic.ID
			}
		}
		if got != want {
			t.Errorf("%q reports the gaps %q, want %q", query, got, want)
		}
	}
}

func TestEveryKindOfFindingIsFound(t *testing.T) {
	var kinds []string
	for _, rule := range rules.All {
		kinds = append(kinds, string(rule.Kind))
	}
	for _, rule := range changes.Rules() {
		kinds = append(kinds, rule.Kind)
	}
	for _, kind := range kinds {
		if !slices.ContainsFunc(Find(kind).Topics, func(t TopicMatch) bool { return t.Finding == kind }) {
			t.Errorf("%s finds %v, want a topic with that finding", kind, answers(Find(kind)))
		}
	}
	for _, topic := range topics() {
		if topic.Finding != "" && !slices.Contains(kinds, topic.Finding) {
			t.Errorf("%s names the unknown finding %s", topic.ID, topic.Finding)
		}
	}
}

func TestTopicIsFoundByItsTitle(t *testing.T) {
	for _, topic := range topics() {
		for _, lang := range scenarios.Languages {
			if r := Find(topic.Title(lang)); r.Unsure || !slices.ContainsFunc(r.Topics, func(t TopicMatch) bool { return t.Topic == topic }) {
				t.Errorf("%q finds %v, want the topic %s", topic.Title(lang), answers(r), topic.ID)
			}
		}
	}
}

func TestDefinitionLeadsOnlyIfTheQueryIsTheTerm(t *testing.T) {
	for query, want := range map[string]bool{"what is a tombstone": true, "reflector 是什么": true, "my handler panics on a tombstone": false} {
		if got := Find(query).Defines; got != want {
			t.Errorf("%q: Defines = %t, want %t", query, got, want)
		}
	}
}

func TestTopicsHaveUniqueIDsAndTranslations(t *testing.T) {
	seen := map[string]bool{}
	for _, topic := range topics() {
		if seen[topic.ID] {
			t.Errorf("two files have the topic %s", topic.ID)
		}
		seen[topic.ID] = true
		for _, key := range []string{"title", "note"} {
			if (topic.texts[key+".en"] == "") != (topic.texts[key+".zh"] == "") {
				t.Errorf("topic %s has its %s in only one language", topic.ID, key)
			}
		}
	}
}

func TestParseTopicsErrors(t *testing.T) {
	for text, want := range map[string]string{
		"names: x":                       `:1: unknown key "names"`,
		"topic: x\nname: y":              `:2: unknown field "name"`,
		"topic: x\ntitle: English":       "one text for each",
		"topic: x\nsteps: nope@end":      `unknown lesson "nope"`,
		"topic: x\nsteps: pages@nope":    `no step "nope"`,
		"topic: x\nsteps: pages@end/odd": `queue "odd"`,
	} {
		if _, err := parseTopics(text, nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}

func FuzzFind(f *testing.F) {
	for _, seed := range []string{"", " \t", "the", "<b>x</b>", "\u202e\u0623", "\xff", "rec", strings.Repeat("调谐", 2000)} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, query string) {
		if !reflect.DeepEqual(Find(query), Find(query)) {
			t.Errorf("%q gives different results each time", query)
		}
	})
}

func BenchmarkIndex(b *testing.B) {
	for b.Loop() {
		newIndex()
	}
}

func BenchmarkFind(b *testing.B) {
	courseIndex()
	for b.Loop() {
		Find("why does my controller reconcile the same object twice")
	}
}
