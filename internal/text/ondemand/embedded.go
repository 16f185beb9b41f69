//go:build !ondemand

package ondemand

const embedded = true
