package search

import (
	"slices"
	"strings"
	"testing"
)

// The reader of a source walk-through searches for client-go's identifiers.
func TestIdentifiersFindTheirEntryAndLesson(t *testing.T) {
	for entry, identifiers := range map[string]string{
		"waitingLoop":             "waitForPriorityQueue waitFor waitingForAddCh waitingLoop waitingEntryByData",
		"ErrRequeue":              "ErrRequeue",
		"RetryOnError":            "RetryOnError",
		"AddIfNotPresent":         "AddIfNotPresent",
		"EmitDeltaTypeReplaced":   "EmitDeltaTypeReplaced",
		"knownObjects":            "knownObjects KeyListerGetter",
		"DeltaFIFO-List":          "DeltaFIFO.List DeltaFIFO.Get",
		"NewListWatchFromClient":  "NewListWatchFromClient NewFilteredListWatchFromClient",
		"queueActionLocked":       "queueActionLocked queueActionInternalLocked",
		"dedupDeltas":             "dedupDeltas isDeletionDup",
		"ListKeys":                "ListKeys GetByKey",
		"ListAll":                 "ListAll ListAllByNamespace",
		"InformerFor":             "InformerFor ForResource startedInformers",
		"syncingListeners":        "syncingListeners",
		"index":                   "ByIndex updateIndices MetaNamespaceIndexFunc",
		"IndexKeys":               "IndexKeys ListIndexFuncValues",
		"addCh":                   "addCh nextCh pendingNotifications RingGrowing",
		"mailbox":                 "processorListener sharedProcessor",
		"initialPopulationCount":  "initialPopulationCount",
		"ItemFastSlowRateLimiter": "ItemFastSlowRateLimiter NewItemFastSlowRateLimiter maxFastAttempts",
		"MaxOfRateLimiter":        "MaxOfRateLimiter WithMaxWaitRateLimiter",
		"ErrFIFOClosed":           "ErrFIFOClosed",
		"resync":                  "syncKeyLocked resyncChan",
		"reflector":               "syncWith watchHandler",
		"FIFO":                    "PopProcessFunc",
		"tombstone":               "DeletionHandlingMetaNamespaceKeyFunc",
		"key":                     "SplitMetaNamespaceKey",
		"mutate":                  "cacheMutationDetector",
		"shutdown":                "ShuttingDown",
		"appointment":             "readyAt",
		"handler":                 "ResourceEventHandlerFuncs",
		"metrics":                 "updateUnfinishedWorkLoop",
	} {
		for query := range strings.FieldsSeq(identifiers) {
			r := Find(query)
			if !r.Defines || r.Terms[0].ID != entry {
				t.Errorf("%s is not defined by the entry %s", query, entry)
				continue
			}
			explains := func(s Step) bool { return s.Lesson != nil && slices.Contains(r.Terms[0].Lessons, s.Lesson.ID) }
			if len(r.Topics) > 0 && !slices.ContainsFunc(r.Topics[0].Steps, explains) {
				t.Errorf("%s is answered with the unrelated topic %s", query, r.Topics[0].ID)
			}
			if !slices.ContainsFunc(r.Steps[:min(len(r.Steps), 2)], explains) {
				t.Errorf("%s: the first two results have none of the lessons %s", query, r.Terms[0].Lessons)
			}
		}
	}
}
