package follow

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/live/history"
	"github.com/informerscope/informerscope/internal/screen/live/liveindex"
)

// Pseudonyms replaces names with numbered ones, such as "node-2". A name always gets the same pseudonym.
// The methods of a nil *Pseudonyms return the real names.
type Pseudonyms struct {
	objectRole string
	given      map[[2]string]string // by role and name
	counts     map[string]int       // by role
}

// The roles of names. A pseudonym starts with its role.
const (
	namespaceRole = "namespace"
	nodeRole      = "node"
	ownerRole     = "owner"
	indexRole     = "index"
	valueRole     = "value"
)

// indexRoles gives the role of the values of each default index. These indexes keep their names.
var indexRoles = map[string]string{liveindex.ByNamespace: namespaceRole, liveindex.ByNode: nodeRole, liveindex.ByOwner: ownerRole}

// commonWords are the phases, conditions and values that Kubernetes defines, which reveal nothing.
var commonWords = strings.Fields(`Pending Running Succeeded Failed Unknown Active Terminating Available Bound Released Lost True False true false
	Ready ContainersReady Initialized PodScheduled PodReadyToStartContainers DisruptionTarget Progressing ReplicaFailure Complete Suspended
	MemoryPressure DiskPressure PIDPressure NetworkUnavailable
	CrashLoopBackOff ImagePullBackOff ErrImagePull Error OOMKilled Evicted Unschedulable NotReady ProgressDeadlineExceeded BackoffLimitExceeded
	ContainerCreating PodInitializing CreateContainerConfigError Completed NoPods NotAvailable Paused OnDelete Partitioned Recreate LastRunUnsuccessful`)

// NewPseudonyms returns the pseudonyms for objects of a kind, which can be empty.
func NewPseudonyms(kind string) *Pseudonyms {
	role := cmp.Or(strings.ToLower(kind), "object")
	return &Pseudonyms{objectRole: role, given: map[[2]string]string{}, counts: map[string]int{}}
}

func (p *Pseudonyms) name(role, name string) string {
	if p == nil || name == "" {
		return name
	}
	original := [2]string{role, name}
	if p.given[original] == "" {
		p.counts[role]++
		p.given[original] = role + "-" + strconv.Itoa(p.counts[role])
	}
	return p.given[original]
}

// key replaces both parts of "namespace/name". It also takes "namespace/".
func (p *Pseudonyms) key(key string) string {
	if p == nil {
		return key
	}
	if namespace, name, ok := strings.Cut(key, "/"); ok {
		return p.name(namespaceRole, namespace) + "/" + p.name(p.objectRole, name)
	}
	return p.name(p.objectRole, key)
}

func (p *Pseudonyms) index(name string) string {
	if indexRoles[name] != "" {
		return name
	}
	return p.name(indexRole, name)
}

func (p *Pseudonyms) value(index, value string) string {
	if role := indexRoles[index]; role != "" {
		return p.name(role, value)
	}
	return p.word(value)
}

// word keeps a word that Kubernetes defines, and replaces any other.
func (p *Pseudonyms) word(word string) string {
	if slices.Contains(commonWords, word) {
		return word
	}
	return p.name(valueRole, word)
}

// fields returns the fields without names. A path loses its end, which can be the key of a map.
func (p *Pseudonyms) fields(fields []history.Field) (kept []history.Field) {
	if p == nil {
		return fields
	}
	for _, f := range fields {
		if f = p.field(f); !slices.Contains(kept, f) {
			kept = append(kept, f)
		}
	}
	return kept
}

func (p *Pseudonyms) field(f history.Field) history.Field {
	const maxCountDigits = 4
	if f.Path == history.NodePath {
		return history.Field{Path: f.Path, Value: p.name(nodeRole, f.Value)}
	}
	if condition := f.Condition(); condition != "" && !slices.Contains(commonWords, condition) {
		return history.Field{Path: "status.conditions"}
	}
	path := strings.Split(f.Path, ".")
	depth := 1
	if path[0] == "metadata" || path[0] == "spec" || path[0] == "status" {
		depth = 2
	}
	if len(path) > depth {
		return history.Field{Path: strings.Join(path[:depth], ".")}
	}
	if _, err := strconv.Atoi(f.Value); err != nil || len(f.Value) > maxCountDigits {
		f.Value = p.word(f.Value)
	}
	return f
}
