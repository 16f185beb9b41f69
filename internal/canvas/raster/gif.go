package raster

import (
	"bytes"
	"cmp"
	"fmt"
	"image"
	"image/color"
	"image/gif"
	"io"
	"slices"
	"time"
)

// A Reel is a moving picture while it is put together: of each picture it keeps the pixels that differ from
// the one before, and all of them share one palette. The zero Reel is empty.
type Reel struct {
	size   image.Rectangle
	last   *image.RGBA
	frames []frame
	seen   map[color.RGBA]int // how many pixels have a colour
	runs   int
}

// frame is what is new in a picture, and how long it stays.
type frame struct {
	area  image.Rectangle
	runs  []run // they cover the area row by row
	stays int   // hundredths of a second
}

// run is some consecutive pixels of one colour. Where that is transparent, the picture before shows.
// Two tokens far apart change a large area, but only a few runs.
type run struct {
	colour color.RGBA
	n      int32
}

// Add appends a picture that stays so long; all have the size of the first. It returns an error
// once the changed pixels form more than MaxPixels runs.
func (r *Reel) Add(img *image.RGBA, stays time.Duration) error {
	hundredths := max(2, int(stays/(10*time.Millisecond))) // below 2, programs take 10
	var changed image.Rectangle
	switch {
	case r.last == nil:
		r.size, r.seen = img.Bounds(), map[color.RGBA]int{}
		changed = r.size
	case img.Bounds() != r.size:
		return fmt.Errorf("frame size %v does not match the animation size %v", img.Bounds().Size(), r.size.Size())
	default:
		if changed = difference(r.last, img); changed.Empty() {
			r.frames[len(r.frames)-1].stays += hundredths
			return nil
		}
	}
	runs := changedRuns(r.last, img, changed)
	if r.runs += len(runs); r.runs > MaxPixels {
		return fmt.Errorf("frame %d exceeds the limit of %d pixels per animation; choose fewer steps or a smaller width", len(r.frames)+1, MaxPixels)
	}
	for _, run := range runs {
		if run.colour.A != 0 {
			r.seen[run.colour] += int(run.n)
		}
	}
	r.last = img
	r.frames = append(r.frames, frame{changed, runs, hundredths})
	return nil
}

// changedRuns returns an area of img. A pixel is transparent if it is the same in before, which can be nil.
func changedRuns(before, img *image.RGBA, area image.Rectangle) (runs []run) {
	add := func(c color.RGBA, n int) {
		if len(runs) == 0 || runs[len(runs)-1].colour != c {
			runs = append(runs, run{colour: c})
		}
		runs[len(runs)-1].n += int32(n)
	}
	for y := area.Min.Y; y < area.Max.Y; y++ {
		for i, end := img.PixOffset(area.Min.X, y), img.PixOffset(area.Max.X, y); i < end; {
			same := 0
			if before != nil {
				same = equalPixels(before.Pix[i:end], img.Pix[i:end])
			}
			if same > 0 {
				add(color.RGBA{}, same)
			} else {
				add(at(img.Pix, i), 1)
			}
			i += 4 * max(1, same)
		}
	}
	return runs
}

// equalPixels returns how many pixels are the same at the start of two rows.
func equalPixels(a, b []uint8) int {
	const block = 128 // bytes; most of a frame is unchanged
	i := 0
	for i+block <= len(a) && bytes.Equal(a[i:i+block], b[i:i+block]) {
		i += block
	}
	for i < len(a) && at(a, i) == at(b, i) {
		i += 4
	}
	return i / 4
}

// at is the pixel at place i; a picture is opaque.
func at(pix []uint8, i int) color.RGBA { return color.RGBA{pix[i], pix[i+1], pix[i+2], 255} }

// difference is the smallest rectangle outside which two pictures of one size are equal.
func difference(a, b *image.RGBA) (r image.Rectangle) {
	for y := b.Rect.Min.Y; y < b.Rect.Max.Y; y++ {
		from, to := b.PixOffset(b.Rect.Min.X, y), b.PixOffset(b.Rect.Max.X, y)
		if bytes.Equal(a.Pix[from:to], b.Pix[from:to]) {
			continue
		}
		for x := b.Rect.Min.X; x < b.Rect.Max.X; x++ {
			i := b.PixOffset(x, y)
			if x += equalPixels(a.Pix[i:to], b.Pix[i:to]); x < b.Rect.Max.X {
				r = r.Union(image.Rect(x, y, x+1, y+1))
			}
		}
	}
	return r
}

