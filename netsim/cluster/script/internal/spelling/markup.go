package spelling

import (
	"slices"
	"strings"

	"raftarium/netsim/cluster/script/internal/lex"
)

// This file strips the markup that other programs add around a line, such as list bullets.

// stripMarkup removes all layers of markup: "> 1. `seed 3`" becomes "seed 3".
func stripMarkup(chars []char) []char {
	for {
		outer := trimmed(chars)
		chars = stripLayer(outer)
		if len(chars) == len(outer) {
			return chars
		}
	}
}

// stripLayer removes one list or quotation marker, pair of backticks, or level of spreadsheet quoting.
func stripLayer(chars []char) []char {
	n := len(chars)
	switch {
	case startsWithAny(chars, "-*+•·‣◦>–") && (n == 1 || lex.IsGap(chars[1].r)):
		return chars[1:]
	case n > 1 && chars[0].r == '`' && chars[n-1].r == '`' && !hasPrefix(chars, "```"):
		return chars[1 : n-1]
	case hasPrefix(chars, `"`):
		return unquoteCell(chars)
	}

	// Numbered list items start with "12. " or "12) ".
	rest := chars
	for len(rest) > 0 && lex.IsDigit(rest[0].r) {
		rest = rest[1:]
	}
	hasNumber := len(rest) < n
	if hasNumber && len(rest) > 1 && startsWithAny(rest, ".)") && lex.IsGap(rest[1].r) {
		return rest[1:]
	}
	return chars
}

// unquoteCell decodes a line that a spreadsheet saved as a single quoted cell, with inner quotes doubled. Empty cells
// may follow.
func unquoteCell(chars []char) []char {
	var out []char
	for i := 1; i < len(chars); i++ {
		if chars[i].r != '"' {
			out = append(out, chars[i])
			continue
		}
		if i+1 < len(chars) && chars[i+1].r == '"' {
			out = append(out, chars[i])
			i++
			continue
		}
		for _, c := range chars[i+1:] {
			if !strings.ContainsRune(",;\t ", c.r) {
				return chars // several cells, or a quoted word
			}
		}
		return out
	}
	return chars
}

// isSeparatorLine reports whether a line is just a Markdown fence, a horizontal rule or a row of empty cells.
func isSeparatorLine(list []token) bool {
	if len(list) >= 3 && list[0].is("`", "~") && list[1].text == list[0].text && list[2].text == list[0].text {
		return true
	}
	return !slices.ContainsFunc(list, func(t token) bool {
		if len(list) < 3 {
			return !t.is(",", ";") // too short for a rule
		}
		return !t.is("-", "=", "*", "_", ",", ";", "-->", "...", "..", ".")
	})
}

// skipLeadingSymbols skips a flag's dashes, as in "--seed 3", and a cell's opening quote. It also changes the "@" in
// "@1s" to "at", in place. It always leaves at least one token.
func skipLeadingSymbols(list []token) []token {
	for len(list) > 1 && list[0].is("-", `"`) {
		isMinus := list[0].is("-") && list[1].kind == tokenNumber
		isDoubleDash := list[0].is("-") && list[1].is("-")
		beginsComment := isDoubleDash && len(list) > 2 && list[1].end < list[2].at // "-- " in other languages
		if isMinus || beginsComment {
			return list
		}
		list = list[1:]
	}
	if len(list) > 1 && list[0].is("@") {
		list[0].kind = tokenWord
		list[0].text = "at"
	}
	return list
}
