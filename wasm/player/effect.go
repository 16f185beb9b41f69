package player

import "github.com/informerscope/informerscope/internal/ui/effect"

// Effect is something that the shell has to do. Tests read its String.
type Effect = effect.Shell

type (
	Save       = effect.Save
	Visit      = effect.Visit
	Dress      = effect.Dress
	Show       = effect.Show
	Move       = effect.Move
	Still      = effect.Still
	Scrub      = effect.Scrub
	Render     = effect.Render
	Timer      = effect.Timer
	Card       = effect.Card
	Focus      = effect.Focus
	Blur       = effect.Blur
	Fit        = effect.Fit
	Keep       = effect.Keep
	Read       = effect.Read
	Dialog     = effect.Dialog
	Fullscreen = effect.Fullscreen
	Light      = effect.Light
	Download   = effect.Download
	Shoot      = effect.Shoot
	EndShoot   = effect.EndShoot
	Copy       = effect.Copy
	Select     = effect.Select
	Paper      = effect.Paper
	Clear      = effect.Clear
	ToCode     = effect.ToCode
	Get        = effect.Get
	Watch      = effect.Watch
	Cancel     = effect.Cancel
)
