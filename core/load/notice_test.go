package load_test

import (
	"reflect"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/load"
)

// noticesOf runs a load, whose spec has the values that the user typed.
func noticesOf(t *testing.T, spec string) ([]load.Notice, *load.Result) {
	t.Helper()
	typed := load.Typed{}
	for _, pair := range strings.Fields(spec)[1:] {
		name, value, _ := strings.Cut(pair, "=")
		typed[name] = value
	}
	s := asked(t, spec)
	r := load.Simulate(s)
	return load.Notices(&s, typed, r), r
}

func TestNotices(t *testing.T) {
	for pairs, want := range map[string]string{
		"":                                      "",
		"qps=-1 resync=off calls=0":             "",
		"poll=1s calls=1 qps=1":                 "",
		"qps=5 burst=10":                        `"qps", "burst" have no effect, because a reconcile makes no API calls`,
		"calls=2":                               `"calls" has no effect, because the client has no QPS limit`,
		"calls=1 qps=1000":                      `does not reach the limit set by "calls", "qps": no call had to wait`,
		"qps=0":                                 "0 means 5",
		"calls=1 qps=1.000":                     `"qps" is read as 1. If "1.000" means 1000`,
		"start=restart":                         "controller-runtime's default is the priority queue",
		"start=create":                          "client-go's queue has no priorities",
		"queue=priority":                        "already has the normal priority",
		"workers=50":                            "no effect above 31",
		"slow-reconcile=5s":                     "no key is slow",
		"slow-every=2 slow-reconcile=350ms":     "as long as the others",
		"slow-every=1 change=edit":              "every key is slow",
		"poll-priority=low":                     "polling is off",
		"poll=1h change-at=0":                   "no poll became due",
		"max-delay=1m":                          "no reconcile fails",
		"outage=1m queue=priority bucket-qps=5": "has no token bucket",
		"outage=1s bucket-qps=5":                "never ran out",
		"outage=1s max-delay=1h":                "often enough",
		"outage=1s base-delay=1h":               "exceeds the longest backoff",
		"outage=1ms":                            "no reconcile ended during the outage",
		"failures=0.001":                        "no reconcile failed at random",
		"changes=0 change=edit":                 "has no changes",
		"change-every=1m":                       "only one change",
		"resync=1h duration=1m":                 "shorter than one period",
		"resync=10h poll=1s workers=30 objects=90": `set "change-at" to 10h`,
		"resync=99h poll=100ms reconcile=1ms":      "set a shorter period",
	} {
		notices, _ := noticesOf(t, "polling objects=30 poll=off "+pairs)
		got := ""
		for _, notice := range notices {
			got += notice.Say(english)
		}
		if !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("%s: got %q, want %q", pairs, got, want)
		}
	}
}

func TestASettingWithoutEffectCanBeLeftOut(t *testing.T) {
	defaults := load.Defaults()
	checked := 0
	for seed := range *seeds {
		spec := crowdedSpec(seed)
		notices, with := noticesOf(t, spec)
		for _, notice := range notices {
			if !notice.IsUnused {
				continue
			}
			s := with.Settings
			for _, name := range notice.Fields {
				field := load.FieldOf(name)
				field.Set(&s, field.Get(&defaults))
			}
			checked++
			if without := load.Simulate(s); without.Finish != with.Finish || !reflect.DeepEqual(without.Series, with.Series) {
				t.Errorf("seed %d, %s: %v has an effect", seed, spec, notice.Fields)
			}
		}
	}
	if checked < 20 {
		t.Errorf("only %d notices were checked", checked)
	}
}
