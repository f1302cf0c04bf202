// Package translation lets the interface draw its sentences in the language of a browser's translator.
//
// Only the drawing changes: nodes, links and files keep the English text. Code that measures a sentence calls
// [Table.Lookup], and code that draws it calls [Table.Show], which also notes that the sentence is on the screen. After
// the layout pass, [Table.Update] passes these sentences to the translator. So the translator never sees an answer or a
// hint before the user does, and a translation can't change between measuring and drawing.
//
// A translation is keyed by its English sentence, so a late one never appears beside another picture.
package translation

import (
	"slices"
	"strings"
	"unicode"

	"raftarium/viz/draw"
	"raftarium/viz/text"
)

// MinFontSize is the smallest size, before scaling, to which a translation shrinks so that it fits. It's below the
// minimum for English text, which often fills its space at that size already.
const MinFontSize = 11

const (
	// maxLength limits a translation, in characters.
	maxLength = 1500
	// maxShown limits the sentences of one layout pass. It must stay below the number of elements that
	// web/page/translate.js keeps, or they would evict each other forever.
	maxShown = 150
	// maxKnown limits the translations that a table remembers.
	maxKnown = 2000
)

// Table holds the translations that have arrived. A nil *Table leaves everything in English.
//
// A text with line feeds is translated line by line, because translators treat a line feed as a space.
type Table struct {
	known map[string]string // by English sentence
	shown []string          // the English sentences drawn since the last Update
}

// Lookup returns the translation of english, or english itself if none has arrived.
func (t *Table) Lookup(english string) string {
	if t == nil {
		return english
	}
	lines := strings.Split(english, "\n")
	for i, line := range lines {
		if translated := t.known[line]; translated != "" {
			lines[i] = translated
		}
	}
	return strings.Join(lines, "\n")
}

// Show is like Lookup, but also asks for the translation. Only call it for text that is being drawn.
func (t *Table) Show(english string) string {
	if t == nil {
		return english
	}
	for line := range strings.SplitSeq(english, "\n") {
		if line != "" && len(t.shown) < maxShown && !slices.Contains(t.shown, line) {
			t.shown = append(t.shown, line)
		}
	}
	return t.Lookup(english)
}

// Update calls translate for each sentence shown since the last call, and reports whether any translation has changed.
// translate returns the sentence itself, or "", if it has no translation yet.
func (t *Table) Update(translate func(english string) string) (changed bool) {
	if t.known == nil || len(t.known) > maxKnown {
		t.known = map[string]string{}
	}
	for _, english := range t.shown {
		translated := plainText(translate(english))
		if translated == plainText(english) {
			translated = ""
		}
		if translated != t.known[english] {
			t.known[strings.Clone(english)] = translated // english may be part of a long text or a reused buffer
			changed = true
		}
	}
	t.shown = t.shown[:0]
	return changed
}

// plainText returns s as one line of at most maxLength characters, without control characters.
func plainText(s string) string {
	isBlank := func(r rune) bool { return (unicode.IsSpace(r) && r != noBreakSpace) || unicode.IsControl(r) }
	runes := []rune(strings.Join(strings.FieldsFunc(s, isBlank), " "))
	if len(runes) > maxLength {
		return string(runes[:maxLength-1]) + text.Ellipsis
	}
	return string(runes)
}

// noBreakSpace keeps French punctuation on the line of its word.
const noBreakSpace = '\u00a0'

// Shrink returns the largest font size, going down from size in whole points, that fits accepts. It stops at
// MinFontSize.
func Shrink(size float32, fits func(size float32) bool) float32 {
	for size > MinFontSize && !fits(size) {
		size = max(size-1, MinFontSize)
	}
	return size
}

// Cut keeps the first n of some wrapped lines. If it drops any, it ends the last line with an ellipsis.
func Cut(lines []string, n int, font draw.Font, size, width float32) []string {
	if n >= len(lines) {
		return lines
	}
	if n > 0 {
		lines[n-1] = text.Truncate(font, size, lines[n-1]+text.Ellipsis, width)
	}
	return lines[:max(n, 0)]
}
