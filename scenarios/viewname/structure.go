package viewname

// OfStructure returns the only view of a scenario with that structure header, or "" if it has no such header.
func OfStructure(structure string) string {
	switch structure {
	case "DeltaFIFO":
		return Replace
	case "Indexer":
		return Index
	}
	return ""
}
