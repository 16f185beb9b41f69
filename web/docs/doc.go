// Package docs holds the Go examples of the manual, as tests. The manual is in the top-level docs
// directory. The Markdown files here link to it, so that their paths in informerscope.Docs keep opening.
package docs
