// Package v1 defines the Widget resource. config/crd.yaml has the same fields.
package v1

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

const (
	// Label is the key of the Pod label that holds the Widget's name.
	Label = "lab.example.com/widget"
	// Finalizer keeps a Widget until its bucket is deleted.
	Finalizer = "lab.example.com/bucket"
)

// GroupVersion is the apiVersion of a Widget.
var GroupVersion = schema.GroupVersion{Group: "lab.example.com", Version: "v1"}

// Widget asks for some Pods and one storage bucket.
type Widget struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitzero"`

	Spec   WidgetSpec   `json:"spec"`
	Status WidgetStatus `json:"status,omitzero"`
}

// WidgetSpec is the desired state. Only users write it.
type WidgetSpec struct {
	// Replicas is the number of Pods. It can be zero.
	Replicas int32 `json:"replicas"`
	// Description is a note for people, and has no effect on the Pods.
	Description string `json:"description,omitempty"`
}

// WidgetStatus is the observed state. The controller writes it.
type WidgetStatus struct {
	// Running is the number of the Widget's Pods whose phase is Running.
	Running int32 `json:"running,omitempty"`
	// ObservedGeneration is the metadata.generation that the controller last acted on.
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// Message is an optional note for people.
	Message string `json:"message,omitempty"`
}

// WidgetList is a list of Widgets.
type WidgetList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitzero"`

	Items []Widget `json:"items"`
}

// BucketName returns the name of the Widget's bucket, such as "default.web".
func (w *Widget) BucketName() string { return w.Namespace + "." + w.Name }

// DeepCopy returns a copy that shares no memory with w.
func (w *Widget) DeepCopy() *Widget {
	out := *w
	w.ObjectMeta.DeepCopyInto(&out.ObjectMeta)
	return &out
}

// DeepCopyObject implements runtime.Object.
func (w *Widget) DeepCopyObject() runtime.Object { return w.DeepCopy() }

// DeepCopyObject implements runtime.Object.
func (l *WidgetList) DeepCopyObject() runtime.Object {
	out := &WidgetList{TypeMeta: l.TypeMeta, ListMeta: *l.ListMeta.DeepCopy(), Items: slices.Clone(l.Items)}
	for i := range l.Items {
		out.Items[i] = *l.Items[i].DeepCopy()
	}
	return out
}

// AddToScheme registers the Widget types.
func AddToScheme(scheme *runtime.Scheme) {
	scheme.AddKnownTypes(GroupVersion, &Widget{}, &WidgetList{})
	metav1.AddToGroupVersion(scheme, GroupVersion)
}
