// Package site writes Informerscope as a static site: the web app under v1/, the docs, and
// a page with images and a printable handout for each lesson.
//
// Make builds the site in memory and package sitecmd writes it, so a failed build leaves the output
// folder unchanged. Links are relative and work under any path. Only canonical links, oEmbed,
// the sitemap and the docs' snippets need Options.Base.
package site
