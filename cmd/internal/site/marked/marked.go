// Package marked replaces the parts of a Markdown file that differ between a checkout, the site and a handout.
package marked

import (
	"fmt"
	"strings"
)

// Replace substitutes part for everything from "<!-- begin NAME -->" to "<!-- end NAME -->", including the markers.
func Replace(text, name, part string) (string, error) {
	before, rest, _ := strings.Cut(text, "<!-- begin "+name+" -->")
	_, after, found := strings.Cut(rest, "<!-- end "+name+" -->")
	if !found {
		return "", fmt.Errorf("found no `<!-- begin %s -->` followed by `<!-- end %[1]s -->`; put both comments back", name)
	}
	return before + part + after, nil
}
