package core

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// Origin is a line of client-go, in the version of upstream.ClientGoVersion, or of controller-runtime: the one
// that does there what an op says.
type Origin struct {
	Op    trace.Op
	Words []string // what has to hold of an event, as of a Place
	File  string   // "util/workqueue/queue.go"
	Func  string   // "Typed.Add"
	Line  int      // from 1
}

// priorityFile is controller-runtime's queue, in the version of upstream.ControllerRuntimeVersion; all other files
// are client-go's.
const priorityFile = "pkg/controller/priorityqueue/priorityqueue.go"

// OfRuntime reports whether a file is controller-runtime's.
func OfRuntime(file string) bool { return strings.HasPrefix(file, "pkg/controller/") }

const (
	queueFile    = "util/workqueue/queue.go"
	delayFile    = "util/workqueue/delaying_queue.go"
	limiterFile  = "util/workqueue/default_rate_limiters.go"
	deltaFile    = "tools/cache/delta_fifo.go"
	realFile     = "tools/cache/the_real_fifo.go"
	informerFile = "tools/cache/shared_informer.go"
	storeFile    = "tools/cache/thread_safe_store.go"
	listerFile   = "tools/cache/listers.go"
	trackFile    = "tools/cache/synctrack/synctrack.go"
	factoryFile  = "informers/factory.go"
	reflFile     = "tools/cache/reflector.go"
)

