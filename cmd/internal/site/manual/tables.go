package manual

import (
	"strings"

	"github.com/yuin/goldmark/ast"
)

// phoneColumns is how many characters fit across a table on a phone.
const phoneColumns = 44

// prepareTable returns the text of each body row. It also flags tables that are too wide for a phone, and labels cells
// with their column headings, so that style.css can show the rows as cards.
func prepareTable(table ast.Node, source []byte) (rows []string) {
	var labels []string
	for cell := table.FirstChild().FirstChild(); cell != nil; cell = cell.NextSibling() {
		labels = append(labels, plainText(cell, source))
	}

	longest := 0
	for _, cells := range tableRows(table) {
		var texts []string
		for column, cell := range cells {
			if column > 0 && len(labels) > 2 {
				cell.SetAttributeString("data-label", []byte(labels[column]))
			}
			if text := plainText(cell, source); text != "" {
				texts = append(texts, text)
			}
		}
		line := strings.Join(texts, " · ")
		longest = max(longest, len(line))
		rows = append(rows, line)
	}

	if longest > phoneColumns || len(labels) > 3 {
		table.SetAttributeString("class", []byte("cards"))
	}
	return rows
}

// wrapTables wraps each table in a scrollable element, in case it's still too wide. It also turns empty header cells
// into ordinary cells.
var wrapTables = strings.NewReplacer(
	"<table", `<div class="table" tabindex="0"><table`,
	"</table>", "</table></div>",
	"<th></th>", "<td></td>",
)
