// Package v1 defines the custom resources of the example operator.
package v1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// GroupVersion is the API group and version of the resources.
var GroupVersion = schema.GroupVersion{Group: "informerscope.example.com", Version: "v1"}

// AddToScheme registers the resources.
func AddToScheme(s *runtime.Scheme) error {
	s.AddKnownTypes(GroupVersion, &Website{}, &WebsiteList{}, &Pool{}, &PoolList{})
	metav1.AddToGroupVersion(s, GroupVersion)
	return nil
}

// Website owns a Pool and a copy of its credentials.
type Website struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitzero"`

	Spec   WebsiteSpec   `json:"spec"`
	Status WebsiteStatus `json:"status,omitzero"`
}

// WebsiteSpec is the desired state of a Website.
type WebsiteSpec struct {
	// MinReplicas is the smallest size of the Pool. An autoscaler can make the Pool larger.
	MinReplicas int32  `json:"minReplicas"`
	SecretName  string `json:"secretName"`
	// ReportSync asks for status.lastSyncTime. Only the hot-loop bug implements it.
	ReportSync bool `json:"reportSync,omitempty"`
}

// WebsiteStatus is the observed state of a Website.
type WebsiteStatus struct {
	Phase           string           `json:"phase,omitempty"`
	LastSyncTime    metav1.MicroTime `json:"lastSyncTime,omitzero"`
	LastFailureTime metav1.MicroTime `json:"lastFailureTime,omitzero"`
}

// WebsiteList is a list of Websites.
type WebsiteList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitzero"`

	Items []Website `json:"items"`
}

// Pool owns a number of Pods.
type Pool struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitzero"`

	Spec   PoolSpec   `json:"spec"`
	Status PoolStatus `json:"status,omitzero"`
}

// PoolSpec is the desired state of a Pool.
type PoolSpec struct {
	Replicas int32 `json:"replicas"`
}

// PoolStatus is the observed state of a Pool.
type PoolStatus struct {
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	Replicas           int32 `json:"replicas,omitempty"`
}

// PoolList is a list of Pools.
type PoolList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitzero"`

	Items []Pool `json:"items"`
}
