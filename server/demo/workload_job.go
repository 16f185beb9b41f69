package demo

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/cluster"
)

const (
	batchNamespace        = "batch"
	cronJobName           = "report"
	cronJobKey            = batchNamespace + "/" + cronJobName
	reportImage           = "registry.example/batch/report:5"
	instantiateAnnotation = "cronjob.kubernetes.io/instantiate"
)

const (
	jobInterval     = 30 * second
	jobTTL          = minute // how long a finished Job is kept
	jobHistoryLimit = 3      // how many finished Jobs are kept
	maxActiveJobs   = 3      // a user cannot start a Job while this many are running
)

func isFinished(job *cluster.Object) bool { return job.Fields["finished"] != "" }

func (w *workload) createCronJob() {
	w.store.create("cronjobs", cluster.Object{
		Kind: "CronJob", Namespace: batchNamespace, Name: cronJobName, Labels: map[string]string{"app": cronJobName},
		Fields: map[string]string{"image": reportImage, "generation": "1"},
	})
	w.after(5*second, w.createScheduledJob)
}

// createScheduledJob starts a Job, and schedules the next.
func (w *workload) createScheduledJob() {
	w.jobs++
	w.startJob(cronJobName+"-"+strconv.Itoa(29000000+w.jobs), nil)
	w.store.edit("cronjobs", cronJobKey, func(o *cluster.Object) {
		o.Fields["lastSchedule"], o.Fields["activeJobs"] = w.stamp(), strings.Join(w.activeJobs(), " ")
	})
	w.after(jobInterval, w.createScheduledJob)
}

// createManualJob starts a Job from the CronJob's template.
func (w *workload) createManualJob() (command string, err error) {
	if len(w.activeJobs()) >= maxActiveJobs {
		return "", errBusy
	}
	w.manualJobs++
	name := cronJobName + "-manual-" + strconv.Itoa(w.manualJobs)
	w.startJob(name, map[string]string{instantiateAnnotation: "manual"})
	w.store.edit("cronjobs", cronJobKey, func(o *cluster.Object) { o.Fields["activeJobs"] = strings.Join(w.activeJobs(), " ") })
	return fmt.Sprintf("kubectl -n %s create job %s --from=cronjob/%s", batchNamespace, name, cronJobName), nil
}

// activeJobs returns the names of the Jobs that have not finished.
func (w *workload) activeJobs() (names []string) {
	for _, job := range w.store.list("jobs", func(job *cluster.Object) bool { return !isFinished(job) }) {
		names = append(names, job.Name)
	}
	return names
}

func (w *workload) startJob(name string, annotations map[string]string) {
	w.store.create("jobs", cluster.Object{
		Kind: "Job", Namespace: batchNamespace, Name: name, Owner: cronJobName, OwnerKind: "CronJob",
		Labels: map[string]string{"job-name": name, "app": cronJobName}, Annotations: annotations,
		Fields: map[string]string{"image": reportImage, "generation": "1"},
	})
	w.syncJob(name)
}

// syncJob simulates the Job controller. It replaces an evicted Pod once that Pod is gone.
func (w *workload) syncJob(name string) {
	job := w.store.get("jobs", batchNamespace+"/"+name)
	if job == nil || isFinished(job) {
		return
	}
	if len(w.podsOwnedBy(name)) == 0 {
		w.addJobPod(job)
	}
	pod := w.podsOwnedBy(name)[0]
	succeeded := pod.Phase == "Succeeded"
	w.store.edit("jobs", job.Key(), func(o *cluster.Object) {
		o.Fields["start"] = cmp.Or(o.Fields["start"], w.stamp())
		o.Fields["active"] = oneIf(!succeeded && !isTerminating(pod))
		o.Fields["ready"] = oneIf(isReady(pod))
		o.Fields["succeeded"] = oneIf(succeeded)
		if succeeded {
			o.Fields["finished"] = w.stamp()
		}
	})
	if succeeded {
		w.finishJob(job)
	}
}

func oneIf(condition bool) string {
	if condition {
		return "1"
	}
	return "0"
}

// addJobPod creates a Pod that succeeds after some seconds. It has no probe, so it is ready while it runs.
func (w *workload) addJobPod(job *cluster.Object) {
	succeed := func(o *cluster.Object) {
		o.Phase, o.Fields["finished"], o.Fields["exit"] = "Succeeded", w.stamp(), "0"
		delete(o.Fields, "ready")
	}
	w.startPod(podPlan{
		namespace: batchNamespace, name: job.Name + "-" + w.suffix(5), owner: job.Name, ownerKind: "Job",
		labels: job.Labels, container: cronJobName, image: reportImage,
		running: func(pod string) {
			w.store.edit("pods", pod, func(o *cluster.Object) { o.Fields["ready"] = w.stamp() })
			w.syncJob(job.Name)
			w.unlessDeleted(pod, w.between(5*second, 12*second), func() {
				w.store.edit("pods", pod, succeed)
				w.syncJob(job.Name)
			})
		},
	})
}

// finishJob updates the CronJob, and deletes finished Jobs by jobHistoryLimit and jobTTL.
func (w *workload) finishJob(job *cluster.Object) {
	w.store.edit("cronjobs", cronJobKey, func(o *cluster.Object) {
		o.Fields["lastSuccess"], o.Fields["activeJobs"] = w.stamp(), strings.Join(w.activeJobs(), " ")
	})
	w.after(jobTTL, func() { w.removeJob(job) })
	if finished := w.store.list("jobs", isFinished); len(finished) > jobHistoryLimit {
		w.removeJob(slices.MinFunc(finished, func(a, b *cluster.Object) int { return cmp.Compare(a.Created, b.Created) }))
	}
}

func (w *workload) removeJob(job *cluster.Object) {
	for _, pod := range w.podsOwnedBy(job.Name) {
		w.store.remove("pods", pod.Key())
	}
	w.store.remove("jobs", job.Key())
}
