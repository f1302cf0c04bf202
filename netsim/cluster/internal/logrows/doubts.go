package logrows

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftarium/raft"
)

// A run starts from our best reading of a text, so that a stored file always opens. An exam answer must not rest on a
// guess, so this file records each line that we skip or guess at, if it could change an answer.

// Questions is a set of kinds of exam question.
type Questions uint8

// The kinds of exam question.
const (
	Possible  Questions = 1 << iota // can Raft produce the logs?
	Electable                       // can a server win an election?
	EntryFate                       // can an entry still be lost, or committed?

	AllQuestions = Possible | Electable | EntryFate
)

// Doubt is a line whose meaning could change an answer.
type Doubt struct {
	Line    int
	Advice  string // the problem and the line's valid form; completes "found ..., but"
	Affects Questions
	// Commit, if not 0, means that the line only claims that entries are committed, at most up to this index.
	Commit raft.Index
}

func (r *row) doubt(affects Questions, format string, args ...any) Doubt {
	return Doubt{Line: r.line, Advice: fmt.Sprintf(format, args...), Affects: affects}
}

const commitAdvice = "raftarium can't tell which entries it marks as committed: " +
	"state that only in a line like `committed 2`"

// facts lists the words by which prose states something that the rows lack.
var facts = []struct {
	words   string
	affects Questions
	advice  string
}{
	{crashWords, Electable | EntryFate, "a crash must be written like `S1 (crashed): 1 1 2`"},
	{"leader leads elected won wins voted votedfor", Possible | EntryFate,
		"the only fact about an election that counts is its leader: write it like `S1 (leader, term 3): 1 1 2`"},
	{"term", Possible, "a current term must be written " + termExample},
	{"learner nonvoter nonvoting voting removed wiped erased", AllQuestions,
		"every row counts as a voter with an intact disk: write only such rows, like `S1: 1 1 2`"},
}

const (
	crashWords   = downWords + " crashes fails died killed"
	restartWords = "restarted restarts rebooted recovered"
	// taskWords make a sentence a question or an instruction.
	taskWords = "which whether what why how explain justify determine decide mark circle identify prove argue discuss list describe"
	// hedgeWords make a clause deny a fact, or state a mere possibility or rule.
	hedgeWords = "no not none nothing never isn aren hasn may might can cannot could if once wants tries"
	linkVerbs  = "is are was were has have been"
)

var (
	sentences = regexp.MustCompile(`[^.?!]+[.?!]?`)
	clauseEnd = regexp.MustCompile(`[,;]| but `)
	// numbering matches the numbers in "Question 3: ...", "2) ..." and "... (5 points)".
	numbering = regexp.MustCompile(`^\s*((` + strings.ReplaceAll(titleWords, " ", "|") + `) ?\d+|\(?\d+\))|\d+ (points?|marks?)`)
)

// assertions returns the words of each clause in text that asserts something. It leaves out questions, instructions and
// crashes that a restart undoes.
func assertions(text string) (clauses [][]string) {
	for _, sentence := range sentences.FindAllString(strings.Map(normalize, text), -1) {
		if strings.HasSuffix(sentence, "?") {
			continue
		}
		restarts := anyInList(tokens(sentence), restartWords)
		for _, clause := range clauseEnd.Split(numbering.ReplaceAllString(sentence, ""), -1) {
			if anyInList(tokens(clause), taskWords) {
				break
			}
			for _, words := range unhedgedParts(clause) {
				clauses = append(clauses, slices.DeleteFunc(words, func(w string) bool { return restarts && inList(w, crashWords) }))
			}
		}
	}
	return clauses
}

// unhedgedParts returns a clause's words, or only the first half of "S1 has crashed and will not return".
func unhedgedParts(clause string) (parts [][]string) {
	if words := tokens(clause); !anyInList(words, hedgeWords) {
		return [][]string{words}
	}
	for part := range strings.SplitSeq(clause, " and ") {
		if words := tokens(part); !anyInList(words, hedgeWords) {
			parts = append(parts, words)
		}
	}
	return parts
}

