package load_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/load"
)

func TestTypedValues(t *testing.T) {
	const refused = ""
	for name, cases := range map[string]map[string]string{
		"objects":   {"6,000": "6000", " 6 000 ": "6000", "６０００": "6000", "1e5": "100000", "200001": refused, "1.5": refused, "NaN": refused, "": refused},
		"workers":   {"200": "200", "0": refused, "-1": refused},
		"reconcile": {"1.6 s": "1.6s", "350 毫秒": "350ms", "0": "0s", "350": refused, "-1s": refused, "1,5s": refused},
		"poll":      {"10 minutes": "10m", "1m30s": "90s", "OFF": "off", "0": "off", "999999999h": refused},
		"qps":       {"-1": "off", "0.5": "0.5", "1,5": refused, "0,500": refused, "Inf": refused},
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
		"polling workers=100 duration=100h":  "duration is too large",
		"polling workers=100 change-at=100h": "change-at is too large",
		"polling duration=1m change-at=1m":   "change-at must be before the end of the run at 1m.",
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
