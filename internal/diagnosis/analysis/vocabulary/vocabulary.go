// Package vocabulary lists the identifiers of the built-in Kubernetes API, which anonymising keeps.
package vocabulary

import (
	_ "embed"
	"strings"
)

// generatedVocabulary lists the identifiers in k8s.io/api. TestVocabularyMatchesTheAPI writes it.
//
//go:embed vocabulary.txt
var generatedVocabulary string

// extraVocabulary adds what the API's Go types do not express.
const extraVocabulary = `
enum kind apiVersion apiGroup reason finalizers
quantity sizeLimit maxSurge maxUnavailable minAvailable
labelKey key topologyKey matchLabelKeys mismatchLabelKeys
counter generation observedGeneration deletionGracePeriodSeconds replicas readyReplicas
word app.kubernetes.io/name app.kubernetes.io/instance app.kubernetes.io/version app.kubernetes.io/component
word app.kubernetes.io/part-of app.kubernetes.io/managed-by deployment.kubernetes.io/revision
word Completed ContainerCreating ContainersNotReady CrashLoopBackOff ErrImagePull Error Evicted ImagePullBackOff
word OOMKilled PodCompleted PodInitializing MinimumReplicasAvailable MinimumReplicasUnavailable
word NewReplicaSetAvailable ProgressDeadlineExceeded ReplicaSetUpdated KubeletReady KubeletNotReady
`

// Set is a set of (class, identifier) pairs. The class "word" has
// constants, kinds and API versions, and "field" has all field names. The other classes list fields by
// what they contain; a "counter" is a number that means the same in custom resources.
type Set map[[2]string]bool

// Load returns the vocabulary.
func Load() Set {
	v := Set{}
	for line := range strings.Lines(generatedVocabulary + extraVocabulary) {
		class, words, _ := strings.Cut(line, " ")
		for word := range strings.FieldsSeq(words) {
			v[[2]string{class, word}] = true
		}
	}
	return v
}

// Has reports whether a class has a word.
func (v Set) Has(class, word string) bool { return v[[2]string{class, word}] }
