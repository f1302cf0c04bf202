package manual

import (
	"errors"
	"html/template"
	"regexp"

	"github.com/yuin/goldmark/ast"
)

// This file puts a model of package models into its chapter. docs/contributing/chapters.md describes the syntax.

var modelComment = regexp.MustCompile(`^<!-- model: (.*) -->`)

// tableName names the script with all positions of a chapter's model.
func tableName(stem string) string { return stem + ".model.js" }

// findModel notes the name of the chapter's model, with its comment and the paragraph of its challenge.
func (c *chapter) findModel(document ast.Node, source []byte) error {
	for node := document.FirstChild(); node != nil; node = node.NextSibling() {
		if node.Kind() != ast.KindHTMLBlock {
			continue
		}
		if match := modelComment.FindSubmatch(node.Lines().Value(source)); match != nil {
			challenge, isParagraph := node.NextSibling().(*ast.Paragraph)
			if !isParagraph || c.modelName != "" {
				return errors.New("a chapter can have one model, which needs a paragraph with its challenge below its comment")
			}
			c.modelName = string(match[1])
			c.modelNodes = []ast.Node{node, challenge}
		}
	}
	return nil
}

func (c *chapter) drawsModel() bool { return c.modelName != "" && c.Model != nil }

func (c *chapter) modelTable() ([]byte, error) {
	m, err := c.Model(c.modelName)
	if err != nil {
		return nil, err
	}
	return m.Table()
}

func (c *chapter) insertModel(source []byte) error {
	if !c.drawsModel() {
		return nil
	}
	m, err := c.Model(c.modelName)
	if err != nil {
		return err
	}
	challenge, err := innerHTML(c.modelNodes[1], source)
	if err != nil {
		return err
	}
	html, err := c.render("model.html", map[string]any{
		"Name": c.modelName, "Anchor": c.anchor("model"), "Table": tableName(c.stem) + "?" + c.sourceEdition(),
		"Challenge": challenge, "WrongRule": m.WrongRule, "RaftRule": m.RaftRule,
		"Wide": template.HTML(m.Wide), "Narrow": template.HTML(m.Narrow), "Sentence": template.HTML(m.Sentence),
	})
	replaceNodes(c.modelNodes, html)
	return err
}
