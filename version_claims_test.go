package informerscope_test

import (
	"fmt"
	"os"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/versions"
)

// reviewedMinor is the newest client-go against whose source every "since 0.N" has been read. After an upgrade,
// TestNoClaimOutlivesTheNewestVersion lists those sentences. Correct the false ones, then raise this number.
const reviewedMinor = 38

// clientGoMinor matches a version of client-go. Those of controller-runtime are lower.
const clientGoMinor = `\bv?0\.(2[7-9]|[3-9]\d)(?:\.\d+)?`

var (
	// openRange promises the behaviour of versions that do not exist yet.
	openRange = regexp.MustCompile(clientGoMinor + `(?:\+(?:[^\w(]|$)| and (?:later|newer|up\b|above)| onwards?| ?(?:及以后|及之后|及以上|及更[高新]))`)
	// start says when a behaviour began, and so claims that the newest version still has it.
	start = regexp.MustCompile(`(?:[Ss]ince|[Ff]rom) (?:client-go )?` + clientGoMinor + `\b(?: to)?|` + clientGoMinor + `(?: or (?:later|newer)| ?(?:起|开始|以后|之后|或更[高新]))`)
	// setting is how the load model names the version whose defaults it uses.
	setting = regexp.MustCompile(`"load\..*client-go ` + clientGoMinor)
)

// claimProblem returns what is wrong with a line, or "".
func claimProblem(line string, newest int) string {
	if claim := openRange.FindString(line); claim != "" {
		return fmt.Sprintf("%q has no end: name the last version for which it holds", claim)
	}
	if m := setting.FindStringSubmatch(line); m != nil && m[1] != strconv.Itoa(newest) {
		return fmt.Sprintf("check this default in client-go 0.%d, and name that version", newest)
	}
	for _, m := range start.FindAllStringSubmatch(line, -1) {
		minor, _ := strconv.Atoi(m[1] + m[2]) // only one of them matches
		switch {
		case minor > newest:
			return fmt.Sprintf("%q is about a version after 0.%d", m[0], newest)
		case strings.HasSuffix(m[0], " to"): // a closed range
		case newest > reviewedMinor:
			return fmt.Sprintf("check that %q still holds in client-go 0.%d, then raise reviewedMinor", m[0], newest)
		}
	}
	return ""
}

func TestNoClaimOutlivesTheNewestVersion(t *testing.T) {
	for _, name := range tracked(t) {
		isProse := slices.Contains([]string{".go", ".md", ".iq", ".json", ".txt", ".html", ".js"}, path.Ext(name))
		isRecord := strings.HasPrefix(name, "CHANGELOG") || strings.Contains(name, "testdata/") || strings.HasSuffix(name, "_test.go")
		if !isProse || isRecord {
			continue
		}
		data, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		for i, line := range strings.Split(string(data), "\n") {
			if !strings.Contains(line, "0.") {
				continue
			}
			if problem := claimProblem(line, versions.Newest().Minor()); problem != "" {
				t.Errorf("%s:%d: %s", name, i+1, problem)
			}
		}
	}
}

func TestClaimsAboutLaterVersionsAreFound(t *testing.T) {
	const always, afterUpgrade, never = "always", "after an upgrade", "never"
	for line, want := range map[string]string{
		"client-go 0.36 and later": always, `"0.36+",`: always, "client-go " + upstream.ClientGoVersion + " and newer": always, "0.36 及以后": always,
		"since 0.99": always, "Since client-go 0.33, informers": afterUpgrade, "从 0.35 起": afterUpgrade, "v0.27 or later": afterUpgrade,
		"From 0.33 to 0.37": never, "up to 0.32": never, "w*0.35+growth": never, "controller-runtime 0.23 及以上": never,
	} {
		got := never
		if claimProblem(line, reviewedMinor) != "" {
			got = always
		} else if claimProblem(line, reviewedMinor+1) != "" {
			got = afterUpgrade
		}
		if got != want {
			t.Errorf("%q is reported %s, want %s", line, got, want)
		}
	}
}

func TestEachEngineIsLabelledWithItsVersions(t *testing.T) {
	version := regexp.MustCompile(`0\.\d+`)
	for i, e := range machine.Engines {
		last := versions.Newest().Minor()
		if i+1 < len(machine.Engines) {
			last = machine.Engines[i+1].Since - 1
		}
		want := []string{fmt.Sprintf("0.%d", last)}
		if 0 < e.Since && e.Since < last {
			want = slices.Insert(want, 0, fmt.Sprintf("0.%d", e.Since))
		}
		labels := map[string]string{"machine.Engines": e.ClientGo}
		inHeader := regexp.MustCompile(e.Name + ` ?[(（][^)）]*`)
		for _, lang := range text.Langs() {
			for _, key := range []string{"version.", "compare.version.", "engine."} {
				labels[lang+": "+key+e.Name] = text.In(lang, key+e.Name)
			}
			for _, h := range scenarios.Headers() {
				if h.Key == "engines" {
					labels[lang+": the engines header"] = inHeader.FindString(scenarios.HeaderHelp(lang, h))
				}
			}
		}
		for place, label := range labels {
			if got := version.FindAllString(label, -1); !slices.Equal(got, want) {
				t.Errorf("%s labels %s with %q, want the versions %v", place, e.Name, label, want)
			}
		}
	}
}
