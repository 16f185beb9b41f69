package evidence

// Overview says what was examined, in words. Every report has one, so that no findings never reads as
// proof that nothing is wrong.
type Overview struct {
	Sections []Section
	Faults   Section // which call sites run --provoke reached; it has no rows for any other recording
	// NotChecked says why findings can be missing. Its Rows are sentences without a Count.
	NotChecked Section
}

// Section is one part of an overview, such as the informers.
type Section struct {
	Title string // "Informers"
	Total string // "4 · 61 objects"
	Rows  []Row
}

// Row is one line of a section.
type Row struct {
	Count   string   // "1,204", or ""
	Text    string   // "Update deployments.apps · 409"
	Details []string // such as a controller's most common errors
}
