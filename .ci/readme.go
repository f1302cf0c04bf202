//go:build ignore

// Readme prints the README for the archive of a release, for .ci/release:
//
//	go run .ci/readme.go VERSION ADDRESS
//
// Of the files that the README links to, an archive has only the licence. The other links lead to the
// tagged files at the address, in GitHub's layout. With the address "", they become plain text.
package main

import (
	"fmt"
	"os"
	"regexp"
	"strings"

	"golang.org/x/mod/module"
)

var link = regexp.MustCompile(`(!?)\[([^\[\]]*)\]\(([^)\s]+)\)`)

func main() {
	if len(os.Args) != 3 {
		fail("usage: go run .ci/readme.go VERSION ADDRESS")
	}
	version := os.Args[1]
	repository, _, _ := module.SplitPathVersion(os.Args[2]) // without a suffix such as /v2
	text, err := os.ReadFile("README.md")
	if err != nil {
		fail(err)
	}
	_, err = fmt.Print(link.ReplaceAllStringFunc(string(text), func(whole string) string {
		parts := link.FindStringSubmatch(whole)
		image, label, target := parts[1] != "", parts[2], parts[3]
		switch {
		case target == "LICENSE" || strings.HasPrefix(target, "#") || strings.Contains(target, "://"):
			return whole
		case repository == "" && image:
			return ""
		case repository == "":
			return label
		case image:
			return fmt.Sprintf("![%s](https://%s/raw/%s/%s)", label, repository, version, target)
		}
		return fmt.Sprintf("[%s](https://%s/blob/%s/%s)", label, repository, version, target)
	}))
	if err != nil {
		fail(err)
	}
}

func fail(reason any) {
	fmt.Fprintln(os.Stderr, "readme:", reason)
	os.Exit(1)
}
