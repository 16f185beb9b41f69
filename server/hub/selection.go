package hub

import (
	"cmp"

	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/informerscope/informerscope/server/gate"
)

// selectable are the fields beyond metadata.name and metadata.namespace that a resource may be selected
// by, with the value of one that an object does not have.
// Source: https://kubernetes.io/docs/concepts/overview/working-with-objects/field-selectors/
// (list of supported fields).
var selectable = map[string]map[string]string{
	"pods": {"spec.nodeName": "", "spec.restartPolicy": "", "spec.schedulerName": "", "spec.serviceAccountName": "",
		"spec.hostNetwork": "false", "status.phase": "", "status.podIP": "", "status.podIPs": "", "spec.host": "", "status.nominatedNodeName": ""},
	"nodes":                  {"spec.unschedulable": "false"},
	"namespaces":             {"status.phase": ""},
	"secrets":                {"type": ""},
	"services":               {"spec.clusterIP": "", "spec.type": ""},
	"jobs.batch":             {"status.successful": "0"},
	"replicationcontrollers": {"status.replicas": "0"},
	"events": {"involvedObject.kind": "", "involvedObject.namespace": "", "involvedObject.name": "", "involvedObject.uid": "",
		"involvedObject.apiVersion": "", "involvedObject.resourceVersion": "", "involvedObject.fieldPath": "",
		"reason": "", "reportingComponent": "", "source": "", "type": ""},
	"events.events.k8s.io": {"regarding.kind": "", "regarding.namespace": "", "regarding.name": "", "regarding.uid": "",
		"regarding.apiVersion": "", "regarding.resourceVersion": "", "regarding.fieldPath": "", "reason": "", "reportingController": "", "type": ""},
	"certificatesigningrequests.certificates.k8s.io": {"spec.signerName": ""},
}

// stands maps a selector field to its paths in the object. The first value that is set counts.
var stands = map[string][]string{
	"status.successful": {"status.succeeded"},
	"source":            {"source.component", "reportingComponent"},
	"spec.host":         {"spec.nodeName"},
	"status.podIPs":     {}, // kube-apiserver accepts this field but treats it as empty
}

// selection is which objects a request asks for.
type selection struct {
	namespace string
	labels    labels.Selector
	fields    []fieldIs
}

// fieldIs is one condition on a field.
type fieldIs struct {
	paths          []string
	missing, value string
	not            bool
}

// newSelection reads what req selects by. metadata says that objects are metadata alone.
func newSelection(req gate.Request, metadata bool) (*selection, error) {
	s := &selection{namespace: req.Namespace}
	var err error
	if s.labels, err = labels.Parse(req.Query.LabelSelector); err != nil {
		return nil, gate.ErrParameterValue
	}
	asked, err := fields.ParseSelector(req.Query.FieldSelector)
	if err != nil {
		return nil, gate.ErrParameterValue
	}
	for _, r := range asked.Requirements() {
		is := fieldIs{paths: []string{r.Field}, value: r.Value, not: r.Operator == "!="}
		missing, ok := selectable[req.Resource.String()][r.Field]
		switch {
		case r.Field == "metadata.name", r.Field == "metadata.namespace" && req.Resource.Namespaced:
		case !ok || metadata:
			return nil, gate.ErrFieldSelector
		default:
			is.missing = missing
			if paths, ok := stands[r.Field]; ok {
				is.paths = paths
			}
		}
		s.fields = append(s.fields, is)
	}
	return s, nil
}

// has reports whether o is asked for; a nil object is not.
func (s *selection) has(o *Object) bool {
	if o == nil || s.namespace != "" && s.namespace != o.Namespace || !s.labels.Empty() && !s.labels.Matches(labels.Set(o.Labels)) {
		return false
	}
	for _, f := range s.fields {
		value := ""
		for _, path := range f.paths {
			value = cmp.Or(value, o.field(path))
		}
		if (cmp.Or(value, f.missing) == f.value) == f.not {
			return false
		}
	}
	return true
}
