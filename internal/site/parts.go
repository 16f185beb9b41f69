package site

import (
	"bytes"
	"encoding/json"
	"fmt"
	"hash/adler32"
	"html"
	"maps"
	"path"
	"slices"
	"strings"
)

const (
	// maxFileSize is the size in bytes of the largest file that a site may have. Some hosts refuse a larger one.
	maxFileSize = 25 << 20
	// maxUnsplit leaves room for the .gz and .br copies, which are slightly larger than incompressible content.
	maxUnsplit = maxFileSize - 64<<10
)

// A binaryPart is one file of a WebAssembly binary that is too large for a single file. The file holds a
// zero byte and then a range of the binary. download.js recognizes uncompressed content by that byte.
// The name ends in .wasm, so a host's rules for binaries apply to it.
type binaryPart struct {
	Name  string `json:"name"`  // in the binary's folder, such as "app.1.wasm"
	Size  int    `json:"size"`  // of the file, in bytes
	Adler uint32 `json:"adler"` // the file's Adler-32 checksum
}

// isOversized reports whether a binary needs parts, because the site would have too large a copy of it.
func (s *site) isOversized(name string, binary []byte) bool {
	if len(binary) <= maxUnsplit {
		return false
	}
	if s.Copies != OneCopy {
		return true
	}
	// The site has only the .gz copy. Whole, it compiles while it downloads, and the build has already compressed it.
	gz := s.builtGzip(name, binary)
	return gz == nil || len(gz) > maxFileSize
}

// splitBinaries replaces each oversized binary in files with parts of about equal size. It returns
// the parts in order, by the base name of their binary.
func (s *site) splitBinaries(files map[string][]byte) map[string][]binaryPart {
	parts := map[string][]binaryPart{}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		binary := files[name]
		if path.Ext(name) != ".wasm" || !s.isOversized(name, binary) {
			continue
		}
		delete(files, name)
		folder, base := path.Split(name)
		count := len(binary)/(maxUnsplit-1) + 1
		for chunk := range slices.Chunk(binary, len(binary)/count+1) {
			data := slices.Concat([]byte{0}, chunk)
			partName := fmt.Sprintf("%s.%d.wasm", strings.TrimSuffix(base, ".wasm"), len(parts[base])+1)
			files[folder+partName] = data
			parts[base] = append(parts[base], binaryPart{Name: partName, Size: len(data), Adler: adler32.Checksum(data)})
		}
	}
	return parts
}

// partsJSON returns the parts of the site's binaries in the form that download.js reads.
func (s *site) partsJSON() []byte {
	data, _ := json.Marshal(s.parts) // strings and numbers cannot fail
	return data
}

// withMeta adds a setting for download.js to the app's page. The tag precedes the scripts, because they
// run before the rest of the head is parsed.
func withMeta(index []byte, name, content string) []byte {
	tag := fmt.Appendf(nil, "<meta name=\"%s\" content=\"%s\">\n<title>", name, html.EscapeString(content))
	return bytes.Replace(index, []byte("<title>"), tag, 1)
}
