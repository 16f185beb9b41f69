package script

import (
	"regexp"
	"strings"
)

// goSpelling turns one way to write something in Go into this language. None of the patterns matches
// a line that is valid without it.
type goSpelling struct {
	pattern *regexp.Regexp
	replace string
}

var goSpellings = func() (all []goSpelling) {
	for _, pair := range [][2]string{
		{`\b(\w+)\.(?:ObjectMeta\.)?(?:Get)?Labels(?:\(\))?\["([\w.-]+)"\]`, "$1.labels.$2"},
		{`\b(\w+)\.(?:ObjectMeta\.)?(?:Get)?Annotations(?:\(\))?\["([\w.-]+)"\]`, "$1.annotations.$2"},
		{`\b(\w+)\.Data\["([\w.-]+)"\]`, "$1.data.$2"},
		{`\b(\w+)\.(labels|annotations|data)\["([\w.-]+)"\]`, "$1.$2.$3"},
		{`^([\w.]+)\+\+$`, "$1 = $1 + 1"},
		{`^([\w.]+) ([+-])= (.+)`, "$1 = $1 $2 ($3)"},
		{`!(\w+)\.(?:ObjectMeta\.)?DeletionTimestamp\.IsZero\(\)`, "deleting($1)"},
		{`\b(\w+)\.(?:ObjectMeta\.)?DeletionTimestamp != nil`, "deleting($1)"},
		{`\b(\w+)\.(?:ObjectMeta\.)?DeletionTimestamp(?:\.IsZero\(\)| == nil)`, "!deleting($1)"},
		{`\b(?:apierrors|errors)\.Is(NotFound|Conflict|AlreadyExists|Forbidden)\(err\)`, "$1"},
		{`\bclient\.Ignore(NotFound|AlreadyExists)\(err\) != nil`, "(err && !$1)"},
		{`\bcontrollerutil\.ContainsFinalizer\(&?`, "hasFinalizer("},
		{`^controllerutil\.(\w+Finalizer)\(&?(\w+), *(.+)\)$`, "$1 $2 $3"},
		{`^(?:_ = |err :?= )(r\.(?:Status\(\)\.)?(?:Update|Patch|Delete)\(ctx,)`, "try $1"},
		{`^(try )?r\.((?:Status\(\)\.)?(?:Update|Patch|Delete))\(ctx, *&?(\w+)(?:, *client\.MergeFrom\(.*\))?\)$`, "$1$2 $3"},
		{`^for _, (\w+) := range (\w+)(?:\.Items)? \{`, "for $1 in $2 {"},
		{`\blen\((\w+)\.Items\)`, "len($1)"},
		{`\breq\.Name\b`, "name"},
		{`^return (?:ctrl|reconcile)\.Result\{\}, *`, "return "},
		{`^return (?:ctrl|reconcile)\.Result\{RequeueAfter: *([^{}]+)\}`, "return RequeueAfter $1"},
		{`^time\.Sleep\((.+)\)$`, "Sleep $1"},
		{`^return (?:ctrl|reconcile)\.Result\{Requeue: *true\}`, "return Requeue"},
		{`\bfmt\.Errorf\(".*%w.*",(?:.*,)? *err\)$`, "err"},
		{`\b(?:errors\.New|fmt\.Errorf)\((".*")\)$`, "error $1"},
	} {
		all = append(all, goSpelling{regexp.MustCompile(pair[0]), pair[1]})
	}
	return all
}()

var goField = regexp.MustCompile(`(^|[ (!])[a-z]\w*\.((Spec|Status)\.[A-Z]|Generation\b|Name\b)`)

// fromGo rewrites the Go spellings in a line of a reconciler. It leaves strings alone.
func fromGo(line string) string {
	if !mayBeGo(line) {
		return line
	}
	for _, s := range goSpellings {
		line = replaceOutsideStrings(line, s.pattern, func(line string, match []int) string {
			return string(s.pattern.ExpandString(nil, s.replace, line, match))
		})
	}
	return replaceOutsideStrings(line, goField, func(line string, match []int) string {
		return line[match[0]:match[4]] + strings.ToLower(line[match[4]:match[1]])
	})
}

// mayBeGo spares the built-in lessons the cost of trying every pattern.
func mayBeGo(line string) bool {
	for _, sign := range [...]string{`["`, "++", "+=", "-=", "(ctx", "(err)", ":= range", "time.", "controllerutil.", "Result{", "errors.", "fmt.",
		".Spec.", ".Status.", ".Generation", ".Name", ".Items", ".DeletionTimestamp"} {
		if strings.Contains(line, sign) {
			return true
		}
	}
	return false
}

func replaceOutsideStrings(line string, pattern *regexp.Regexp, replacement func(line string, match []int) string) string {
	var out strings.Builder
	done := 0
	for _, match := range pattern.FindAllStringSubmatchIndex(line, -1) {
		before := strings.NewReplacer(`\\`, "", `\"`, "").Replace(line[:match[0]])
		if strings.Count(before, `"`)%2 == 0 {
			out.WriteString(line[done:match[0]] + replacement(line, match))
			done = match[1]
		}
	}
	return out.String() + line[done:]
}
