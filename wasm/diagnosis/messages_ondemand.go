//go:build ondemand

package main

import "github.com/informerscope/informerscope/internal/text/locales"

func init() { locales.UseAll() }
