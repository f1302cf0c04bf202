package manual

import (
	"strings"

	"github.com/yuin/goldmark/ast"
)

// phoneColumns is the number of characters in a line of a table on a phone.
const phoneColumns = 44

// prepareTable returns the text of each row below the head. If the columns would be too narrow on a phone,
// it marks the table and names the column of each cell, so that style.css can show each row as a card.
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

// wrapTables puts each table into an element that scrolls if the table is still too wide. A cell in the
// head that has no text is no heading.
var wrapTables = strings.NewReplacer(
	"<table", `<div class="table" tabindex="0"><table`,
	"</table>", "</table></div>",
	"<th></th>", "<td></td>",
)
