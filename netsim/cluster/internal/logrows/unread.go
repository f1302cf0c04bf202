package logrows

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"raftarium/internal/words"
)

// Every line is notation, a comment, or unread. A run starts from our best reading of a text, so that a stored file
// always opens. An exam answer needs a text without unread lines. This file lists what counts as notation, and never
// asks what any other word means.

// Unread is a line that is neither notation nor a comment, or that has two readings.
type Unread struct {
	Line   int
	Text   string // the line as typed; left to the caller
	Advice string // the problem and the line's valid form, or "" for plain text
}

func (r *row) unread(advice string) Unread { return Unread{Line: r.line, Advice: advice} }

const (
	headingOrLog   = "this could be a heading or a server's log: write a heading like `index: 1 2 3`, and label each server like `S1: 1 2 3`"
	serverOrRemark = "this could be a server's log or a remark: label a server like `S4: 1 1`, or begin a remark with #"
	onlyTerms      = "a log can hold only terms: move any remark behind a # at the end of the line"
	markedEntries  = "its marks could mean committed entries: remove them, and state any commit in a line like `committed 2`"
	keywordAdvice  = "Keywords are English: state a premise like `S1 (leader, term 3):` or `S1 (crashed):`, " +
		"and move any other remark behind a # at the end of the line"
)

// The keywords of a label. docs/reference/notation.md lists them.
const (
	downWords     = "crashed down dead failed offline stopped"
	oldWords      = "old former previous stale"
	labelKeywords = "leader follower candidate new current " + oldWords + " " + downWords
	// labelFillers may accompany a keyword or a server's number, as in "the log of server 1".
	labelFillers = "the of log server node replica peer"
)

// whyUnread returns the advice for a server's row that has more than notation, or "". table holds all rows, if known.
func (r *row) whyUnread(entries int, table []row) string {
	remarks := r.unreadRemarks(entries)
	hasLoneStar := strings.Count(strings.TrimPrefix(r.trimmed, "* "), "*")%2 == 1 // a pair is Markdown
	hasMarks := r.starred || r.hasMarkingBrackets(table)

	var problems []string
	if hasMarks {
		problems = append(problems, markedEntries)
	}
	if r.labelRemark != "" || !r.hasPlainLabel(table) || (hasLoneStar && !hasMarks) {
		problems = append(problems, "a label is one name, with any keywords in brackets")
	}
	if r.keywordOnEntry != "" {
		problems = append(problems, fmt.Sprintf("%.40q could be a command or a keyword: rename the command, or move the keyword into the label", r.keywordOnEntry))
	}
	if len(remarks) > 0 {
		verb := words.ByCount(len(remarks), "isn't a keyword or a command", "aren't keywords or commands")
		problems = append(problems, fmt.Sprintf("%.200q %s", strings.Join(remarks, " "), verb))
	}

	advice := strings.Join(problems, "; ")
	if advice == "" || advice == markedEntries {
		return advice
	}
	return advice + ". " + keywordAdvice
}

// hasPlainLabel reports whether the label is one name, perhaps with a letter or a number, or else consists of keywords
// that have taken effect. A role serves as the name, so "isolated leader" has a word too many.
func (r *row) hasPlainLabel(table []row) bool {
	name := strings.ReplaceAll(r.name, "'s", "")
	isSymbol := func(c rune) bool {
		return !unicode.In(c, unicode.L, unicode.M, unicode.N) && !strings.ContainsRune(" ().,|-•_", c)
	}
	endsLikeLabel := r.delimited && !strings.HasSuffix(r.trimmed, ".") // "Leader." is a sentence
	isLoneWord := !endsLikeLabel && strings.TrimSpace(r.cells) == "" && r.kind != numbered && r.kind != unlabelled
	if strings.ContainsFunc(name, isSymbol) || isLoneWord {
		return false
	}

	words := slices.DeleteFunc(tokens(name), isLetterOrNumber)
	for i := range words {
		words[i], _ = cutDigits(words[i]) // "follower1"
	}
	if r.kind == freeform && !anyInList(words, labelKeywords) {
		return r.isOneName(table)
	}

	isOld := anyInList(words, oldWords)
	lostCrash := anyInList(words, downWords) && !r.down
	lostLeader := slices.Contains(words, "leader") && !r.leader && !r.down && !isOld
	namesServer := r.kind != freeform || anyInList(words, serverNouns)
	return allInList(words, labelKeywords+" "+labelFillers) && namesServer && !lostCrash && !lostLeader
}

