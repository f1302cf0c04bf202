// Package web builds and serves the page that runs raftarium in a browser. [Build] compiles the WebAssembly with the
// local Go toolchain, and bundles it with an HTML page and a loader into a [Site]. [Serve] serves the site, and
// [Site.Write] exports it for any static web host.
//
// The package doesn't import the visualizer. It treats the program as just a package to build, which talks to the page
// through the functions in page/loader.js. The page only loads files from its own directory.
package web
