package outfile

import (
	"bytes"
	"encoding/binary"
	"io"
	"os"
	"slices"
)

// imageFormat says how Sign marks a format that has no other trace of its writer.
type imageFormat struct {
	start string
	mark  string // goes before the end
	end   string
}

var (
	// The mark is a text chunk, with its length and its checksum.
	pngFormat = imageFormat{"\x89PNG\r\n\x1a\n", "\x00\x00\x00\x16tEXtSoftware\x00Informerscope\x19\x27\xf7\x49", "\x00\x00\x00\x00IEND\xae\x42\x60\x82"}
	// The mark is a comment extension.
	gifFormat = imageFormat{"GIF89a", "\x21\xfe\x0dInformerscope\x00", ";"}
	// The mark is a Void element, which players skip, at the end of the segment.
	webmFormat = imageFormat{"\x1a\x45\xdf\xa3", "\xec\x8dInformerscope", ""}

	imageFormats = []imageFormat{pngFormat, gifFormat, webmFormat}
)

func formatOfImage(head []byte) (imageFormat, bool) {
	for _, format := range imageFormats {
		if bytes.HasPrefix(head, []byte(format.start)) {
			return format, true
		}
	}
	return imageFormat{}, false
}

// Sign returns a PNG, GIF or WebM file with an invisible mark, by which a later command knows it as a Figure. It
// returns any other file unchanged.
func Sign(file []byte) []byte {
	format, isImage := formatOfImage(file)
	body, isWhole := bytes.CutSuffix(file, []byte(format.end))
	if !isImage || !isWhole {
		return file
	}
	signed := slices.Concat(body, []byte(format.mark+format.end))
	if format == webmFormat {
		// ffmpeg writes the segment's length in eight bytes, of which the first is 1.
		const segmentID = "\x18\x53\x80\x67"
		at := bytes.Index(file, []byte(segmentID+"\x01")) + len(segmentID)
		if at < len(segmentID) || at+8 > len(file) {
			return file
		}
		binary.BigEndian.PutUint64(signed[at:], binary.BigEndian.Uint64(file[at:])+uint64(len(format.mark)))
	}
	return signed
}

// identifyImage returns Figure, unsignedImage, or foreign for a file that is no image.
func identifyImage(name string) (Kind, error) {
	f, err := os.Open(name)
	if err != nil {
		return foreign, err
	}
	defer f.Close()
	head, err := io.ReadAll(io.LimitReader(f, int64(len(pngFormat.start))))
	format, isImage := formatOfImage(head)
	if err != nil || !isImage {
		return foreign, err
	}
	want := format.mark + format.end
	if _, isTooShort := f.Seek(-int64(len(want)), io.SeekEnd); isTooShort != nil {
		return unsignedImage, nil
	}
	if tail, err := io.ReadAll(f); string(tail) != want {
		return unsignedImage, err
	}
	return Figure, nil
}

// isSignedCopy reports whether one image is the other with the mark of Sign.
func isSignedCopy(signed, unsigned string) bool {
	after, afterErr := os.Stat(signed)
	before, beforeErr := os.Stat(unsigned)
	if afterErr != nil || beforeErr != nil || before.Size() >= after.Size() { // a user's video need not fit in memory
		return false
	}
	want, wantErr := os.ReadFile(signed)
	old, oldErr := os.ReadFile(unsigned)
	return wantErr == nil && oldErr == nil && bytes.Equal(Sign(old), want)
}
