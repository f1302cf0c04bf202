package logrows

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftarium/internal/plaintext/notation"
	"raftarium/internal/words"
	"raftarium/raft"
)

// style is the way in which a label names its server.
type style uint8

const (
	unlabelled style = iota
	numbered         // "S2", "Server 2", "2)"
	lettered         // "(b)", "Follower B", "F1", "Follower 1"
	role             // "Leader", "Crashed follower"
	named            // "Alice", "node-a", "Host 2"
)

// The keywords of a label. docs/reference/notation.md lists them.
const (
	downWords   = "crashed down dead failed offline stopped"
	roleWords   = "leader follower candidate"
	oldWords    = "old former previous stale"
	serverNouns = "server node replica peer log"
)

const (
	wantLabel   = "a label, like `S1:`"
	wantKeyword = "a keyword, like `leader`, `term 3` or `crashed`"
)

// label is the parsed text before a row's entries. Row.ID is set only for the style numbered.
type label struct {
	Row
	style       style
	hasKeywords bool
	saysEmpty   bool
	suffix      string // the 2 of "Host 2"
}

// labelWord is a word of a label.
type labelWord struct {
	text       string
	end        int  // its offset in the label, after any closing bracket
	inBrackets bool // not counting brackets at the label's start, as in "(a)"
}

var (
	labelWordPattern = regexp.MustCompile(`([^\s\pZ(),;:=]+)\)?`)
	// serverName matches "S2" and "node-2", and captures the number.
	serverName = regexp.MustCompile(`^(?i:[snpr]|server|node|replica|peer|log)[_-]?(\d+)$`)
	// letterName matches "b" and "F1". One Chinese character is a word, not a letter.
	letterName = regexp.MustCompile(`^[\p{Latin}\p{Greek}\p{Cyrillic}]\d*$`)
)

// parseLabel parses one name with its keywords. A word that doesn't fit sets Doubt, and only a label that names no
// server at all is an error.
func parseLabel(text string) (label, error) {
	text = strings.TrimPrefix(strings.TrimSpace(strings.ReplaceAll(text, "**", "")), "- ") // Markdown
	text = strings.TrimSuffix(text, ":")
	if open := strings.LastIndex(text, "("); open > strings.LastIndex(text, ")") {
		return label{}, notation.Expected(text[open:], "a closing bracket")
	}

	p := labelParser{words: splitLabel(text)}
	for len(p.words) > 0 {
		if err := p.readWord(); err != nil {
			return p.label, err
		}
	}
	p.readNames()
	if p.style == unlabelled {
		return p.label, notation.Expected(text, wantLabel)
	}
	if p.style == numbered && p.ID == raft.None {
		return label{}, notation.Expected(text, "a server's number from 1, like `S1:`")
	}

	p.Name = printable(text[:p.nameEnd])
	p.OldLeader = p.OldLeader && p.HasTerm
	return p.label, nil
}

func splitLabel(text string) (list []labelWord) {
	depth, offset := 0, 0
	for _, at := range labelWordPattern.FindAllStringSubmatchIndex(text, -1) {
		gap := text[offset:at[2]]
		depth += strings.Count(gap, "(") - strings.Count(gap, ")")
		word := strings.TrimSuffix(text[at[2]:at[3]], "'s")
		list = append(list, labelWord{text: word, end: at[1], inBrackets: depth > 0 && at[2] > 1})
		offset = at[3]
	}
	return list
}

// printable quotes a name that is long, or that could disturb a terminal.
func printable(name string) string {
	const maxRunes = 30
	if strings.ContainsFunc(name, func(r rune) bool { return !unicode.IsGraphic(r) }) {
		return notation.Quote(name)
	}
	return words.Head(name, maxRunes)
}

// labelParser reads a label's keywords, and sets the other words aside as its names.
type labelParser struct {
	label
	words   []labelWord // still to be read
	names   []labelWord
	nameEnd int // the length of Name

	hasRole, hasNoun bool
	// takesName is the first role or filler outside the brackets. It serves as the name, so "Isolated leader" has a word
	// too many.
	takesName string
}

func (p *labelParser) peek(n int) string {
	if n >= len(p.words) {
		return ""
	}
	return strings.ToLower(p.words[n].text)
}

func (p *labelParser) readWord() error {
	if number, length := p.termPhrase(); length > 0 {
		p.words = p.words[length:]
		return p.setTerm(number)
	}

	word, lower := p.words[0], p.peek(0)
	length := 1
	switch {
	case oneOf(lower, downWords):
		p.Down = true
	case lower == "empty":
		p.saysEmpty = true
	case oneOf(lower, oldWords) && p.peek(1) == "leader":
		length = 2
		p.OldLeader = true
		p.hasRole = true
	case oneOf(lower, roleWords):
		p.Leader = p.Leader || lower == "leader"
		p.Candidate = p.Candidate || lower == "candidate"
		p.hasRole = true
	case oneOf(lower, serverNouns):
		p.hasNoun = true
	case oneOf(lower, "the of"), oneOf(lower, "new current") && p.peek(1) == "leader":
	default:
		p.names = append(p.names, word)
		if !word.inBrackets {
			p.nameEnd = word.end
		}
		p.words = p.words[1:]
		return nil
	}

	p.hasKeywords = true
	if !word.inBrackets {
		p.nameEnd = p.words[length-1].end
		if !oneOf(lower, downWords) {
			p.takesName = cmp.Or(p.takesName, word.text)
		}
	}
	p.words = p.words[length:]
	return nil
}

