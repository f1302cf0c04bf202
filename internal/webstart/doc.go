// Package webstart has the first steps of serving the page: it opens the address, finds the source,
// prepares the build of the WebAssembly, and shows its progress.
//
// Package web and the starter in cmd/demo share these steps. The starter prints nothing until its
// imports are compiled, so this package must not import net/http, crypto or templates.
package webstart
