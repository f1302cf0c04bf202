// Package ttytest opens pseudo-terminals for tests. It works on Linux only.
package ttytest
