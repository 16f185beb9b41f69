package search

import (
	"slices"
	"testing"
)

func TestSearchLeadsToALoad(t *testing.T) {
	for question, queries := range map[string][]string{
		"restart": {
			"slow after restart", "operator is very slow after a restart", "UsePriorityQueue",
			"重启后很慢", "重启后变慢", "控制器重启之后处理很慢",
		},
		"polling": {
			"queue depth keeps growing", "workqueue_depth keeps increasing", "queue never drains",
			"MaxConcurrentReconciles", "how many workers do I need",
			"队列深度一直增长", "队列深度不断增长", "队列积压", "队列越来越长", "需要多少个 worker", "并发数", "处理不过来",
		},
		"client-limit": {"client-side throttling", "more workers do not help", "客户端限流"},
	} {
		leadsThere := func(t TopicMatch) bool { return t.Load != nil && t.Load.Settings.Question == question }
		for _, query := range queries {
			if !slices.ContainsFunc(Find(query).Topics, leadsThere) {
				t.Errorf("%q does not lead to the question %s", query, question)
			}
		}
	}
}

func TestSearchFindsTheLoadScreen(t *testing.T) {
	for _, query := range []string{"under load", "will my controller keep up?", "capacity planning", "压测"} {
		if !slices.ContainsFunc(Find(query).Topics, func(t TopicMatch) bool { return t.Screen == "load" }) {
			t.Errorf("%q does not find the screen", query)
		}
	}
}

func TestEnterOpensTheLoadOfASymptom(t *testing.T) {
	for query, want := range map[string]string{"slow after restart": "load", "queue depth keeps growing": "load", "client-side throttling": "lesson"} {
		if got := bestHash(Find(query)).Page; got != want {
			t.Errorf("%q opens the page %s, want %s", query, got, want)
		}
	}
}
