package search

import (
	"slices"
	"testing"
)

// Each query contains a phrase of a topic that does not answer it.
func TestAnOutmatchedAnswerFollowsTheLessons(t *testing.T) {
	for query, want := range map[string]string{
		"is there a way to get the event type (create, update, delete) in Reconcile": "start@name",
		"how to access the old object in Reconcile after an update":                  "old-object@leaked",
		"how are failed reconciles retried":                                          "reconcile-result@ignored",
	} {
		if r := Find(query); len(r.Topics) > 0 || !r.LessonsLead || answers(r)[0] != want {
			t.Errorf("%q finds the topics %v and the steps %v, want %s first", query, r.Topics, answers(r), want)
		}
	}
}

// Each query also matches another lesson, but only by chance, by common words, or less than the answer's own lesson.
func TestAWeakRivalLeavesTheAnswerFirst(t *testing.T) {
	for query, want := range map[string]string{
		"对象已被修改 请重试":                                                   "conflict",
		"how to run cleanup code before my custom resource is deleted": "finalizers",
		"can two workers reconcile the same object at the same time":   "concurrency",
	} {
		if r := Find(query); len(r.Topics) == 0 || r.Topics[0].ID != want || r.LessonsLead {
			t.Errorf("%q finds the topics %v, want %s first", query, r.Topics, want)
		}
	}
}

func TestNoShortAnswerLeadsIfALessonIsTheBestMatch(t *testing.T) {
	checked := 0
	for _, file := range []string{"queries.txt", "paraphrases.txt"} {
		eachQuery(t, file, func(query string, _ []string) {
			matches, _ := courseIndex().rank(query)
			r := Find(query)
			if len(matches) == 0 || matches[0].lesson == nil || r.Unsure || len(quoted(query)) > 0 || len(r.Related) == 0 {
				return
			}
			checked++
			if !r.LessonsLead {
				t.Errorf("%q puts the answer %s above its best match, %s", query, r.Related[0].ID, matches[0].lesson.ID)
			}
		})
	}
	if checked == 0 {
		t.Error("no query has a lesson as its best match, and a related answer")
	}
}

func TestDeletingDuringAReconcileIsAnswered(t *testing.T) {
	for _, query := range []string{
		"does deleting an object stop its running reconcile",
		"is the reconcile cancelled when the CR is deleted",
		"删除对象会中断正在运行的 Reconcile 吗",
	} {
		r := Find(query)
		if len(r.Topics) == 0 || r.Topics[0].ID != "deleted-mid-reconcile" {
			t.Errorf("%q finds the topics %v and the steps %v", query, r.Topics, answers(r))
			continue
		}
		// The object is gone, while its worker still has the key, which is dirty again.
		asserted := assertions(r.Steps[0].Lesson.Items[r.Steps[0].N])
		for _, want := range []string{"S={}", "p={p1}", "d={p1}"} {
			if !slices.Contains(asserted, want) {
				t.Errorf("%q leads to %s, which asserts %q, want %s", query, stepID(r.Steps[0]), asserted, want)
			}
		}
	}
}
