package objectpath

import (
	"regexp"
	"strings"
)

var (
	// fullWidth undoes what a Chinese input method types for the keys of a path.
	fullWidth = strings.NewReplacer("。", ".", "、", `\`, "【", "[", "】", "]", "＊", "*")

	escapedDot  = regexp.MustCompile(`、[.。]\w*`)
	wholeFilter = regexp.MustCompile(`\[\?\(.*?\)\]`)
	quotedKey   = regexp.MustCompile(`\[['‘’]([^'‘’]+)['‘’]\]`)
)

// dotted rewrites ['name'] as .name. As in kubectl, a dot in the name still needs its backslash.
func dotted(path string) string { return quotedKey.ReplaceAllString(path, ".$1") }

// Tidy prepares a line with several paths for splitting at spaces and commas. It removes the spaces in filters,
// and reads "、" before a dot as a backslash, unless another path starts there.
func Tidy(line string) string {
	if !strings.ContainsAny(line, "?、[") {
		return line
	}
	line = wholeFilter.ReplaceAllStringFunc(dotted(line), func(filter string) string { return strings.ReplaceAll(filter, " ", "") })
	return escapedDot.ReplaceAllStringFunc(line, func(typed string) string {
		escaped := fullWidth.Replace(typed)
		switch escaped {
		case `\.metadata`, `\.spec`, `\.status`:
			return typed
		}
		return escaped
	})
}
