package v1

import "k8s.io/apimachinery/pkg/runtime"

// The specs and statuses contain only values, so only metadata needs a deep copy.

// DeepCopy returns a copy that shares no memory with the Website.
func (in *Website) DeepCopy() *Website {
	return &Website{in.TypeMeta, *in.ObjectMeta.DeepCopy(), in.Spec, in.Status}
}

// DeepCopyObject implements runtime.Object.
func (in *Website) DeepCopyObject() runtime.Object { return in.DeepCopy() }

// DeepCopyObject implements runtime.Object.
func (in *WebsiteList) DeepCopyObject() runtime.Object {
	return &WebsiteList{in.TypeMeta, *in.ListMeta.DeepCopy(), copyItems(in.Items, (*Website).DeepCopy)}
}

// DeepCopy returns a copy that shares no memory with the Pool.
func (in *Pool) DeepCopy() *Pool {
	return &Pool{in.TypeMeta, *in.ObjectMeta.DeepCopy(), in.Spec, in.Status}
}

// DeepCopyObject implements runtime.Object.
func (in *Pool) DeepCopyObject() runtime.Object { return in.DeepCopy() }

// DeepCopyObject implements runtime.Object.
func (in *PoolList) DeepCopyObject() runtime.Object {
	return &PoolList{in.TypeMeta, *in.ListMeta.DeepCopy(), copyItems(in.Items, (*Pool).DeepCopy)}
}

func copyItems[T any](items []T, deepCopy func(*T) *T) []T {
	out := make([]T, len(items))
	for i := range items {
		out[i] = *deepCopy(&items[i])
	}
	return out
}
