package hookruntime

// The numbers of trace format 2, named as in core/trace, which this package cannot import.
const (
	opQueueAdd         = 2
	opQueueGet         = 3
	opQueueDone        = 4
	opQueueStray       = 5
	opQueueDropped     = 8
	opQueueShut        = 9
	opQueuePriority    = 10
	opQueueRaise       = 11
	opQueueFetch       = 12
	opHeapAdd          = 14
	opHeapEarlier      = 15
	opHeapIgnored      = 16
	opHeapNow          = 17
	opHeapDue          = 18
	opLimitWhen        = 19
	opLimitForget      = 20
	opFIFOPush         = 22
	opFIFOMark         = 23
	opFIFOReplace      = 24
	opFIFOBegin        = 26
	opFIFOEnd          = 27
	opFIFOInit         = 28
	opFIFOSynced       = 29
	opStorePut         = 32
	opStoreDel         = 33
	opStoreRV          = 34
	opIndexAdd         = 36
	opIndexDel         = 37
	opHandlerAdd       = 38
	opHandlerDel       = 39
	opNotePush         = 42
	opNoteTake         = 43
	opNoteDone         = 44
	opNoteSynced       = 45
	opReflState        = 46
	opReflRV           = 47
	opReflList         = 48
	opReflListed       = 50
	opReflWatch        = 51
	opReflWatchUp      = 52
	opReflEvent        = 53
	opReflClosed       = 54
	opQueuePause       = 82
	opQueueResume      = 83
	opGap              = 128
	opSnapshot         = 129
	opObjectDiff       = 130
	opHandlerPredicate = 131
	opHandlerMap       = 132
	opEnqueue          = 133
	opReconcileBegin   = 134
	opReconcileEnd     = 135
	opCacheGet         = 136
	opCacheList        = 137
	opWriteSend        = 139
	opWriteDone        = 140
	opStack            = 142
	opReflError        = 143
	opAnnotation       = 144
	opHeartbeat        = 145
	opIdleCall         = 191
	opReadSend         = 208
	opReadDone         = 209
	opRequestWait      = 210
	opRequestRetry     = 211
	opRequestWarning   = 212
	opWriteDiff        = 213
	opWriteManager     = 214
	opCacheSelect      = 215
	opCacheMutation    = 216
	opObjectSize       = 217
	opManagerState     = 218
	opControllerState  = 219
	opSourceState      = 220
	opLeaderState      = 221
	opLinesState       = 222
	opTestBegin        = 223
	opTestEnd          = 224
	opFaultPlan        = 225
	opFaultInject      = 226
	opFaultRelease     = 227
	opFaultSkip        = 228
	opDirectBegin      = 229
	opDirectEnd        = 230
	opObjectSeen       = 231
	opTestDetail       = 232
	opReconcileError   = 233
)

// hooksRevision tells readers that the supplementary ops, the status of objects, direct calls, fakes and the errors
// of client-go workers are recorded.
const hooksRevision = 5

// Flags and enumerations of the format.
const (
	flagFirst, flagRestated = 1, 2

	bitQueued, bitDirty, bitProcessing = 1, 2, 4

	callAdd, callAddAfter, callAddRateLimited = 0, 1, 2

	resultError, resultTerminal, resultPanic, resultRequeue = 1, 2, 4, 8

	deltaDeleted, deltaSync, deltaReplacedAll = 3, 5, 6

	pushMerged, pushUnknown = 1, 2

	noteAdd, noteUpdate, noteDelete = 1, 2, 3

	noteInitial, noteUnknown, noteSync = 1, 2, 4

	verbCreate, verbUpdate, verbPatch, verbApply, verbDelete, verbDeleteCollection = 1, 2, 3, 4, 5, 6

	writeDryRun, writeGenerateName, writeFinalized, writeUnchanged = 1, 2, 1, 2

	seenRemoved, seenWritten = 1, 2

	readList, readByInformer = 1, 2

	testFailed, testSkipped, testPanicked = 1, 2, 4

	codeRefused, codeOther = -1, -2
)

var (
	deltaTypes = map[string]int64{"Added": 1, "Updated": 2, "Deleted": deltaDeleted, "Replaced": 4, "Sync": deltaSync, "ReplacedAll": deltaReplacedAll, "SyncAll": 7, "Bookmark": 8}
	watchTypes = map[string]int64{"ADDED": 1, "MODIFIED": 2, "DELETED": 3, "BOOKMARK": 4}
	writeVerbs = map[string]int64{"POST": verbCreate, "PUT": verbUpdate, "PATCH": verbPatch, "DELETE": verbDelete}
)

func bitIf(condition bool, bit int64) int64 {
	if condition {
		return bit
	}
	return 0
}
