package calls

import (
	"errors"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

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
	w, err := replay(f.Run, f.Step)
	if err != nil {
		return Call{}, err
	}
	o := &offer{Figure: f, world: w, keys: keysOf(f.Lesson)}
	if o.rules().own(key); len(o.calls) == 0 {
		return Call{}, errors.New(f.Say("calls.own.refused", "name", key))
	}
	return o.calls[0], nil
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
	then := []string{release, settle}
	if o.View == "fifo" || o.View == "replace" { // as with the buttons, the change stays in the FIFO until Pop
		then = []string{hold, settle, release}
	}
	o.add(o.Say("calls."+verb, "name", o.name(key)), append([]string{verb + " " + key + fields}, then...)...)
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
