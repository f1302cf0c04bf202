package handout

import (
	"fmt"
	"net/url"
	"regexp"
)

// bookLink matches an exercise README's link to the book. It captures the link text, the page name, and the anchor
// including its "#".
var bookLink = regexp.MustCompile(`\[([^\[\]]+)\]\((?:\.\./)+docs/book/([\w-]+)\.md(#[\w-]+)?\)`)

// bookSection returns the section of the handout's README that says where to find the book. site may be nil.
func bookSection(site *url.URL) string {
	const intro = "## The book\n\nThe exercises refer to chapters of raftarium's book, which isn't in this folder because it quotes a complete Raft.\n"
	if site == nil {
		return intro + "Ask your teacher for its address. You can also do the exercises without it.\n"
	}
	return intro + fmt.Sprintf("Read it [on your course's site](<%s>).\n", site.JoinPath("manual", "book.html"))
}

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
