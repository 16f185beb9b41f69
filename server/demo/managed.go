package demo

import (
	"cmp"
	"fmt"
	"time"

	"github.com/informerscope/informerscope/core/cluster"
)

// The field managers of the simulated cluster.
const (
	gitops      = "gitops-controller"
	autoscaler  = "autoscaler"
	controllers = "kube-controller-manager"
	kubectl     = "kubectl"
	kubectlSet  = "kubectl-set"

	kubectlCreate = "kubectl-create"
)

// managedFields returns who owns the parts of an object. A new object has only its creator. Clients never
// get these; they tell the hub who made a change.
func (d *Demo) managedFields(o *cluster.Object, created bool) string {
	entry := func(manager, subresource, fields string) string {
		return fmt.Sprintf(`{"manager":%q,"operation":"Update","subresource":%q,"fieldsV1":%s}`, manager, subresource, fields)
	}
	creator, status, owned := controllers, controllers, `{"f:metadata":{"f:labels":{},"f:annotations":{}},"f:spec":{}}`
	switch o.Kind {
	case "Secret": // its content is hidden, so only the time shows who wrote it
		written, _ := renderer{o, d.start}.stamp("written")
		return fmt.Sprintf(`[{"manager":"secret-sync","operation":"Update","time":%q,"fieldsV1":{"f:data":{"f:API_TOKEN":{}}}}]`, written.Format(time.RFC3339))
	case "Deployment", "StatefulSet", "DaemonSet", "CronJob":
		creator = gitops
	case "Job":
		if o.Annotations[instantiateAnnotation] != "" {
			creator = kubectlCreate
		}
	case "Service":
		if creator = gitops; o.Annotations[lastSync] != "" {
			creator = "cache-operator"
		}
	case "Node":
		creator, status = "kubelet", "kubelet"
	case "Pod":
		status, owned = "kubelet", `{"f:spec":{"f:containers":{}}}`
	}
	all := entry(creator, "", owned)
	statusFields := `{"f:status":{}}`
	if o.Kind == "Deployment" { // the controller writes the revision through the status subresource
		statusFields = `{"f:metadata":{"f:annotations":{"f:` + revisionAnnotation + `":{}}},"f:status":{}}`
	}
	if !created {
		all += "," + entry(status, "status", statusFields)
	}
	hasReplicas := o.Kind == "Deployment" || o.Kind == "StatefulSet"
	if !created && hasReplicas {
		all += "," + entry(cmp.Or(o.Fields["scaler"], gitops), "", `{"f:spec":{"f:replicas":{}}}`)
	}
	if o.Fields["cordoned"] != "" {
		all += "," + entry(kubectl, "", `{"f:spec":{"f:unschedulable":{}}}`)
	}
	if setter := o.Fields["imageSetter"]; setter != "" {
		container := `"k:{\"name\":\"` + o.Name + `\"}"`
		all += "," + entry(setter, "", `{"f:spec":{"f:template":{"f:spec":{"f:containers":{`+container+`:{"f:image":{}}}}}}}`)
	}
	if o.Kind == "Deployment" && o.Fields["secretHash"] != "" {
		all += "," + entry("reloader", "", `{"f:spec":{"f:template":{"f:metadata":{"f:annotations":{".":{},"f:`+secretHash+`":{}}}}}}`)
	}
	return "[" + all + "]"
}
