package start

// The parts of the picture. A subject's name is also part of a CSS class.
const (
	cluster   = "cluster"
	informer  = "informer"
	queue     = "queue"
	reconcile = "reconcile"

	watch  = "watch"  // cluster to informer
	adds   = "adds"   // informer to queue
	takes  = "takes"  // queue to Reconcile
	reads  = "reads"  // informer to Reconcile
	events = "events" // cluster to Reconcile, as a plain watch
	direct = "direct" // cluster to Reconcile, as a read
	writes = "writes" // Reconcile to cluster
)

// The parts that the steps show, besides the cluster.
var (
	plainLoop    = []string{direct, reconcile, writes}
	plainWatch   = []string{events, direct, reconcile, writes}
	withInformer = []string{watch, informer, reads, reconcile, writes}
	withQueue    = []string{watch, informer, adds, queue, takes, reads, reconcile, writes}
)

// step is one screen. Its texts are the messages start.ID and start.ID.more.
type step struct {
	lesson  int
	id      string
	parts   []string
	subject string // the part that the caption is about
	actions []string
	setup   string // simulator commands, separated by semicolons
}

const (
	running   = "start; run until idle; "
	uncached  = "deploy watching; run until idle; "
	deleteOne = "kubectl delete Replica p3; "
	deleteTwo = deleteOne + "kubectl delete Replica p2; "
	cutWatch  = "hold " + podWatch + "; "

	podKind  = "Replica" // see program.txt
	podWatch = podKind + ".watch"
	worker   = "W1"
)

var steps = []step{
	{1, "gap", nil, cluster, nil, deleteOne},
	{1, "controller", plainLoop, reconcile, []string{Delete}, deleteOne + "deploy watching; run until write"},
	{1, "reconcile", plainLoop, reconcile, []string{Fewer, More}, uncached},
	{1, "stopped", plainLoop, reconcile, []string{Delete, Power}, uncached + "stop; " + deleteOne},

	{2, "poll", plainLoop, direct, []string{Delete}, "deploy polling; run for 1m"},
	{2, "watch", plainWatch, events, []string{Delete}, uncached + deleteOne + "run until idle"},
	{2, "broken", plainWatch, events, []string{Delete}, uncached + cutWatch + deleteOne + "run until idle"},
	{2, "informer", withInformer, informer, []string{Delete, Connection}, running + cutWatch + deleteOne + "run until idle"},
	{2, "cache", withInformer, informer, []string{Delete}, running + deleteOne + "run until read Replica"},

	{3, "queue", withQueue, queue, []string{Delete}, running + "hold " + worker + "; " + deleteTwo + "run until idle"},
	{3, "name", withQueue, reconcile, []string{Delete}, running + deleteTwo + "run until write; run until write"},
	{3, "missed", withQueue, reconcile, []string{Delete, Power}, running + "stop; " + deleteTwo},
	{3, "level", withQueue, reconcile, []string{Delete}, running},
}

// Steps returns the number of steps in all lessons.
func Steps() int { return len(steps) }

// Lessons returns the first step of each lesson. The title of lesson n, counted from 1, is the
// message start.lesson.N.
func Lessons() (first []int) {
	for i, s := range steps {
		if s.lesson > len(first) {
			first = append(first, i)
		}
	}
	return first
}

// IDs returns the id of each step. Its texts are the messages start.ID and start.ID.more.
func IDs() (ids []string) {
	for _, s := range steps {
		ids = append(ids, s.id)
	}
	return ids
}
