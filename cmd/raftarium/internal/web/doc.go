// Package web implements `raftarium web`, which serves the visualizer or writes it as a static site. It also serves the
// manual for the desktop window. Builds for Node.js, and those with the tag noweb, get the stubs in none.go.
package web
