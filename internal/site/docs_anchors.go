package site

import "strings"

// formerAnchors keeps links to renamed sections working. For each English page, it maps a heading's
// id to the space-separated ids that it replaces.
var formerAnchors = map[string]map[string]string{
	"quick-start": {"start-the-app": "the-command", "take-a-lesson": "in-the-browser", "watch-your-cluster": "your-own-cluster", "use-the-terminal": "in-the-terminal"},
	"operators": {
		"choose-resources": "what-it-reads",
		"permissions":      "what-the-account-needs",
		"related-pages":    "installing as-a-plugin-of-kubectls in-a-container in-a-cluster from-source what-it-answers record-and-replay who-may-look a-class behind-a-reverse-proxy health limits",
	},
	"authors": {
		"use-an-iframe": "as-a-frame", "use-the-web-component": "as-an-element as-part-of-your-text", "embed-your-own-lesson": "a-lesson-of-your-own",
		"put-a-figure-in-a-post": "embed-a-lesson", "use-an-image": "as-a-picture", "snippets-by-tool": "for-each-tool",
	},
	"embed-api": {"highlight-code": "a-listing-that-lights-up", "drive-a-lesson-from-slides": "a-deck-of-slides", "score-a-quiz": "a-quiz"},
	"teachers": {
		"class-plans": "the-plans", "share-the-app": "how-students-get-the-page a-lesson-of-your-own", "present-to-a-class": "a-class-that-follows-you",
		"use-a-projector": "on-the-projector", "print": "to-print",
	},
	"hosting": {"headers": "what-a-server-should-send", "object-storage": "s3-and-its-like", "offline-use": "without-a-network from-a-stick"},
	"developers": {
		"workqueue": "a-queue see-your-queue-at-work", "informer": "an-informer", "store": "a-store",
		"match-an-older-client-go": "behave-like-an-older-client-go", "omitted-apis": "what-is-left-out",
	},
	"scenarios":        {"assertions": "what-can-be-held", "lines": "complete-example all-of-it-in-one-file a-first-one", "translations": "another-language", "limits": "bounds"},
	"debug-controller": {"find-a-bug-in-the-sample": "find-a-bug-in-three-commands"},
	"changes":          {"cost": "cost-and-accuracy"},
	"trace":            {"file-structure": "the-file"},
	"links":            {"parameters": "the-keys", "related-pages": "a-page-around-the-frame what-stays"},
	"faq": {
		"which-client-go-version-does-it-show":     "which-client-go-is-it does-it-hold-for-the-client-go-that-i-have",
		"how-accurate-are-the-lessons":             "is-it-really-what-client-go-does",
		"troubleshooting":                          "why-do-i-see-the-server-wants-its-token why-this-server-does-not-answer-to-that-host why-does-live-mode-say-that-it-needs-our-server my-list-is-too-long",
		"recorder":                                 "troubleshoot-the-recorder",
		"questions-about-informers-and-workqueues": "the-subject",
	},
	"versions": {"results-by-version": "what-each-version-does-by-itself", "results-by-lesson": "lesson-by-lesson", "differences": "what-differs-and-why"},
}

// withFormerAnchors adds a page's former ids to the headings that replace them.
func withFormerAnchors(name, body string) string {
	for id, former := range formerAnchors[name] {
		tag := ` id="` + id + `">`
		for old := range strings.FieldsSeq(former) {
			body = strings.Replace(body, tag, tag+`<span id="`+old+`"></span>`, 1)
		}
	}
	return body
}
