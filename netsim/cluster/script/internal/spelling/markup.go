package spelling

import (
	"slices"
	"strings"

	"raftarium/netsim/cluster/script/internal/lex"
)

// This file removes the signs that other programs put around a line, such as the bullet of a list.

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

// stripLayer removes one marker of a list or a quotation, one pair of backquotes, or the quotes of a cell.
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

	// A numbered list has "12. " or "12) ".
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

// unquoteCell reads a line that a spreadsheet saved as one cell, in quotes and with each quote in
// it doubled. Empty cells may follow.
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

// separator reports whether a line only separates others: a fence or a rule of Markdown, or
// a row of empty cells.
func separator(list []piece) bool {
	if len(list) >= 3 && list[0].is("`", "~") && list[1].text == list[0].text && list[2].text == list[0].text {
		return true
	}
	return !slices.ContainsFunc(list, func(p piece) bool {
		if len(list) < 3 {
			return !p.is(",", ";") // too short for a rule
		}
		return !p.is("-", "=", "*", "_", ",", ";", "-->", "...", "..", ".")
	})
}

// skipLeadingSigns skips the dashes of a flag, as in "--seed 3", and the opening quote of a cell. It replaces
// the "@" of "@1s" with "at", in place. At least one piece remains.
func skipLeadingSigns(list []piece) []piece {
	for len(list) > 1 && list[0].is("-", `"`) {
		isMinus := list[0].is("-") && list[1].kind == pieceNumber
		isDoubleDash := list[0].is("-") && list[1].is("-")
		beginsComment := isDoubleDash && len(list) > 2 && list[1].end < list[2].at // "-- " in other languages
		if isMinus || beginsComment {
			return list
		}
		list = list[1:]
	}
	if len(list) > 1 && list[0].is("@") {
		list[0].kind = pieceWord
		list[0].text = "at"
	}
	return list
}
