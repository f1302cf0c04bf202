package logrows

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"raftarium/raft"
)

// A label is the text before the entries of a row, such as "S2", "(b)" or "leader for term 8". This file
// reads from the label, and from remarks in parentheses, which server the row describes, its current
// term, and whether it leads or has crashed.

const termExample = "like `S1 (term 2): 1 1 2`"

// oneOf reports whether word is in a list of words that blanks separate.
func oneOf(word, words string) bool { return slices.Contains(strings.Fields(words), word) }

func hasDigit(text string) bool { return strings.ContainsAny(text, "0123456789") }

func hasAny(text string, parts ...string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(text, part) })
}

// tokens returns the words and numbers of a text, in lower case.
func tokens(text string) []string {
	return strings.FieldsFunc(strings.Map(normalize, text), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}

// highestServer returns the highest number in the names of servers in a text, or 0.
func highestServer(text string) (highest int) {
	before := ""
	for _, token := range tokens(text) {
		word := strings.TrimRight(token, "0123456789")
		n, ok := number(token[len(word):])
		followsNoun := word == "" && oneOf(before, "server node")
		if ok && (oneOf(word, "s n server node") || followsNoun) {
			highest = max(highest, n)
		}
		before = token
	}
	return highest
}

// kindOf returns the form of a label, and the number of its server.
func kindOf(label string) (kind, int) {
	label = strings.TrimPrefix(strings.Trim(label, " \t().|,-•"), "log ")
	label = strings.TrimSuffix(strings.TrimSuffix(label, " log"), "'s")
	word := strings.TrimRight(label, "0123456789")
	n, hasNumber := number(label[len(word):])
	switch {
	case hasNumber && slices.Contains(serverWords, strings.TrimRight(word, " _-")):
		return numbered, n
	case isLetterLabel(label):
		return lettered, int(label[len(label)-1]-'a') + 1
	}
	for _, w := range roleWords {
		if rest, ok := strings.CutPrefix(label, w); ok && highestServer(rest) > 0 { // "leader S3"
			return kindOf(rest)
		} else if ok && !namesSeveral(rest) {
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

// setTerm records the current term of the row's server.
func (r *row) setTerm(text string) {
	n, ok := number(text)
	if !ok || n > MaxTerm || r.hasTerm {
		r.err = fmt.Errorf("a server has one current term, up to %d, %s", MaxTerm, termExample)
	}
	r.term, r.hasTerm = raft.Term(n), true
}

// cutTerm splits a row such as "leader for term 8  1 1" or "S1, term 2: 1 1", and records its term.
func (r *row) cutTerm(text string) (label, rest string, ok bool) {
	label, after, _ := strings.Cut(text, "term")
	label = strings.TrimRight(strings.TrimSuffix(strings.TrimRight(label, " "), "current"), " ")
	if blank := strings.LastIndex(label, " "); blank > 0 && oneOf(label[blank+1:], "for of in at") {
		label, ok = label[:blank], true
	}
	after = strings.TrimLeft(after, " =")
	rest = strings.TrimLeft(after, "0123456789")
	term := after[:len(after)-len(rest)]
	rest, colon := strings.CutPrefix(strings.TrimLeft(rest, " "), ":")
	isMarked := ok || colon
	if k, _ := kindOf(label); k == other || strings.Contains(label, ":") || term == "" || !isMarked {
		return "", "", false
	}
	r.setTerm(term)
	return strings.TrimRight(label, " ,"), rest, true
}

// isLeaderLabel reports whether a text calls its server the present leader, unlike "old leader" or "leader
// until the crash".
func isLeaderLabel(text string) bool {
	words := tokens(text)
	describesRole := func(word string) bool {
		name := strings.TrimRight(word, "0123456789")
		return slices.Contains(serverWords, name) || oneOf(name, "leader current new the")
	}
	return slices.Contains(words, "leader") && !slices.ContainsFunc(words, func(word string) bool { return !describesRole(word) })
}

// readRemark takes the name of the server, its current term and its state from a remark in parentheses.
func (r *row) readRemark(text string) {
	for part := range strings.SplitSeq(strings.ReplaceAll(spellTerm(text), ";", ","), ",") {
		part = strings.TrimSpace(part)
		before, after, isTerm := strings.Cut(part, "term")
		current := !slices.ContainsFunc(tokens(before), func(w string) bool { return !oneOf(w, "current for of in at leader follower candidate") })
		switch k, n := kindOf(part); {
		case isTerm && current && hasDigit(after):
			r.setTerm(strings.Trim(after, " :="))
			r.leader = r.leader || slices.Contains(tokens(before), "leader")
		case isLeaderLabel(part) && k != numbered:
			r.leader = true
		case oneOf(part, "crashed down dead failed offline stopped"):
			r.down = true
		case r.down && saysRestarted(part):
			r.down = false
			r.remarks = append(r.remarks, "("+text+")")
		case hasDigit(part) && (isTerm || oneOf(strings.TrimRight(part, "0123456789 :="), "t ct")):
			r.err = fmt.Errorf("%.30q may be a current term: write it %s, or remove it", part, termExample)
		case r.kind != numbered && k == numbered && hasLetter(part), r.kind == role && k == lettered:
			r.kind, r.number = k, n
			r.name += " (" + part + ")"
		case r.kind != numbered && highestServer(part) > 0:
			r.err = errOneServer
		default:
			r.remarks = append(r.remarks, "("+part+")")
		}
	}
}

var errOneServer = errors.New("a row has the label of one server: write rows like `S4: 1 1` and `S5: 1 1`")

// labelRemarks returns a sentence that says which server each label without a number has become, such as
// "Alice is S1, Bob is S2." It returns nil if there is nothing to say.
func labelRemarks(rows []row) []string {
	var parts []string
	for i, r := range rows {
		if r.kind == unlabelled || r.kind == numbered || len(rows) == 1 {
			continue
		}
		name := r.name
		// Restore the user's capitals, unless the change of case has changed the length of the line.
		if at := strings.Index(strings.ToLower(r.typed), name); at >= 0 && len(strings.ToLower(r.typed)) == len(r.typed) {
			name = r.typed[at : at+len(name)]
		}
		if quoted := fmt.Sprintf("%.30q", name); quoted != `"`+name+`"` {
			name = quoted
		}
		parts = append(parts, name+" is S"+strconv.Itoa(i+1))
	}
	if parts == nil {
		return nil
	}
	return []string{strings.Join(parts, ", ") + "."}
}

// checkSkipped refuses ignored text that describes a further server, or states current terms.
func checkSkipped(skipped, rows []row) error {
	for _, r := range skipped {
		text := strings.Map(normalize, r.typed)
		if hasDigit(text) && hasAny(text, "currentterm", "current term", "in term", "at term") && !strings.Contains(text, "?") {
			return r.fail("%.30q seems to state a current term: write it in each row, %s, or begin the line with #", r.typed, termExample)
		}
		if n := statedSize(tokens(text)); n != 0 && n != len(rows) {
			return r.fail("%.30q seems to state %d servers: write a row for each, like `S%d: -` for an empty log", r.typed, n, n)
		}
	}
	for _, r := range slices.Concat(skipped, rows) {
		if n := highestServer(r.typed); n > max(len(rows), rows[0].number) {
			return r.fail("S%d has no row of its own: write one like `S%[1]d: 1 1`, or `S%[1]d: -` for an empty log", n)
		}
	}
	return nil
}

// statedSize returns the number in words such as "N = 5" or "five servers", or 0.
func statedSize(words []string) int {
	for i, word := range words {
		n, ok := number(word)
		if !ok {
			n = slices.Index(strings.Fields("one two three four five six seven eight nine"), word) + 1
		}
		valueOfN := i > 0 && words[i-1] == "n"
		countsServers := n > 1 && i+1 < len(words) && oneOf(words[i+1], "servers nodes replicas peers server node")
		if n > 0 && (valueOfN || countsServers) {
			return n
		}
	}
	return 0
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
