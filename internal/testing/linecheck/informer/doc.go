// Package informer tests the informer's paths in package walk against client-go. It replays each action of a
// simulation on a real SharedIndexInformer, whose goroutines it holds between the actions.
//
// The tests need the build tag versions.
package informer