// origins has a row for each way that something of client-go, or of the queue with priorities, ends. A test
// reads their source and names each row whose line has moved; it also says which ops have none, and why.
var origins = []struct {
	what, file string
	line       int
	fn         string
}{
	{"queue.add", queueFile, 268, "Typed.Add"},
	{"queue.add owed", queueFile, 264, "Typed.Add"},
	{"queue.add merged", queueFile, 252, "Typed.Add"},
	{"queue.dropped", queueFile, 249, "Typed.Add"},
	{"queue.dropped heap", delayFile, 282, "delayingType.AddAfter"},
	{"queue.get", queueFile, 296, "Typed.Get"},
	{"queue.blocked", queueFile, 288, "Typed.Get"},
	{"queue.over", queueFile, 293, "Typed.Get"},
	{"queue.done", queueFile, 315, "Typed.Done"},
	{"queue.done again", queueFile, 317, "Typed.Done"},
	{"queue.stray", queueFile, 317, "Typed.Done"},
	{"queue.pause", queueFile, 330, "Typed.Pause"},
	{"queue.resume", queueFile, 341, "Typed.Resume"},
	{"queue.shut", queueFile, 360, "Typed.ShutDown"},
	{"queue.shut drain", queueFile, 381, "Typed.ShutDownWithDrain"},

	{"heap.now", delayFile, 289, "delayingType.AddAfter"},
	{"heap.add", delayFile, 398, "insert"},
	{"heap.earlier", delayFile, 391, "insert"},
	{"heap.ignored", delayFile, 390, "insert"},
	{"heap.due", delayFile, 335, "delayingType.waitingLoop"},
	{"limiter.when", limiterFile, 121, "TypedItemExponentialFailureRateLimiter.When"},
	{"limiter.when max", limiterFile, 226, "TypedMaxOfRateLimiter.When"},
	{"limiter.token", limiterFile, 69, "TypedBucketRateLimiter.When"},
	{"limiter.token filled", limiterFile, 54, "DefaultTypedControllerRateLimiter"},
	{"limiter.forget", limiterFile, 148, "TypedItemExponentialFailureRateLimiter.Forget"},
	{"limiter.forget max", limiterFile, 258, "TypedMaxOfRateLimiter.Forget"},

	{"heap.send", delayFile, 297, "delayingType.AddAfter"},
	{"heap.receive", delayFile, 363, "delayingType.waitingLoop"},
	{"heap.receive ready", delayFile, 365, "delayingType.waitingLoop"},
	{"heap.wake", delayFile, 361, "delayingType.waitingLoop"},
	{"heap.wake timer", delayFile, 358, "delayingType.waitingLoop"},
	{"heap.wake heartbeat", delayFile, 355, "delayingType.waitingLoop"},
	{"limiter.fastslow", limiterFile, 174, "NewTypedItemFastSlowRateLimiter"},
	{"limiter.when fastslow", limiterFile, 188, "TypedItemFastSlowRateLimiter.When"},
	{"limiter.forget fastslow", limiterFile, 206, "TypedItemFastSlowRateLimiter.Forget"},
	{"informer-for", factoryFile, 276, "sharedInformerFactory.InformerFor"},
	{"informer-for again", factoryFile, 260, "sharedInformerFactory.InformerFor"},
	{"resync-period", factoryFile, 264, "sharedInformerFactory.InformerFor"},
	{"start-factory", factoryFile, 188, "sharedInformerFactory.StartWithContext"},
	{"start-factory again", factoryFile, 186, "sharedInformerFactory.StartWithContext"},

	{"queue.dropped priority", priorityFile, 170, "priorityqueue.AddWithOpts"},
	{"queue.priority priority", priorityFile, 239, "priorityqueue.lockedAddWithOpts"},
	{"queue.add priority", priorityFile, 248, "priorityqueue.lockedAddWithOpts"},
	{"queue.add priority merged", priorityFile, 255, "priorityqueue.lockedAddWithOpts"},
	{"queue.raise priority", priorityFile, 268, "priorityqueue.lockedAddWithOpts"},
	{"queue.fetch priority", priorityFile, 278, "priorityqueue.lockedAddWithOpts"},
	{"queue.skip priority", priorityFile, 407, "priorityqueue.handleReadyItems"},
	{"queue.get priority", priorityFile, 412, "priorityqueue.handleReadyItems"},
	{"queue.blocked priority", priorityFile, 470, "priorityqueue.GetWithPriority"},
	{"queue.over priority", priorityFile, 450, "priorityqueue.GetWithPriority"},
	{"queue.done priority", priorityFile, 495, "priorityqueue.Done"},
	{"queue.shut priority", priorityFile, 501, "priorityqueue.ShutDown"},
	{"heap.add priority", priorityFile, 245, "priorityqueue.lockedAddWithOpts"},
	{"heap.earlier priority", priorityFile, 290, "priorityqueue.lockedAddWithOpts"},
	{"heap.ignored priority", priorityFile, 258, "priorityqueue.lockedAddWithOpts"},
	{"heap.due priority", priorityFile, 357, "priorityqueue.handleWaitingItems"},

	{"fifo.push", realFile, 284, "RealFIFO.addToItems_locked"},
	{"fifo.push classic", deltaFile, 525, "DeltaFIFO.queueActionInternalLocked"},
	{"fifo.push classic merged", deltaFile, 520, "DeltaFIFO.queueActionInternalLocked"},
	{"fifo.push classic replaces", deltaFile, 452, "dedupDeltas"},
	{"fifo.replace", realFile, 314, "RealFIFO.addReplaceToItemsLocked"},
	{"fifo.mark", realFile, 575, "RealFIFO.Bookmark"},
	{"fifo.mark SyncAll", realFile, 325, "RealFIFO.addResyncToItemsLocked"},
	{"fifo.skip", realFile, 750, "RealFIFO.Resync"},
	{"fifo.skip classic", deltaFile, 431, "DeltaFIFO.Delete"},
	{"fifo.skip classic Sync", deltaFile, 740, "DeltaFIFO.syncKeyLocked"},
	{"fifo.begin", realFile, 523, "RealFIFO.PopBatch"},
	{"fifo.begin ordered", realFile, 409, "RealFIFO.Pop"},
	{"fifo.begin classic", deltaFile, 579, "DeltaFIFO.Pop"},
	{"fifo.end", realFile, 463, "RealFIFO.whileProcessing_locked"},
	{"fifo.end classic", deltaFile, 604, "DeltaFIFO.Pop"},
	{"fifo.initial filled", realFile, 609, "RealFIFO.Replace"},
	{"fifo.initial filled classic", deltaFile, 695, "DeltaFIFO.Replace"},
	{"fifo.initial", realFile, 529, "RealFIFO.PopBatch"},
	{"fifo.initial ordered", realFile, 415, "RealFIFO.Pop"},
	{"fifo.initial classic", deltaFile, 582, "DeltaFIFO.Pop"},
	{"fifo.synced", realFile, 250, "RealFIFO.checkSynced_locked"},
	{"fifo.synced classic", deltaFile, 381, "DeltaFIFO.checkSynced_locked"},
	{"fifo.transform", informerFile, 877, "sharedIndexInformer.SetTransform"},
	{"fifo.refuse", realFile, 277, "RealFIFO.addToItems_locked"},
	{"fifo.refuse ReplacedAll", realFile, 301, "RealFIFO.addReplaceToItemsLocked"},
	{"fifo.refuse classic", deltaFile, 512, "DeltaFIFO.queueActionInternalLocked"},
	{"fifo.refuse streaming", "tools/cache/store.go", 261, "cache.Add"},

	{"store.put", storeFile, 329, "threadSafeMap.updateLocked"},
	{"store.put ReplacedAll", storeFile, 400, "threadSafeMap.Replace"},
	{"store.delete", storeFile, 359, "threadSafeMap.deleteLocked"},
	{"store.delete ReplacedAll", storeFile, 400, "threadSafeMap.Replace"},
	{"store.rv", storeFile, 320, "threadSafeMap.Update"},
	{"store.rv removed", storeFile, 349, "threadSafeMap.DeleteWithObject"},
	{"store.rv several", storeFile, 302, "threadSafeMap.Transaction"},
	{"store.rv ReplacedAll", storeFile, 401, "threadSafeMap.Replace"},
	{"store.rv Bookmark", storeFile, 459, "threadSafeMap.Bookmark"},
	{"index.add", storeFile, 239, "storeIndex.addKeyToIndex"},
	{"index.delete", storeFile, 247, "storeIndex.deleteKeyFromIndex"},
	{"index.delete ReplacedAll", storeFile, 406, "threadSafeMap.Replace"},
	{"index.declare", storeFile, 165, "storeIndex.addIndexers"},
	{"index.lookup", storeFile, 470, "threadSafeMap.ByIndex"},
	{"index.lookup keys", storeFile, 488, "threadSafeMap.IndexKeys"},
	{"index.lookup values", storeFile, 499, "threadSafeMap.ListIndexFuncValues"},
	{"index.lookup object", storeFile, 427, "threadSafeMap.Index"},
	{"index.lookup indexers", storeFile, 503, "threadSafeMap.GetIndexers"},
	{"index.lookup list", listerFile, 70, "ListAllByNamespace"},
	{"index.lookup scan", listerFile, 40, "ListAll"},

	{"handler.add", informerFile, 1256, "sharedProcessor.addListener"},
	{"handler.period", informerFile, 1047, "determineResyncPeriod"},
	{"handler.period raised", informerFile, 1077, "sharedIndexInformer.AddEventHandlerWithOptions"},
	{"handler.period never", informerFile, 1041, "determineResyncPeriod"},
	{"handler.due", informerFile, 1608, "processorListener.determineNextResync"},
	{"handler.push", informerFile, 1499, "processorListener.add"},
	{"handler.begin update", informerFile, 1565, "processorListener.run"},
	{"handler.begin add", informerFile, 1567, "processorListener.run"},
	{"handler.begin delete", informerFile, 1572, "processorListener.run"},
	{"handler.end", informerFile, 1576, "processorListener.run"},
	{"handler.end panicked", informerFile, 1553, "processorListener.run"},
	{"handler.synced", trackFile, 178, "SingleFileTracker.Finished"},
	{"handler.synced upstream", trackFile, 192, "SingleFileTracker.UpstreamHasSynced"},
	{"handler.remove", informerFile, 1283, "sharedProcessor.removeListener"},
	{"handler.remove stopped", informerFile, 1346, "sharedProcessor.run"},

	{"reflector.rv", reflFile, 1109, "Reflector.setLastSyncResourceVersion"},
	{"reflector.list", reflFile, 695, "Reflector.list"},
	{"reflector.page", "tools/pager/pager.go", 147, "ListPager.list"},
	{"reflector.listed", reflFile, 777, "Reflector.list"},
	{"reflector.listed failed", reflFile, 748, "Reflector.list"},
	{"reflector.watch", reflFile, 606, "Reflector.watch"},
	{"reflector.watch initial", reflFile, 864, "Reflector.watchList"},
	{"reflector.watching", reflFile, 621, "Reflector.watch"},
	{"reflector.watching initial", reflFile, 871, "Reflector.watchList"},
	{"reflector.watching failed", reflFile, 608, "Reflector.watch"},
	{"reflector.watching initial failed", reflFile, 866, "Reflector.watchList"},
	{"reflector.event", reflFile, 1040, "handleAnyWatch"},
	{"reflector.event MODIFIED", reflFile, 1046, "handleAnyWatch"},
	{"reflector.event DELETED", reflFile, 1055, "handleAnyWatch"},
	{"reflector.event BOOKMARK", reflFile, 1067, "handleAnyWatch"},
	{"reflector.event BOOKMARK end", reflFile, 1063, "handleAnyWatch"},
	{"reflector.event ERROR", reflFile, 1012, "handleAnyWatch"},
	{"reflector.closed", reflFile, 996, "handleAnyWatch"},
	{"reflector.closed server", reflFile, 1008, "handleAnyWatch"},
	{"reflector.timer", reflFile, 338, "NewReflectorWithOptions"},
	{"reflector.timer resync", reflFile, 456, "Reflector.resyncChan"},

	{"worker.read", "listers/generic_helpers.go", 64, "ResourceIndexer.Get"},
	{"worker.read nothing", "listers/generic_helpers.go", 69, "ResourceIndexer.Get"},

	{"step start", informerFile, 960, "sharedIndexInformer.RunWithContext"},
	{"step add-index", storeFile, 517, "threadSafeMap.AddIndexers"},
	{"crash controller", storeFile, 197, "storeIndex.updateSingleIndex"},
	{"crash detector", "tools/cache/mutation_detector.go", 165, "defaultCacheMutationDetector.CompareObjects"},
}

// Origins are all of them, in the order of the ops.
func Origins() []Origin {
	var all []Origin
	for _, o := range origins {
		words := strings.Fields(o.what)
		all = append(all, Origin{Op: opOf("origin.go", words[0]), Words: words[1:], File: o.file, Func: o.fn, Line: o.line})
	}
	return all
}

// OriginOf returns client-go's line for an op where words hold, as Source.Find returns our own; ok is
// false where client-go has no part in it.
func OriginOf(op trace.Op, words ...string) (Origin, bool) {
	with := slices.Contains(words, "priority") // nothing of its queue is client-go's
	var of []Origin
	for _, o := range Origins() {
		if o.Op == op && OfRuntime(o.File) == with {
			of = append(of, o)
		}
	}
	return fittest(of, func(o Origin) []string { return o.Words }, words)
}
