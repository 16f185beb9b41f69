package detect

import "slices"

// basis is what an exemption rests on. Only a fact can set an observation aside.
type basis int

const (
	fact  basis = iota // the history, or the meaning of a built-in API, explains the changes
	doubt              // the history allows a healthy explanation
	guess              // the name of a custom field, kind, value or object suggests a healthy explanation
)

// exemption is a reason not to warn. Its name selects the message "changes.exempt.NAME", and its function
// stands in the file of its first rule.
type exemption struct {
	name    string
	basis   basis
	applies func(*candidate) bool
	rules   []*rule
}

func of(rules ...*rule) []*rule { return rules }

// exemptions is the table. The first row that gives the lowest level counts.
var exemptions = []exemption{
	{"kubernetes", fact, isResponse, of(loopRule, cycleRule, flapRule, randomRule, busyRule)},
	{"scaling", fact, isScaling, of(cycleRule, flapRule, randomRule, busyRule)},
	{"follows", fact, followsSpec, of(cycleRule, flapRule, randomRule, busyRule)},
	{"follows", fact, followsOwner, of(turnoverRule)},
	{"measured", fact, isSampling, of(loopRule)},
	{"brief", fact, isBrief, of(busyRule)},
	{"unfought", fact, isUnfought, of(fightRule)},
	{"release", fact, isRelease, of(frequentRolloutRule)},
	{"routine", fact, isRoutine, of(steadyRule)},
	{"measured", fact, isMeasurement, of(steadyRule)},
	{"batch", fact, isBatch, of(recreateRule, pileRule, turnoverRule)},
	{"perNode", fact, isPerNode, of(pileRule, turnoverRule)},
	{"completed", fact, hasCompleted, of(recreateRule)},
	{"completed", fact, hasRecovered, of(restartRule)},
	{"drain", fact, isDrain, of(recreateRule, turnoverRule)},
	{"kubernetes", fact, isReplacedOnce, of(turnoverRule)},
	{"bounded", fact, isBounded, of(pileRule)},
	{"wanted", fact, isWanted, of(pileRule, turnoverRule)},
	{stopped, fact, isOverdue, of(steadyRule, turnoverRule)},

	{"gauge", doubt, isIrregular, of(cycleRule)},
	{polling, doubt, canBePolling, of(loopRule, cycleRule)},
	{"unread", doubt, isUnread, of(loopRule)},
	{"gauge", doubt, isGauge, of(flapRule)},
	{"marker", doubt, isMarker, of(flapRule)},
	{"progress", doubt, canBeProgress, of(busyRule)},
	{"slow", doubt, isDeliberate, of(fightRule)},
	{"unwatched", doubt, isUnwatched, of(pileRule, recreateRule, evictRule, rolloutRule)},
	{"slow", doubt, isSlowRollout, of(rolloutRule)},
	{"slow", doubt, isSlowPile, of(pileRule)},
	{"input", doubt, hasRealInput, of(frequentRolloutRule)},
	{"evicted", doubt, isEvicted, of(recreateRule, turnoverRule)},
	{"tasks", doubt, isWork, of(pileRule, turnoverRule)},
	{"tasks", doubt, isRerun, of(recreateRule)},
	{"creators", doubt, hasSeveralCreators, of(pileRule)},
	{"handover", doubt, isHandover, of(leaderRule)},
	{"person", doubt, isByKubectl, of(pileRule, turnoverRule)},
	{"person", doubt, isByHand, of(flapRule, loopRule, randomRule)},

	{"activity", guess, namesActivity, of(flapRule)},
	{"message", guess, namesMessage, of(flapRule)},
	{"replicas", guess, namesLoad, of(flapRule)},
	{"replicas", guess, namesReplicas, of(busyRule)},
	{"image", guess, namesImage, of(loopRule)},
	{"amount", guess, namesAmount, of(pileRule)},
	{"schedule", guess, namesSchedule, of(pileRule, turnoverRule)},
	{"taskKind", guess, namesTask, of(pileRule, turnoverRule)},
	{"phase", guess, namesCompletion, of(recreateRule)},
	{"fixedNames", guess, hasFixedNames, of(pileRule)},
}

const (
	polling = "polling"
	stopped = "stopped"
)

// Exemptions returns the sorted names of the exemptions.
func Exemptions() (names []string) {
	for _, e := range exemptions {
		names = append(names, e.name)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// exempt returns the observation that remains of a candidate.
func exempt(c *candidate) Observation {
	o := c.Observation
	o.found = o.Level
	for _, e := range exemptions {
		level := Note
		if e.basis == fact {
			level = SetAside
		}
		if level < o.Level && slices.Contains(e.rules, c.rule) && e.applies(c) {
			o.Level = level
			o.Exemption = e.name
			o.basis = e.basis
		}
	}
	return o
}

// exemptEnded lowers what could have been progress by one level once it ends. That can be long after its history
// is gone, so it is no row of the table.
func exemptEnded(o Observation) Observation {
	if o.rule == busyRule && o.Ended && o.Level > SetAside {
		o.Level--
		o.Exemption = stopped
	}
	return o
}
