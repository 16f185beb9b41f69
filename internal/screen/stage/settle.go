package stage

import "github.com/informerscope/informerscope/internal/ui/effect"

// look is what the stage shows. The difference between two looks decides what is painted.
type look struct {
	dress    string
	headline string
	picture  pictureKey
}

// Sync paints or animates what the last message has changed.
func (cv *Canvas) Sync() {
	_, _, headline := cv.Mode().Headline()
	was := cv.looked
	is := look{dress: cv.Theme() + " " + cv.Lang(), headline: headline, picture: cv.PictureKey()}
	cv.looked = is
	if is.dress != was.dress {
		cv.Emit(effect.Dress{Theme: cv.Theme(), Lang: cv.Lang()})
	}
	cv.show(was, is)
	if is.picture != was.picture {
		cv.Inspector.refreshCard()
	}
	if is.headline != was.headline && !cv.showing() {
		cv.Emit(effect.Fit{}) // a longer headline moves what lies below it
	}
}

// showing reports whether a pending effect paints the stage, or there is no stage.
func (cv *Canvas) showing() bool {
	for _, e := range cv.Effects {
		switch e.(type) {
		case effect.Show, effect.Move, effect.Fit:
			return true
		}
	}
	return !cv.Hash.Stage()
}

// show animates a walk, or paints a jump. Other changes wait until a running animation ends.
func (cv *Canvas) show(was, is look) {
	isPipeline := is.picture.page != "" && is.picture.loop == nil
	resized := is.picture.boxW != was.picture.boxW || is.picture.boxH != was.picture.boxH
	restyled := is.dress != was.dress || is.picture.layout != was.picture.layout || is.picture.reduced
	if restyled && cv.InTurn() { // an action plays for too long to wait for its end
		cv.Stop()
	}
	switch {
	case cv.opens(was.picture, is.picture):
		cv.Emit(cv.openingMove(was.picture.loop, is.picture))
	case cv.Motion.what == "open" && isPipeline && resized: // the new lesson's stage has another size
		cv.Emit(cv.openingMove(cv.Motion.outside, is.picture))
	case is.picture.page == "":
		cv.Stop()
		cv.painted = pictureKey{}
	case cv.Walked.What != "" && !cv.calm():
		cv.Emit(cv.way(is.picture))
	case cv.Motion.what == "" && is.picture != cv.painted:
		cv.painted = is.picture
		cv.Emit(effect.Show{})
	}
}
