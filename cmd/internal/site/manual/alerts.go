package manual

import (
	"html/template"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/ast"

	"raftarium/internal/words"
)

// alertMarker matches the first line of one of GitHub's alerts, and captures its kind.
var alertMarker = regexp.MustCompile(`(?i)^\[!(note|tip|important|warning|caution)\]\s*$`)

// addAlertTitles turns the marker at the start of each alert, such as "> [!NOTE]", into a title. goldmark has no extension
// for alerts, and parses them as ordinary quotes.
func addAlertTitles(document ast.Node, source []byte) {
	for _, quote := range descendants(document) {
		paragraph, ok := quote.FirstChild().(*ast.Paragraph)
		if !ok || quote.Kind() != ast.KindBlockquote {
			continue
		}
		firstLine := paragraph.Lines().At(0)
		match := alertMarker.FindSubmatch(firstLine.Value(source))
		if match == nil {
			continue
		}

		removeTextBefore(paragraph, firstLine.Stop)
		kind := string(match[1])
		title := words.Capitalize(strings.ToLower(kind))
		quote.InsertBefore(quote, paragraph, rawHTML(template.HTML("<p><strong>"+title+"</strong></p>\n")))
		if !paragraph.HasChildren() {
			quote.RemoveChild(quote, paragraph)
		}
	}
}

// removeTextBefore removes a paragraph's leading text nodes, up to an offset in the source.
func removeTextBefore(paragraph ast.Node, offset int) {
	for {
		text, ok := paragraph.FirstChild().(*ast.Text)
		if !ok || text.Segment.Start >= offset {
			return
		}
		paragraph.RemoveChild(paragraph, text)
	}
}
