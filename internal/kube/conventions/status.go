package conventions

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
	"github.com/informerscope/informerscope/internal/text/redact"
)

// maxSegment limits one key or name in a path, in bytes.
const maxSegment = 100

var (
	stateFields   = wordsOf("phase state status health")
	errorFields   = wordsOf("error errors errormessage failuremessage failurereason")
	noErrorValues = wordsOf("none nil <nil> null n/a -")
	historyFields = wordsOf("last previous history")
	// These fields rarely explain anything. An element's label already has the name of a parentRef.
	bookkeeping = wordsOf("parentRef ancestorRef lastUpdateTime lastProbeTime lastHeartbeatTime apiVersion resourceVersion uid collisionCount")
)

// place is the position of a value in a status.
type place struct {
	path, key string
	depth     int
	inList    bool
	past      bool // below a field such as "history"
	field     redact.Field
	weight    Weight
}

func clip(s string) string { return strings.ToValidUTF8(s[:min(len(s), maxSegment)], "") }

func (p place) member(key string) place {
	p.path = strings.TrimPrefix(p.path+"."+clip(key), ".")
	p.key = key
	p.depth++
	parts := words(key)
	p.past = p.past || historyFields.hasAny(parts)
	p.field = p.field.Member(key)
	if bookkeeping.has(key) {
		p.weight = Minor
	}
	return p
}

// element labels an element of a list with its name, or else with its index.
func (p place) element(i int, value []byte) place {
	label := strconv.Itoa(i)
	isSensitive := p.field.Sensitive()
	p.field = p.field.Item(cmp.Or(stringAt(value, "name"), stringAt(value, "key")))
	if name := cmp.Or(stringAt(value, "name"), stringAt(value, "parentRef", "name")); name != "" && !isSensitive {
		label = clip(redact.Text(name))
	}
	p.path += "[" + label + "]"
	p.depth++
	p.inList = true
	return p
}

// readStatus adds every value of the status as a condition, the phase or a field.
func (r *reading) readStatus() {
	if !rawjson.StartsWith(r.status, '{') {
		r.walk(r.status, place{}.member("status"))
		return
	}
	var covered []string
	if _, ok := number(r.status, "observedGeneration"); ok && r.generation > 0 {
		covered = append(covered, "observedGeneration")
	}
	phase := stringAt(r.status, "phase")
	reason, message := stringAt(r.status, "reason"), stringAt(r.status, "message")
	for m := range rawjson.Members(r.status) {
		key := string(m.Name())
		isPhaseField := key == "phase" || key == "reason" || key == "message"
		ofPhase := phase != "" && rawjson.StartsWith(m.Value, '"') && isPhaseField
		if !ofPhase && !slices.Contains(covered, key) {
			r.walk(m.Value, place{}.member(key))
		}
	}
	r.checkParents()
	if phase != "" {
		r.add(Fact{Kind: FactPhase, Value: phase, Reason: reason, Message: message, Signal: cmp.Or(StateSignal(phase), Doubt)})
	}
}

// checkParents withdraws the evidence of a route or a policy unless every parent has accepted it.
func (r *reading) checkParents() {
	var accepted []*Fact
	for i, f := range r.Facts {
		if f.Path != "" && f.Signal == Good {
			accepted = append(accepted, &r.Facts[i])
		}
	}
	if len(accepted) < max(len(list(r.spec, "parentRefs")), len(list(r.status, "parents")), len(list(r.status, "ancestors"))) {
		for _, f := range accepted {
			f.Signal = Normal
		}
	}
}

// stringAt returns the string at a path, or "" for a value of another type.
func stringAt(value []byte, path ...string) string {
	if value = rawjson.Lookup(value, path...); rawjson.StartsWith(value, '"') {
		return rawjson.Text(value)
	}
	return ""
}

func (r *reading) walk(value []byte, at place) {
	switch {
	case at.depth > maxDepth:
		r.add(Fact{Kind: FactField, Name: at.path, Value: "…", Signal: Doubt})
	case rawjson.StartsWith(value, '['):
		previous := ""
		for i, element := range rawjson.Elements(value) {
			inside := at.element(i, element)
			if argument := redact.Argument(previous); argument.Sensitive() {
				inside.field = argument
			}
			if !r.readCondition(element, at) {
				r.walk(element, inside)
			}
			previous = stringAt(element)
		}
	case rawjson.StartsWith(value, '{'):
		for m := range rawjson.Members(value) {
			if at.key != "conditions" || !r.readCondition(m.Value, at) {
				r.walk(m.Value, at.member(string(m.Name())))
			}
		}
	case rawjson.Text(value) == "":
	default:
		r.add(Fact{Kind: FactField, Name: at.path, Value: at.field.Text(rawjson.Text(value)), Signal: fieldSignal(value, at), Weight: at.weight})
	}
}

