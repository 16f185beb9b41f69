package conventions

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
	"github.com/informerscope/informerscope/internal/text/redact"
)

// settings lists, for built-in kinds, the fields outside the status that often explain why an object waits.
var settings = map[string]vocabulary{
	"CronJob.batch":               wordsOf("spec.schedule spec.timeZone spec.concurrencyPolicy"),
	"Job.batch":                   wordsOf("spec.managedBy"),
	"Service":                     wordsOf("spec.loadBalancerClass spec.externalName"),
	"PersistentVolumeClaim":       wordsOf("spec.accessModes spec.resources.requests.storage"),
	"PersistentVolume":            wordsOf("spec.persistentVolumeReclaimPolicy"),
	"StorageClass.storage.k8s.io": wordsOf("provisioner volumeBindingMode"),
	"PodDisruptionBudget.policy":  wordsOf("spec.minAvailable spec.maxUnavailable"),

	"HorizontalPodAutoscaler.autoscaling":           wordsOf("spec.minReplicas spec.maxReplicas"),
	"CertificateSigningRequest.certificates.k8s.io": wordsOf("spec.signerName"),
}

func (r *reading) readSettings(raw []byte) {
	for _, path := range settings[r.kind] {
		value := rawjson.Lookup(raw, strings.Split(path, ".")...)
		if value == nil {
			continue
		}
		var elements []string
		for _, element := range rawjson.Elements(value) {
			elements = append(elements, rawjson.Text(element))
		}
		if elements == nil {
			elements = []string{rawjson.Text(value)}
		}
		r.add(Fact{Kind: FactField, Name: path, Value: strings.Join(elements, ", "), Weight: Major})
	}
}

var (
	pauseWords = wordsOf("pause paused suspend suspended")
	skipWords  = wordsOf("skip ignore disable")
	loopWords  = wordsOf("reconcile reconciliation")
	offValues  = wordsOf("false no off disabled")
	// An annotation whose name ends in one of these words is a controller's report.
	reportWords = wordsOf("reason message error failed pending")
)

// readMarks adds the labels and annotations that pause a controller, and the annotations in which one reports a
// state. Other annotations can hold a copy of the object, and a Secret's can hold its values.
func (r *reading) readMarks() {
	if r.kind == "Secret" {
		return
	}
	for _, field := range []string{"labels", "annotations"} {
		for m := range rawjson.Members(rawjson.Lookup(r.meta, field)) {
			key, value := string(m.Name()), rawjson.Text(m.Value)
			name := words(key[strings.LastIndexByte(key, '/')+1:])
			if strings.HasPrefix(value, "{") || slices.ContainsFunc(name, namesCredential) {
				continue
			}
			f := Fact{Kind: FactField, Name: "metadata." + field + "[" + clip(key) + "]", Value: value}
			switch {
			case IsCustom(r.group) && pauses(name, value):
				f.Signal = Doubt
			case field == "labels", strings.HasPrefix(value, "["), value == "":
				continue
			case stateFields.hasLast(name) && isFailure(words(value)):
				f.Signal = Doubt
			case !reportWords.hasLast(name):
				continue
			}
			r.add(f)
		}
	}
}

func namesCredential(word string) bool { return redact.Field{}.Member(word).Sensitive() }

// pauses reports whether a label or an annotation asks a controller to leave the object alone, as "paused: true",
// "skip-reconcile: true" and "reconcile: disabled" do.
func pauses(name []string, value string) bool {
	isOff := offValues.has(strings.ToLower(value))
	switch {
	case pauseWords.hasAny(name), skipWords.hasAny(name) && loopWords.hasAny(name):
		return !isOff
	case loopWords.hasAny(name):
		return isOff
	}
	return false
}
