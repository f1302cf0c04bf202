// Package stored checks that the files, links, settings and data folders of earlier releases still open whole, and that
// the page keeps the IDs and JSON fields that the manual shows. Its tests need the build tag "slow".
//
// Never change a sample in testdata. Most samples have a .want file, which lists facts that hold whatever the exact
// course of a run is; facts_test.go describes its format. "Compatibility" in docs/contributing/testing.md explains
// how to add a sample.
package stored
