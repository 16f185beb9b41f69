// Package changes finds out who changes what from watch events alone. A [Tracker] runs four stages:
//
//  1. Package history turns events into series of changes.
//  2. Package detect turns series into observations.
//  3. Package link groups observations into problems, each with its first cause.
//  4. This package presents the problems as findings, rows and words.
//
// No stage changes the results of an earlier one, reads a clock or does I/O. The command line, the server and the web
// app all use them.
package changes
