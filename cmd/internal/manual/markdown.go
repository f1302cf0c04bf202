package manual

import (
	"cmp"
	"fmt"
	"html/template"
	"io/fs"
	"regexp"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/text"
)

// convert makes the page of a Markdown file.
func (b *builder) convert(file string) (p page, err error) {
	source, err := fs.ReadFile(b.source, file)
	if err != nil {
		return p, err
	}
	// The files are our own, and fold their hints with HTML.
	markdown := goldmark.New(goldmark.WithExtensions(extension.Table), goldmark.WithRendererOptions(html.WithUnsafe()))
	document := markdown.Parser().Parse(text.NewReader(source))

	used := anchors{}
	for _, node := range descendants(document) {
		switch n := node.(type) {
		case *ast.Heading:
			title := plainText(n, source)
			anchor := used.add(title)
			n.SetAttributeString("id", []byte(anchor))
			p.Title = cmp.Or(p.Title, title)
			if n.Level == 2 {
				p.Sections = append(p.Sections, entry{title, "#" + anchor})
			}
		case *ast.Link:
			b.rewriteLink(n, file)
		case *ast.Image:
			err = b.addPicture(n, file)
		case *ast.FencedCodeBlock:
			b.linkScenarios(n, source)
		}
		if err != nil {
			return p, err
		}
	}

	var body strings.Builder
	err = markdown.Renderer().Render(&body, source, document)
	p.Body = template.HTML(focusable.Replace(body.String()))
	return p, err
}

// focusable lets the keyboard scroll wide blocks.
var focusable = strings.NewReplacer("<pre>", `<pre tabindex="0">`, "<table>", `<table tabindex="0">`)

// descendants returns the nodes below n in reading order, so that the caller can change the tree.
func descendants(n ast.Node) (all []ast.Node) {
	for child := n.FirstChild(); child != nil; child = child.NextSibling() {
		all = append(all, child)
		all = append(all, descendants(child)...)
	}
	return all
}

func plainText(n ast.Node, source []byte) string {
	var b strings.Builder
	for _, child := range descendants(n) {
		if t, ok := child.(*ast.Text); ok {
			b.Write(t.Value(source))
		}
	}
	return b.String()
}

// anchors counts the uses of each anchor in a page.
type anchors map[string]int

var punctuation = regexp.MustCompile(`[^\pL\pN_ -]`)

// add returns the anchor that GitHub gives to the next heading.
func (a anchors) add(heading string) string {
	anchor := strings.ReplaceAll(punctuation.ReplaceAllString(strings.ToLower(heading), ""), " ", "-")
	earlier := a[anchor]
	a[anchor]++
	if earlier > 0 {
		return fmt.Sprintf("%s-%d", anchor, earlier)
	}
	return anchor
}
