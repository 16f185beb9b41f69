package load_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/story/loadsummary"
	"github.com/informerscope/informerscope/internal/text"
)

func TestTypedValues(t *testing.T) {
	const refused = ""
	for name, cases := range map[string]map[string]string{
		"objects":   {"6,000": "6000", " 6 000 ": "6000", "６０００": "6000", "1e5": "100000", "200001": refused, "1.5": refused, "NaN": refused, "": refused},
		"workers":   {"200": "200", "0": refused, "-1": refused},
		"reconcile": {"1.6 s": "1.6s", "350 毫秒": "350ms", "0": "0s", "350": refused, "-1s": refused, "1,5s": "1.5s", "1,500s": refused},
		"poll":      {"10 minutes": "10m", "1m30s": "90s", "OFF": "off", "0": "off", "999999999h": refused},
		"qps":       {"-1": "off", "0.5": "0.5", "1,5": refused, "0,500": "0.5", "Inf": refused},
		"failures":  {"5 %": "5", "100": refused},
		"duration":  {"auto": "auto", "-1ns": refused, "0": refused, "169h": refused},
		"handler":   {"addratelimited": "AddRateLimited", "AddAfter": refused},
	} {
		field := load.FieldOf(name)
		for typed, want := range cases {
			s := load.Defaults()
			problem := field.Set(&s, typed)
			if want == refused && (problem == nil || s != load.Defaults()) {
				t.Errorf("%s: %q is read as %s", name, typed, field.Get(&s))
			}
			if want != refused && (problem != nil || field.Get(&s) != want) {
				t.Errorf("%s: %q is read as %s (%v), want %s", name, typed, field.Get(&s), problem, want)
			}
		}
	}
}

func TestCheckRefusesWithoutRunning(t *testing.T) {
	for spec, want := range map[string]string{
		"polling workers=100 duration=100h":                      "duration is too large",
		"polling workers=100 change-at=100h":                     "change-at is too large",
		"client-limit objects=100k calls=500 qps=500":            "objects is too large",
		"restart objects=100k resync=1s":                         "objects is too large",
		"outage objects=50k workers=100 outage=12h max-delay=1m": "outage is too large",
		"polling workers=100 changes=100 change-every=1h":        "changes is too large",
		"polling duration=1m change-at=1m":                       "change-at must be before the end of the run at 1m.",
	} {
		s := asked(t, spec)
		if problem := s.Check(); problem == nil || !strings.HasPrefix(problem.Say(english, problem.Field), want) {
			t.Errorf("%s: got %v, want %q", spec, problem, want)
		}
	}
}

// A link leaves out the values of its question's example.
func TestExamplesAreStable(t *testing.T) {
	const same = " 0 default 5ms 1000s 10 100 create 1 auto 10s auto"
	for name, want := range map[string]string{
		"polling":      "6000 create 1 350ms off 30s 0 off 10 client-go Add 1m kept off off",
		"restart":      "5000 restart 2 100ms off 30s 0 off 10 client-go Add off kept off off",
		"client-limit": "2000 create 4 10ms off 30s 1 5 10 client-go Add off kept off off",
		"outage":       "1000 restart 4 20ms off 30s 0 off 10 priority Add off kept off 12m",
		"slow-keys":    "400 create 2 100ms 50 30s 0 off 10 client-go Add off kept off off",
	} {
		s := asked(t, name)
		var values []string
		for _, field := range load.Fields {
			values = append(values, field.Get(&s))
		}
		if got := strings.Join(values, " "); got != want+same {
			t.Errorf("%s: %s", name, got)
		}
	}
}

func TestSpellings(t *testing.T) {
	for line, want := range map[string]string{
		"objects=10k": "10000", "objects=1万": "10000", "workers=4.000": "4", "calls=0.3": "0.3", "calls=2.333": "2.333",
		"qps=20/s": "20", "qps=2.500": "2.5", "qps=关闭": "off", "bucket-qps=600/min": "10", "failures=1.25e-1": "0.125",
		"poll=5秒": "5s", "poll=5 * time.Minute": "5m", "resync=1 hr": "1h", "reconcile=0.35": "350ms", "reconcile=2.000": "2s",
		"objects=10.000": `objects is ambiguous: "10.000" can mean 10 or 10000. Write the one that you mean.`,
		"reconcile=350":  `reconcile is ambiguous: "350" can mean 350s or 350ms. Write the one that you mean.`,
		"burst=0":        "burst must be at least 1. In a rest.Config, a burst of 0 means 10.",
	} {
		name, typed, _ := strings.Cut(line, "=")
		s := load.Defaults()
		problem := load.FieldOf(name).Set(&s, typed)
		got := load.FieldOf(name).Get(&s)
		if problem != nil {
			got = problem.Say(english, name)
		}
		if got != want {
			t.Errorf("%s: got %s, want %s", line, got, want)
		}
	}
}

func TestEveryLabelIsAValue(t *testing.T) {
	for _, lang := range text.Langs() {
		say := text.For(lang).Text
		for _, field := range load.Fields {
			for _, choice := range field.Choices {
				var s load.Settings
				if label := loadsummary.Choice(say, &field, choice); field.Set(&s, label) != nil || field.Get(&s) != choice {
					t.Errorf("%s: %q is not read as %s", field.Name, label, choice)
				}
			}
		}
		for _, want := range load.Questions {
			if got, ok := load.QuestionOf(say("load.question." + want.Name)); !ok || got.Name != want.Name {
				t.Errorf("%s: the label of %s is not read", lang, want.Name)
			}
		}
	}
}
