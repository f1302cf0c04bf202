// Package docs tests the documentation: the tables of the reference match the program, all
// links have a target, and all scenarios parse.
package docs
