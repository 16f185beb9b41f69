// Package docs holds the Go examples of the manual, as tests. The manual is in the top-level docs directory.
package docs
