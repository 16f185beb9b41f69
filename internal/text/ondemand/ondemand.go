//go:build ondemand

package ondemand

const embedded = false