// fieldSignal judges a value that is no list and no object.
func fieldSignal(raw []byte, at place) Signal {
	value, name, parts := rawjson.Text(raw), strings.ToLower(at.key), words(at.key)
	isBool := value == "true" || value == "false"
	isText := rawjson.StartsWith(raw, '"') && !isBool
	switch {
	case at.depth == 1 && isBool && name == "readytouse":
		return ConditionSignal("Ready", value)
	case at.path == "error.message":
		return Bad
	}
	// Only these fields describe the whole object. Others describe a part, which can be optional.
	hasPlainName := len(parts) == 1 || errorFields.has(name)
	isSummary := at.depth == 1 && hasPlainName || at.path == "health.status"
	namesFailure := isFailure(parts) && (!at.past || failureWords.hasLast(parts)) // lastError, but not lastFailureTime
	var signal Signal
	switch {
	case at.past && at.inList:
	case isBool:
		signal = ConditionSignal(at.key, value)
	case isText && stateFields.hasLast(parts) && isSummary:
		signal = cmp.Or(StateSignal(value), Doubt)
	case isText && stateFields.hasLast(parts):
		signal = StateSignal(value)
	case isText && noErrorValues.has(strings.ToLower(value)):
	case isText && errorFields.has(name):
		signal = Bad
	case value != "0" && namesFailure:
		signal = Doubt
	}
	switch {
	case isSummary:
	case signal == Good:
		return Normal
	case signal == Bad:
		return Doubt
	}
	return signal
}

// readCondition adds an element of the list at a place, and reports whether it is a condition.
func (r *reading) readCondition(c []byte, at place) bool {
	if !strings.HasSuffix(strings.ToLower(at.key), "conditions") || stringAt(c, "type") == "" {
		return false
	}
	f := Fact{Kind: FactCondition, Name: stringAt(c, "type"), Reason: stringAt(c, "reason"), Message: stringAt(c, "message"),
		Since: Time(c, "lastTransitionTime"), Path: strings.TrimSuffix(strings.TrimSuffix(at.path, "conditions"), ".")}
	if status := rawjson.Lookup(c, "status"); isScalar(status) {
		f.Value = rawjson.Text(status)
	}
	f.Signal = ConditionSignal(f.Name, f.Value)
	isPerGateway := strings.HasPrefix(f.Path, "parents[") || strings.HasPrefix(f.Path, "ancestors[")
	switch {
	case at.past:
		f.Signal = Neutral
	case f.Name == "Progressing" && f.Reason == "NewReplicaSetAvailable": // a finished rollout, as in a Deployment
		f.Signal = Normal
	case f.Name == "Progressing" && f.Reason == "ProgressDeadlineExceeded":
		f.Signal = Bad
	case f.Signal == Doubt && f.Value == "False" && isSwitchedOff(words(f.Reason)):
		f.Signal = Normal
	case f.Signal == Doubt && f.Value == "False" && failureWords.hasAny(words(f.Reason)):
		f.Signal = Bad
	case isFailure(words(f.Reason)) && !isFailure(words(f.Name)):
		f.Signal = max(f.Signal, Doubt)
	case f.Name == "Accepted" && f.Signal == Normal && isPerGateway:
		f.Signal = Good // routes and policies of the Gateway API have no other summary
	case f.Signal == Good && f.Path != "":
		f.Signal = Normal
	}
	// Only a summary must be current. Other conditions often record a step that happened once.
	if observed, _ := number(c, "observedGeneration"); observed > 0 && IsStale(observed, r.generation, r.deleting) {
		f.OldGeneration = observed
		if f.Signal == Good {
			f.Signal = Bad
		} else if f.Path != "" { // the part may no longer exist
			f.Signal = min(f.Signal, Doubt)
		}
	} else if observed > 0 && (f.Path == "" || isPerGateway) { // a part's condition can be copied from another object
		r.versioned = true
	}
	r.add(f)
	for m := range rawjson.Members(c) {
		key := string(m.Name())
		isBadTime := key == "lastTransitionTime" && f.Since.IsZero()
		if conditionFields.has(key) && isScalar(m.Value) && !isBadTime {
			continue
		}
		inside := at
		inside.path += "[" + clip(f.Name) + "]"
		if key == "observedGeneration" {
			inside.weight = Minor
		}
		r.walk(m.Value, inside.member(key))
	}
	return true
}

// conditionFields are part of a condition's own Fact.
var conditionFields = wordsOf("type status reason message lastTransitionTime")

func isScalar(value []byte) bool {
	return !rawjson.StartsWith(value, '{') && !rawjson.StartsWith(value, '[')
}
