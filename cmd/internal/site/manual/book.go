package manual

import (
	"cmp"
	"fmt"
	"html/template"
	"path"
	"strings"
	"sync"

	"github.com/yuin/goldmark/ast"

	"raftarium/docs/scenarios"
	"raftarium/internal/glossary"
)

const (
	wholeBookPage = "whole-book.html"
	titleAnchor   = "title"
	findAnchor    = "find" // of the advice for a reader who searches without scripts
)

// part is a Markdown file of the book: its first page, a chapter or the glossary.
type part struct {
	document
	stem   string             // the name of its page without ".html", and its anchor in the whole book
	lesson scenarios.Scenario // of a chapter
}

// bookParts lists the book in its order. Each lesson has a chapter.
var bookParts = sync.OnceValue(func() []part {
	parts := []part{{document: document{"docs/book/README.md", "The way through the chapters, and the whole algorithm on one screen."}, stem: "book"}}
	for _, s := range scenarios.Library() {
		if s.Lesson() {
			parts = append(parts, part{document: document{"docs/book/" + s.Name + ".md", s.Teaches()}, stem: s.Name, lesson: s})
		}
	}
	return append(parts, part{document: document{"docs/reference/glossary.md", "The words of Raft, each in a sentence or two."}, stem: "glossary"})
})

// partStem returns the stem of a file of the book, or "" for another file.
func partStem(file string) string {
	for _, p := range bookParts() {
		if p.file == file {
			return p.stem
		}
	}
	return ""
}

// DrawnFiles returns the names of the book's pages with figures, and the names that their previews, models and films can
// have. The other files do not depend on Options.Article, unless they belong to a course.
func DrawnFiles() []string {
	names := []string{wholeBookPage}
	for _, p := range bookParts() {
		if p.stem == "glossary" {
			continue
		}
		names = append(names, p.stem+".html", previewName(p.stem), tableName(p.stem))
		for number := 1; number <= maxChapterFigures; number++ {
			for _, size := range filmSizes {
				names = append(names, filmName(p.stem, number)+size.suffix)
			}
		}
	}
	return names
}

func previewName(stem string) string { return stem + ".png" }

// number returns the number of a chapter. The introduction and the other parts have none.
func (p part) number() (string, bool) { return strings.CutPrefix(p.stem, "lesson-") }

// book returns the pages of the book. Their figures are drawn only when a page is written.
func (b *builder) book() (group, error) {
	g := group{Title: "Read the book", Long: true}
	whole := &page{Name: wholeBookPage, Title: "The whole book", Description: "All chapters on one page, for printing.", Book: true}
	whole.SearchWithoutScript = wholeBookPage + "#" + findAnchor
	for _, part := range bookParts() {
		c := chapter{builder: b, part: part}
		p, err := b.convert(part.file, c.findStops)
		if err != nil {
			return g, fmt.Errorf("%s: %w", part.file, err)
		}
		p.Preview = c.addDrawnFiles()
		if c.drawsModel() {
			b.drawn[tableName(part.stem)] = c.modelTable
		}
		p.Description = part.description
		p.Sections[0].Anchor = titleAnchor
		p.Book = true
		p.SearchWithoutScript = whole.SearchWithoutScript
		if part.lesson.Name != "" {
			p.Kind = "chapter"
		}
		p.draw = func() (template.HTML, error) { return b.partBody(part, false) }
		if number, numbered := part.number(); numbered {
			p.Title = number + ". " + p.Title
		}
		g.Pages = append(g.Pages, p)
		whole.Sections = append(whole.Sections, &section{Level: 1, Title: p.Title, Anchor: part.stem})
	}

	whole.draw = func() (template.HTML, error) {
		advice, err := b.render("find", findAnchor)
		if err != nil {
			return "", err
		}
		var all strings.Builder
		all.WriteString(string(advice))
		for _, part := range bookParts() {
			body, err := b.partBody(part, true)
			if err != nil {
				return "", err
			}
			fmt.Fprintf(&all, "<section class=\"part\">%s</section>\n", body)
		}
		return template.HTML(all.String()), nil
	}
	g.Pages = append(g.Pages, whole)
	return g, nil
}

// partBody returns the text of a part with its figures, for its own page or for the whole book.
func (b *builder) partBody(p part, whole bool) (template.HTML, error) {
	c := chapter{builder: b, part: p, whole: whole}
	converted, err := b.convert(p.file, c.edit)
	if err != nil {
		return "", fmt.Errorf("%s: %w", p.file, err)
	}
	return converted.Body, nil
}