// GIF writes the reel as one that begins again at its end.
func (r *Reel) GIF(w io.Writer) error {
	if len(r.frames) == 0 {
		return fmt.Errorf("a GIF needs at least one frame")
	}
	colours, place := palette(r.seen, 255)
	place[color.RGBA{}] = uint8(len(colours))
	colours = append(colours, color.RGBA{})
	config := image.Config{ColorModel: colours, Width: r.size.Dx(), Height: r.size.Dy()}
	// gif.EncodeAll needs all its frames in memory, so each frame is encoded alone and cut out of its file.
	var file []byte
	for i, f := range r.frames {
		var one bytes.Buffer
		err := gif.EncodeAll(&one, &gif.GIF{Config: config, Image: []*image.Paletted{f.paletted(colours, place)}, Delay: []int{f.stays}, Disposal: []byte{gif.DisposalNone}})
		if err != nil {
			return err
		}
		header := one.Next(headerLength(one.Bytes()))
		if i == 0 {
			file = append(bytes.Clone(header), loopForever...)
		}
		file = append(file, one.Next(one.Len()-len(trailer))...)
	}
	_, err := w.Write(append(file, trailer...))
	return err
}

// Blocks of a GIF file.
const loopForever, trailer = "\x21\xff\x0bNETSCAPE2.0\x03\x01\x00\x00\x00", ";"

// headerLength returns where the global colour table of a GIF file ends.
func headerLength(file []byte) int {
	const flagsAt, tableAt = 10, 13
	colours := 2 << (file[flagsAt] & 7)
	return tableAt + 3*colours
}

func (f frame) paletted(colours color.Palette, place map[color.RGBA]uint8) *image.Paletted {
	img := image.NewPaletted(f.area, colours)
	rest := img.Pix
	for _, run := range f.runs {
		index := place[run.colour]
		for i := range run.n {
			rest[i] = index
		}
		rest = rest[run.n:]
	}
	return img
}

// shade is a colour and how many pixels have it.
type shade struct {
	c [3]uint8
	n int
}

// box is a group of colours that become one.
type box struct {
	shades  []shade
	channel int // the one in which they differ most
	extent  int
}

func boxOf(shades []shade) box {
	b := box{shades: shades}
	for i := range 3 {
		low, high := 255, 0
		for _, s := range shades {
			low, high = min(low, int(s.c[i])), max(high, int(s.c[i]))
		}
		if high-low > b.extent {
			b.channel, b.extent = i, high-low
		}
	}
	return b
}

// palette chooses at most most colours, and says which stands for each that was seen. Where there
// are more, the group that spans most is cut in the middle until there are enough groups, and
// the commonest colour of a group stands for it: areas keep theirs, and only the edges of letters change.
func palette(seen map[color.RGBA]int, most int) (color.Palette, map[color.RGBA]uint8) {
	all := make([]shade, 0, len(seen))
	for c, n := range seen {
		all = append(all, shade{[3]uint8{c.R, c.G, c.B}, n})
	}
	slices.SortFunc(all, func(a, b shade) int { return cmp.Or(cmp.Compare(b.n, a.n), slices.Compare(a.c[:], b.c[:])) })
	// The commonest colours are the areas. Each gets its own group, or a pale one would merge with white.
	var boxes []box
	for len(boxes) < most/8 && len(all) > 1 {
		boxes = append(boxes, boxOf(all[:1]))
		all = all[1:]
	}
	boxes = append(boxes, boxOf(all))
	for len(boxes) < most {
		widest := 0
		for i, b := range boxes {
			if b.extent > boxes[widest].extent {
				widest = i
			}
		}
		b := boxes[widest]
		if b.extent == 0 {
			break
		}
		slices.SortFunc(b.shades, func(x, y shade) int {
			return cmp.Or(cmp.Compare(x.c[b.channel], y.c[b.channel]), slices.Compare(x.c[:], y.c[:]))
		})
		middle := int(b.shades[0].c[b.channel]) + b.extent/2
		cut := slices.IndexFunc(b.shades, func(s shade) bool { return int(s.c[b.channel]) > middle })
		boxes[widest] = boxOf(b.shades[:cut])
		boxes = append(boxes, boxOf(b.shades[cut:]))
	}
	colours, place := make(color.Palette, 0, len(boxes)), make(map[color.RGBA]uint8, len(seen))
	for i, b := range boxes {
		commonest := slices.MaxFunc(b.shades, func(x, y shade) int { return cmp.Compare(x.n, y.n) })
		colours = append(colours, color.RGBA{commonest.c[0], commonest.c[1], commonest.c[2], 255})
		for _, s := range b.shades {
			place[color.RGBA{s.c[0], s.c[1], s.c[2], 255}] = uint8(i)
		}
	}
	return colours, place
}
