// Package page is the browser shell of the web app. It lays out the open screen's view and paints the stage.
//
// It renders with internal/ui/app and decides nothing: it turns browser events into messages for
// internal/screen/router, and carries out the effects. The caller supplies the WebGL painter, so that the package
// compiles and is tested natively.
//
// What is drawn is patched: a picture that is drawn again changes only where its shapes differ
// (app.Slot). A render reuses an element that has the same tag, so an element that is drawn into by
// hand has a tag of its own. The card at the pointer is written by hand: a hover renders nothing.
//
// Below 1100 px the side column stands beneath the picture. On a phone the buttons and a question
// stay at the foot, the scrubber lies beneath the picture, and the picture shrinks to four fifths at
// most (phone.go, --above). High contrast has two colours and hatches.
package page
