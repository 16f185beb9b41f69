package changes

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/link"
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
	const app, jobs = "App shop|>Deployment web|>>1 Port, 4 ReplicaSets, 4 Pods of web", "CronJob report|>4 Jobs, 4 Pods of report"
	if got, want := rowLines(w.Summary(0).Rows), "ConfigMap other|"+app+"|"+jobs+"|Secret env"; got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	if got, want := rowLines(w.Ranked()[:3]), "1 Port, 4 ReplicaSets, 4 Pods of web|4 Jobs, 4 Pods of report|ConfigMap other"; !sameSet(strings.Split(got, "|"), strings.Split(want, "|")) {
		t.Errorf("the busiest are\n%s\nwant\n%s", got, want)
	}

	secret := Ref{Kind: "Secret", Namespace: "shop", Name: "env"}
	f := Finding{Kind: KindLoop, Severity: evidence.Warning, Object: secret, ObjectID: w.Find(secret).ID,
		Cascade: []Link{{Object: secret}, {Object: Ref{Group: "apps", Kind: "Deployment", Namespace: "shop", Name: "web"}}, {Object: Ref{Kind: "Pod", Namespace: "shop", Name: "web-1"}}}}
	rows := w.rows(w.busiest(), []Finding{f})
	if got, want := rowLines(rows), "Secret env|"+app+"|ConfigMap other|"+jobs; got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	if rows[0].Finding != f.ID() || rows[0].EffectOf != "" || rows[3].EffectOf != f.ID() || rows[3].Finding != "" {
		t.Errorf("the cause is %+v, and an effect is %+v", rows[0], rows[3])
	}
}

func TestDependentsOfAnyKindJoinTheGroupOfTheirOwner(t *testing.T) {
	w := newWorld(t)
	cert := w.create("user", "Cert.example.com", "shop", nil)
	for i := range maxSiblings + 1 {
		name := fmt.Sprint("shop-", i)
		w.create("op", "Challenge.example.com", name, w.create("op", "Order.example.com", name, w.create("op", "Request.example.com", name, cert)))
	}
	if got, want := rowLines(w.Summary(0).Rows), "Cert shop|>4 Challenges, 4 Orders, 4 Requests of shop"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	order := w.Find(Ref{Group: "example.com", Kind: "Order", Namespace: "shop", Name: "shop-2"})
	rows := w.rows(w.busiest(), []Finding{{Kind: KindLoop, Severity: evidence.Warning, Object: order.Ref, ObjectID: order.ID}})
	if got, want := rowLines(rows), "Cert shop|>3 Challenges, 3 Orders, 4 Requests of shop|>>Order shop-2|>>>Challenge shop-2"; got != want {
		t.Errorf("with a finding: got %s, want %s", got, want)
	}
}

func TestTheLinksOfAChainShareATimeAxis(t *testing.T) {
	at := func(seconds int) time.Time { return time.Date(2026, 3, 1, 12, 0, seconds, 0, time.UTC) }
	root := Link{Change: "content", Count: 3, Times: []time.Time{at(10), at(20)}}
	effect := Link{Change: "updated", Relation: link.Selected, Times: []time.Time{{}, at(0), at(40)}}
	for kind, leads := range map[string]bool{KindRollout: true, KindFight: false, KindLoop: false} {
		var out evidence.Finding
		Words{Lang: "en"}.addChain(&out, Finding{Kind: kind, Cascade: []Link{root, effect}})
		c := out.Chain
		got := fmt.Sprintln(c.From, c.To, c.Total, c.Links[0].Times, c.Links[1].Times, c.Links[0].Minor, c.Links[1].Minor)
		if want := "12:00:00 12:00:40 3 changes in 40 s [0.25 0.5] [0 1] false true\n"; got != want || c.Leads != leads {
			t.Errorf("%s: got %s, want %s; leads: %v", kind, got, want, c.Leads)
		}
	}
}
