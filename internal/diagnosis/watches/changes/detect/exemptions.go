package detect

import "slices"

// basis is what an exemption rests on. Only a fact can set an observation aside.
type basis int

const (
	fact  basis = iota // the history, or the meaning of a built-in API, explains the changes
	doubt              // the history allows a healthy explanation
	guess              // the name of a custom field, kind, value or object suggests a healthy explanation
)

// exemption is a reason not to warn. Its name selects the message "changes.exempt.NAME". The comment of each rule
// lists the rule's exemptions, and a test compares those lists with the table.
type exemption struct {
	name    string
	basis   basis
	applies func(*candidate) bool
	rules   []*rule
}

// exemptions is the table. The first row that gives the lowest level counts.
var exemptions = []exemption{
	{"kubernetes", fact, isResponse, []*rule{&loopRule, &cycleRule, &flapRule, &randomRule, &busyRule}},
	{"scaling", fact, isScaling, []*rule{&cycleRule, &flapRule, &randomRule, &busyRule}},
	{"follows", fact, followsSpec, []*rule{&unnamedFightRule, &cycleRule, &flapRule, &randomRule, &busyRule}},
	{"follows", fact, followsOwner, []*rule{&turnoverRule}},
	{"follows", fact, isOneRollout, []*rule{&replaceRule}},
	{"measured", fact, isSampling, []*rule{&loopRule}},
	{"brief", fact, isBrief, []*rule{&busyRule}},
	{"unfought", fact, isUnfought, []*rule{&fightRule}},
	{"release", fact, isRelease, []*rule{&frequentRolloutRule}},
	{"routine", fact, isRoutine, []*rule{&steadyRule}},
	{"measured", fact, isMeasurement, []*rule{&steadyRule}},
	{"batch", fact, isBatch, []*rule{&recreateRule, &pileRule, &growthRule, &replaceRule, &turnoverRule}},
	{"perNode", fact, isPerNode, []*rule{&pileRule, &growthRule, &replaceRule, &turnoverRule}},
	{"completed", fact, hasCompleted, []*rule{&recreateRule}},
	{"completed", fact, hasRecovered, []*rule{&restartRule}},
	{"drain", fact, isDrain, []*rule{&recreateRule, &growthRule, &replaceRule, &turnoverRule}},
	{"kubernetes", fact, isReplacedOnce, []*rule{&turnoverRule}},
	{"bounded", fact, isBounded, []*rule{&pileRule}},
	{"wanted", fact, isWanted, []*rule{&pileRule, &growthRule}},
	{stopped, fact, isOverdue, []*rule{&steadyRule, &growthRule, &replaceRule, &turnoverRule}},

	{"gauge", doubt, isIrregular, []*rule{&cycleRule}},
	{polling, doubt, canBePolling, []*rule{&loopRule, &cycleRule}},
	{"unread", doubt, isUnread, []*rule{&loopRule}},
	{"gauge", doubt, isGauge, []*rule{&flapRule}},
	{"marker", doubt, isMarker, []*rule{&flapRule}},
	{"marker", doubt, canBeRequest, []*rule{&revertRule}},
	{"progress", doubt, canBeProgress, []*rule{&busyRule}},
	{"slow", doubt, isDeliberate, []*rule{&fightRule}},
	{"unwatched", doubt, isUnwatched, []*rule{&pileRule, &recreateRule, &evictRule, &rolloutRule}},
	{"scaleUp", doubt, canBeScaleUp, []*rule{&pileRule, &growthRule}},
	{"slow", doubt, isSlowRollout, []*rule{&rolloutRule}},
	{"slow", doubt, isSlowPile, []*rule{&pileRule}},
	{"input", doubt, hasRealInput, []*rule{&frequentRolloutRule}},
	{"evicted", doubt, isEvicted, []*rule{&recreateRule, &replaceRule, &turnoverRule}},
	{"tasks", doubt, isWork, []*rule{&pileRule, &replaceRule, &turnoverRule}},
	{"used", doubt, isUsed, []*rule{&pileRule}},
	{"adopted", doubt, isAdopted, []*rule{&pileRule}},
	{"tasks", doubt, isRerun, []*rule{&recreateRule}},
	{"creators", doubt, hasSeveralCreators, []*rule{&pileRule}},
	{"rolledBack", doubt, isRolledBack, []*rule{&restartRule}},
	{"handover", doubt, isHandover, []*rule{&leaderRule}},
	{"person", doubt, isByKubectl, []*rule{&pileRule, &replaceRule, &turnoverRule}},
	{"person", doubt, isByHand, []*rule{&flapRule, &loopRule, &randomRule, &recreateRule}},

	{"activity", guess, namesActivity, []*rule{&flapRule}},
	{"message", guess, namesMessage, []*rule{&flapRule}},
	{"replicas", guess, namesLoad, []*rule{&flapRule}},
	{"replicas", guess, namesReplicas, []*rule{&busyRule}},
	{"image", guess, namesImage, []*rule{&loopRule}},
	{"amount", guess, namesAmount, []*rule{&pileRule}},
	{"schedule", guess, namesSchedule, []*rule{&pileRule, &replaceRule, &turnoverRule}},
	{"taskKind", guess, namesTask, []*rule{&pileRule, &replaceRule, &turnoverRule}},
	{"phase", guess, namesCompletion, []*rule{&recreateRule}},
	{"fixedNames", guess, hasFixedNames, []*rule{&pileRule}},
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
	if o.rule == &busyRule && o.Ended && o.Level > SetAside {
		o.Level--
		o.Exemption = stopped
	}
	return o
}
