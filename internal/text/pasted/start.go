package pasted

import (
	"slices"
	"strings"
)

// maxAhead limits the lines that are searched for an object's apiVersion.
const maxAhead = 200

// startOf returns the block that starts on the first line of text, or nil. At the top of a file, anything that
// resembles data starts a block, so that the parser reports its faults.
func startOf(text string, atTop bool) *block {
	line, rest := cutLine(text)
	margin, content := CutMargin(line)
	nextMargin, next, _ := firstText(rest)
	key, _ := cutKey(content)
	isAttachedKey := key != "" && strings.Count(content, " ") < 2 && strings.HasPrefix(rest, nextMargin+next)
	mayStartYAML := isField(strings.TrimPrefix(content, "- ")) || atTop && isAttachedKey
	switch {
	case IsWarning(content), isFailure(content), IsFence(content):
	case strings.HasPrefix(content, "---"):
		if atTop && margin == "" {
			return &block{}
		}
	case startsWithAny(content, "{", "["):
		inside := strings.TrimLeft(content, "[{ ")
		if inside == "" {
			inside = next
		}
		isFlow := !CanBeJSON(inside) && isField(inside)
		opens := isFlow || inside == "" || startsWithAny(inside, `"`, "{", "}", "]", "#")
		isBare := content[0] == '{' || content == "["
		startsFile := atTop && isBare
		if startsFile || opens && namesType(text, margin) {
			return &block{margin: margin, isJSON: !isFlow}
		}
	case strings.HasPrefix(content, "apiVersion: ") && isField(next):
		return &block{margin: nextMargin} // a selection can start after the first line's margin
	case isLabel(content, rest):
	case mayStartYAML && hasTypeKey(text, margin, atTop):
		return &block{margin: margin}
	}
	return nil
}

// namesType reports whether the JSON or KYAML that text starts with has the keys of an API object.
func namesType(text, margin string) bool {
	for n := 0; n < maxAhead && text != ""; n++ {
		var line string
		line, text = cutLine(text)
		if containsAny(line, `"apiVersion"`, "apiVersion:", `"metadata"`) {
			return true
		}
		if own, content := CutMargin(line); IsFence(content) || own == margin && endsIn(content, "}]") {
			return false
		}
	}
	return true
}

// hasTypeKey reports whether the YAML that text starts with has the keys of an API object.
func hasTypeKey(text, margin string, atTop bool) bool {
	isSequence := strings.HasPrefix(text[len(margin):], "- ")
	isLong := len(text) >= lookahead
	for n := 0; n < maxAhead; n++ {
		if text == "" {
			return isLong
		}
		var line string
		line, text = cutLine(text)
		line, hasMargin := TrimMargin(line, margin)
		if isSequence && startsWithAny(line, "- ", "  ") {
			line = line[len("- "):]
		} else if isSequence && isField(line) {
			return false
		}
		line = strings.TrimRight(line, spacing+"\n")
		key, _ := cutKey(line)
		switch {
		case IsWarning(line), line == "", text == "" && isLong:
		case !hasMargin:
			return false
		case startsWithAny(line, " ", "- ", "#"), isElision(line):
		case key == "apiVersion", line == "object:", atTop && slices.Contains(sections, key):
			return true
		case key == "":
			return false
		}
	}
	return true
}

// isLabel reports whether a line's text, such as "output:", introduces the text that follows it.
func isLabel(text, following string) bool {
	key, value := cutKey(text)
	if key == "" || value != "" || slices.Contains(sections, key) {
		return false
	}
	margin, next, _ := firstText(following)
	isOwnField := strings.HasSuffix(margin, "  ") // as in involvedObject
	opensFence := IsFence(next) && !strings.HasPrefix(next, "- ")
	return !isOwnField && (startsWithAny(next, "apiVersion:", "{") || opensFence)
}

// isFragment reports whether a line's text, outside any block, belongs to an object. Its start can be missing, or
// each of its lines can have a number or a timestamp.
func isFragment(text string) bool {
	key, value := cutKey(text)
	startsSection := isMapKey(key) && (value == "" || value == "{")
	endsList := key == "kind" && strings.Trim(value, `",`) == "List"
	if startsSection || endsList {
		return true
	}
	_, rest, _ := strings.Cut(text, "apiVersion")
	mark, version, found := strings.Cut(rest, ": ")
	return found && !strings.ContainsAny(mark+version, " `") && !IsProse(text)
}

// startsDescription reports whether a line's text is the first of kubectl describe.
func startsDescription(text string) bool { return strings.HasPrefix(text, "Name:  ") }
