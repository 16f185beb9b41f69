package render

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"image"
	"image/png"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/figure/animation"
	"github.com/informerscope/informerscope/server/cli"
	"github.com/informerscope/informerscope/wasm/film"
	"github.com/informerscope/informerscope/wasm/raster"
	"github.com/informerscope/informerscope/wasm/still"
)

func (f *flags) isAnimation() bool { return f.animate || slices.Contains(moving, f.format) }

// playsInPost reports whether the output is an animation for a web page, whose size no flag implies.
func (f *flags) playsInPost() bool {
	isForPage := f.animate || f.format == "gif"
	return isForPage && !f.given("width") && !f.code.On
}

// checkAnimate rejects the flags that do not go with an animated SVG.
func (f *flags) checkAnimate() error {
	switch {
	case !f.animate:
		return nil
	case f.format != "svg":
		return cli.Usagef("--animate applies only to SVG: use -o with an .svg file")
	}
	return cmp.Or(f.reject("cannot be used with --animate: select steps with --from and --to", "step", "all", "sheet"),
		f.reject("does not apply to an animated SVG, which scales to any size", "width", "scale"))
}

// reel writes the steps of a range as one moving picture.
func (f *flags) reel(ctx context.Context, d *drawer, stdout io.Writer, shown *film.Film, look film.Look) error {
	from, to, err := f.steps(shown.Run, "an animation", film.MaxReel)
	if err == nil {
		err = f.code.CheckSteps(shown, look, from, to)
	}
	if err != nil {
		return err
	}
	startsEmpty := f.program != nil || shown.Run.World != nil && shown.Beat(0, f.lang) == ""
	if f.from == "" && to > 0 && startsEmpty {
		from = 1
	}
	encode := func(to int) ([]byte, error) {
		reel := shown.Reel(from, to, look)
		reel.Stay, reel.Cut = time.Duration(f.seconds*float64(time.Second)), f.cut
		reel.Tick = animation.FrameTime
		return f.encodeReel(ctx, d, reel)
	}
	data, err := encode(to)
	large, isLarge := errors.AsType[animation.TooLarge](err)
	for isLarge && f.program != nil && !f.given("to") { // the notice in the last caption can cost another step
		f.program.EndAt(large.LastStep)
		data, err = encode(large.LastStep)
		large, isLarge = errors.AsType[animation.TooLarge](err)
	}
	if isLarge {
		return cli.Usagef("%v; use --to %d", large, large.LastStep)
	}
	if err != nil {
		return err
	}
	return d.save(stdout, f.path(shown.Lesson.ID), data)
}

func (f *flags) encodeReel(ctx context.Context, d *drawer, reel *film.Reel) ([]byte, error) {
	if f.format == "svg" {
		svg, err := reel.SVG(f.theme)
		return []byte(svg), err
	}
	if err := reel.CheckFrames(f.perPixel(reel.W)); err != nil {
		return nil, err
	}
	return f.encodeFrames(ctx, d, reel)
}

// frames are the pictures of an animation. Next returns false after the last one.
type frames interface {
	Next() (p film.Picture, stays time.Duration, ok bool)
}

func (f *flags) encodeFrames(ctx context.Context, d *drawer, reel frames) ([]byte, error) {
	if f.format == "gif" {
		return f.gif(d, reel)
	}
	return f.webm(ctx, d, reel)
}

// perPixel is how many pixels of the image a pixel of a picture with some width gets.
func (f *flags) perPixel(width float64) float64 {
	if f.width == 0 {
		return 1
	}
	return float64(f.width) / width
}

// next paints the reel's next picture, and says how long it stays; nil after the last.
func (f *flags) next(d *drawer, reel frames) (*image.RGBA, time.Duration, error) {
	p, stays, ok := reel.Next()
	if !ok {
		return nil, 0, nil
	}
	if err := d.prepare(); err != nil {
		return nil, 0, err
	}
	pal := still.Palette(f.theme)
	if d.frames == nil {
		d.frames = raster.Frames(p.W, p.H, f.perPixel(p.W), pal, d.fonts)
	}
	img, err := d.frames(pal.Suit(p.Shapes))
	return img, stays, err
}

func (f *flags) gif(d *drawer, pictures frames) ([]byte, error) {
	var reel raster.Reel
	for {
		img, stays, err := f.next(d, pictures)
		if err == nil && img != nil {
			err = reel.Add(img, stays)
		}
		if err != nil {
			return nil, err
		}
		if img == nil {
			var b bytes.Buffer
			err = reel.GIF(&b)
			return b.Bytes(), err
		}
	}
}

// rate is how many pictures a WebM has in a second: how exactly a step's time is kept.
const rate = float64(time.Second) / float64(animation.FrameTime)

var errNoFFmpeg = errors.New("WebM output requires ffmpeg, which is not on the PATH: install it (for example, apt install ffmpeg) or write a .gif")

// webm has ffmpeg, where the system has it, make a film of PNGs.
func (f *flags) webm(ctx context.Context, d *drawer, reel frames) ([]byte, error) {
	program, err := exec.LookPath("ffmpeg")
	if err != nil {
		return nil, errNoFFmpeg
	}
	folder, err := os.MkdirTemp("", "informerscope-")
	if err != nil {
		return nil, err
	}
	defer func() { _ = os.RemoveAll(folder) }()
	file := filepath.Join(folder, "reel.webm") // not a pipe: how long it is stands at its beginning, and is known at its end
	run := exec.CommandContext(ctx, program, "-hide_banner", "-loglevel", "error",
		"-f", "image2pipe", "-framerate", strconv.FormatFloat(rate, 'f', -1, 64), "-c:v", "png", "-i", "-",
		"-vf", "pad=ceil(iw/2)*2:ceil(ih/2)*2", "-c:v", "libvpx-vp9", "-pix_fmt", "yuv420p", "-deadline", "realtime", "-cpu-used", "6", "-g", "200", "-crf", "24", "-b:v", "0", "-f", "webm", file)
	var said bytes.Buffer
	run.Stderr = &said
	in, err := run.StdinPipe()
	if err == nil {
		err = run.Start()
	}
	if err != nil {
		return nil, fmt.Errorf("%s cannot be started: %w", program, err)
	}
	drawn := f.feed(d, in, reel)
	_ = in.Close() // it ends with that; what is wrong, it says
	if err := run.Wait(); err != nil {
		why, _, _ := strings.Cut(strings.TrimSpace(said.String()), "\n")
		return nil, fmt.Errorf("ffmpeg failed to encode the WebM: %w: %s", err, cli.Value(why))
	}
	if drawn != nil {
		return nil, drawn
	}
	return os.ReadFile(file)
}

// feed writes each picture as often as its time asks for.
func (f *flags) feed(d *drawer, w io.Writer, reel frames) error {
	for {
		img, stays, err := f.next(d, reel)
		if err != nil || img == nil {
			return err
		}
		var b bytes.Buffer
		if err := (&png.Encoder{CompressionLevel: png.NoCompression}).Encode(&b, img); err != nil {
			return fmt.Errorf("PNG: %w", err)
		}
		for range max(1, int(stays.Seconds()*rate+.5)) {
			if _, err := w.Write(b.Bytes()); err != nil {
				return fmt.Errorf("cannot send a frame to ffmpeg: %w", err)
			}
		}
	}
}
