package changes

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// says checks that the words of the findings and their symptoms have each part. A part that starts with "!" must be absent.
func (w *world) says(parts ...string) {
	w.tb.Helper()
	var all string
	for i, f := range w.Findings() {
		said := Words{Lang: "en"}.Explain(f, time.Time{})
		all += fmt.Sprintf("%d. %s %s %s [%s] %s\n", i+1, f.Severity, said.Headline, said.Detail, said.Brief, said.Advice)
		for _, s := range said.Symptoms {
			all += fmt.Sprintf("Symptom: %s\n", s.Headline)
		}
	}
	for _, part := range parts {
		if text, absent := strings.CutPrefix(part, "!"); strings.Contains(all, text) == absent {
			w.tb.Errorf("want %q in:\n%s", part, all)
		}
	}
	w.headlines() // it checks both languages
}

func TestEndlessRollout(t *testing.T) {
	type story struct {
		rounds, surge      int
		kind, writer, with string
	}
	const replaced = "op keeps replacing the Machine objects of Pool shop/p."
	for name, c := range map[string]struct {
		story
		want []string
	}{
		"endless":                  {story{5, 1, "Machine", "op", ""}, []string{"1. warning " + replaced, "Symptom: status keeps", "!2. ", "!one rollout"}},
		"one new one is gone":      {story{4, 1, "Machine", "op", ""}, []string{"1. note " + replaced, "one rollout", "!2. "}},
		"the whole set once":       {story{3, 1, "Machine", "op", ""}, []string{"1. note " + replaced}},
		"a history":                {story{5, 0, "Machine", "op", ""}, []string{"1. note " + replaced}},
		"by hand":                  {story{5, 1, "Machine", "kubectl", ""}, []string{"!warning"}},
		"workers that come and go": {story{5, -1, "Runner", "op", ""}, []string{"!warning"}},
		"tasks":                    {story{5, 1, "TaskRun", "op", ""}, []string{"!warning", "the name of the kind suggests"}},
		"a schedule":               {story{5, 1, "Machine", "op", "spec.schedule"}, []string{"!warning", "!replacing"}},
		"after a change of spec":   {story{5, 1, "Machine", "op", "spec.version"}, []string{"!warning", "!replacing"}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			pool := w.existing("user", "Pool.example.com", "p", nil)
			pool.update("user", false, func(u *unstructured.Unstructured) { u.Object["spec"] = fields{"replicas": int64(3)} })
			var all []*thing
			w.every(0, 3, func(i int) { all = append(all, w.existing("op", c.kind+".example.com", fmt.Sprint("p-9", i), pool)) })
			w.every(15*second, c.rounds, func(i int) {
				all = append(all, w.create(c.writer, c.kind+".example.com", fmt.Sprint("p-", i), pool))
				w.wait(3 * second) // the owner's first event comes after the first creation
				pool.set("status/status", "status.replicas", 3+c.surge)
				if i == 1 && c.with != "" {
					pool.set("user", c.with, "new")
				}
				w.wait(50 * second)
				all[i].send(TypeDeleted)
				pool.set("status/status", "status.replicas", 3)
			})
			w.says(c.want...)
		})
	}
}

func TestDependentsOfARewrittenOwner(t *testing.T) {
	story := func(n int, specWriter string) *world {
		w := newWorld(t)
		owner := w.create("user", "Widget.example.com", "a", nil)
		w.every(30*second, n, func(i int) {
			service := w.create("op", "Service", fmt.Sprint("a-bcdf", i), owner)
			owner.set(specWriter, "spec.n", i)
			w.create(kcm, "Endpoints", service.GetName(), nil)
		})
		return w
	}
	story(4, "op").says("1. note op keeps changing spec.n", "its dependents are created again and again: 4 Services, 4 Endpoints.", "Symptom: op keeps creating Service objects", "!2. ")
	story(8, "op").says("1. warning op keeps creating Service objects for Widget shop/a.", "op also changes the owner's spec", "!creating Endpoints")
	story(8, "ci").says("!warning", "!keeps creating")
}

