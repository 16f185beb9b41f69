package scenarios

import (
	"strings"
	"testing"
)

func TestSaveKeepsChannelsTheFactoryAndTheFastSlowLimiter(t *testing.T) {
	l, err := Parse("a.iq", "id: a\nchannels: on\nlimiter: fast=1s slow=9s attempts=1\n\nInformerFor Pod job\n\nstart-factory\n\nAddRateLimited a x2\n")
	if err != nil {
		t.Fatal(err)
	}
	run, err := l.Run(l.Engines[0])
	if err != nil {
		t.Fatal(err)
	}
	saved, err := Save("a", "A", run.World)
	if want := "chan=[a@1s a@9s]  factory={Pod:[job]}  started={Pod}"; err != nil || !strings.Contains(saved, want) {
		t.Errorf("%v; want %s in:\n%s", err, want, saved)
	}
}

func TestChannelsAndTheFactoryInOtherSettings(t *testing.T) {
	for name, text := range map[string]string{
		"off by default": "\nAddAfter a 20s\n\nrun until t=15s\n----\nchan=[]  heap=[a@20s]  woke=none",
		"priority queue": "channels: on\nqueue: priority\n\nAddAfter a 5s\n----\nchan=[]  heap=[a@5s]",
		"restart":        "channels: on\n\nInformerFor Pod job\n\nAddAfter a 5s\n\nrestart\n\nstart-factory\n\nAddAfter b 1s\n----\nchan=[b@1s]  factory={}",
		"old names":      "workers: wake InformerFor start-factory\n\nAdd k{1..3}\n\nwake Get => k1\n\nInformerFor Get => k2\n\nstart-factory Get => k3",
	} {
		l, err := Parse("a.iq", "id: a\n"+text+"\n")
		if err != nil {
			t.Errorf("%s: %v", name, err)
		} else if failures := l.Check(); failures != nil {
			t.Errorf("%s: %v", name, failures)
		}
	}
}

func TestBadChannelsFactoriesAndLimitersAreExplained(t *testing.T) {
	for text, want := range map[string]string{
		"channels: yes":                               `channels: unknown "yes"`,
		"limiter: fast=1s":                            "expected fast, a longer slow, and attempts",
		"limiter: fast=2s slow=1s attempts=1":         "a longer slow",
		"limiter: fast=1s slow=2s attempts=0":         "expected positive values",
		"limiter: base=1s fast=1s slow=2s attempts=1": "remove base",
		"\nInformerFor Pod":                           "a type and the caller's name",
		"\nInformerFor Pods job":                      "such as Pod",
	} {
		l, err := Parse("a.iq", "id: a\n"+text+"\n\nAdd a\n")
		if err == nil {
			_, err = l.Run(l.Engines[0])
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}
