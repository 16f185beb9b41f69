package history

import (
	"bytes"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// isShuffled reports whether two strings, or two lists of them, have the same lines or items in a different order.
func isShuffled(before, after []byte) bool {
	total := func(value []byte) (n int) {
		for _, c := range value {
			n += int(c)
		}
		return n
	}
	if len(before) != len(after) || total(before) != total(after) {
		return false
	}
	old, now := rawjson.Text(before), rawjson.Text(after)
	sameItems := func(separators string) bool {
		items := func(s string) []string {
			all := strings.FieldsFunc(s, func(c rune) bool { return strings.ContainsRune(separators, c) })
			for i := range all {
				all[i] = strings.TrimSpace(all[i])
			}
			slices.Sort(all)
			return all
		}
		return slices.Equal(items(old), items(now))
	}
	if old == now || len(old) != len(now) {
		return false
	}
	// Where a space can separate a key from its value, swapped words are a real change.
	if sameItems("\n,;|&{}[]") || !containsAny(old, "\n", ": ") && sameItems(" ,[]") {
		return true
	}
	// A list can also be the value of one flag or key, as in --gates=a=true,b=false.
	start, end := commonPrefix([]byte(old), []byte(now)), len(old)
	for old[end-1] == now[end-1] {
		end--
	}
	start = strings.LastIndexAny(old[:start], `=: "`) + 1
	rest := len(old) - end - strings.IndexAny(old[end:]+" ", "\" \n")
	old, now = old[start:len(old)-rest], now[start:len(now)-rest]
	return sameItems(",")
}

// copiesOwnVersion reports whether an edit writes the resourceVersion that its writer read, and changes nothing
// else but numbers. Such a value is out of date as soon as it is written.
func copiesOwnVersion(e edit, read string) bool {
	if e.newCredential || len(read) < MinVersion || len(e.after) > maxClassified || !bytes.Contains(e.after, []byte(read)) {
		return false
	}
	return slices.Contains(numbers.FindAllString(string(e.after), -1), read) && bytes.Equal(numbers.ReplaceAll(e.before, nil), numbers.ReplaceAll(e.after, nil))
}

// sameButForRandom reports whether two texts of one length differ only where one of them has a random token. A
// short password does not always look random, but the one before or after it usually does. A time can differ too.
func sameButForRandom(before, after []byte) bool {
	if len(before) != len(after) {
		return false
	}
	a, b, random := bytes.Clone(before), bytes.Clone(after), false
	hide := func(at []int) {
		clear(a[at[0]:at[1]])
		clear(b[at[0]:at[1]])
	}
	for _, value := range [][]byte{before, after} {
		for _, at := range tokens.FindAllIndex(value, -1) {
			if maskRandom(value[at[0]:at[1]]) == nil {
				random = random || !bytes.Equal(before[at[0]:at[1]], after[at[0]:at[1]])
				hide(at)
			}
		}
	}
	if !random {
		return false
	}
	for _, at := range timestamps.FindAllIndex(after, -1) {
		hide(at)
	}
	return bytes.Equal(a, b)
}