// isOneName reports whether a free-form label is like "alice", "node-a" or "host b". Among the labels "b" and "c",
// "isolated a" is not.
func (r *row) isOneName(table []row) bool {
	name, suffix, hasSuffix := strings.Cut(strings.Trim(r.name, " |-•"), " ")
	if !hasSuffix {
		return true
	}
	isSibling := func(o row) bool { return o.line != r.line && strings.Contains(o.name, name) }
	return isLetterOrNumber(suffix) && (allOfKind(table, freeform) || slices.ContainsFunc(table, isSibling))
}

// isLetterOrNumber reports whether a word is like "b", "2" or "s2". One Chinese character is a word, not a letter.
func isLetterOrNumber(word string) bool {
	letters, _ := cutDigits(word)
	isAlphabetic := func(c rune) bool { return unicode.In(c, unicode.Latin, unicode.Greek, unicode.Cyrillic) }
	return letters == "" || (runeCount(letters) == 1 && strings.ContainsFunc(letters, isAlphabetic))
}

// unreadRemarks returns the remarks that are neither keywords nor commands. The row has the given number of entries.
func (r *row) unreadRemarks(entries int) []string {
	commands := commandsOf(r, entries)
	return slices.DeleteFunc(slices.Clone(r.remarks), func(remark string) bool {
		text := strings.Trim(remark, "()")
		age, isLeader := strings.CutSuffix(text, " leader")
		isKeyword := inList(text, "follower candidate") || (isLeader && inList(age, oldWords)) || (text == "empty" && entries == 0)
		return isKeyword || slices.Contains(commands, text)
	})
}

// hasMarkingBrackets reports whether square brackets may mark committed entries, as they do in our reports. One pair
// around a whole log makes a list, but "[1]" may be a mark if another row of the table has no brackets.
func (r *row) hasMarkingBrackets(table []row) bool {
	end := strings.LastIndex(r.cells, "]")
	if end < 0 || !hasDigit(r.cells[:end]) {
		return false
	}
	isList := strings.Count(r.cells, "[") == 1 && !hasDigit(beforeAny(r.cells, "[")) && !hasDigit(r.cells[end:])
	isBare := func(o row) bool { return hasDigit(o.cells) && !strings.Contains(o.cells, "[") }
	isLoneMark := len(strings.Join(r.words(), "")) == 1 && slices.ContainsFunc(table, isBare)
	return !isList || isLoneMark
}

// isPlainHeading reports whether a row of indexes has only a corner of one word, or of the usual words.
func (r *row) isPlainHeading() bool {
	words := slices.DeleteFunc(tokens(r.trimmed), func(word string) bool { return !hasLetter(word) })
	isOneWord := len(words) == 1 && r.kind != unlabelled && !inList(words[0], labelKeywords)
	return (isOneWord || allInList(words, columnWords)) && !r.starred
}

const columnWords = indexWords + " " + positionWords + " " + cornerWords + " " + entryNames

// namesOnlyColumns reports whether a line is a heading like "Server,Log" or "Server | idx1 | idx2".
func (r *row) namesOnlyColumns() bool {
	var indexes []string
	for _, word := range tokens(r.trimmed) {
		name, index := cutDigits(word)
		if !inList(name, columnWords) {
			return false
		}
		if index != "" {
			indexes = append(indexes, index)
		}
	}
	return len(tokens(r.trimmed)) > 1 && (indexes == nil || countsUp(indexes))
}

