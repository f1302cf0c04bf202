package handout

import (
	"fmt"
	"net/url"
	"regexp"
)

// bookLink matches an exercise README's link to the book. It captures the link text, the page name, and the anchor
// including its "#".
var bookLink = regexp.MustCompile(`\[([^\[\]]+)\]\((?:\.\./)+docs/book/([\w-]+)\.md(#[\w-]+)?\)`)

// redirectBookLinks rewrites readme's book links to point to site. If site is nil, it turns them into plain text,
// because a handout doesn't include the book.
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
		// Angle brackets let the URL contain parentheses. URL.String escapes any angle brackets within it.
		return fmt.Appendf(nil, "[%s](<%s%s>)", text, site.JoinPath("manual", page+".html"), anchor)
	})
}
