package manual

import (
	"html/template"
	"strings"

	"github.com/yuin/goldmark/ast"
)

// This file builds the figure where the reader picks two groups of servers. majorities.js handles the clicks.

// majoritiesMark is the figure's placeholder. The table after it is a fallback for readers of the Markdown.
const majoritiesMark = "<!-- figure: majorities -->"

// groupsCase is one combination of cluster size and group size.
type groupsCase struct {
	Size     int // servers per group
	Servers  []groupsServer
	Sentence string // describes the groups shown in print
}

type groupsServer struct {
	ID                int
	InFirst, InSecond bool
}

// newGroupsCase returns a case whose groups overlap as little as possible.
func newGroupsCase(servers, size int, caption string) groupsCase {
	c := groupsCase{Size: size, Sentence: caption}
	for id := 1; id <= servers; id++ {
		c.Servers = append(c.Servers, groupsServer{ID: id, InFirst: id <= size, InSecond: id > servers-size})
	}
	return c
}

// insertMajorities replaces the mark and its table with the figure.
func insertMajorities(document ast.Node, source []byte, render func(name string, data any) (template.HTML, error)) error {
	for node := document.FirstChild(); node != nil; node = node.NextSibling() {
		comment, isHTML := node.(*ast.HTMLBlock)
		if !isHTML || !strings.HasPrefix(string(comment.Lines().Value(source)), majoritiesMark) {
			continue
		}
		html, err := render("majorities", map[string]any{
			"Choice": choice{Name: "majorities", Legend: "Two groups of", Options: []option{
				{Label: "3 of 5 servers", Result: "share one", Default: true},
				{Label: "2 of 4 servers", Result: "share none"},
			}},
			"Cases": []groupsCase{
				newGroupsCase(5, 3, "S3 is in both groups."),
				newGroupsCase(4, 2, "No server is in both groups, so each could decide without the other."),
			},
		})
		replaceNodes([]ast.Node{node, node.NextSibling()}, html)
		return err
	}
	return nil
}
