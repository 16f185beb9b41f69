package calls

import (
	"errors"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text/pasted"
)

// maxOwnKey limits a key that a reader types, in characters.
const maxOwnKey = 63

// Own returns the call that adds a key of the reader's own. The error is for the reader.
func (f Figure) Own(typed string) (Call, error) {
	key := pasted.TrimSpace(pasted.ASCII(typed, nil))
	if !isKey(key) {
		return Call{}, errors.New(f.Say("calls.own.invalid", "n", strconv.Itoa(maxOwnKey)))
	}
	o, err := newOffer(f)
	if err != nil {
		return Call{}, err
	}
	o.rules().own(key)
	if len(o.candidates) == 0 || !o.hasEffect(o.candidates[0].Commands) {
		return Call{}, errors.New(f.Say("calls.own.refused", "name", key))
	}
	return o.candidates[0].Call, nil
}

// latestOwnKey returns the last key that a press has brought in, unless a button has made it up.
func (o *offer) latestOwnKey() string {
	if o.Run == o.Lesson {
		return ""
	}
	stem := func(key string) string { return strings.TrimRight(withoutNamespace(key), "0123456789") }
	for _, key := range slices.Backward(diagram.KeysOf(o.Run.Recorder)) {
		if !slices.ContainsFunc(o.keys, func(known string) bool { return stem(known) == stem(key) }) {
			return key
		}
	}
	return ""
}

// ownAdd brings a key into the workqueue as the author's steps do.
func (o *offer) ownAdd(key string) {
	switch {
	case o.usesVerb("Add"):
	case o.usesVerb("AddRateLimited"):
		o.call("AddRateLimited", key)
	case o.usesVerb("AddAfter"):
		o.ownDelay(key)
	}
	o.call("Add", key, o.wake()...)
}

// isKey reports whether a text is a name, with or without a namespace. Anything else could be a part of a command.
func isKey(key string) bool {
	isLetterOrDigit := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
	isOther := func(r rune) bool { return !isLetterOrDigit(r) && !strings.ContainsRune("-._", r) }
	isBad := func(part string) bool {
		return strings.IndexFunc(part, isLetterOrDigit) != 0 || strings.ContainsFunc(part, isOther)
	}
	parts := strings.Split(key, "/")
	return utf8.RuneCountInString(key) <= maxOwnKey && len(parts) <= 2 && !slices.ContainsFunc(parts, isBad)
}

func (o *offer) ownDelay(key string) {
	_, soon, _ := o.delays()
	o.addAfter(key, soon)
}

// ownWrite creates an object at the API server, or updates it if it exists.
func (o *offer) ownWrite(key string) {
	objects := o.State.Server.Objects
	verb, fields := "create", o.created(objects).fields
	isSame := func(other string) bool { return other == key || other == "default/"+key }
	if slices.ContainsFunc(o.keysIn(objects), isSame) {
		verb, fields = "update", ""
	}
	o.add(o.Say("calls."+verb, "name", o.name(key)), append([]string{verb + " " + key + fields}, o.afterWrite()...)...)
}

// afterWrite returns the commands that take a write as far as the view shows it.
func (o *offer) afterWrite() []string {
	if o.View == "fifo" || o.View == "replace" { // the change stays in the FIFO until Pop
		return []string{hold, settle, release}
	}
	return []string{release, settle}
}

// ownObject creates an object of the first kind that the controllers watch.
func (o *offer) ownObject(key string) {
	for _, line := range o.world.Loop().Suggestions() {
		if rest, isCreate := strings.CutPrefix(line, "kubectl create "); isCreate {
			kind, _, _ := strings.Cut(rest, " ")
			o.add(o.Say("calls.create", "name", tell.Name(kind)+" "+tell.Name(key)), "kubectl create "+kind+" "+key, settle)
			return
		}
	}
}
