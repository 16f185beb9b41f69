package live

import (
	"cmp"
	"encoding/json"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/wasm/feed"
	"github.com/informerscope/informerscope/wasm/tell"
	"github.com/informerscope/informerscope/wasm/text"
)

// This file helps the user to cause a change.

// sampleName is the Deployment that the suggested commands create and scale. They never touch a user's own workload.
const sampleName = "informerscope-demo"

// maxSearched is the number of objects among which a suggestion looks for one to name.
const maxSearched = 500

// suggestedCommand returns a harmless kubectl command whose effect the view shows, or "".
func (l *Live) suggestedCommand() string {
	if l.Info.Source != "cluster" {
		return ""
	}
	s := l.State()
	var keys []string
	for _, item := range s.Store.Items[:min(len(s.Store.Items), maxSearched)] {
		keys = append(keys, s.Text(item.Key))
	}
	showsDeployment := slices.Contains([]string{"pods", "apps/v1/replicasets", "apps/v1/deployments"}, l.Res.String())
	if showsDeployment && l.Link.Selector == "" {
		return l.deploymentCommand(keys)
	}
	at := slices.IndexFunc(keys, isShellSafe)
	if at < 0 {
		return ""
	}
	resource := strings.TrimSuffix(l.Res.Name+"."+l.Res.Group, ".")
	namespace, name, namespaced := strings.Cut(keys[at], "/")
	if !namespaced {
		namespace, name = "", keys[at]
	}
	// Writing the same value again would change nothing.
	version := s.Recorder().Object(s.Store.Items[at].Object).RV
	if !isShellSafe(version) {
		return ""
	}
	return kubectl(namespace) + " annotate " + resource + " " + name + " " + sampleName + "=" + version + " --overwrite"
}

// deploymentCommand creates the sample Deployment, or scales it if it exists.
func (l *Live) deploymentCommand(keys []string) string {
	const few, many = 2, 5
	namespace, samples := cmp.Or(l.Res.Namespace, "default"), 0
	for _, key := range keys {
		if strings.HasPrefix(key, namespace+"/"+sampleName) {
			samples++
		}
	}
	switch {
	case samples == 0:
		return kubectl(namespace) + " create deployment " + sampleName + " --image=nginx --replicas=" + strconv.Itoa(few)
	case l.Res.Name == "pods" && samples < many:
		return kubectl(namespace) + " scale deployment " + sampleName + " --replicas=" + strconv.Itoa(many)
	}
	return kubectl(namespace) + " delete deployment " + sampleName
}

func kubectl(namespace string) string {
	if namespace == "" {
		return "kubectl"
	}
	return "kubectl -n " + namespace
}

// isShellSafe reports whether a key needs no quotes in any shell, and cannot be taken for a flag.
func isShellSafe(key string) bool {
	const safe = "abcdefghijklmnopqrstuvwxyz0123456789./-"
	return strings.Trim(key, safe) == "" && !strings.HasPrefix(key, "-") && !strings.Contains(key, "/-")
}

// Act performs one of the actions that the demo cluster offers: "scale", "rollout" or "delete".
type Act struct{ Name string }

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
	l.emit(Get{Run: l.life, What: actionWhat, URL: request})
}

func (l *Live) actedOn(m Got) {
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