func TestFindingsInTheSameRounds(t *testing.T) {
	story := func(owned bool, statusEvery, seconds int) *world {
		w := newWorld(t)
		volume, set := w.create("user", "Disk.example.com", "v", nil), w.create("helm", "StatefulSet.apps", "db", nil)
		owner := w.create("user", "Widget.example.com", "m", nil)
		if owned {
			owner = volume
		}
		a, b, db := w.create("op", "Pod", "left", owner), w.create("op", "Pod", "right", owner), w.create(kcm, "Pod", "db-0", set)
		w.every(second, seconds, func(i int) {
			switch i % 20 {
			case 1:
				a.send(TypeDeleted)
				b.send(TypeDeleted)
				a, b = w.create("op", "Pod", "left", owner), w.create("op", "Pod", "right", owner)
			case 8:
				db.send(TypeDeleted)
				db = w.create(kcm, "Pod", "db-0", set)
			}
			if phase := i % statusEvery; phase == 1 || phase == 3 {
				volume.set("op/status", "status.health", []string{1: "bad", 3: "good"}[phase])
			}
		})
		return w
	}
	const pods, after = "warning op keeps recreating 2 Pod objects", "It comes just after op writes Pod shop/left"
	story(false, 20, 160).says("1. "+pods, "The owner of left is Widget shop/m.", "once every 20 s for each object", "2. warning kube-controller-manager", after, "3. warning op keeps changing status.health", "!helm")
	story(true, 20, 160).says("1. "+pods, "Symptom: op keeps changing status.health", "!3. ")
	story(false, 20, 70).says("1. warning op keeps changing status.health", "s. "+after, "2. note op keeps recreating")
	story(false, 13, 160).says("1. "+pods, "3. warning op keeps changing status.health")
}

func TestTheStartOfARoundLeads(t *testing.T) {
	for _, first := range []string{"ConfigMap", "Service"} {
		w := newWorld(t)
		w.every(15*second, 7, func(int) {
			for _, kind := range []string{first, map[string]string{"ConfigMap": "Service", "Service": "ConfigMap"}[first]} {
				w.create(strings.ToLower(kind), kind, "of"+strings.ToLower(kind), nil).send(TypeDeleted)
				w.wait(4 * second)
			}
		})
		w.says("1. warning "+strings.ToLower(first), "It comes just after "+strings.ToLower(first))
	}
}

func TestACustomResourceThatDrivesRollouts(t *testing.T) {
	story := func(name, writer string) *world {
		w := newWorld(t)
		a, release := newApp(w, "web", nil), w.create("user", "Release.example.com", name, nil)
		w.every(10*second, 12, func(i int) {
			w.create("op", "Secret", fmt.Sprint("record-bcdf", i), nil).set("op", "metadata.labels.name", "web")
			a.annotate("op", "mode", []string{"old", "new"}[i%2])
			release.set(writer+"/status", "status.state", []string{"RolledBack", "Upgrading"}[i%2])
		})
		return w
	}
	const driver = "In the same rounds, op changes status.state of Release shop/"
	story("web", "op").says(driver+"web", "op sets both values", "2. warning op keeps creating Secret", "!just after", "!probable cause")
	story("other", "op").says(driver + "other")
	story("web", "monitor").says("!In the same rounds")
}

func TestNoGuessWhoDeletesTheDependentsOfADeletedOwner(t *testing.T) {
	w := newWorld(t)
	w.every(10*second, 7, func(int) {
		service := w.create("op", "Service", "web", nil)
		endpoints := w.create(kcm, "Endpoints", "web", nil)
		w.wait(5 * second)
		service.send(TypeDeleted)
		endpoints.send(TypeDeleted)
	})
	w.create("op", "Service", "web", nil)
	w.says("Symptom: kube-controller-manager (Endpoints controller)", "!One guess")
}

func TestAdviceFollowsTheData(t *testing.T) {
	for pause, want := range map[time.Duration]string{12 * second: "taken before it expires", 13 * second: "It may have crashed"} {
		w := newWorld(t)
		lease := w.create("op", "Lease.coordination.k8s.io", "lock", nil)
		w.every(pause, 7, func(i int) {
			lease.set("op", "spec.holderIdentity", fmt.Sprint("pod", i%2), "spec.renewTime", w.now, "spec.leaseDurationSeconds", 15)
		})
		w.says(want)
	}
	for field, want := range map[string]string{"status.completionTime": "runs it again", "status.startTime": "who deletes it"} {
		w := newWorld(t)
		w.every(10*second, 7, func(int) {
			job := w.create("op", "Job.batch", "scan", nil)
			job.set(kcm+"/status", field, w.now)
			job.send(TypeDeleted)
		})
		w.says(want)
	}
}

func TestChineseWordsHaveNoSpaces(t *testing.T) {
	f := Finding{Kind: KindLoop, Variant: "content", Object: Ref{Kind: "Secret", Name: "s"}, Paths: []string{history.HiddenPath}, Writers: []string{""}}
	if got := (Words{Lang: "zh"}).Explain(f, time.Time{}).Headline; got != "某个客户端不断修改 Secret s 的内容。" {
		t.Errorf("got %q", got)
	}
}
