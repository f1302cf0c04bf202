package logrows

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// The functions in this file expect lowercase text.

// label is the text before a row's entries, such as "s2", "(b)" or "leader for term 8".
type label struct {
	text      string // without the term; "" if the row has no label
	term      string // the digits of a stated current term, or ""
	delimited bool   // ends in a colon, a delimiter or the term
}

// cutLabel splits a line without remarks into its label and the rest. The first matching form wins, so the order
// matters:
//
//	form          line                 label        must precede
//	with a term   s1, term 2: 1 1      s1           the colon, which would leave the term in the label
//	colon         (a) leader: 1 1      (a) leader   the list marker
//	list marker   2. 1 1               2.           "no label", because it begins with no letter
//	no label      1 | 1                             the first cell
//	several words new leader 1 1       new leader   the bare label, which would be "new"
//	first cell    follower 1 | 1 | 1   follower 1   the bare label, which would be "follower"
//	CSV cell      server, 1, 2         server       the bare label, which would be "server, 1"
//	bare label    s1 1 1               s1
func cutLabel(line string) (l label, rest string) {
	line = strings.TrimPrefix(strings.Trim(line, " "), "|")
	text := strings.TrimLeft(line, " \t")

	if l, rest, ok := cutLabelWithTerm(expandShortTerm(text)); ok {
		return l, rest
	}
	if colon := strings.IndexAny(text, ":="); colon > 0 { // "s1: 1 1"
		return label{text: text[:colon], delimited: true}, text[colon+1:]
	}
	if marker, rest, ok := cutListMarker(text); ok {
		return label{text: marker, delimited: true}, rest
	}
	if strings.IndexFunc(text, unicode.IsLetter) != 0 { // "1 1"
		return label{}, line // keep leading tabs, which may be empty cells
	}
	if l, rest, ok := cutMultiwordLabel(text); ok {
		return l, rest
	}
	if cell := beforeAny(text, "|\t["); cell != text && len(strings.Fields(cell)) <= 2 { // "server 1 | 1 | 1"
		return label{text: cell, delimited: true}, text[len(cell):]
	}
	if match := csvLabel.FindStringSubmatch(text); match != nil {
		return label{text: match[1], delimited: true}, text[len(match[1]):]
	}
	end := bareLabelEnd(text)
	return label{text: text[:end]}, text[end:]
}

// csvCells matches the rest of a CSV row after its label.
const csvCells = ` *[,;] *(\d\d?|-)? *([,;]\PL*)?$`

// csvLabel matches "server, 1, 2" and "alice,1,", but not a title such as "midterm, 2024".
var csvLabel = regexp.MustCompile(`^(\pL+\d*)` + csvCells)

// csvHostName matches "node-a,1,2" and "db.example.com,1". See delimitHostNames.
var csvHostName = regexp.MustCompile(`^\pL[\pL\d_]*([-.][\pL\d_]+)+` + csvCells)

// labelWithTerm matches "leader for term 8  1 1" and "s1, current term 2: 1 1".
var labelWithTerm = regexp.MustCompile(`^(?P<name>.*?)(?P<preposition> for| of| in| at)? *(?:current *)?` +
	`term[ =]*(?P<term>\d+) *(?P<colon>:?)(?P<rest>.*)`)

// cutLabelWithTerm needs the preposition or the colon, because the numbers in "s1 term 2 2 3" may all be entries.
func cutLabelWithTerm(text string) (l label, rest string, ok bool) {
	match := labelWithTerm.FindStringSubmatch(text)
	if match == nil {
		return label{}, "", false
	}
	part := func(name string) string { return match[labelWithTerm.SubexpIndex(name)] }

	nameKind, _ := classifyLabel(part("name"))
	isServer := nameKind != freeform || describedRole.MatchString(strings.TrimRight(part("name"), " ,"))
	namesServer := isServer && !containsAny(part("name"), ":", "term")
	endIsCertain := part("preposition") != "" || part("colon") != ""
	l = label{text: strings.TrimRight(part("name"), " ,"), term: part("term"), delimited: true}
	return l, part("rest"), namesServer && endIsCertain
}

// wordsAndNumbers matches two to four words, a gap, and numbers or a dash.
var wordsAndNumbers = regexp.MustCompile(`^(\pL[\pL'/-]*(?: [\pL/][\pL'/-]*){1,3})([ \t|,;\[]+)[-\d]\PL*$`)

// cutMultiwordLabel splits off a multi-word label that has no colon. To rule out titles such as "final exam 2", the
// label must end in "leader", look like "follower a", or be separated from the log by a delimiter or a wide gap.
func cutMultiwordLabel(text string) (l label, rest string, ok bool) {
	match := wordsAndNumbers.FindStringSubmatch(text)
	if match == nil {
		return label{}, "", false
	}
	words, gap := match[1], match[2]
	rest = text[len(words):]

	first, second, _ := strings.Cut(words, " ")
	isLetteredRole := slices.Contains(roleWords, first) && len(second) == 1
	hasClearEnd := isLetteredRole || strings.HasSuffix(words, " leader")
	isShortCSVRow := csvLabel.MatchString(first+rest) && !isNonServerLabel(words)
	precedesLog := gap != " " && (describesServer(words) || len(tokens(rest)) > 1 || isShortCSVRow)
	return label{text: words, delimited: true}, rest, hasClearEnd || precedesLog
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
	return secondStart + len(beforeAny(words[1], ",;"))
}
