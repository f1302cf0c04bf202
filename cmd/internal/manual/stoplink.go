package manual

import (
	"fmt"
	"html/template"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/ast"

	"raftarium/cmd/internal/article"
	"raftarium/docs/scenarios"
)

// stopLink is the destination of a link such as ../scenarios/lesson-6.txt#step=3&view=logs.
type stopLink struct {
	scenario scenarios.Scenario
	step     int    // 0 if the link names no stop
	view     string // the names of the parts to draw, with commas between them
}

// parseStopLink reads the destination of a link in a file. ok is false if it is no built-in scenario.
func parseStopLink(destination, file string) (l stopLink, ok bool) {
	target, fragment, _ := strings.Cut(destination, "#")
	target = path.Join(path.Dir(file), target)
	if path.Dir(target) != "docs/scenarios" {
		return l, false
	}
	l.scenario, ok = scenarios.Find(path.Base(target))

	values, _ := url.ParseQuery(fragment) // the tests of the docs find a wrong one
	l.step, _ = strconv.Atoi(values.Get("step"))
	l.view = values.Get("view")
	return l, ok
}

// selection returns the figure that the link asks for.
func (l stopLink) selection() (article.Selection, error) {
	s := article.Selection{Step: l.step}
	if l.view == "" {
		s.View = article.View{Cluster: true, Logs: true}
		return s, nil
	}
	for name := range strings.SplitSeq(l.view, ",") {
		switch name {
		case "cluster":
			s.View.Cluster = true
		case "logs":
			s.View.Logs = true
		case "service":
			s.View.Service = true
		default:
			return s, fmt.Errorf("found the view %q, want cluster, logs or service", name)
		}
	}
	return s, nil
}

// standalone returns the link of a paragraph that is only a link to a stop, or nil.
func (c *chapter) standalone(n ast.Node) (*ast.Link, stopLink) {
	a, isLink := n.FirstChild().(*ast.Link)
	if n.Kind() != ast.KindParagraph || !isLink || n.ChildCount() > 1 {
		return nil, stopLink{}
	}
	l, ok := parseStopLink(string(a.Destination), c.file)
	if !ok || l.step == 0 {
		return nil, stopLink{}
	}
	return a, l
}

// insertStop replaces a paragraph that is only a link to a stop with its figure or its question. If the
// program cannot draw, the link stays.
func (c *chapter) insertStop(paragraph *ast.Paragraph, source []byte) error {
	a, l := c.standalone(paragraph)
	if a == nil || c.Article == nil {
		return nil
	}

	var caption strings.Builder
	for n := a.FirstChild(); n != nil; n = n.NextSibling() {
		if err := markdown.Renderer().Render(&caption, source, n); err != nil {
			return err
		}
	}
	html, err := c.renderStop(l, template.HTML(caption.String()))
	if err != nil {
		return fmt.Errorf("%s: %w", a.Destination, err)
	}
	paragraph.Parent().ReplaceChild(paragraph.Parent(), paragraph, rawHTML(html))
	return nil
}

func (c *chapter) renderStop(l stopLink, caption template.HTML) (template.HTML, error) {
	selection, err := l.selection()
	if err != nil {
		return "", err
	}
	selection.Last = c.lastStep[l.scenario.Name]
	stops, err := c.Article(l.scenario, selection)
	if err != nil {
		return "", err
	}
	if l.step < 1 || l.step > len(stops) {
		return "", fmt.Errorf("the scenario has %d stops", len(stops))
	}

	s := stopAt(stops, l.step, c.builtIn(l.scenario))
	if c.whole { // paper needs no pictures for a phone, which would double the size of the page
		delete(s.Figure.Pictures, "narrow light")
		delete(s.Figure.Pictures, "narrow dark")
	}
	if s.Choices == nil {
		s.Figure.Caption = caption
		return c.render("figure", s.Figure)
	}

	if l.scenario.Name == c.lesson.Name && !slices.Contains(c.asked, l.step) {
		c.asked = append(c.asked, l.step)
		s.Anchor = c.anchor(questionAnchor(stops, l.step))
	}
	s.Unfolded = c.whole
	if l.view == "" {
		s.Figure = nil
	}
	return c.render("question", s)
}
