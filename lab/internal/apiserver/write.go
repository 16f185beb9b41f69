package apiserver

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"reflect"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/validation"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/apimachinery/pkg/watch"

	labv1 "example.com/lab/api/v1"
)

// As converts a stored object to its Go type.
func As[T any](o *object) *T {
	typed := new(T)
	utilruntime.Must(runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, typed))
	return typed
}

// write handles Create, Update, Patch and Apply. old is nil for a new object.
func (s *Server) write(r *Request, old *object) (*object, error) {
	o, err := r.decode(old)
	if err != nil {
		return nil, err
	}
	base := cmp.Or(old, emptyObject(r.GroupVersionKind))
	if err := r.checkPreconditions(base, o); err != nil {
		return nil, err
	}
	if o, err = r.manageFields(base, r.writablePart(base, o)); err != nil {
		return nil, err
	}
	o.SetNamespace(r.Namespace)
	if old == nil {
		return o, s.create(r, o)
	}
	return s.update(r, old, o)
}

// checkPreconditions compares the request's object with its URL and with old, which is empty for a new object.
func (r *Request) checkPreconditions(old, o *object) error {
	version := o.GetResourceVersion()
	otherName := r.Name != "" && o.GetName() != r.Name
	otherNamespace := o.GetNamespace() != "" && o.GetNamespace() != r.Namespace
	otherVersion := version != "" && version != old.GetResourceVersion()
	otherUID := o.GetUID() != "" && o.GetUID() != old.GetUID()
	checksUID := r.Method == http.MethodPut || r.IsApply() && old.GetUID() == ""
	sameMetadata := maps.Equal(o.GetLabels(), old.GetLabels()) && maps.Equal(o.GetAnnotations(), old.GetAnnotations())
	switch {
	case otherName || otherNamespace:
		return apierrors.NewBadRequest("the object's name or namespace differs from the URL")
	case r.IsApply() && len(o.GetManagedFields()) > 0:
		return apierrors.NewBadRequest("an Apply must not have metadata.managedFields")
	case !r.IsApply() && r.URL.Query().Has("force"):
		return r.invalid(field.Forbidden(field.NewPath("force"), "only Apply can force ownership"))
	case otherVersion && old.GetUID() == "":
		return unsupported("creating an object that has a resourceVersion; use a new object for each Create")
	case otherVersion || otherUID && checksUID:
		return apierrors.NewConflict(r.resource, r.Name, errors.New("the object has been modified"))
	case version == "" && r.Method == http.MethodPut && r.Kind == "Widget":
		return r.invalid(field.Required(field.NewPath("metadata", "resourceVersion"), "an update needs it"))
	case r.Kind == "Pod" && r.Subresource != "" && !sameMetadata:
		return unsupported("changing a Pod's metadata through its status")
	}
	return nil
}

// writablePart drops what the endpoint ignores: the status, or for /status everything else.
func (r *Request) writablePart(old, o *object) *object {
	kept := old.DeepCopy()
	if r.IsApply() {
		kept = emptyObject(r.GroupVersionKind) // so that the applier does not come to own the ignored fields
	}
	result, statusSource := o, kept
	if r.Subresource == "status" {
		result, statusSource = kept, o
	}
	delete(result.Object, "status")
	if status := statusSource.Object["status"]; status != nil {
		result.Object["status"] = status
	}
	return result
}

func (s *Server) create(r *Request, o *object) error {
	if o.GetName() == "" && o.GetGenerateName() != "" {
		// The suffix is repeatable, but like a random one it does not sort by age.
		o.SetName(fmt.Sprintf("%s%05x", o.GetGenerateName(), len(s.events)*648055%(1<<20)))
	}
	r.Name = o.GetName()
	o.SetUID(uuid.NewUUID())
	o.SetCreationTimestamp(metav1.Now())
	o.SetGeneration(1)
	if err := r.validate(o); err != nil {
		return err
	}
	if s.objects[keyOf(o)] != nil {
		return apierrors.NewAlreadyExists(r.resource, r.Name)
	}
	if r.Kind == "Pod" {
		// Admission adds to a real Pod's spec, so a controller cannot later overwrite the whole spec.
		o.Object["spec"].(map[string]any)["serviceAccountName"] = "default"
		o.Object["status"] = map[string]any{"phase": string(corev1.PodPending)}
	}
	s.commit(watch.Added, o)
	return nil
}

