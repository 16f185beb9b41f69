package demo

import (
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

func (r renderer) jobSpec() batchv1.JobSpec {
	// With this rule, an evicted Pod is replaced and does not count as failed.
	ignoreEvictions := batchv1.PodFailurePolicyRule{
		Action:          batchv1.PodFailurePolicyActionIgnore,
		OnPodConditions: []batchv1.PodFailurePolicyOnPodConditionsPattern{{Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue}},
	}
	return batchv1.JobSpec{
		Parallelism: new(int32(1)), Completions: new(int32(1)), TTLSecondsAfterFinished: new(int32(jobTTL / second)),
		PodFailurePolicy: &batchv1.PodFailurePolicy{Rules: []batchv1.PodFailurePolicyRule{ignoreEvictions}},
		Template:         r.template(r.Labels, cronJobName, corev1.RestartPolicyNever),
	}
}

func (r renderer) job() any {
	j := &batchv1.Job{
		ObjectMeta: r.meta(),
		Spec:       r.jobSpec(),
		Status:     batchv1.JobStatus{StartTime: r.optionalStamp("start"), Active: r.number("active"), Ready: new(r.number("ready")), Succeeded: r.number("succeeded")},
	}
	j.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"job-name": r.Name}}
	if at, ok := r.stamp("finished"); ok {
		j.Status.CompletionTime = &at
		j.Status.Conditions = []batchv1.JobCondition{{Type: batchv1.JobComplete, Status: corev1.ConditionTrue, LastProbeTime: at, LastTransitionTime: at}}
	}
	return j
}

func (r renderer) cronJob() any {
	c := &batchv1.CronJob{
		ObjectMeta: r.meta(),
		Spec: batchv1.CronJobSpec{
			Schedule: "@every " + jobInterval.String(), ConcurrencyPolicy: batchv1.AllowConcurrent, Suspend: new(false),
			SuccessfulJobsHistoryLimit: new(int32(jobHistoryLimit)),
			JobTemplate:                batchv1.JobTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: r.Labels}, Spec: r.jobSpec()},
		},
		Status: batchv1.CronJobStatus{LastScheduleTime: r.optionalStamp("lastSchedule"), LastSuccessfulTime: r.optionalStamp("lastSuccess")},
	}
	for name := range strings.FieldsSeq(r.Fields["activeJobs"]) {
		c.Status.Active = append(c.Status.Active, corev1.ObjectReference{
			APIVersion: apiVersionOf("Job"), Kind: "Job", Namespace: r.Namespace, Name: name, UID: types.UID(uid("Job", r.Namespace, name)),
		})
	}
	return c
}
