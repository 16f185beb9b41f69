package trace

// Excerpt is the source code around a recorded frame, or the reason why there is none.
type Excerpt struct {
	Frame Frame    `json:"frame"`
	Path  string   `json:"path,omitempty"`  // of the file, relative to the source directory, with slashes
	First int      `json:"first,omitempty"` // the line number of Lines[0]
	Lines []string `json:"lines,omitempty"`
	// Notice is "missing" or "changed" if there are no lines. It is "newer" if the file matches the
	// recorded calls but was saved after the recording started.
	Notice string `json:"notice,omitempty"`
}

// Excerpts writes source excerpts into a file of format 2; see File.Excerpts. Call it before the first Flush.
func (w *Writer) Excerpts(list []Excerpt) {
	if w.version != version2 {
		return
	}
	for i := range list {
		// Readers that know no excerpts see an empty site, whose id is defined again before its first use.
		w.put(entry{Def: "site", ID: 1, Excerpt: &list[i]})
	}
}
