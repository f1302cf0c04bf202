package manual

// Authors write HTML on GitHub to set an image's width, to link it, or to give it a dark version. This file points the
// addresses in such HTML at the site, as convert does for Markdown's own links and images.

import (
	"html"
	"html/template"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/ast"
)

// startTag matches a comment or a start tag. For a tag, it captures the name and the attributes.
var startTag = regexp.MustCompile(`(?s)<!--.*?-->|<([A-Za-z][\w:-]*)((?:"[^"]*"|'[^']*'|[^>])*)>`)

// tagAttribute captures an attribute's name, and its value with any quotes.
var tagAttribute = regexp.MustCompile(`\s([\w:-]+)\s*=\s*("[^"]*"|'[^']*'|[^\s>]+)`)

// parseAttribute returns the lower-case name and the decoded value of a tagAttribute match.
func parseAttribute(attribute string) (name, value string) {
	match := tagAttribute.FindStringSubmatch(attribute)
	value = match[2]
	if quote := value[:1]; quote == `"` || quote == "'" {
		value = strings.Trim(value, quote)
	}
	return strings.ToLower(match[1]), html.UnescapeString(value)
}

// htmlRewriter rewrites the addresses in one Markdown file's HTML. Each function returns an address on the site, or "" if
// there is none.
type htmlRewriter struct {
	image, link func(address string) string
}

// rewrite rewrites an HTML node whose source text is markup.
func (r htmlRewriter) rewrite(n ast.Node, markup string) {
	if edited := startTag.ReplaceAllStringFunc(markup, r.rewriteTag); edited != markup {
		n.Parent().ReplaceChild(n.Parent(), n, rawHTML(template.HTML(edited)))
	}
}

// rewriteTag drops each attribute whose address isn't on the site. If that leaves an image with nothing to show, it
// drops the whole tag.
func (r htmlRewriter) rewriteTag(tag string) string {
	element := strings.ToLower(startTag.FindStringSubmatch(tag)[1])
	kept, dropped := 0, 0
	edited := tagAttribute.ReplaceAllStringFunc(tag, func(attribute string) string {
		name, value := parseAttribute(attribute)
		switch element + " " + name {
		case "a href":
			value = r.link(value)
		case "img src":
			value = r.image(value)
		case "img srcset", "source srcset":
			value = r.rewriteSourceSet(value)
		default:
			return attribute
		}
		if value == "" {
			dropped++
			return ""
		}
		kept++
		return " " + name + `="` + html.EscapeString(value) + `"`
	})

	isEmptyImage := element != "a" && dropped > 0 && kept == 0
	if isEmptyImage {
		return ""
	}
	return edited
}

// imageCandidate captures an address in a srcset attribute, and any descriptor after it, such as " 2x". An address may
// contain commas, but doesn't end with one.
var imageCandidate = regexp.MustCompile(`([^\s,](?:\S*[^\s,])?)(\s[^,]*)?`)

func (r htmlRewriter) rewriteSourceSet(set string) string {
	var candidates []string
	for _, match := range imageCandidate.FindAllStringSubmatch(set, -1) {
		if address := r.image(match[1]); address != "" {
			candidates = append(candidates, address+match[2])
		}
	}
	return strings.Join(candidates, ", ")
}
