// Package builtincourse puts the lessons into a program of the web app that imports it. Every other build has them.
package builtincourse
