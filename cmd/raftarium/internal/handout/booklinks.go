package handout

import (
	"fmt"
	"net/url"
	"regexp"
)

// bookLink matches a link from a README of the exercises to a page of the book. Its groups are the text
// of the link, the name of the page, and the anchor with its "#".
var bookLink = regexp.MustCompile(`\[([^\[\]]+)\]\((?:\.\./)+docs/book/([\w-]+)\.md(#[\w-]+)?\)`)

// redirectBookLinks points the links of a README to the book on a site. If site is nil, it leaves only
// their texts, because a handout has no book.
func redirectBookLinks(readme []byte, site *url.URL) []byte {
	return bookLink.ReplaceAllFunc(readme, func(link []byte) []byte {
		parts := bookLink.FindSubmatch(link)
		text := parts[1]
		page := string(parts[2])
		anchor := parts[3]
		if site == nil {
			return text
		}
		if page == "README" {
			page = "book"
		}
		// The angle brackets allow parentheses in the address, in which String has escaped any such bracket.
		return fmt.Appendf(nil, "[%s](<%s%s>)", text, site.JoinPath("manual", page+".html"), anchor)
	})
}
