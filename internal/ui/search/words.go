package search

import (
	_ "embed" // synonyms.txt
	"slices"
	"strings"
	"sync"
	"unicode"
)

//go:embed synonyms.txt
var synonymsFile string

// stopWord is the synonym of every word that is ignored.
const stopWord = "-"

// synonyms maps a stem or a Chinese word to the token that represents its group.
var synonyms = sync.OnceValue(func() map[string]string {
	all := map[string]string{}
	for line := range strings.Lines(synonymsFile) {
		if group := strings.Fields(line); len(group) > 0 && group[0] != "#" {
			for _, word := range group {
				all[stem(word)] = stem(group[0])
			}
		}
	}
	return all
})

// idioms rewrites expressions whose words mean something else on their own.
var idioms = strings.NewReplacer("n't", " not", "n’t", " not", "over and over", "forever", "again and again", "forever",
	"more than once", "twice", "two times", "twice", "multiple times", "twice", "several times", "twice", "at the same time", "concurrently",
	"right away", "immediately", "at once", "immediately", "out of date", "stale", "shut down", "shutdown", "back off", "backoff",
	"not found", "NotFound", "resource version", "resourceVersion", "work queue", "queue", "timed out", "timeout", "times out", "timeout",
	"apiserver", "api server", "two controllers", "multicontroller", "multiple controllers", "multicontroller",
	"several controllers", "multicontroller", "what is a controller", "controllerbasics", "what is a kubernetes controller", "controllerbasics",
	"what is an operator", "controllerbasics", "什么是控制器", "controllerbasics", "控制器是什么", "controllerbasics",
	"两个控制器", "multicontroller", "多个控制器", "multicontroller")

// tokens returns the distinct tokens of text in order.
func tokens(text string) []string {
	var out []string
	add := func(word string) {
		if group, ok := synonyms()[word]; ok {
			word = group
		}
		letter := len(word) == 1 && word[0] > '9' // a variable or an example key
		if word != stopWord && !letter && !slices.Contains(out, word) {
			out = append(out, word)
		}
	}
	for _, run := range runs(idioms.Replace(strings.ToLower(text))) {
		if isHan(run) {
			segment([]rune(run), add)
		} else {
			add(stem(strings.ToLower(run)))
		}
	}
	return out
}

// runs splits text into words and unbroken sequences of Chinese characters.
func runs(text string) []string {
	const separator, letter, han = 0, 1, 2
	var out []string
	start, previous := 0, separator
	for i, r := range text + " " {
		class := separator
		if r > unicode.MaxASCII && unicode.Is(unicode.Han, r) {
			class = han
		} else if unicode.IsLetter(r) || unicode.IsDigit(r) {
			class = letter
		}
		if class != previous {
			if previous != separator {
				out = append(out, text[start:i])
			}
			start, previous = i, class
		}
	}
	return out
}

func isHan(word string) bool {
	return strings.ContainsFunc(word, func(r rune) bool { return r > unicode.MaxASCII && unicode.Is(unicode.Han, r) })
}

// maxHanWord is the length of the longest Chinese word in synonyms.txt, in characters.
const maxHanWord = 5

// segment splits Chinese text into the longest known words. The text between them
// becomes overlapping pairs of characters.
func segment(text []rune, add func(string)) {
	pairs := func(rest []rune) {
		for i := 1; i < len(rest); i++ {
			add(string(rest[i-1 : i+1]))
		}
	}
	start := 0
	for i := 0; i < len(text); {
		n := min(maxHanWord, len(text)-i)
		for n > 0 && synonyms()[string(text[i:i+n])] == "" {
			n--
		}
		if n == 0 {
			i++
			continue
		}
		pairs(text[start:i])
		add(string(text[i : i+n]))
		i += n
		start = i
	}
	pairs(text[start:])
}

// stem removes the inflection from a lowercase English word.
func stem(word string) string {
	if word == "owns" { // controller-runtime's Owns is unrelated to "my own write"
		return word
	}
	for _, rule := range [][2]string{{"ies", "y"}, {"ied", "y"}, {"ally", "al"}, {"ency", "ent"}, {"ing", ""}, {"ed", ""}, {"ss", "ss"}, {"us", "us"}, {"s", ""}} {
		if base, ok := strings.CutSuffix(word, rule[0]); ok && len(base) >= 3 {
			word = base + rule[1]
			break
		}
	}
	n := len(word)
	if n > 3 && word[n-1] == word[n-2] && strings.Contains("gmnpt", word[n-1:]) || n > 4 && word[n-1] == 'e' {
		return word[:n-1]
	}
	return word
}

// splitIdentifiers returns the words inside the CamelCase identifiers of text.
func splitIdentifiers(text string) string {
	var out strings.Builder
	for _, word := range runs(text) {
		start := 0
		for i := 1; i < len(word); i++ {
			if word[i] >= 'A' && word[i] <= 'Z' && word[i-1] >= 'a' && word[i-1] <= 'z' {
				out.WriteString(word[start:i] + " ")
				start = i
			}
		}
		if start > 0 {
			out.WriteString(word[start:] + " ")
		}
	}
	return out.String()
}

// oneTypoApart reports whether at most one insertion, deletion, substitution or swap turns a into b.
func oneTypoApart(a, b string) bool {
	for a != "" && b != "" && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	for a != "" && b != "" && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	return len(a) <= 1 && len(b) <= 1 || len(a) == 2 && len(b) == 2 && a[0] == b[1] && a[1] == b[0]
}
