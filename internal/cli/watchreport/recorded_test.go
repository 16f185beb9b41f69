package watchreport

import (
	"bytes"
	"compress/gzip"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchcut"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
)

var (
	update = flag.Bool("update", false, "rewrite the expected reports")
	seed   = flag.Uint64("seed", 1, "seed of the invariance tests")
)

// recorded is a watch of the namespace with its name, on a real control plane with a scripted kubelet and scripted
// writers. TestWatchIsQuietAboutABusyCluster in internal/testing/trials records them with -save-watches.
type recorded struct {
	*testing.T
	name, text string
	random     *rand.Rand
}

func forEachWatch(t *testing.T, test func(recorded)) {
	paths, _ := filepath.Glob("testdata/*.jsonl.gz")
	if len(paths) == 0 {
		t.Fatal("there are no watches")
	}
	for i, path := range paths {
		name := strings.TrimSuffix(filepath.Base(path), ".jsonl.gz")
		t.Run(name, func(t *testing.T) {
			r := recorded{T: t, name: name, random: rand.New(rand.NewPCG(*seed, uint64(i)))}
			packed, err := os.ReadFile(path)
			r.must(err)
			unzip, err := gzip.NewReader(bytes.NewReader(packed))
			r.must(err)
			text, err := io.ReadAll(unzip)
			r.must(err)
			r.text = string(text)
			test(r)
		})
	}
}

func (r recorded) must(err error) {
	r.Helper()
	if err != nil {
		r.Fatal(err)
	}
}

// entries returns the watch, with pairs of old and new strings replaced.
func (r recorded) entries(pairs ...string) (all []watchfile.Entry) {
	file, err := input.Open(strings.NewReader(strings.NewReplacer(pairs...).Replace(r.text)), input.MaxCLI)
	r.must(err)
	r.must(file.Watch(func(e watchfile.Entry) { all = append(all, e) }))
	return all
}

func (r recorded) pick(words string) string {
	all := strings.Fields(words)
	return all[r.random.IntN(len(all))]
}

func replay(entries []watchfile.Entry) *watchcut.Watch {
	w := watchcut.New()
	for _, e := range entries {
		w.Add(e)
	}
	return w
}

// warnings returns the kind, the object, the root and the writers of each warning.
func warnings(entries []watchfile.Entry) (all []string) {
	for _, f := range replay(entries).Tracker.Findings() {
		root := changes.Link{Object: f.Object}
		if len(f.Cascade) > 0 && f.Cascade[0].Group == nil {
			root = f.Cascade[0]
		}
		if f.Severity == evidence.Warning {
			all = append(all, fmt.Sprint(f.Kind, " of ", f.Objects, " by ", f.Writers, " from ", root.Object, " ", root.Writer))
		}
	}
	return all
}

func TestWholeReports(t *testing.T) {
	forEachWatch(t, func(r recorded) {
		var got bytes.Buffer
		tracker := replay(r.entries()).Tracker
		for _, lang := range []string{"en", "zh"} {
			r.must(Report{Tracker: tracker, Name: r.name, Path: "watch.jsonl", Lang: lang}.Document().Text(&got))
			got.WriteString("----\n")
		}
		path := filepath.Join("testdata", r.name+".txt")
		if *update {
			r.must(os.WriteFile(path, got.Bytes(), 0o644))
		}
		if want, _ := os.ReadFile(path); got.String() != string(want) {
			r.Errorf("the report differs from %s; run go test -update and read the diff:\n%s", path, &got)
		}
		if healthy := strings.HasPrefix(r.name, "healthy-"); healthy != (tracker.Warnings() == nil) {
			r.Errorf("got the warnings %q", tracker.Warnings())
		}
	})
}