// claimedCommit reports whether a clause mentions commitment, and returns its number, or 0 unless it has exactly one
// that can only be an index.
func claimedCommit(words []string) (index raft.Index, mentions bool) {
	isCommitWord := func(word string) bool { return containsAny(word, "commit", "applied") && word != "uncommitted" }
	numbers := slices.DeleteFunc(slices.Clone(words), hasLetter)
	if len(numbers) == 1 && !anyInList(words, "term server node") {
		n, _ := parseNumber(numbers[0])
		index = raft.Index(n)
	}
	return index, slices.ContainsFunc(words, isCommitWord)
}

// factDoubts returns a doubt for each kind of fact that a clause in line r states about a server.
func factDoubts(r *row, words []string) (doubts []Doubt) {
	for _, fact := range facts {
		if anyInList(words, fact.words) {
			doubts = append(doubts, r.doubt(fact.affects, "%s, or move this text behind a #", fact.advice))
		}
	}
	return doubts
}

// bracketDoubts returns a doubt if square brackets may mark a row's committed entries, as they do in our reports. One
// pair around a whole log makes a list, but "[1]" may be a mark if another of the rows has no brackets.
func bracketDoubts(r *row, entries int, rows []row) []Doubt {
	end := strings.LastIndex(r.cells, "]")
	if end < 0 || !hasDigit(r.cells[:end]) {
		return nil
	}
	later := slices.DeleteFunc(splitWords(r.cells[end:]), func(w string) bool { return !hasDigit(w) })
	isList := strings.Count(r.cells, "[") == 1 && !hasDigit(beforeAny(r.cells, "[")) && len(later) == 0
	isBare := func(o row) bool { return hasDigit(o.cells) && !strings.Contains(o.cells, "[") }
	isLoneMark := len(strings.Join(r.words(), "")) == 1 && slices.ContainsFunc(rows, isBare)
	if isList && !isLoneMark {
		return nil
	}
	d := r.doubt(AllQuestions, "its brackets could mark committed entries: remove them, and state any commit in a line like `committed 2`")
	d.Commit = raft.Index(max(entries-len(later), 0))
	return []Doubt{d}
}

// remarkDoubts returns the doubts about the marks and ignored remarks in r, which has the given number of entries.
// rows is its table, if any.
func remarkDoubts(r *row, entries int, rows []row) []Doubt {
	doubts := bracketDoubts(r, entries, rows)
	claim := func(index raft.Index) {
		d := r.doubt(AllQuestions, commitAdvice)
		if int(index) <= entries {
			d.Commit = index
		}
		doubts = append(doubts, d)
	}

	if r.starred {
		afterStar := strings.TrimLeft(r.raw[strings.LastIndex(r.raw, "*")+1:], digits)
		later := slices.DeleteFunc(splitWords(beforeAny(afterStar, "(")), func(w string) bool { return !hasDigit(w) })
		claim(raft.Index(max(entries-len(later), 0)))
	}
	for _, words := range assertions(strings.Join(r.remarks, ". ")) {
		index, mentionsCommit := claimedCommit(words)
		switch {
		case mentionsCommit && index != 0:
			claim(index)
		case mentionsCommit && !slices.Contains(words, "0"):
			claim(raft.Index(entries))
		case !anyInList(words, "old former previous stale"):
			doubts = append(doubts, factDoubts(r, words)...)
		}
	}
	return doubts
}

// proseDoubts returns the doubts about a line outside the table.
func proseDoubts(r *row, rows []row) (doubts []Doubt) {
	if isLogWithText(r, rows) {
		return []Doubt{r.doubt(AllQuestions, textAfterLog)}
	}
	if looksLikeRow(r, rows) {
		return []Doubt{r.doubt(AllQuestions, serverOrRemark)}
	}
	for _, words := range assertions(r.trimmed) {
		index, mentionsCommit := claimedCommit(words)
		isSentence := anyInList(words, linkVerbs)
		subjects := mentionedRows(words, rows)
		switch {
		case mentionsCommit && index == 0 && slices.Contains(words, "0"):
		case mentionsCommit && (isSentence || slices.ContainsFunc(words, hasDigit)):
			d := r.doubt(AllQuestions, commitAdvice)
			if len(subjects) == 0 {
				d.Commit = index
			}
			doubts = append(doubts, d)
		case len(subjects) > 0:
			doubts = append(doubts, factDoubts(r, withoutKnownFacts(words, subjects))...)
		case anyInList(words, serverNouns+" servers nodes followers") && anyInList(words, crashWords):
			// "The leader has crashed" adds nothing if a label says which server that was.
			if !slices.ContainsFunc(rows, func(o row) bool { return o.down }) {
				doubts = append(doubts, factDoubts(r, words)[0])
			}
		}
	}
	return doubts
}

