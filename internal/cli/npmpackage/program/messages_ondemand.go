//go:build ondemand

package main

import "github.com/informerscope/informerscope/internal/text/locales"

// The figure of a Go program has messages that the lessons program lacks.
func init() { locales.UseAll() }