func (s *Server) update(r *Request, old, o *object) (*object, error) {
	o.SetUID(cmp.Or(o.GetUID(), old.GetUID()))
	o.SetResourceVersion(old.GetResourceVersion())
	o.SetCreationTimestamp(old.GetCreationTimestamp())
	o.SetDeletionTimestamp(cmp.Or(old.GetDeletionTimestamp(), o.GetDeletionTimestamp()))
	o.SetGeneration(old.GetGeneration())
	if r.Kind == "Pod" {
		before, after := As[corev1.Pod](old).Spec, As[corev1.Pod](o).Spec
		if !equality.Semantic.DeepEqual(before, after) {
			return nil, unsupported("changing a Pod's spec, most of which is immutable on a cluster too; set it only for a new Pod")
		}
		o.Object["spec"] = old.Object["spec"]
	}
	if !reflect.DeepEqual(o.Object["spec"], old.Object["spec"]) {
		o.SetGeneration(old.GetGeneration() + 1)
	}
	problems := validation.ValidateObjectMetaAccessorUpdate(o, old, field.NewPath("metadata"))
	if err := cmp.Or(r.invalid(problems...), r.validate(o)); err != nil {
		return nil, err
	}
	switch {
	case reflect.DeepEqual(withoutWriteTimes(o), withoutWriteTimes(old)):
		return old, nil
	case o.GetDeletionTimestamp() != nil && len(o.GetFinalizers()) == 0:
		s.commit(watch.Deleted, old.DeepCopy())
	default:
		s.commit(watch.Modified, o)
	}
	return o, nil
}

// withoutWriteTimes returns a copy without the times in managedFields, which alone are not a change.
func withoutWriteTimes(o *object) *object {
	o = o.DeepCopy()
	entries, _ := o.Object["metadata"].(map[string]any)["managedFields"].([]any)
	for _, entry := range entries {
		delete(entry.(map[string]any), "time")
	}
	return o
}

func (r *Request) validate(o *object) error {
	problems := validation.ValidateObjectMetaAccessor(o, true, validation.NameIsDNSSubdomain, field.NewPath("metadata"))
	if r.Kind == "Widget" && As[labv1.Widget](o).Spec.Replicas < 0 {
		problems = append(problems, field.Forbidden(field.NewPath("spec", "replicas"), "must not be negative"))
	}
	if r.Kind == "Pod" {
		for _, name := range o.GetFinalizers() {
			if !strings.Contains(name, "/") {
				problems = append(problems, field.Invalid(field.NewPath("metadata", "finalizers"), name, "needs a domain prefix"))
			}
		}
		spec := As[corev1.Pod](o).Spec
		plain := corev1.PodSpec{ServiceAccountName: spec.ServiceAccountName}
		for _, c := range spec.Containers {
			if len(validation.NameIsDNSLabel(c.Name, false)) == 0 && c.Image != "" {
				plain.Containers = append(plain.Containers, corev1.Container{Name: c.Name, Image: c.Image})
			}
		}
		if len(plain.Containers) == 0 {
			problems = append(problems, field.Required(field.NewPath("spec", "containers"), "with a valid name and an image"))
		} else if len(spec.Containers) > 1 || !equality.Semantic.DeepEqual(spec, plain) {
			return unsupported("a Pod spec with more than one container's name and image")
		}
	}
	return r.invalid(problems...)
}

func (r *Request) invalid(problems ...*field.Error) error {
	if len(problems) == 0 {
		return nil
	}
	return apierrors.NewInvalid(r.GroupKind(), r.Name, problems)
}