// Claims reports whether prose says that entries are committed, and whether it names the present leader.
func Claims(text string) (commit, leader bool) {
	for _, words := range assertions(text) {
		_, mentionsCommit := claimedCommit(words)
		commit = commit || (mentionsCommit && anyInList(words, linkVerbs))
		leader = leader || namesLeader.MatchString(strings.Join(words, " "))
	}
	return commit, leader
}

var namesLeader = regexp.MustCompile(`\b(leads|is (now |still )?` + theLeader + `)\b`)

// mentionedRows returns the rows that a clause names, by number or by label. The article "a" names a row only before a
// verb.
func mentionedRows(words []string, rows []row) (mentioned []row) {
	text := " " + strings.Join(words, " ") + " "
	for _, r := range rows {
		name := strings.Join(tokens(r.name), " ")
		names := []string{fmt.Sprint("s", r.number), fmt.Sprint("server ", r.number), fmt.Sprint("node ", r.number)}
		if name == "a" {
			names = append(names, "a is", "a has", "a was", "a crashed", "a leads", "server a", "node a")
		} else if hasLetter(name) && !inList(name, serverNouns) {
			names = append(names, name)
		}
		if slices.ContainsFunc(names, func(n string) bool { return strings.Contains(text, " "+n+" ") }) {
			mentioned = append(mentioned, r)
		}
	}
	return mentioned
}

// withoutKnownFacts drops the words of a clause that only repeat its subjects' labels, and "term" where it can't mean a
// current term, as in "S1 has an entry of term 2".
func withoutKnownFacts(words []string, subjects []row) []string {
	allDown := count(subjects, func(r row) bool { return r.down }) == len(subjects)
	allLead := count(subjects, func(r row) bool { return r.leader }) == len(subjects) && !slices.Contains(words, "term")
	aboutEntries := anyInList(words, "entry entries log logs")
	return slices.DeleteFunc(slices.Clone(words), func(word string) bool {
		return (allDown && inList(word, crashWords)) || (allLead && inList(word, "leader leads")) || (aboutEntries && word == "term")
	})
}

const serverOrRemark = "this could be a server's log or a remark: " +
	"give every server a label like `S1: 1 1 2` or `S2: -`, and begin a remark with #"

// roleNouns name a server by its role. Unlike "server" or "node", they don't head a column.
const roleNouns = "leader follower candidate primary secondary backup standby"

// looksLikeRow reports whether an ignored line is more like a log than like a title: it names a role, as "Old leader:"
// does, or is written like the rows, as "Spare,1" is above "S1,1,2". "Spring 2024" and "Initial state:" are titles.
func looksLikeRow(r *row, rows []row) bool {
	if !mayBeServer(*r) {
		return false
	}
	label := slices.DeleteFunc(tokens(r.trimmed), func(word string) bool { return len(word) == 1 || !hasLetter(word) })
	namesRole := len(label) > 0 && inList(label[len(label)-1], roleNouns)
	if namesRole || !r.isNumeric() || slices.ContainsFunc(r.words(), year.MatchString) {
		return namesRole
	}
	sameStyle := r.delimited && r.separator == rows[0].separator
	return sameStyle || r.line > rows[0].line
}

const textAfterLog = "a log can hold only terms: move the other text behind a #, like `S1: 1 1 2 # remark`"

// isLogWithText reports whether an ignored line is like "C: 1 <- answer" beside the rows A and B. An arbitrary name
// needs two terms, because "Time: 5 minutes" is no log.
func isLogWithText(r *row, rows []row) bool {
	terms := slices.IndexFunc(r.words(), func(word string) bool { return strings.Trim(word, digits) != "" })
	beginsWithLog := terms > 1 || (terms == 1 && r.kind != freeform)
	sameStyle := rows[0].delimited && r.separator == rows[0].separator && hasLetter(r.name) == hasLetter(rows[0].name)
	isNew := !slices.ContainsFunc(rows, func(o row) bool { return o.name == r.name })
	return beginsWithLog && r.delimited && sameStyle && isNew && !hasTitleWord(r.name) && !isNonServerLabel(r.name)
}
