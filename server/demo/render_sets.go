package demo

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

func (r renderer) statefulSet() any {
	return &appsv1.StatefulSet{
		ObjectMeta: r.meta(),
		Spec: appsv1.StatefulSetSpec{
			Replicas: new(r.number("replicas")), Selector: &metav1.LabelSelector{MatchLabels: r.Labels},
			Template:    r.template(r.Labels, r.Name, corev1.RestartPolicyAlways),
			ServiceName: r.Name, PodManagementPolicy: appsv1.OrderedReadyPodManagement,
			UpdateStrategy: appsv1.StatefulSetUpdateStrategy{
				Type:          appsv1.RollingUpdateStatefulSetStrategyType,
				RollingUpdate: &appsv1.RollingUpdateStatefulSetStrategy{Partition: new(int32(0))},
			},
		},
		Status: appsv1.StatefulSetStatus{
			ObservedGeneration: r.number64("observed"),
			Replicas:           r.number("total"), ReadyReplicas: r.number("ready"), AvailableReplicas: r.number("ready"),
			CurrentRevision: r.Fields["currentRevision"], CurrentReplicas: r.number("current"),
			UpdateRevision: r.Fields["updateRevision"], UpdatedReplicas: r.number("updated"),
		},
	}
}

func (r renderer) daemonSet() any {
	desired, ready := int32(len(nodeNames)), r.number("ready")
	return &appsv1.DaemonSet{
		ObjectMeta: r.meta(),
		Spec: appsv1.DaemonSetSpec{
			Selector: &metav1.LabelSelector{MatchLabels: r.Labels},
			Template: r.template(r.Labels, r.Name, corev1.RestartPolicyAlways),
			UpdateStrategy: appsv1.DaemonSetUpdateStrategy{
				Type:          appsv1.RollingUpdateDaemonSetStrategyType,
				RollingUpdate: &appsv1.RollingUpdateDaemonSet{MaxUnavailable: new(intstr.FromInt32(1)), MaxSurge: new(intstr.FromInt32(0))},
			},
		},
		Status: appsv1.DaemonSetStatus{
			ObservedGeneration:     r.number64("observed"),
			DesiredNumberScheduled: desired, CurrentNumberScheduled: r.number("total"), UpdatedNumberScheduled: r.number("updated"),
			NumberReady: ready, NumberAvailable: ready, NumberUnavailable: desired - ready,
		},
	}
}
