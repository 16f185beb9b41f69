package trace_test

import (
	"bytes"
	"fmt"
	"math"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/golden"
)

const header2 = `{"format":"informerscope-trace","version":2}` + "\n"

func fileText(t testing.TB, path string) string {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// fixture returns the saved format 2 file and its three segments. Never regenerate the file: it stands
// for the recordings that users have stored.
func fixture(t testing.TB) (whole string, segments []string) {
	whole = fileText(t, "testdata/format2.jsonl")
	for _, s := range strings.Split(whole, `{"format"`)[1:] {
		segments = append(segments, `{"format"`+s)
	}
	return whole, segments
}

func mustRead(t testing.TB, text string) *trace.File {
	t.Helper()
	f, err := trace.ReadFile(strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func written(t testing.TB, r *trace.Recorder) string {
	t.Helper()
	var b strings.Builder
	if err := r.WriteJSON(&b); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// describe prints a trace with its side tables, without ids that can differ between copies.
func describe(r *trace.Recorder) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%+v\n", r.Process)
	for _, c := range r.Components()[1:] {
		frames := r.Frames(c.Site)
		c.Site = 0
		fmt.Fprintf(&b, "%+v %v\n", c, frames)
	}
	for _, e := range r.Edges() {
		fmt.Fprintln(&b, "edge", e.Listener, e.To, e.Kind, e.Mapper, e.Predicates, r.Frames(e.Site))
	}
	for e := range r.Range(0, math.MaxUint64) {
		fmt.Fprintf(&b, "%d [%d] %s\n", e.Seq, r.ComponentOf(e.Part), r.Line(e))
		if e.Op == trace.ObjectDiff {
			m := r.Meta(e.Val)
			fmt.Fprintln(&b, r.Object(e.Val), m.Generation, m.Deleting, r.Text(m.OwnerKind), r.Text(m.OwnerName), r.Text(m.OwnerUID))
			fmt.Fprintf(&b, "%#v\n", r.Diff(e.A))
		}
	}
	return b.String()
}

func TestSavedFormat2File(t *testing.T) {
	whole, segments := fixture(t)
	r := mustRead(t, whole).Recorder
	want := describe(r)
	golden.Holds(t, "testdata/format2.txt", want)
	if violations := trace.NewChecker(r).Follow(); len(violations) > 0 {
		t.Errorf("violations: %v", violations)
	}
	for name, text := range map[string]string{
		"original":         whole,
		"written again":    written(t, r),
		"copied":           written(t, r.Rewrite(func(_, s string) string { return s })),
		"CRLF and spaces":  strings.NewReplacer("\n", "\r\n\r\n", ",", ", ").Replace(whole),
		"no final newline": strings.TrimSpace(whole),
		"padded":           strings.Join(segments, "\x00\x00\x00") + "\x00\x00",
		"cut and padded":   strings.Join(segments, "[2,1\x00\x00,3]\n[2]\n\x00"),
		"cut":              strings.Join(segments, `["t",9,"a`),
	} {
		for _, size := range []int{1, 7, 100, len(text)} {
			d := trace.NewDecoder()
			for chunk := range slices.Chunk([]byte(text), size) {
				if n, err := d.Write(chunk); n != len(chunk) || err != nil {
					t.Fatalf("%s: Write = %d, %v", name, n, err)
				}
				clear(chunk)
			}
			err := d.Close()
			if got := describe(d.File().Recorder); err != nil || got != want || (d.File().TruncatedAt > 0) != strings.HasPrefix(name, "cut") {
				t.Fatalf("%s in chunks of %d: %v, truncated at %d\n%s", name, size, err, d.File().TruncatedAt, got)
			}
		}
	}
}

func TestFormat2PageMatchesTheCode(t *testing.T) {
	page := fileText(t, "../../docs/reference/trace-format.md")
	whole, _ := fixture(t)
	whole += fileText(t, "testdata/supplement.jsonl") + fileText(t, "testdata/faults.jsonl") + fileText(t, "testdata/direct.jsonl")
	for op := trace.Op(1); op != 0; op++ {
		if op.String() == "unknown" {
			continue
		}
		if !strings.Contains(page, fmt.Sprintf(" %d `%s`", op, op)) {
			t.Errorf("the page lacks op %d, %s", op, op)
		}
		if op >= trace.Gap && !strings.Contains(whole, fmt.Sprintf("\n[%d,", op)) {
			t.Errorf("the fixture lacks %s", op)
		}
	}
	example := regexp.MustCompile("(?s)```json\n(.*?)```").FindStringSubmatch(page)[1]
	const want = "1.5µs web.call key=shop/web wait=0s priority=0 method=Add site=main.go:31\n1.7µs web.add key=shop/web was=none now=queued+dirty cause=1\n"
	if got := mustRead(t, example).Recorder.WriteText(); got != want {
		t.Errorf("the example reads as:\n%s", got)
	}
}

func TestFormat2OpensWhereverItIsCut(t *testing.T) {
	whole, segments := fixture(t)
	event := regexp.MustCompile(`(?m)^\[\d.*\]$`)
	events := event.FindAllStringIndex(whole, -1)
	for end, want := strings.Index(whole, "\n"), 0; end < len(segments[0])+300; end++ {
		if events[want][1] == end {
			want++
		}
		f := mustRead(t, whole[:end]+"\x00\x00"[:end%3])
		if cut := whole[end] != '\n' && whole[end-1] != '\n'; int(f.Recorder.Len()) != want || (f.TruncatedAt > 0) != cut {
			t.Fatalf("cut at byte %d: %d events, truncated at line %d; want %d events", end, f.Recorder.Len(), f.TruncatedAt, want)
		}
	}
}

func TestMissingSegmentsBecomeGaps(t *testing.T) {
	_, s := fixture(t)
	for _, c := range []struct {
		text           string
		gap, lost, get uint64
	}{{s[0] + s[2], 26, 10, 21}, {s[2], 1, 35, 0}} {
		r := mustRead(t, c.text).Recorder
		if e := r.Event(c.gap); e.Op != trace.Gap || uint64(e.A) != c.lost {
			t.Errorf("event %d is %s, want a gap of %d", c.gap, r.Line(e), c.lost)
		}
		for e := range r.Range(1, r.Len()) {
			if cause := r.CauseOf(e.Seq); e.Op == trace.WriteDone && cause != 0 || e.Op == trace.ReconcileEnd && cause != c.get {
				t.Errorf("wrong cause: %s", r.Line(e))
			}
		}
	}
}

func TestDecoderSeparatesProcesses(t *testing.T) {
	whole, segments := fixture(t)
	d := trace.NewDecoder()
	for _, text := range append(segments, "\x00\x00", `{"form`, strings.ReplaceAll(whole, `"pid":7`, `"pid":8`)) {
		fmt.Fprint(d, text)
		if err := d.EndSegment(); err != nil {
			t.Fatal(err)
		}
	}
	if f := d.Files(); len(f) != 2 || f[1].Recorder.Process.PID != 8 || f[0].Recorder.WriteText() != f[1].Recorder.WriteText() {
		t.Errorf("got %d files, want two with equal events", len(f))
	}
}

func TestFormat2Errors(t *testing.T) {
	for body, want := range map[string]string{
		`[100]`:                                  "line 2: unknown op 100",
		`[258]`:                                  "unknown op 258",
		`[2,-1]`:                                 "at is -1",
		"[2,9223372036854775807]\n[2,1]":         "line 3: event 2: queue.add: at is",
		`[2,9223372036854775808]`:                "64-bit integers",
		`[2,1.5]`:                                "64-bit integers",
		`[2,0,5]`:                                "part 5 is not defined",
		`[2,0,0,0,-4]`:                           "text -4 is not defined",
		`[2,0,0,0,0,1]`:                          "cause is 1, expected 0 to 0",
		`[2,0,0,0,0,0,0,0,256]`:                  "after is 256",
		`[139,0,0,0,0,0,0,7]`:                    "verb is 7",
		`[130,0,0,0,0,0,0,0,0,0,4]`:              "diff 4 is not defined",
		`[140,0,0,0,0,0,0,0,0,0,0,4]`:            "text 4 is not defined",
		`[2,0,0,0,0,0,0,0,0,0,0,0,4]`:            "site 4 is not defined",
		`["t",0,"a"]`:                            "positive id",
		`["x",1]`:                                "invalid definition",
		`["o",1,7]`:                              "text 7 is not defined",
		"[2,\n[2]":                               "line 2: unexpected end",
		`{"def":"part","id":1,"component":2}`:    "component 2 is not defined",
		`{"def":"component","id":1,"kind":"x"}`:  "unknown component kind",
		`{"def":"edge","listener":1,"to":70000}`: "part 1 is not defined",
		"[2]\n" + header2:                        "a second trace",
		strings.Repeat("x", trace.MaxLine+1):     "longer than the limit",
		`["t",1,"a"]` + "\n" + header2 + "[2,0,0,0,1]":                         "text 1 is not defined",
		`{"format":"informerscope-trace","version":3,"process":[]}`:            "unsupported format version 3",
		`{"format":"informerscope-trace","version":2,"process":{"pid":1}}`:     "holds 2 processes",
		"[2]\n[2]\n" + `{"format":"informerscope-trace","version":2,"from":2}`: "oldest first",
	} {
		if _, err := trace.ReadFile(strings.NewReader(header2 + body + "\n")); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.80s: %v, want %q", body, err, want)
		}
	}
	d := trace.NewDecoder()
	d.MaxEvents = 2
	if _, err := fmt.Fprint(d, header2+"[2]\n[2]\n[2]\n"); err == nil || d.Close() != err || d.File().Recorder.Len() != 2 {
		t.Errorf("over the limit: %v with %d events kept", err, d.File().Recorder.Len())
	}
}

func TestWriterSwitchesToFormat2WhenNeeded(t *testing.T) {
	r := trace.New(0)
	var file bytes.Buffer
	w := trace.NewWriter(&file, r, trace.Source{})
	for i, name := range []string{"a", "b", "c"} {
		r.At, r.Cause = int64(i+1), r.Len()
		r.AddPart(name, "queue").Numbers(trace.QueueRaise, r.Fresh("x"), math.MaxInt64, math.MinInt64)
		r.GroupQueues()
		if err := w.Flush(); err != nil || strings.Contains(file.String(), `"version":2`) != (i > 0) {
			t.Fatalf("%v\n%s", err, &file)
		}
	}
	if back := mustRead(t, file.String()).Recorder; describe(back) != describe(r) || !reflect.DeepEqual(back.Since(1), r.Since(1)) {
		t.Errorf("read back:\n%s\nwant:\n%s", describe(back), describe(r))
	}
}

func TestRewriteReachesEveryName(t *testing.T) {
	whole, _ := fixture(t)
	r := mustRead(t, whole).Recorder.Rewrite(func(_, s string) string { return "x" })
	if text := written(t, r); regexp.MustCompile(`shop|[Pp]od|ReplicaSet|W1|"11"`).MatchString(text) {
		t.Errorf("a name survived:\n%s", text)
	}
}

func TestRangeAndCausesAcrossPagesAndRings(t *testing.T) {
	for _, bound := range []int{0, 8, 1024} {
		r := trace.New(bound)
		for seq := uint64(1); seq <= 10000; seq++ {
			r.Cause = seq - seq%3
			r.Append(trace.Event{Op: trace.Heartbeat, A: int64(seq)})
		}
		next := r.Oldest()
		for e := range r.Range(0, 9999) {
			want := next - next%3
			if want == next || want < r.Oldest() {
				want = 0
			}
			if e.Seq != next || e.A != int64(next) || r.CauseOf(next) != want {
				t.Fatalf("bound %d: event %d is %+v with cause %d", bound, next, e, r.CauseOf(next))
			}
			next++
		}
		if next != 10000 {
			t.Errorf("bound %d: Range ended before event %d", bound, next)
		}
	}
}

func TestForgetKeepsTheDetailsOfKeptEvents(t *testing.T) {
	whole, _ := fixture(t)
	r := mustRead(t, whole).Recorder
	causes := regexp.MustCompile(` cause=\d+`)
	tail := func() string {
		text := causes.ReplaceAllString(describe(r), "")
		return text[strings.Index(text, "\n25 "):]
	}
	want, diff := tail(), r.Event(25)
	if r.Forget(25, trace.NewLive(r)); tail() != want {
		t.Errorf("after Forget:%s\nwant:%s", tail(), want)
	}
	if r.Forget(26, trace.NewLive(r)); r.Diff(diff.A).Changes != nil || r.Meta(diff.Val) != (trace.Meta{}) {
		t.Error("Forget kept the details of a dropped event")
	}
}
