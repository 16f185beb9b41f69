package search

import (
	"slices"
	"testing"
)

func TestATopicIsNotAnAnswerIfTheQueryIsAboutSomethingElse(t *testing.T) {
	for query, wrong := range map[string]string{
		"what does HasSynced do in a SharedInformer":                                       "shared-informers",
		"did the object change while the controller was stopped for days":                  "screen-changes",
		"CRD not found after I delete it":                                                  "missing-crd",
		"failed to list from the index: an entry is nil, not an Object":                    "failed-to-watch",
		"my informer calls UpdateFunc over and over w/o any updates":                       "informer",
		"reconciled periodically although the predicate returns false":                     "periodic",
		"a key in the rate limited queue is never retried":                                 "rate-limiter",
		"can several goroutines use the same client":                                       "concurrency",
		"SharedInformer vs NewInformer":                                                    "informer",
		"List does not return the Pod that I have just created":                            "duplicate-child",
		"Failed to watch *v1.Pod: was expecting a Pod, got cache.DeletedFinalStateUnknown": "failed-to-watch",
		"should I patch the status or update it":                                           "status-not-saved",
		"the API server's watch cache loses events":                                        "watch-cache",
		"does the finalizer need a permission":                                             "finalizers",
	} {
		if r := Find(query); len(r.Topics) > 0 && r.Topics[0].ID == wrong {
			t.Errorf("%q is answered with the topic %s", query, wrong)
		}
	}
}

func TestAWeakMatchIsOnlyARelatedQuestion(t *testing.T) {
	r := Find("why does the garbage collector of my Java operator remove Ingresses slowly")
	if !r.Unsure || len(r.Topics) > 0 || !slices.ContainsFunc(r.Related, func(t *Topic) bool { return t.ID == "garbage-collection" }) {
		t.Errorf("got %+v, want no answer, and garbage-collection as a related question", r)
	}
}

func TestKeyWordsAreTokens(t *testing.T) {
	for _, key := range synonyms().keys {
		if courseIndex().rarity[key] < keyWeight {
			t.Errorf("%s occurs nowhere, or is not the first word of its synonyms", key)
		}
	}
}

func TestNormalize(t *testing.T) {
	for query, want := range map[string][]string{
		`E0827 21:14:48.945652 1 reflector.go:251] watch *v1.Secret at https://example.com/apis?timeout=32s`: {"watch"},
		"Isn't the cache stale?":      {"cach", "stal"},
		"Can't list":                  {"not", "list"},
		"why do I get stale from Get": {"stal", "read"},
	} {
		if got := tokens(normalize(query)); !slices.Equal(got, want) {
			t.Errorf("%q has the tokens %q, want %q", query, got, want)
		}
	}
}

// internal/testing/conformance/priority/answers_test.go checks these answers against controller-runtime.
func TestQuestionsAboutRequeuesAreAnswered(t *testing.T) {
	for query, want := range map[string]string{
		"Does RequeueAfter reset the failure count": "requeue-resets",
		"Why does an unchanged object reconcile":    "unchanged-reconcile",
		"How do I tell a retry from an event":       "retry-or-event",
		// These two differ only in the order of their words.
		"Why does reconcile run when nothing changed": "unchanged-reconcile",
		"My change does not reconcile":                "not-triggered",
	} {
		if r := Find(query); len(r.Topics) == 0 || r.Topics[0].ID != want {
			t.Errorf("%q finds %v, want the topic %s", query, answers(r), want)
		}
	}
}
