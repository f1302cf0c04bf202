package logrows

import (
	"slices"
	"strings"
	"unicode"
)

// This file finds the label of a row, and the server that it names. All texts here are in lower case.

// label is the text before the entries of a row, such as "s2", "(b)" or "leader for term 8".
type label struct {
	text       string // without the term; "" if the row has no label
	term       string // the digits of a stated current term, or ""
	punctuated bool   // a colon, a border or the term marks its end
}

// kind is the form of a label.
type kind uint8

const (
	unlabelled kind = iota
	numbered        // "S2", "Server 2", "2)"
	lettered        // "(b)", "Node B"
	role            // "leader", "follower 1"
	other           // a name, a title or a heading
)

var (
	// serverWords can stand before the number or the letter of a server.
	serverWords = []string{"", "s", "server", "n", "node", "p", "peer", "r", "replica", "log"}
	roleWords   = []string{"leader", "follower", "candidate"}
)

// cutLabel splits a line without remarks into its label and the rest. It tries the forms from the most
// certain to the least certain.
func cutLabel(line string) (l label, rest string) {
	line = strings.TrimPrefix(strings.Trim(line, " "), "|")
	text := strings.TrimLeft(line, " \t")

	if l, rest, ok := cutLabelWithTerm(spellTerm(text)); ok {
		return l, rest
	}
	if colon := strings.IndexAny(text, ":="); colon > 0 { // "s1: 1 1"
		return label{text: text[:colon], punctuated: true}, text[colon+1:]
	}
	if marker, rest, ok := cutListMarker(text); ok {
		return label{text: marker, punctuated: true}, rest
	}
	if strings.IndexFunc(text, unicode.IsLetter) != 0 { // "1 1"
		return label{}, line // with its first tabs, which may be empty cells
	}
	if cell := beforeAny(text, "|\t["); cell != text && len(strings.Fields(cell)) <= 2 { // "server 1 | 1 | 1"
		return label{text: cell, punctuated: true}, text[len(cell):]
	}
	end := bareLabelEnd(text)
	return label{text: text[:end]}, text[end:]
}

// cutLabelWithTerm splits "leader for term 8  1 1" or "s1, current term 2: 1 1". It needs the preposition
// or the colon, because the numbers in "s1 term 2 2 3" may all be entries.
func cutLabelWithTerm(text string) (l label, rest string, ok bool) {
	before, after, _ := strings.Cut(text, "term")
	before = strings.TrimSuffix(strings.TrimRight(before, " "), "current")
	name, hasPreposition := cutPreposition(strings.TrimRight(before, " "))
	if k, _ := kindOf(name); k == other || strings.Contains(name, ":") {
		return label{}, "", false
	}

	after = strings.TrimLeft(after, " =")
	afterTerm := strings.TrimLeft(after, digits)
	term := strings.TrimSuffix(after, afterTerm)
	rest, hasColon := strings.CutPrefix(strings.TrimLeft(afterTerm, " "), ":")

	l = label{text: strings.TrimRight(name, " ,"), term: term, punctuated: true}
	return l, rest, term != "" && (hasPreposition || hasColon)
}

// cutPreposition shortens "leader for" to "leader".
func cutPreposition(text string) (before string, found bool) {
	blank := strings.LastIndex(text, " ")
	if blank > 0 && oneOf(text[blank+1:], "for of in at") {
		return text[:blank], true
	}
	return text, false
}

// cutListMarker splits "(a) 1 1" or "2. 1 1" after its first word.
func cutListMarker(text string) (marker, rest string, ok bool) {
	marker = beforeAny(text, " \t")
	rest = text[len(marker):]
	endsLikeMarker := strings.HasSuffix(marker, ")") || strings.HasSuffix(marker, ".")
	mayBeEntry := strings.ContainsAny(marker, ",;") || strings.Contains(rest, "(") // "(1,1) (2,1)"
	return marker, rest, endsLikeMarker && !mayBeEntry
}

// bareLabelEnd returns the length of a label without punctuation. The label has one word in "s1 1 1", and
// two in "server 1 1 1".
func bareLabelEnd(text string) int {
	first := beforeAny(text, " ,;")
	words := strings.Fields(text)
	needsNumber := len(first) > 1 && slices.Contains(serverWords, first)
	if !needsNumber || len(words) < 2 {
		return len(first)
	}
	secondStart := len(first) + strings.Index(text[len(first):], words[1])
	return secondStart + len(strings.TrimRight(words[1], ",;"))
}

// highestServer returns the highest number in the names of servers in a text, or 0.
func highestServer(text string) (highest int) {
	before := ""
	for _, token := range tokens(text) {
		word, suffix := cutDigits(token)
		n, ok := number(suffix)
		followsNoun := word == "" && oneOf(before, "server node")
		if ok && (oneOf(word, "s n server node") || followsNoun) {
			highest = max(highest, n)
		}
		before = token
	}
	return highest
}

// kindOf returns the form of a label, and the number of its server or 0. "s2's log" and "(b)" both give 2.
func kindOf(text string) (kind, int) {
	text = strings.Trim(text, " \t().|,-•")
	text = strings.TrimPrefix(text, "log ")
	text = strings.TrimSuffix(text, " log")
	text = strings.TrimSuffix(text, "'s")

	word, suffix := cutDigits(text)
	if n, ok := number(suffix); ok && slices.Contains(serverWords, strings.TrimRight(word, " _-")) {
		return numbered, n
	}
	if isLetterLabel(text) {
		letter := text[len(text)-1]
		return lettered, int(letter-'a') + 1
	}

	for _, roleWord := range roleWords {
		rest, hasRole := strings.CutPrefix(text, roleWord)
		switch {
		case hasRole && highestServer(rest) > 0: // "leader s3"
			return kindOf(rest)
		case hasRole && !namesSeveral(rest):
			return role, 0
		}
	}
	return other, 0
}

// namesSeveral reports whether the text after a role makes it stand for several servers, as in
// "followers" or "follower 1-3".
func namesSeveral(afterRole string) bool {
	isPlural := strings.HasPrefix(afterRole, "s")
	isList := hasAny(strings.TrimPrefix(afterRole, "-"), "-", ",", "&", "/", " and ", " to ")
	return isPlural || isList
}

// isLeaderLabel reports whether a text calls its server the present leader, unlike "old leader" or "leader
// until the crash".
func isLeaderLabel(text string) bool {
	words := tokens(text)
	for _, word := range words {
		name, _ := cutDigits(word)
		if !slices.Contains(serverWords, name) && !oneOf(name, "leader current new the") {
			return false
		}
	}
	return slices.Contains(words, "leader")
}

// isLetterLabel reports whether a label names a server by a letter, as in "a" or "server a".
func isLetterLabel(label string) bool {
	last := len(label) - 1
	if last < 0 || label[last] < 'a' || label[last] > 'z' {
		return false
	}
	if last == 0 {
		return true
	}
	return label[last-1] == ' ' && slices.Contains(serverWords, label[:last-1])
}
