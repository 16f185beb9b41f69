package page

// viewerHost connects the recording viewer to the page.
type viewerHost struct {
	status string // describes the open recording in the header
}
