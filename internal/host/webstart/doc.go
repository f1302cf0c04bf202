// Package webstart handles the first steps of serving the page: listening, finding the source, setting up the
// WebAssembly build, and showing its progress.
//
// It's shared by package web and the launcher in cmd/demo. The launcher can't print anything until its imports have
// compiled, so this package must not import net/http, crypto or templates.
package webstart
