package manual

import (
	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// footnotes is goldmark's footnote extension, except that it ignores the case of a label, as GitHub does.
type footnotes struct{}

// Extend registers the same parts as extension.Footnote, with the same priorities.
func (footnotes) Extend(m goldmark.Markdown) {
	m.Parser().AddOptions(
		parser.WithBlockParsers(util.Prioritized(footnoteDefinitions{extension.NewFootnoteBlockParser()}, 999)),
		parser.WithInlineParsers(util.Prioritized(footnoteReferences{extension.NewFootnoteParser()}, 101)),
		parser.WithASTTransformers(util.Prioritized(extension.NewFootnoteASTTransformer(), 999)),
	)
	m.Renderer().AddOptions(renderer.WithNodeRenderers(util.Prioritized(extension.NewFootnoteHTMLRenderer(), 500)))
}

// footnoteDefinitions parses blocks such as "[^why]: Proof."
type footnoteDefinitions struct{ parser.BlockParser }

func (p footnoteDefinitions) Open(parent ast.Node, reader text.Reader, pc parser.Context) (ast.Node, parser.State) {
	return p.BlockParser.Open(parent, labelReader{reader}, pc)
}

// footnoteReferences parses references such as "[^why]".
type footnoteReferences struct{ parser.InlineParser }

func (p footnoteReferences) Parse(parent ast.Node, reader text.Reader, pc parser.Context) ast.Node {
	return p.InlineParser.Parse(parent, labelReader{reader}, pc)
}

// labelReader folds the case of a label. Both parsers call Value for the label, and for nothing else.
type labelReader struct{ text.Reader }

func (r labelReader) Value(segment text.Segment) []byte {
	return []byte(util.ToLinkReference(r.Reader.Value(segment)))
}
