// Package funcsearch finds the functions of client-go and controller-runtime that a query names, and a step in
// which each runs. It does not affect the ranking of package search.
package funcsearch

import (
	"slices"
	"strings"
	"unicode"

	"github.com/informerscope/informerscope/internal/listing/upstream"
)

const (
	maxQuery = 200 // bytes; a longer query is a log or a stack trace
	maxHits  = 8

	// A name of this length, typed in lower case, can still be an ordinary word.
	longestWord = len("distribute")
)

// sourceWords ask for source code. fillers can also stand beside a name, and add nothing to it.
var (
	sourceWords = strings.Fields("source code func function method implementation 源码 代码 函数 方法 实现")
	fillers     = strings.Fields("the of in t client-go controller-runtime 的 分析 解析 解读")
)

// Hit is a function that a query names.
type Hit struct {
	Place
	Older     string // the older name that the query uses, if it does
	Mechanism string // what the query names, if it is not the function

	rank int
}

// How exactly a query names a function.
const (
	byName = iota
	byFile // as in "workqueue Add"
	byReceiver
)

// Results holds the functions of a query.
type Results struct {
	Hits []Hit
	// Leads is set if the query asks for nothing else, so that Hits come before the lessons.
	Leads bool
}

// Find returns the functions that a query names. An ordinary word, such as "add", names none inside a question.
func Find(query string) (r Results) {
	if len(query) > maxQuery {
		return r
	}
	words, asksSource := split(query)
	r = findMechanisms(words)
	for _, word := range words {
		best := byName
		var hits []Hit
		for _, place := range places() {
			if hit, ok := match(place, word, words); ok {
				hits = append(hits, hit)
				best = max(best, hit.rank)
			}
		}
		isAlone := len(words) == 1 || len(words) == 2 && best > byName
		isSelector := best > byName && strings.Contains(query, "."+word)
		followsType := best == byReceiver && slices.ContainsFunc(words, isCamelCase)
		isQualified := isSelector || followsType
		isIdentifier := isQualified || len(word) > longestWord || isCamelCase(word)
		for _, hit := range hits {
			isNew := hit.rank == best && !slices.Contains(r.Hits, hit)
			if isNew && (isAlone || isIdentifier) {
				r.Hits = append(r.Hits, hit)
				r.Leads = isAlone && (isIdentifier || asksSource)
			}
		}
	}
	if len(r.Hits) > 1 && r.Hits[1].Older == r.Hits[0].Func.Name { // the first only calls the second now
		r.Hits[0], r.Hits[1] = r.Hits[1], r.Hits[0]
	}
	r.Hits = r.Hits[:min(len(r.Hits), maxHits)]
	return r
}

func isCamelCase(word string) bool {
	return word[1:] != strings.ToLower(word[1:]) && word != strings.ToUpper(word)
}

// match reports whether word is a name of the place's function. The other words can name its receiver or its file.
func match(place Place, word string, words []string) (best Hit, ok bool) {
	folders := strings.FieldsFunc(place.Func.File, unicode.IsPunct)
	for i, name := range place.Func.Names() {
		if !strings.EqualFold(upstream.Short(name), word) {
			continue
		}
		hit := Hit{Place: place}
		if i > 0 {
			hit.Older = name
		}
		for _, other := range words {
			if strings.EqualFold(other+"."+word, name) {
				hit.rank = byReceiver
			} else if slices.Contains(folders, strings.ToLower(other)) {
				hit.rank = max(hit.rank, byFile)
			}
		}
		if !ok || hit.rank > best.rank {
			best, ok = hit, true
		}
	}
	return best, ok
}

// split returns the words of a query without sourceWords and fillers.
func split(query string) (words []string, asksSource bool) {
	var spaced strings.Builder
	wasASCII := false
	for _, c := range query {
		isASCII := c <= unicode.MaxASCII
		if isASCII != wasASCII {
			spaced.WriteByte(' ')
		}
		wasASCII = isASCII
		if !unicode.IsLetter(c) && c != '-' && c != '_' {
			c = ' '
		}
		spaced.WriteRune(c)
	}
	query = strings.ReplaceAll(spaced.String(), "源代码", "源码")
	for _, word := range slices.Concat(sourceWords, fillers) {
		if word[0] > unicode.MaxASCII { // Chinese has no spaces
			query = strings.ReplaceAll(query, word, " "+word+" ")
		}
	}
	for _, word := range strings.Fields(query) {
		switch lower := strings.ToLower(word); {
		case slices.Contains(sourceWords, lower):
			asksSource = true
		case !slices.Contains(fillers, lower):
			words = append(words, word)
		}
	}
	return words, asksSource
}
