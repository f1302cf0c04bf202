// Package docs tests the documentation: the reference tables must match the program, links must resolve, and scenarios
// must parse.
package docs
