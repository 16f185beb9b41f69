//go:build trials

package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/testing/trials"
)

// The API server's audit log says who wrote each version of an object, independently of the hooks.
const auditPolicy = `
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
omitManagedFields: true
rules:
  - level: RequestResponse
    verbs: [create, update, patch, delete]
    resources:
      - {group: "", resources: [pods, pods/*]}
      - {group: apps, resources: [deployments, deployments/*, replicasets, replicasets/*]}
`

var (
	auditedKinds = []string{"Pod", "ReplicaSet", "Deployment"}
	// agentOf is the end of the User-Agent of each queue's client.
	agentOf = map[string]string{"deployment": "deployment-controller", "replicaset": "replicaset-controller", "garbage_collector_attempt_to_delete": "generic-garbage-collector"}
)

// request is an audit event.
type request struct {
	Verb, UserAgent               string
	RequestReceivedTimestamp      time.Time
	ObjectRef                     struct{ Subresource string }
	ResponseStatus                struct{ Code int }
	RequestObject, ResponseObject struct {
		Metadata metav1.ObjectMeta
		Details  metav1.StatusDetails
	}
}

type audit struct {
	// requests has the successful requests by "UID resourceVersion", and deletes by "UID".
	requests map[string][]*request
	owners   map[string]string // by name
}

func readAudit(t trials.Trial, name string) audit {
	f, err := os.Open(name)
	t.Must(err)
	defer f.Close()
	log := audit{map[string][]*request{}, map[string]string{}}
	for d := json.NewDecoder(f); d.More(); {
		r := &request{}
		t.Must(d.Decode(r))
		meta := r.ResponseObject.Metadata
		id := string(cmp.Or(meta.UID, r.ResponseObject.Details.UID))
		switch {
		case r.ResponseStatus.Code >= 300:
			continue
		case r.Verb == "delete":
		case meta.ResourceVersion == r.RequestObject.Metadata.ResourceVersion: // a no-op
			continue
		default:
			id += " " + meta.ResourceVersion
			log.owners[meta.Name] = owner(meta)
		}
		log.requests[id] = append(log.requests[id], r)
	}
	return log
}

// related reports whether a queue key names an object or its owner.
func (log audit) related(key, object string) bool {
	key, object = path.Base(key), path.Base(object)
	return key == object || key == log.owners[object]
}

// confirms reports whether the audit log agrees that a write, or the workload for 0, made a change.
func (log audit) confirms(a *analysis.Analysis, c analysis.Change, id analysis.WriteID) bool {
	version := a.Rec.Object(c.Value).UID
	if c.Type != analysis.Deleted && !a.Rec.Meta(c.Value).Deleting {
		version += fmt.Sprint(" ", c.RV)
	}
	// The workload makes each change with one request, so an ambiguous log counts as a mismatch.
	if len(log.requests[version]) != 1 {
		return false
	}
	r, w := log.requests[version][0], &a.Writes[id]
	if id == 0 {
		return r.UserAgent == workloadAgent
	}
	key := a.Reconciles[w.Reconcile].Key
	start, _ := time.Parse(time.RFC3339, a.Rec.Process.Start) // without it, nothing is confirmed
	queue, received := queueOf(a, key), r.RequestReceivedTimestamp.Sub(start)
	const clockError = time.Millisecond
	return r.Verb == strings.ToLower(w.Method()) && r.ObjectRef.Subresource == a.Rec.Text(w.Subresource) && w.Object == c.Object &&
		// Consecutive updates can be closer than clockError.
		(w.Verb != trace.VerbUpdate || w.SentRV == trace.Number(r.RequestObject.Metadata.ResourceVersion)) &&
		path.Base(r.UserAgent) == agentOf[queue] &&
		(w.Verb == trace.VerbDelete && strings.HasPrefix(queue, "garbage") || log.related(a.KeyName(key), a.Rec.Text(c.Object))) &&
		a.Reconciles[w.Reconcile].Start < w.Sent && w.Sent < a.Reconciles[w.Reconcile].End &&
		time.Duration(a.At(w.Sent))-clockError <= received && received <= time.Duration(a.At(w.Answered))+clockError
}

// checkLinks compares each link from a change to its writer with the audit log, and each link from a
// reconcile to a change with the owner references in that log.
func checkLinks(t trials.Trial, a *analysis.Analysis, log audit) {
	counts := map[string]int{}
	tally := func(link string, confidence analysis.Confidence, ok bool, c analysis.Change) {
		label := fmt.Sprintf("%s, %v, confirmed=%t", link, confidence, ok)
		if counts[label]++; !ok && confidence == analysis.Exact && counts[label] <= 5 {
			t.Errorf("wrong exact link (%s): %s %v at rv %d", link, a.Rec.Text(c.Object), c.Type, c.RV)
		}
	}
	for i, c := range a.Changes {
		if !slices.Contains(auditedKinds, a.ObjectKind(c.Informer)) {
			continue
		}
		w, confidence := a.Writer(analysis.ChangeID(i))
		tally("change to write", confidence, log.confirms(a, c, w), c)
		// The check must reject the most plausible mistake: the writer of the previous version.
		if wrong, _ := a.Writer(c.Previous); wrong != w {
			tally("control: previous writer rejected", analysis.Exact, !log.confirms(a, c, wrong), c)
		}
	}
	for i, cause := range a.Causes {
		queue := queueOf(a, cause.Key)
		if cause.Kind == analysis.ByEvent && cause.Reconcile != 0 && (queue == "deployment" || queue == "replicaset") {
			c, r := a.Changes[a.Link(analysis.CauseID(i)).Change], a.Reconciles[cause.Reconcile]
			tally("reconcile to change", cause.Confidence, c.Seq < r.Start && log.related(a.KeyName(r.Key), a.Rec.Text(c.Object)), c)
		}
	}
	if t.Log(counts); counts["change to write, exact, confirmed=true"] == 0 || counts["reconcile to change, exact, confirmed=true"] == 0 {
		t.Error("no exact links were checked")
	}
}
