package changes

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
)

func rowLines(rows []Row) string {
	var lines []string
	for _, r := range rows {
		name := r.Object.Kind + " " + r.Object.Name
		if r.Group > 0 {
			name = Words{Lang: "en"}.Group(r) + " of " + r.Owner.Name
		}
		lines = append(lines, strings.Repeat(">", r.Depth)+name)
	}
	return strings.Join(lines, "|")
}

func TestRowsFoldDependentsAndPutCausesFirst(t *testing.T) {
	w := newWorld(t)
	w.create("user", "ConfigMap", "other", nil)
	web := w.create("user", "Deployment.apps", "web", w.create("user", "App.example.com", "shop", nil))
	cron := w.create("user", "CronJob.batch", "report", nil)
	var pod *thing
	for i := range maxSiblings + 1 {
		pod = w.create("kcm", "Pod", fmt.Sprint("web-", i), w.create("kcm", "ReplicaSet.apps", fmt.Sprint("web-", i), web))
		w.create("kcm", "Pod", fmt.Sprint("report-", i), w.create("kcm", "Job.batch", fmt.Sprint("report-", i), cron))
	}
	w.create("cni", "Port.example.com", "p", pod)
	w.create("sync", "Secret", "env", nil)
	const app, jobs = "App shop|>Deployment web|>>4 ReplicaSets, 4 Pods of web|>>>Port p", "CronJob report|>4 Jobs, 4 Pods of report"
	if got, want := rowLines(w.Summary(0).Rows), "ConfigMap other|"+app+"|"+jobs+"|Secret env"; got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	if got, want := rowLines(w.Ranked()[:3]), "4 ReplicaSets, 4 Pods of web|4 Jobs, 4 Pods of report|ConfigMap other"; !sameSet(strings.Split(got, "|"), strings.Split(want, "|")) {
		t.Errorf("the busiest are\n%s\nwant\n%s", got, want)
	}

	secret := Ref{"", "Secret", "shop", "env"}
	f := Finding{Kind: KindLoop, Severity: evidence.Warning, Object: secret, ObjectID: w.objects[secret].id,
		Cascade: []Link{{Object: secret}, {Object: Ref{"apps", "Deployment", "shop", "web"}}, {Object: Ref{"", "Pod", "shop", "web-1"}}}}
	rows := w.rows(w.busiest(), []Finding{f})
	if got, want := rowLines(rows), "Secret env|"+app+"|ConfigMap other|"+jobs; got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	if rows[0].Finding != f.ID() || rows[0].EffectOf != "" || rows[3].EffectOf != f.ID() || rows[3].Finding != "" {
		t.Errorf("the cause is %+v, and an effect is %+v", rows[0], rows[3])
	}
}

func TestTheTimeAxisOfAChainLeavesOutDroppedTimes(t *testing.T) {
	at := func(seconds int) time.Time { return time.Date(2026, 3, 1, 12, 0, seconds, 0, time.UTC) }
	root, effect := Link{Change: "content", Times: []time.Time{at(0), at(100), at(150)}}, Link{Change: "updated"}
	for i := range maxTimes - 1 {
		effect.Times = append(effect.Times, at(100+min(i, 100)))
	}
	for _, want := range []string{"12:00:00 12:03:20 [0 0.5 0.75]", "12:01:40 12:03:20 [0 0.5]"} {
		var out evidence.Finding
		Words{Lang: "en"}.addChain(&out, Finding{Cascade: []Link{root, effect}})
		if got := fmt.Sprint(out.Chain.From, " ", out.Chain.To, " ", out.Chain.Links[0].Times); got != want {
			t.Errorf("with %d times: got %s, want %s", len(effect.Times), got, want)
		}
		effect.Times = append(effect.Times, at(200))
	}
}