func TestWarningsAndRootsDoNotDependOnAccidents(t *testing.T) {
	forEachWatch(t, func(r recorded) {
		original := r.entries()
		want := warnings(original)
		check := func(change string, got []string, undo ...string) {
			if undone := strings.NewReplacer(undo...).Replace(fmt.Sprint(got)); undone != fmt.Sprint(want) {
				r.Errorf("seed %d, %s:\n got %s\nwant %s", *seed, change, undone, want)
			}
		}
		namespace := func(name string) string { return `"namespace":"` + name + `"` }

		name, place := r.pick("cache-7 retry-run x9k2m sync-0"), r.pick("kube-system team-1 prod")
		check("renamed to "+name, warnings(r.entries(`"web`, `"`+name, `"database`, `"db-`+name, namespace(r.name), namespace(place))),
			"db-"+name, "database", name, "web", place+"/", r.name+"/")

		field := r.pick("bufferSize retryCount keepAliveSeconds maxAttempts pageSize")
		check("with "+field, warnings(r.entries(`"spec":{"`, `"spec":{"`+field+`":4096,"`)))

		// The other tenant has the same names and the same fault, just earlier.
		tenant := r.entries(namespace(r.name), namespace("tenant"), `"manager":"kube`, `"manager":"kube`, `"manager":"`, `"manager":"other-`)
		delay(tenant, -time.Duration(200+r.random.IntN(1500))*time.Millisecond)
		both := slices.Concat(original, tenant)
		slices.SortStableFunc(both, func(a, b watchfile.Entry) int { return a.At.Compare(b.At) })
		check("beside a tenant", withoutTenant(warnings(both)))

		at, pause := r.quietMoment(original), time.Duration(30+r.random.IntN(270))*time.Second
		delay(original[at:], pause)
		check(fmt.Sprint("with a pause of ", pause, " before entry ", at), warnings(original))
	})
}

func delay(entries []watchfile.Entry, d time.Duration) {
	for i := range entries {
		entries[i].At = entries[i].At.Add(d)
	}
}

var (
	tenantObject  = regexp.MustCompile(` \w+ tenant/[^\] ]*]`)
	tenantWarning = regexp.MustCompile(`by \[other-|of \[\w+ tenant/[^\] ]*]`)
)

// withoutTenant drops the tenant's warnings, and its object from a warning that both namespaces share.
func withoutTenant(all []string) (own []string) {
	for _, warning := range all {
		if !tenantWarning.MatchString(warning) {
			own = append(own, tenantObject.ReplaceAllString(warning, "]"))
		}
	}
	return own
}

// quietMoment returns the index of a random event that does not directly follow another.
func (r recorded) quietMoment(entries []watchfile.Entry) int {
	var moments []int
	for i := 1; i < len(entries); i++ {
		if entries[i].Mark == nil && entries[i].At.Sub(entries[i-1].At) > 700*time.Millisecond {
			moments = append(moments, i)
		}
	}
	return moments[r.random.IntN(len(moments))]
}

func TestACustomNameNeverGivesAnAllClearOrAWarning(t *testing.T) {
	forEachWatch(t, func(r recorded) {
		if !strings.Contains(r.text, `"kind":"Widget","metadata"`) && !strings.Contains(r.text, `"kind":"Widget","name"`) {
			return
		}
		original := replay(r.entries()).Tracker
		for field := range strings.FieldsSeq("replicas readyReplicas size schedule image message retryCount syncing caBundle") {
			kind := r.pick("Job CronJob Node DaemonSet TaskRun Lease Event Pod Secret Endpoints")
			got := replay(r.entries("Widget", kind, "bufferSize", field, "lastSync", field, "rowsAttempted", field, `"colour"`, `"`+field+`"`, "f:colour", "f:"+field)).Tracker
			if len(got.Findings()) == 0 || len(got.Warnings()) > len(original.Warnings()) {
				r.Errorf("seed %d, as %s of a %s: %d findings, and the warnings %q", *seed, field, kind, len(got.Findings()), got.Warnings())
			}
		}
	})
}

func TestACutKeepsItsFinding(t *testing.T) {
	forEachWatch(t, func(r recorded) {
		whole := replay(r.entries())
		for _, f := range whole.Tracker.Findings() {
			s := replay(whole.Finding(f)).Tracker.Summary(0)
			describe := func(f changes.Finding) string { return fmt.Sprint(f.ID(), f.Severity, len(f.Reasons), f.PodsStay) }
			if len(s.Findings) != 1 || s.Missing != nil || describe(s.Findings[0]) != describe(f) {
				r.Errorf("the cut for %s misses %v and has %+v", describe(f), s.Missing, s.Findings)
			}
		}
	})
}