// chapter turns the parsed Markdown of a part into its form on the site.
type chapter struct {
	*builder
	part
	whole bool  // the text is for the whole book
	asked []int // the steps of the lesson's questions that the chapter has shown so far

	hasTurn bool // it has a section "Your turn"

	stops     []stopBlock // in the order of the text
	questions []*stop     // that the chapter has shown so far

	modelName  string     // or ""
	modelNodes []ast.Node // its comment and its challenge
}

func (c *chapter) edit(document ast.Node, source []byte) error {
	if err := c.findStops(document, source); err != nil {
		return err
	}
	for _, block := range c.stops {
		if err := c.insertStop(block, source); err != nil {
			return err
		}
	}
	if err := c.insertModel(source); err != nil {
		return err
	}
	if err := c.insertMajorities(document, source); err != nil {
		return err
	}

	for _, node := range descendants(document) {
		switch n := node.(type) {
		case *ast.Heading:
			c.anchorHeading(n, source)
		case *ast.Link:
			c.defineWord(n)
			c.keepInside(n)
		case *ast.FencedCodeBlock:
			if origin, isParagraph := n.NextSibling().(*ast.Paragraph); isParagraph { // it names the quoted file
				origin.SetAttributeString("class", []byte("origin"))
			}
		}
	}
	answers, err := c.render("answers", c.questions)
	if err != nil {
		return err
	}
	document.AppendChild(document, rawHTML(answers))
	if err := c.addForwards(document); err != nil {
		return err
	}
	return c.addFrame(document)
}

// addFrame puts the number above a chapter, and the link to the whole book below the first page.
func (c *chapter) addFrame(document ast.Node) error {
	if c.stem == "book" && !c.whole {
		html, err := c.render("printing", wholeBookPage)
		document.AppendChild(document, rawHTML(html))
		return err
	}
	if c.lesson.Name == "" {
		return nil
	}

	label := "Introduction"
	if number, numbered := c.number(); numbered {
		label = "Chapter " + number
	}
	html, err := c.render("chapter", map[string]string{"Label": label, "Address": visualizer(c.builtIn(c.lesson))})
	document.InsertBefore(document, document.FirstChild(), rawHTML(html))
	return err
}

// anchor returns the form of one of this part's anchors on the page that is being made.
func (c *chapter) anchor(own string) string {
	if c.whole {
		return anchorInWholeBook(c.stem, own)
	}
	return own
}

func anchorInWholeBook(stem, anchor string) string { return strings.TrimSuffix(stem+"-"+anchor, "-") }

// anchorHeading makes the anchor of a heading unique in the whole book. The title and the task also get the
// anchors that they have in the page of any lesson. In a chapter without a puzzle, the task is in "Try it".
func (c *chapter) anchorHeading(n *ast.Heading, source []byte) {
	own, _ := n.AttributeString("id")
	id := c.anchor(string(own.([]byte)))
	alias := ""
	switch {
	case n.Level == 1 && c.whole:
		id, alias = c.stem, id
	case n.Level == 1:
		id, alias = titleAnchor, id
	case plainText(n, source) == "Your turn":
		c.hasTurn = true
	case plainText(n, source) == "Try it":
		if !c.hasTurn {
			alias = c.anchor("your-turn")
		}
		n.SetAttributeString("class", []byte("try"))
	}

	n.SetAttributeString("id", []byte(id))
	if alias != "" {
		n.InsertBefore(n, n.FirstChild(), rawHTML(template.HTML(`<span id="`+alias+`"></span>`)))
	}
}

// defineWord gives a link to a word of the glossary its definition, which words.js shows.
func (c *chapter) defineWord(n *ast.Link) {
	anchor, isWord := strings.CutPrefix(string(n.Destination), "../reference/glossary.md#")
	if !isWord {
		return
	}
	for _, e := range glossary.All() {
		if (anchors{}).add(e.Word) == anchor {
			n.SetAttributeString("data-definition", []byte(e.Definition))
		}
	}
}

// keepInside lets a link within the whole book stay on its page.
func (c *chapter) keepInside(n *ast.Link) {
	target, anchor, _ := strings.Cut(string(n.Destination), "#")
	target = path.Join(path.Dir(c.file), cmp.Or(target, path.Base(c.file)))
	if stem := partStem(target); stem != "" && c.whole {
		n.Destination = []byte("#" + anchorInWholeBook(stem, anchor))
	}
}

// rawHTML returns a node that the renderer writes unchanged.
func rawHTML(html template.HTML) ast.Node {
	n := ast.NewString([]byte(html))
	n.SetCode(true)
	return n
}
