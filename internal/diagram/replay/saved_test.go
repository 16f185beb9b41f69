package replay

import (
	"encoding/json"
	"math/rand"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/diagram/eventchart"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/kube/health"
)

// liveFile returns a trace with version 1 of the attachments, in which web rolls out while a Pod of payments fails.
// Users have such files, so do not write it again.
func liveFile(t *testing.T) string {
	file, err := os.ReadFile("testdata/live-1.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	return string(file)
}

func readSaved(t *testing.T, file string) (*Source, error) {
	t.Helper()
	f, err := trace.ReadFile(strings.NewReader(file))
	if err != nil {
		t.Fatal(err)
	}
	return Saved(f.Recorder)
}

func playSaved(t *testing.T, file string) *Player {
	t.Helper()
	src, err := readSaved(t, file)
	if src == nil {
		t.Fatalf("the file has no source: %v", err)
	}
	return New(*src, Opening(src.Analysis, nil))
}

func TestAStoredTraceFromLivePlays(t *testing.T) {
	p := playSaved(t, liveFile(t))
	p.Seek(18 * time.Second)
	for lang, want := range map[string]string{"en": "Deployment web is rolling out: 2 of 3 Pods are new.", "zh-CN": "Deployment web 正在"} {
		if got := new(Narrator).Sentence(p, lang).Lead; !strings.HasPrefix(got, want) {
			t.Errorf("the sentence is %q, want %q", got, want)
		}
	}
	if got := p.Counts().Cached; len(p.Informers()) != 3 || got != 11 {
		t.Errorf("%d informers have %d objects, want 3 with 11", len(p.Informers()), got)
	}
	broken := p.graph.FactsOf("pods/shop/payments-66d47686b4-x2k4p")
	if age := broken.Age(p.src.Start.Add(p.Now())); broken.Reason != "CrashLoopBackOff" || age.Truncate(time.Second) != 12*time.Minute+18*time.Second {
		t.Errorf("the broken Pod has %+v, and the age %v", broken, age)
	}
}

func TestDamagedAttachmentsAreRefusedWithTheirCause(t *testing.T) {
	file := liveFile(t)
	replaced := func(pattern, by string) string { return regexp.MustCompile(pattern).ReplaceAllString(file, by) }
	for want, damaged := range map[string]string{
		"the last attachment is missing": file[:len(file)-30],
		"of 33 attachments":              replaced(`.*"live":"state".*payments.*\n`, ""),
		"version 2, and this release":    replaced(`"end","version":1`, `"end","version":2`),
		"cannot unmarshal string":        replaced(`"wanted":3`, `"wanted":"three"`),
		"is not defined":                 replaced(`\["t",1,[^\]]*\],`, ""),
		"informers that feed one":        replaced(`\{"def":"edge"[^}]*"For"\},`, ""),
	} {
		if src, err := readSaved(t, damaged); src != nil || err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the error is %v, want %q", err, want)
		}
	}
	if src, err := readSaved(t, replaced(`"attachment":\{"live"`, `"attachment":{"other"`)); src != nil || err != nil {
		t.Errorf("the attachments of another program give the error %v", err)
	}
}

func TestWrongNumbersInAttachmentsAreRefusedOrPlay(t *testing.T) {
	file := liveFile(t)
	start := strings.Index(file, `"attachment"`)
	numbers := regexp.MustCompile(`[:,\[]\d+`).FindAllStringIndex(file[start:], -1)
	played := 0
	for seed := range 400 {
		random := rand.New(rand.NewSource(int64(seed)))
		at := numbers[random.Intn(len(numbers))]
		number := []int{0, 1, 2, 3, 4, 5, 33, 200, -1, 1 << 40}[random.Intn(10)]
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			src, _ := readSaved(t, file[:start+at[0]+1]+strconv.Itoa(number)+file[start+at[1]:])
			if src == nil {
				return
			}
			played++
			p := New(*src, Opening(src.Analysis, nil))
			new(Timeline).Shapes(p, 600, 40, "en")
			p.Play()
			for range 40 {
				p.Tick(time.Second / 2)
				if len(p.Frame(View{W: 940, H: 490, Lang: "en"}).Shapes) == 0 {
					t.Fatal("a frame is empty")
				}
			}
		})
	}
	if played < 100 {
		t.Errorf("only %d files played", played)
	}
}

// fill sets every field, and gives each string a secret.
func fill(v reflect.Value) {
	for i := range v.NumField() {
		switch field := v.Field(i); field.Kind() {
		case reflect.Struct:
			fill(field)
		case reflect.String:
			field.SetString("zzq" + v.Type().Field(i).Name)
		case reflect.Bool:
			field.SetBool(true)
		default:
			field.SetInt(7)
		}
	}
}

// A new field of running.Facts must be added to savedLine, and if it is a string, to renamer.facts.
func TestEveryFactIsSavedAndAnonymised(t *testing.T) {
	var f running.Facts
	fill(reflect.ValueOf(&f).Elem())
	f.State, f.Counts = health.Failing, health.Replicas
	rec := trace.New(0)
	object := rec.AddObject(trace.Object{Key: "a", RV: "1"})
	rec.Append(trace.Event{Op: trace.StorePut, Part: rec.AddPart("store", "store").Part(), Key: rec.Intern("a"), Val: object, Flag: trace.First})
	attachments, err := Attachments(rec, Source{Facts: map[trace.ID]*running.Facts{object: &f}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	rec.SetAttachments(attachments)
	if src, err := Saved(rec); err != nil || *src.Facts[object] != f {
		t.Errorf("the file does not have %+v: %v", f, err)
	}
	r := &renamer{rename: anonymise.New().Text, names: map[string]string{}}
	if masked, _ := json.Marshal(r.facts(f)); strings.Contains(string(masked), "zzq") {
		t.Errorf("the anonymised facts are %s", masked)
	}
}

func TestAnAnonymisedHeadlineKeepsOnlyKnownWords(t *testing.T) {
	r := &renamer{rename: anonymise.New().Text, names: map[string]string{"web": "a9"}, kinds: []string{"Policy", "Pod"}}
	got := r.headline("**Zzqfleet `web` is rolling out.** 3 Policies and 2 DaemonSets of zzq-shop changed `image: zzq/app`, and 2 Pods are in `CrashLoopBackOff`.")
	if want := "**a0001 `a9` is rolling out.** 3 a0002 and 2 DaemonSets of a0003 changed `a0004`, and 2 Pods are in `CrashLoopBackOff`."; got != want {
		t.Errorf("the headline is\n%s, want\n%s", got, want)
	}
}

func TestTheTimelineOfLiveHasBarsOnlyForWatchEvents(t *testing.T) {
	p := playSaved(t, liveFile(t))
	const width = 600
	_, end := p.Span()
	var seconds []int
	for _, s := range new(Timeline).Shapes(p, width, 56, "en") {
		if s.ID == eventchart.EventsID || s.ID == eventchart.FailingID {
			seconds = append(seconds, int((s.X+s.W/2)/width*end.Seconds()))
		}
	}
	if want := []int{15, 17, 19, 21, 41}; !slices.Equal(seconds, want) {
		t.Errorf("the bars are at the seconds %v, want %v", seconds, want)
	}
}
