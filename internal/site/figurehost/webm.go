package figurehost

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/png"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/animation"
	"github.com/informerscope/informerscope/internal/text"
)

// rate is the number of frames in a second of WebM.
const rate = float64(time.Second) / float64(animation.FrameTime)

// FindFFmpeg returns the program that encodes WebM, or an error that says how to get it.
func FindFFmpeg() (string, error) {
	if runtime.GOOS == "js" {
		return "", errors.New("WebM output runs ffmpeg, which the npm package cannot do: write a .gif, or use the full informerscope command")
	}
	program, err := exec.LookPath("ffmpeg")
	if err != nil {
		return "", errors.New("WebM output requires ffmpeg, which is not on the PATH: install it (for example, apt install ffmpeg) or write a .gif")
	}
	return program, nil
}

func (p painter) WebM(pictures figure.Frames, theme string, scale float64) ([]byte, error) {
	program, err := FindFFmpeg()
	if err != nil {
		return nil, err
	}
	folder, err := os.MkdirTemp("", "informerscope-")
	if err != nil {
		return nil, err
	}
	defer func() { _ = os.RemoveAll(folder) }()
	file := filepath.Join(folder, "reel.webm") // not a pipe, because ffmpeg writes the length into the header last
	run := exec.CommandContext(p.ctx, program, "-hide_banner", "-loglevel", "error",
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
	notPainted := p.paintAll(pictures, theme, scale, func(img *image.RGBA, stays time.Duration) error { return send(in, img, stays) })
	_ = in.Close() // Wait reports what went wrong
	if err := run.Wait(); err != nil {
		why, _, _ := strings.Cut(strings.TrimSpace(said.String()), "\n")
		return nil, fmt.Errorf("ffmpeg failed to encode the WebM: %w: %.400s", err, text.Visible(why))
	}
	if notPainted != nil {
		return nil, notPainted
	}
	return os.ReadFile(file)
}

// send repeats a frame for as long as it stays.
func send(ffmpeg io.Writer, img *image.RGBA, stays time.Duration) error {
	var b bytes.Buffer
	if err := (&png.Encoder{CompressionLevel: png.NoCompression}).Encode(&b, img); err != nil {
		return fmt.Errorf("PNG: %w", err)
	}
	for range max(1, int(stays.Seconds()*rate+.5)) {
		if _, err := ffmpeg.Write(b.Bytes()); err != nil {
			return fmt.Errorf("cannot send a frame to ffmpeg: %w", err)
		}
	}
	return nil
}
