package assets

import (
	"archive/zip"
	"compress/flate"
	"io"
	"io/fs"
)

// deflateWithDictionary is a private zip method: Deflate with the archive's comment as its preset
// dictionary. The images of the lesson steps are small and similar, so they compress badly alone.
const deflateWithDictionary = 0x4953

// sampleImages returns a dictionary made of evenly spaced images of lesson steps.
func sampleImages(web fs.FS) ([]byte, error) {
	const samples, sampleSize = 3, 8 << 10 // leaves room for the image itself in Deflate's 32 KiB window
	names, err := fs.Glob(web, "dist/stills/*/*.svg")
	if err != nil || len(names) < samples {
		return nil, err
	}
	var dictionary []byte
	for i := range samples {
		data, err := fs.ReadFile(web, names[i*len(names)/samples])
		if err != nil {
			return nil, err
		}
		dictionary = append(dictionary, data[:min(len(data), sampleSize)]...)
	}
	return dictionary, nil
}

func newWriter(out io.Writer, web fs.FS) (*zip.Writer, error) {
	dictionary, err := sampleImages(web)
	if err != nil {
		return nil, err
	}
	archive := zip.NewWriter(out)
	archive.RegisterCompressor(deflateWithDictionary, func(w io.Writer) (io.WriteCloser, error) {
		return flate.NewWriterDict(w, flate.BestCompression, dictionary)
	})
	return archive, archive.SetComment(string(dictionary))
}

func newReader(in io.ReaderAt, size int64) (*zip.Reader, error) {
	archive, err := zip.NewReader(in, size)
	if err != nil {
		return nil, err
	}
	dictionary := []byte(archive.Comment)
	archive.RegisterDecompressor(deflateWithDictionary, func(r io.Reader) io.ReadCloser {
		return flate.NewReaderDict(r, dictionary)
	})
	return archive, nil
}
