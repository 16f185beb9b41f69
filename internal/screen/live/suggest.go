package live

import (
	"cmp"
	"encoding/json"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/screen/live/history"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// This file helps the user to cause a change.

// sampleName is the object that the suggested commands create, scale and delete, or else the annotation that they set.
const sampleName = "informerscope-demo"

// maxSearched is the number of objects among which a suggestion looks for one to name.
const maxSearched = 500

// suggestedCommand returns a harmless kubectl command whose effect the view shows, or "".
func (n *narrator) suggestedCommand() string {
	if n.live.Info.Source != "cluster" {
		return ""
	}
	s, row := n.states()[0], n.news.view.Row
	items := s.Store.Items[:min(len(s.Store.Items), maxSearched)]
	if row != "" { // a change to any other object would not be shown
		id, _ := s.Find(row)
		item, isStored := s.Store.Get(id)
		if !isStored {
			return ""
		}
		items = []state.Item{item}
	}
	var keys []string // "" for an object that is not to be changed
	hasUnreadySample := false
	for _, item := range items {
		key := s.Text(item.Key)
		state := n.log.Informers[0].Facts(item.Object).State
		switch {
		case n.log.Informers[0].Status(item.Object, 0).Deleting:
			key = ""
		case state != health.Ready && state != health.Unknown:
			hasUnreadySample = hasUnreadySample || strings.Contains(key, sampleName)
			key = ""
		}
		keys = append(keys, key)
	}
	if hasUnreadySample {
		return ""
	}
	if sample, ok := samples[n.live.Res.String()]; ok && n.live.Link.Selector == "" && row == "" {
		return n.sampleCommand(sample, keys)
	}
	at := slices.IndexFunc(keys, func(key string) bool { return key != "" && history.IsShellSafe(key) && !isSystemObject(key) })
	if at < 0 {
		return ""
	}
	resource := strings.TrimSuffix(n.live.Res.Name+"."+n.live.Res.Group, ".")
	namespace, name, namespaced := strings.Cut(keys[at], "/")
	if !namespaced {
		namespace, name = "", keys[at]
	}
	// Writing the same value again would change nothing.
	version := s.Recorder().Object(items[at].Object).RV
	if !history.IsShellSafe(version) {
		return ""
	}
	return kubectl(namespace) + " annotate " + resource + " " + name + " " + sampleName + "=" + version + " --overwrite"
}

// sampleObject is an object whose creation a view shows.
type sampleObject struct{ kind, create string } // create has kubectl's arguments

var sampleDeployment = sampleObject{"deployment", "deployment " + sampleName + " --image=nginx --replicas=2"}

// samples has the sample object of each resource that has one.
var samples = map[string]sampleObject{
	"pods":                sampleDeployment,
	"apps/v1/replicasets": sampleDeployment,
	"apps/v1/deployments": sampleDeployment,
	"services":            {"service", "service clusterip " + sampleName + " --tcp=80"},
	"configmaps":          {"configmap", "configmap " + sampleName},
	"namespaces":          {"namespace", "namespace " + sampleName},
}

// sampleCommand creates the sample object, scales it, or deletes it.
func (n *narrator) sampleCommand(sample sampleObject, keys []string) string {
	const manyReplicas = 5
	namespace := cmp.Or(n.live.Res.Namespace, "default")
	prefix := namespace + "/" + sampleName
	if n.live.ClusterWide(n.live.Res) {
		namespace, prefix = "", sampleName
	}
	found := 0
	for _, key := range keys {
		if strings.HasPrefix(key, prefix) {
			found++
		}
	}
	switch {
	case found == 0:
		return kubectl(namespace) + " create " + sample.create
	case n.live.Res.Name == "pods" && found < manyReplicas, n.live.isChain() && n.isSmall(prefix, manyReplicas):
		return kubectl(namespace) + " scale deployment " + sampleName + " --replicas=" + strconv.Itoa(manyReplicas)
	}
	return kubectl(namespace) + " delete " + sample.kind + " " + sampleName
}

// isSmall reports whether the top owner with a key wants fewer replicas than some number.
func (n *narrator) isSmall(key string, replicas int) bool {
	f := n.log.Informers[0].Stored(key)
	return f != nil && f.Wanted < replicas
}

// isSystemObject reports whether Kubernetes itself manages the object with a key.
func isSystemObject(key string) bool {
	return strings.HasPrefix(key, "kube-") || strings.Contains(key, "/kube-") || key == "default/kubernetes"
}

func kubectl(namespace string) string {
	if namespace == "" {
		return "kubectl"
	}
	return "kubectl -n " + namespace
}

// Act performs one of the actions that the demo cluster offers, such as "scale".
type Act struct{ Name string }

// The demo's actions whose effects each resource shows. Other resources get those of Deployments.
var (
	deploymentActions = []string{"scale", "rollout", "bad-image", "undo", "delete", "drain"}
	actionsByResource = map[string][]string{
		"apps/v1/statefulsets": {"scale-statefulset", "rollout-statefulset", "drain"},
		"apps/v1/daemonsets":   {"rollout-daemonset"},
		"batch/v1/cronjobs":    {"job"},
		"batch/v1/jobs":        {"job"},
		"nodes":                {"drain"},
	}
)

// actions returns those that get a button.
func (l *Live) actions() []string {
	suitable, isSpecial := actionsByResource[l.Res.String()]
	if !isSpecial {
		suitable = deploymentActions
	}
	return slices.DeleteFunc(slices.Clone(suitable), func(name string) bool { return !slices.Contains(l.scope.Actions, name) })
}

// actionWhat identifies the request of an [Act].
const actionWhat = "action"

func (m Act) apply(l *Live) {
	if !slices.Contains(l.scope.Actions, m.Name) {
		return
	}
	request := "informerscope/v1/demo/" + url.PathEscape(m.Name) + ":do"
	if l.Res.Namespace != "" {
		request += "?namespace=" + url.QueryEscape(l.Res.Namespace)
	}
	l.emit(effect.Get{Run: l.life, What: actionWhat, URL: request})
}

func (l *Live) actedOn(m effect.Got) {
	var result struct {
		Command string `json:"command"`
	}
	switch {
	case m.Code == 200 && json.Unmarshal(m.Body, &result) == nil:
		l.acted = tell.Verbatim(text.Visible(result.Command))
	case m.Code == 0:
		l.acted = tell.Message("live.unreachable")
	default:
		l.acted = tell.Trouble(feed.Cause(m.Body), feed.Status(m.Code, m.Body))
	}
}