// termPhrase returns the number in a phrase like "for term 3" or "t3" at the next word, and the phrase's length in
// words. The length is 0 if there is no such phrase.
func (p *labelParser) termPhrase() (number string, length int) {
	if oneOf(p.peek(0), "for of in at") {
		length++
	}
	if short, ok := strings.CutPrefix(p.peek(length), "t"); ok && p.hasRole && isNumber(short) {
		return short, length + 1
	}
	if p.peek(length) == "current" {
		length++
	}
	if oneOf(p.peek(length), "term currentterm") {
		return p.peek(length + 1), min(length+2, len(p.words))
	}
	return "", 0
}

func (p *labelParser) setTerm(text string) error {
	n, ok := parseNumber(text)
	if !ok || n > MaxTerm || p.HasTerm {
		return notation.Expected(text, fmt.Sprintf("one current term up to %d, like `term 3`", MaxTerm))
	}
	p.Term = raft.Term(n)
	p.HasTerm = true
	p.hasKeywords = true
	return nil
}

// readNames sets the style from the words that aren't keywords.
func (p *labelParser) readNames() {
	if p.hasRole {
		p.style = role
	}
	if len(p.names) == 0 {
		return
	}

	// A server's number counts wherever it is, so that a run puts "Isolated S2" in the right place.
	first := max(slices.IndexFunc(p.names, func(w labelWord) bool { return serverName.MatchString(w.text) }), 0)
	name := p.names[first]
	others := slices.Delete(slices.Clone(p.names), first, first+1)
	if !p.readName(name) {
		p.style = cmp.Or(p.style, named)
		others = p.names
	} else if p.style == named && len(others) > 0 && isSuffix(others[0]) {
		p.suffix = others[0].text
		others = others[1:]
	} else {
		p.nameEnd = max(p.nameEnd, name.end) // "Leader (S1)"
	}

	if len(others) > 0 {
		p.Doubt = notation.Expected(others[0].text, wantKeyword)
	}
}

func isSuffix(w labelWord) bool {
	return !w.inBrackets && (isNumber(w.text) || letterName.MatchString(w.text))
}

// readName reports whether the word can name a server.
func (p *labelParser) readName(w labelWord) bool {
	text := strings.TrimSuffix(w.text, ".")
	if match := serverName.FindStringSubmatch(text); match != nil {
		p.setNumber(match[1])
		return true
	}

	switch {
	case isNumber(text) && !w.inBrackets && (p.hasNoun || !p.hasRole):
		p.setNumber(text)
	case w.inBrackets && p.takesName == "":
		return false
	case isNumber(text) && !w.inBrackets, letterName.MatchString(text):
		p.style = lettered
	case w.inBrackets || p.takesName != "" || !isName(text):
		return false
	default:
		p.style = named
	}
	return true
}

func (p *labelParser) setNumber(text string) {
	n, ok := parseNumber(text)
	if !ok {
		n = raft.MaxServers + 1
	}
	p.style = numbered
	p.ID = raft.ID(min(n, raft.MaxServers+1))
}

// isName reports whether a word is like "Alice" or "node-a". It mustn't hide a keyword, as "old-leader" does.
func isName(word string) bool {
	isSign := func(r rune) bool {
		return !unicode.In(r, unicode.L, unicode.M, unicode.N) && !strings.ContainsRune("-_.", r)
	}
	isKeyword := func(part string) bool { return oneOf(part, downWords+" leader") }
	first, _ := utf8.DecodeRuneInString(word)
	return unicode.IsLetter(first) && !strings.ContainsFunc(word, isSign) && !slices.ContainsFunc(letterRuns(word), isKeyword)
}

// Label returns r's name, followed by the keywords that the name doesn't already contain, as in "Leader (term 3)".
func (r Row) Label() string {
	inName, _ := parseLabel(r.Name) // a name that is no label contains no keywords
	var keywords []string
	if r.Leader && !inName.Leader {
		keywords = append(keywords, "leader")
	}
	if r.OldLeader && !strings.Contains(strings.ToLower(r.Name), "leader") {
		keywords = append(keywords, "old leader")
	}
	if r.Candidate && !inName.Candidate {
		keywords = append(keywords, "candidate")
	}
	if r.HasTerm {
		keywords = append(keywords, fmt.Sprint("term ", r.Term))
	}
	if r.Down && !inName.Down {
		keywords = append(keywords, "crashed")
	}
	if keywords == nil {
		return r.Name
	}
	return r.Name + " (" + strings.Join(keywords, ", ") + ")"
}
