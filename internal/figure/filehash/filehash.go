// Package filehash names the files of a post by their content. It is apart from package figure because importing
// crypto/sha256 links the self-tests of other ciphers too, and the web app writes no such files.
package filehash

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/standalone"
)

// Job returns 16 hexadecimal digits that change with the job and with salt, which should identify this program.
func Job(job figure.Job, salt string) string {
	sum := sha256.New()
	job.WriteIdentity(sum, salt)
	return hex.EncodeToString(sum.Sum(nil)[:8])
}

// Player returns the script that all figures share, with their styles and fonts. Its name has its hash.
func Player(a standalone.Assets) standalone.File { return shared("player-%x.js", a.PlayerWith("")) }

// Fonts returns the script with the fonts alone. Its name has its hash.
func Fonts(a standalone.Assets) standalone.File { return shared("player-%x-fonts.js", a.FontsScript()) }

func shared(nameFormat string, data []byte) standalone.File {
	hash := sha256.Sum256(data)
	return standalone.File{Name: fmt.Sprintf(nameFormat, hash[:6]), Data: data}
}
