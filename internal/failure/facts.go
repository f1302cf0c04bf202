package failure

// Facts reports a failure with no run to replay: a single state machine mishandled a single event.
type Facts struct {
	// Sentence states the mistake and Conclusion the rule. Rows, such as "expected", go between them.
	Sentence, Conclusion string
	Rows                 []Field
	Fields               []Field
}

// Format renders the facts. Like a [Report], the output starts with a blank line.
func (f *Facts) Format(s Style) string {
	width := s.width()
	var rows []Line
	for _, row := range f.Rows {
		rows = append(rows, wrapIndented(Line{spaces(2), {row.Label, Dim}, spaces(factLabelWidth - len(row.Label))}, row.Text, Plain, width)...)
	}
	sentence := wrapIndented(nil, f.Sentence, Bold, width)
	conclusion := wrapIndented(nil, f.Conclusion, Plain, width)
	return s.render(paragraphs(sentence, rows, conclusion, fieldLines(f.Fields, width)))
}

const factLabelWidth = len("expected  ")

// paragraphs concatenates the non-empty parts, with a blank line before each.
func paragraphs(parts ...[]Line) (lines []Line) {
	for _, part := range parts {
		if len(part) > 0 {
			lines = append(lines, nil)
			lines = append(lines, part...)
		}
	}
	return lines
}

// Paragraph renders label and text, with a trailing newline. It wraps only on a terminal, because scripts parse
// these lines.
func (s Style) Paragraph(label, text string) string {
	if !s.Terminal {
		return label + text + "\n"
	}
	return s.render(wrapIndented(Line{{Text: label}}, text, Plain, s.width()))
}
