package standalone

import (
	"encoding/base64"
	"errors"
	"fmt"
	"hash/fnv"
	"io/fs"
	"path"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
)

// AssetsFile is where the build puts the minified Assets, relative to the folder web.
const AssetsFile = "dist/standalone.txt"

// The parts of Assets.
const (
	playerStyle = iota
	playerScript
	fileStyle
	fileScript
	postScript
	startStyle
	sourceStyle
	sourceScript
	callsStyle
	callsScript
	regularFont
	boldFont
	assetCount
)

// assetFiles names the files of each part, relative to the folder web. The diagrams are laid out for these fonts.
// System fonts for code are as wide as ours.
var assetFiles = [assetCount]string{
	playerStyle:  "player/player.css player/post.css",
	playerScript: "player/diagram.js player/controls.js player/motion.js player/play.js player/autoplay.js player/sequence.js player/player.js",
	fileStyle:    "player/file.css",
	fileScript:   "player/file.js",
	postScript:   "app/clip.js player/app.js player/screen.js player/links.js player/slide.js player/near.js player/parts.js player/fonts.js player/post.js",
	startStyle:   "app/start.css",
	sourceStyle:  "player/source.css",
	sourceScript: "player/marks.js player/source.js",
	callsStyle:   "player/calls.css",
	callsScript:  "player/calls.js",
	regularFont:  "fonts/source-sans-3-latin-400-normal.woff2",
	boldFont:     "fonts/source-sans-3-latin-700-normal.woff2",
}

const fontCredit = "/* From Source Sans 3, © Adobe, SIL Open Font License 1.1 */"

// Assets are the parts that all figures share. The fonts are in base64.
type Assets [assetCount]string

// separator follows each part of AssetsFile, so that a truncated download does not parse.
const separator = "\f"

// ReadAssets reads the assets from the folder web. They are minified if the web app has been built from the same
// sources.
func ReadAssets(web fs.FS) (Assets, error) {
	sources, err := ReadSources(web)
	if err != nil {
		return Assets{}, err
	}
	content, _ := fs.ReadFile(web, AssetsFile) // a missing file does not parse
	if built, err := ParseAssets(string(content)); err == nil && strings.HasPrefix(built[playerScript], sources.checksum()) {
		return built, nil
	}
	return sources, nil
}

// Minified returns the result of [ReadSources] for AssetsFile. minify gets each script and style sheet with its
// extension, and must keep the names at the top level of a script.
func (a Assets) Minified(minify func(code, extension string) (string, error)) (small Assets, err error) {
	for part, code := range a {
		if extension := path.Ext(assetFiles[part]); extension == ".woff2" {
			small[part] = code
		} else if small[part], err = minify(code, extension); err != nil {
			return Assets{}, fmt.Errorf("%s: %w", assetFiles[part], err)
		}
	}
	small[playerScript] = a.checksum() + small[playerScript]
	return small, nil
}

// checksum returns a comment that changes with the assets.
func (a Assets) checksum() string {
	sum := fnv.New64a()
	sum.Write([]byte(a.String()))
	return fmt.Sprintf("/* %x */", sum.Sum64())
}

// ReadSources is like [ReadAssets], but never minified.
func ReadSources(web fs.FS) (a Assets, err error) {
	for part, names := range assetFiles {
		for name := range strings.FieldsSeq(names) {
			data, err := fs.ReadFile(web, name)
			if err != nil {
				return Assets{}, err
			}
			if strings.HasSuffix(name, ".woff2") {
				a[part] += base64.StdEncoding.EncodeToString(data)
			} else {
				a[part] += WithoutComments(string(data))
			}
		}
	}
	return a, nil
}

// WithoutComments removes the lines of a script or a style sheet that have only a comment, because every reader
// downloads them.
func WithoutComments(code string) string {
	var kept strings.Builder
	inComment := false
	for line := range strings.Lines(code) {
		trimmed := strings.TrimSpace(line)
		if !inComment && !strings.HasPrefix(trimmed, "/*") {
			if !strings.HasPrefix(trimmed, "//") {
				kept.WriteString(line)
			}
			continue
		}
		_, after, isClosed := strings.Cut(trimmed, "*/")
		inComment = !isClosed
		if after != "" {
			kept.WriteString(after + "\n")
		}
	}
	return kept.String()
}

// String returns the content of AssetsFile.
func (a Assets) String() string { return strings.Join(a[:], separator) + separator }

// ParseAssets is the reverse of String.
func ParseAssets(content string) (Assets, error) {
	parts := strings.Split(content, separator)
	if len(parts) != assetCount+1 {
		return Assets{}, errors.New(AssetsFile + " is incomplete")
	}
	return Assets(parts), nil
}

// themes are the values of Doc.Theme that fix the colours.
var themes = []string{"light", "dark", "hc"}

// colours returns the CSS variables of each theme, under the names of both the diagrams and the style sheets.
func colours() string {
	rule := func(selector, scheme string, p draw.Palette) string {
		return selector + "{" + svgwriter.Vars(p) + strings.ReplaceAll(svgwriter.Vars(p), "--i-", "--") + "--scheme:" + scheme + "}"
	}
	return rule("[data-theme]", "light", draw.Light()) + rule("[data-theme=hc]", "light", svgwriter.Palette("hc")) +
		rule("[data-theme=dark]", "dark", draw.Dark()) +
		"@media (prefers-color-scheme:dark){" + rule("[data-theme=auto]", "dark", draw.Dark()) + "}"
}

// AssetFiles returns the files that ReadAssets reads.
func AssetFiles() []string { return strings.Fields(strings.Join(assetFiles[:], " ")) }
