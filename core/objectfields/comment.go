package objectfields

import (
	"fmt"
	"regexp"
	"strings"
)

// commentMark matches where a comment can start in a line of YAML.
var commentMark = regexp.MustCompile(`(?:^|[\s\p{Zs}]+)#`)

// CutComments returns the lines of an object's YAML without their comments. A # in a quoted string or in a block scalar
// stays.
func CutComments(lines []string) []string {
	if !strings.Contains(strings.Join(lines, ""), "#") {
		return lines
	}
	// The library does not say where comments are. So each mark gets a label, and one that no field has was in a comment.
	label := func(line, mark int) string { return fmt.Sprintf("\ue000%d.%d\ue001", line, mark) }
	var labelled strings.Builder
	for i, line := range lines {
		n := 0
		labelled.WriteString(commentMark.ReplaceAllStringFunc(line, func(mark string) string {
			n++
			return mark + label(i, n)
		}) + "\n")
	}
	fields, _ := decodeYAML(labelled.String()) // invalid YAML has no strings, so its first mark starts a comment
	isInField := map[string]bool{}
	for _, found := range markLabel.FindAllString(string(encode(fields)), -1) {
		isInField[found] = true
	}
	cut := make([]string, len(lines))
	for i, line := range lines {
		cut[i] = line
		for n, mark := range commentMark.FindAllStringIndex(line, -1) {
			if !isInField[label(i, n+1)] {
				cut[i] = line[:mark[0]]
				break
			}
		}
	}
	return cut
}

var markLabel = regexp.MustCompile("\ue000[0-9.]+\ue001")
