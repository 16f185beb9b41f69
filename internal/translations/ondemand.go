//go:build ondemand

package translations

const embedded = false