var (
	// wordAndNumber matches "question 3:" and "aufgabe 5 (6 punkte)".
	wordAndNumber = regexp.MustCompile(`^([\pL\pM]+) +\d+(\.\d+)?[.:]? *(\(\d+([.,]\d)? *[\pL\pM]*\.?\))?:?$`)
	// loneCell matches a spreadsheet's row with one filled cell, as in "Raft logs,,,".
	loneCell = regexp.MustCompile(`^[,;\t]*("[^"]*"|[^,;\t"]+)[,;\t]*$`)
)

// isWordAndNumber reports whether a line is a title like "Question 3". "Host 1:" above "Host 2: 1" is an empty log, and
// "Crashed 2" and "Term 3" are attempts at notation.
func (r *row) isWordAndNumber(table []row) bool {
	match := wordAndNumber.FindStringSubmatch(strings.Trim(strings.Map(normalize, r.trimmed), " "+csvDelimiters))
	if match == nil || r.kind != freeform {
		return false
	}
	word := match[1]
	labelsRow := slices.ContainsFunc(table, func(o row) bool { return o.line != r.line && strings.HasPrefix(o.name, word) })
	return !labelsRow && !inList(word, labelKeywords+" partition") && !namesVariable(word)
}

// IsLoneCell reports whether a line is a spreadsheet's row with several cells, of which one is filled.
func IsLoneCell(line string) bool {
	return loneCell.MatchString(line) && strings.Trim(line, csvDelimiters) != line
}

// isLoneCellAbove reports whether r is a lone cell in the same spreadsheet as heading, which may be nil.
func (r *row) isLoneCellAbove(heading *row) bool {
	if heading == nil || !IsLoneCell(r.raw) {
		return false
	}
	padding := strings.Replace(r.raw, strings.Trim(r.raw, csvDelimiters), "", 1)
	return strings.Contains(heading.raw, padding[:1])
}

// isLogWithRemark reports whether a line is like "C: 1 1 3 <- answer".
func (r *row) isLogWithRemark() bool {
	words := r.words()
	return r.delimited && len(words) > 0 && !hasLetter(words[0]) && hasDigit(words[0]) && r.hasTextCells()
}

// readText returns the title in the first line, if any, and the other lines around the table, apart from the names of the
// columns.
func (l *layout) readText(around []row) (title string, unread []Unread) {
	columnNames := l.heading
	if n := len(l.above); n > 0 && l.above[n-1].namesOnlyColumns() {
		columnNames = &l.above[n-1]
	}
	for _, r := range around {
		isFirst := len(l.above) > 0 && r.line == l.above[0].line
		isTitle := isFirst && (r.isWordAndNumber(l.logs) || r.isLoneCellAbove(columnNames))
		switch {
		case columnNames != nil && r.raw == columnNames.raw:
		case isTitle:
			title = r.trimmed
		case r.hasEntries():
			unread = append(unread, r.unread(serverOrRemark))
		case r.isLogWithRemark():
			unread = append(unread, r.unread(onlyTerms))
		default:
			unread = append(unread, r.unread(""))
		}
	}
	return title, unread
}

// ignoredTextWarnings tells the user which lines, remarks and asterisks have no effect on a run.
func ignoredTextWarnings(texts []string, starred bool) (remarks []string) {
	const mostQuoted = 5
	if starred {
		remarks = append(remarks, "A * beside an entry is ignored. If it marks committed entries, write a line like `committed 2`.")
	}
	var quoted []string
	for _, text := range texts[:min(len(texts), mostQuoted)] {
		quoted = append(quoted, fmt.Sprintf("%.40q", text))
	}
	if more := len(texts) - len(quoted); more > 0 {
		remarks = append(remarks, fmt.Sprintf("Ignored: %s and %d more.", strings.Join(quoted, ", "), more))
	} else if quoted != nil {
		remarks = append(remarks, "Ignored: "+strings.Join(quoted, ", ")+".")
	}
	return remarks
}
