package changes

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestWhatPrecedesAFinding(t *testing.T) {
	type plan struct {
		lag              time.Duration
		n, skipped       int
		writer, path, ns string
		value            func(int) any
		link             []any
		creator          string
	}
	// In each round of 20 seconds, a Policy changes, and then the Pod of the Widget is replaced.
	story := func(change func(*plan)) func(*world, *thing) {
		return func(w *world, widget *thing) {
			p := plan{lag: second, n: 8, writer: "tuner", path: "spec.level", ns: "shop", value: letters, creator: kcm, link: []any{"spec.targetRef.name", "a"}}
			change(&p)
			owner, policy := w.create("kubectl", "Set.example.com", "set", widget), w.existing("kubectl", "Policy.example.com", "p", nil)
			widget.SetManagedFields(nil)
			widget.send(TypeModified)
			policy.SetNamespace(p.ns)
			policy.set("kubectl", p.link...)
			pod := w.create(p.creator, "Pod", "set-0", owner)
			w.every(20*second-p.lag, p.n, func(i int) {
				if i >= p.skipped {
					policy.set(p.writer, p.path, p.value(i))
				}
				w.wait(p.lag)
				pod.send(TypeDeleted)
				pod = w.create(p.creator, "Pod", "set-0", owner)
			})
		}
	}
	const (
		pods     = "warning name: kube-controller-manager keeps recreating Pod shop/set-0."
		caused   = pods + " The probable cause is Policy shop/p, which tuner writes just before: spec.level changes."
		policy   = "note steady: tuner keeps changing spec.level of Policy shop/p."
		separate = pods + "\n" + policy
	)
	label, gauge := []any{"metadata.labels.for", "a"}, func(p *plan) { p.path, p.value = "status.cpu", func(i int) any { return i } }
	checkHeadlines(t, []ruleCase{
		{"a reference", caused, story(func(*plan) {})},
		{"a reference, and a client that polls", caused, story(func(p *plan) { p.lag = 15 * second })},
		{"almost a round earlier", separate + " (after Pod shop/set-0, 7 of 8)", story(func(p *plan) { p.lag = 16 * second })},
		{"a label", pods + " (after Policy shop/p, 8 of 8)\n" + policy, story(func(p *plan) { p.link = label })},
		{"a label, and a long delay", separate, story(func(p *plan) { p.link, p.lag = label, 10*second })},
		{"three times in four", caused, story(func(p *plan) { p.skipped = 2 })},
		{"less often", separate, story(func(p *plan) { p.skipped = 3 })},
		{"no link", pods + " (after Policy shop/p, 8 of 8)\n" + policy, story(func(p *plan) { p.link = nil })},
		{"no link, in another namespace", pods + "\nnote steady: tuner keeps changing spec.level of Policy other/p.", story(func(p *plan) { p.link, p.ns = nil, "other" })},
		{"a recommendation", pods + " The probable cause is Policy shop/p, which tuner writes just before: status.cpu changes.", story(gauge)},
		{"a gauge with a label", pods, story(func(p *plan) { gauge(p); p.link = label })},
		{"one program writes both", "warning name: tuner keeps recreating Pod shop/set-0. (after Policy shop/p, 8 of 8)\n" + policy, story(func(p *plan) { p.creator = "tuner" })},
		{"too few rounds for a warning", policy, story(func(p *plan) { p.n = 3 })},
		{"too few rounds, and no link", policy + "\nnote steady: kube-controller-manager keeps recreating Pod shop/set-0. (after Policy shop/p, 3 of 3)", story(func(p *plan) { p.n, p.link = 3, nil })},
	})
}

func TestAFightLeadsToNewObjects(t *testing.T) {
	w := newWorld(t)
	account := w.create("op", "ServiceAccount", "app", nil)
	account.set("injector", "pull", []any{fields{"name": "app-pull-bcdfg"}})
	w.every(20*second, 5, func(i int) {
		account.set("op", "pull", nil)
		w.wait(100 * ms)
		w.create("injector", "Secret", fmt.Sprint("app-pull-bcdf", i), nil)
		account.set("injector", "pull", []any{fields{"name": fmt.Sprint("app-pull-bcdf", i)}})
	})
	const want = `injector and 1 more|ServiceAccount app|pull[name=app-pull-*] goes back and forth||
injector|5 Secrets|created, and not removed|named in its pull|10 of 10 times, within 1 s
symptoms: note pile-up Secret`
	if got := w.links(); got != want || len(w.Findings()) != 1 {
		t.Errorf("got:\n%s\nof:\n%s", got, w.headlines())
	}
}

func TestDependentsOfADeletedOwner(t *testing.T) {
	story := func(deletedAt int, creator string) func(*world, *thing) {
		return func(w *world, widget *thing) {
			w.every(2*second, 10, func(i int) {
				if i == deletedAt {
					widget.SetDeletionTimestamp(&metav1.Time{Time: w.now})
					widget.set("kubectl", "metadata.finalizers", []any{"foregroundDeletion"})
				}
				w.create(creator, "Service", "web", widget).send(TypeDeleted)
				w.wait(ms)
				w.create(creator, "ConfigMap", "web", widget).send(TypeDeleted)
			})
		}
	}
	separate := func(writer, guess string) string {
		return fmt.Sprintf("warning name: %s keeps recreating ConfigMap shop/web.%s\nwarning name: %[1]s keeps recreating Service shop/web.%[2]s", writer, guess)
	}
	checkHeadlines(t, []ruleCase{
		{"from the start", "warning deleting: Widget shop/a is being deleted, but op keeps recreating its dependents.", story(0, "op")},
		{"only at the end", separate("op", ""), story(8, "op")},
		{"by Kubernetes", separate(kcm, " The deletions name no client. One guess is user, which manages the owner."), story(0, kcm)},
	})
}

