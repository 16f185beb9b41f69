// Package scrubber draws the story so far, to be sought: the steps of a lesson with what happened
// to each key or object over them, in cells, in seconds, or as a length when there are thousands;
// and in small for an article.
//
// Biography and Mini give shapes; cells have IDs such as "step:3", for draw.Hit. All are
// pure.
package scrubber