func TestAnObjectThatOthersShare(t *testing.T) {
	story := func(pause time.Duration, n int, field, second string) func(*world, *thing) {
		return func(w *world, _ *thing) {
			secret := w.create("issuer", "Secret", "tls", nil)
			secret.set("issuer", "data.key", "first")
			users := []*thing{w.create("kubectl", "Gadget.example.com", "x", nil), w.create("kubectl", "Gadget.example.com", "y", nil)}
			users[0].set("kubectl", field, "tls")
			users[1].set("kubectl", field, second)
			w.every(pause, n, func(i int) {
				secret.set("issuer", "data.key", letters(i))
				w.wait(ms)
				for j, user := range users {
					user.set("issuer/status", "status.state", []string{"Good", "Bad"}[(i+j)%2])
				}
			})
		}
	}
	const (
		secret = "content: issuer keeps changing the content of Secret shop/tls."
		shared = " Gadget shop/x and Gadget shop/y share the Secret: each names it in spec.secretName."
		flaps  = "warning flap: issuer keeps changing status.state of 2 Gadget objects, such as shop/x back and forth."
		caused = flaps + " The probable cause is Secret shop/tls, which issuer writes just before: its content changes (values are never read)."
		apart  = flaps + " (after Secret shop/tls, 7 of 7)\nnote " + secret
	)
	only := func(text, name string) string {
		return strings.Replace(text, "2 Gadget objects, such as shop/x", "Gadget shop/"+name, 1)
	}
	checkHeadlines(t, []ruleCase{
		{"with warnings", caused + shared, story(10*second, 8, "spec.secretName", "tls")},
		{"slowly", "note " + secret + shared, story(30*second, 4, "spec.secretName", "tls")},
		{"two Secrets", only(caused, "x") + "\n" + only(flaps, "y"), story(10*second, 8, "spec.secretName", "other")},
		{"workloads that read it", apart, story(10*second, 8, "spec.template.secretName", "tls")},
		{"a label", apart, story(10*second, 8, "spec.selector.app", "tls")},
	})
}

func TestCountsSayWhenTheyCoverOnlyTheLatestChanges(t *testing.T) {
	for n, want := range map[int]string{
		20:  "20 of its 21 changes, in 19 s|owned by a · 20 of 20 times, within 1 s",
		130: "the last 67 changes, in 1 min 6 s|owned by a · 67 of the last 67 times, within 1 s",
	} {
		w := newWorld(t)
		widget := w.create("user", "Widget.example.com", "a", nil)
		w.every(second, n, func(i int) {
			widget.set([]string{"a", "b"}[i%2], "spec.size", i%2+2)
			w.create(kcm, "Pod", fmt.Sprint("a-", i), widget)
		})
		chain := Words{Lang: "en"}.Explain(w.Findings()[0], time.Time{}).Chain
		if got := chain.Total + "|" + chain.Links[1].Relation; got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestTwoSeriesDoNotEachComeAfterTheOther(t *testing.T) {
	w := newWorld(t)
	w.every(10*second, 8, func(i int) {
		kinds := []string{"ConfigMap", "Service"}
		if i == 4 { // each resource has its own watch
			slices.Reverse(kinds)
		}
		w.every(20*ms, 2, func(j int) { w.create("op", kinds[j], "web", nil).send(TypeDeleted) })
	})
	w.says("just after op writes ConfigMap", "!just after op writes Service")
}

func TestASharedSecretAndItsRolloutsAreOneProblem(t *testing.T) {
	w := newWorld(t)
	secret, web := w.create("issuer", "Secret", "tls", nil), w.create("helm", "Deployment.apps", "web", nil)
	secret.set("issuer", "data", fields{"tls.crt": "first"})
	web.set("helm", "spec.template.spec", fields{"containers": []any{fields{"name": "app"}}, "volumes": []any{fields{"secret": fields{"secretName": "tls"}}}})
	users := []*thing{w.create("helm", "Gadget.example.com", "x", nil), w.create("helm", "Gadget.example.com", "y", nil)}
	for _, user := range users {
		user.set("helm", "spec.secretName", "tls")
	}
	w.every(10*second, 10, func(i int) {
		secret.set("issuer", "data", fields{"tls.crt": letters(i)})
		w.wait(ms)
		web.set("reloader", "spec.template.metadata.annotations.at", w.now)
		for j, user := range users {
			user.set("issuer/status", "status.state", []string{"Good", "Bad"}[(i+j)%2])
		}
	})
	w.says("1. warning issuer keeps rewriting Secret shop/tls", "share the Secret: each names it in spec.secretName", "give each its own Secret", "!2. ")
	w.Restrict(w.Genuine("")) // as in a cut
	w.says("share the Secret", "!2. ")
}

func TestACutOfRolloutsAllowsNoLoopInTheirWorkload(t *testing.T) {
	w := newWorld(t)
	web := w.create("op", "StatefulSet.apps", "web", nil)
	env := []any{fields{"name": "A"}, fields{"name": "B"}}
	w.every(15*second, 9, func(int) {
		slices.Reverse(env)
		web.set("op", "spec.template.spec.containers", []any{fields{"name": "app", "env": env}})
	})
	if list := w.Genuine(""); len(list) != 1 || list[0].Kind != KindRollout {
		t.Errorf("the cut lists %+v", list)
	}
}
