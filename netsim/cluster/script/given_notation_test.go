package script_test

import (
	"cmp"
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/raft"
)

// question is a set of logs with its premises.
type question struct {
	servers []givenServer
	lines   string // such as "committed 1\n"
}

type givenServer struct {
	log          []raft.Term
	leader, down bool
	term         raft.Term // 0 if it isn't stated
}

// randomQuestion returns three to five logs with 0 to 5 entries each.
func randomQuestion(random *rand.Rand) (q question) {
	longest := 1 + random.IntN(5)
	q.servers = make([]givenServer, 3+random.IntN(3))
	for k := range q.servers {
		s := &q.servers[k]
		length := random.IntN(longest + 1)
		for term := raft.Term(1 + random.IntN(2)); len(s.log) < length; term += raft.Term(random.IntN(2)) {
			s.log = append(s.log, term)
		}
	}
	if s := &q.servers[random.IntN(len(q.servers))]; s.log == nil {
		s.log = []raft.Term{1}
	}

	if random.IntN(3) > 0 {
		q.servers[random.IntN(len(q.servers))].down = random.IntN(2) == 0
		leader := &q.servers[random.IntN(len(q.servers))]
		leader.leader = true
		leader.term = 9
	}
	for _, line := range []string{"committed 1\n", "term s1 9\n", "partition S1 | S2 S3\n", "faults last\n"} {
		if random.IntN(4) == 0 && (q.servers[0].term == 0 || !strings.HasPrefix(line, "term")) {
			q.lines += line
		}
	}
	return q
}

func (q question) logs() (logs [][]raft.Term) {
	for _, s := range q.servers {
		logs = append(logs, s.log)
	}
	return logs
}

func (q question) hasKeywords() bool {
	return slices.ContainsFunc(q.servers, func(s givenServer) bool { return s.leader || s.down })
}

func pick[T any](random *rand.Rand, choices ...T) T { return choices[random.IntN(len(choices))] }

// labelStyles write the name of server k, counted from 0. Only the first style has no labels.
var labelStyles = []func(k int) string{
	func(int) string { return "" },
	func(k int) string { return fmt.Sprint("S", k+1) },
	func(k int) string { return fmt.Sprint("Log of server ", k+1) },
	func(k int) string { return fmt.Sprint("Node ", k+1) },
	func(k int) string { return fmt.Sprintf("(%c)", 'a'+k) },
	func(k int) string { return fmt.Sprintf("%c", 'G'-k) },
	func(k int) string { return fmt.Sprintf("Follower %c", 'A'+k) },
	func(k int) string { return fmt.Sprintf("node-%c", 'a'+k) },
	func(k int) string { return fmt.Sprint("Сервер ", k+1) },
	func(k int) string { return []string{"Alice", "Bob", "Zoë", "Дима", "小明"}[k] },
}

func (s givenServer) label(random *rand.Rand, name string) string {
	var keywords []string
	if s.leader {
		role := pick(random, "leader", "new leader", "current leader")
		keywords = append(keywords, role+fmt.Sprintf(pick(random, ", term %d", ", current term %d", " for term %d", " in term %d", " t%d"), s.term))
	}
	if s.down {
		keywords = append(keywords, pick(random, "crashed", "down", "dead", "failed", "offline", "stopped"))
	}
	if keywords == nil {
		return name
	}
	return name + " (" + strings.Join(keywords, ", ") + ")"
}

// entryStyles write entry i of a log.
var entryStyles = []func(log []raft.Term, i int) string{
	func(log []raft.Term, i int) string { return fmt.Sprint(log[i]) },
	func(log []raft.Term, i int) string { return fmt.Sprintf("%d(x=%d)", log[i], i) },
	func(log []raft.Term, i int) string { return fmt.Sprintf("%d(put(x,%d))", log[i], i) },
	func(log []raft.Term, i int) string { return fmt.Sprintf("%d(add %d, A)", log[i], i) },
	func(log []raft.Term, i int) string { return fmt.Sprintf("(%d,%d)", i+1, log[i]) },
	func(log []raft.Term, i int) string {
		return fmt.Sprintf("%d.%d", log[i], i-slices.Index(log, log[i])+1)
	},
	func(log []raft.Term, i int) string { return fmt.Sprintf("%d.%d", log[i], i+1) },
	func(log []raft.Term, i int) string { return fmt.Sprintf("%d.%d", i+1, log[i]) },
}

// fileStyle writes rows of cells, whose first is a label if hasLabels is set.
type fileStyle struct {
	isTable bool // its rows are padded with empty cells
	write   func(rows [][]string, hasLabels bool) string
}

func plainLines(separator, format string) fileStyle {
	return fileStyle{write: func(rows [][]string, hasLabels bool) (text string) {
		for _, cells := range rows {
			if hasLabels {
				if cells[0] != "" && cells[0] != "#" {
					text += cells[0] + ": "
				} else {
					text += cells[0] + "  "
				}
				cells = cells[1:]
			}
			text += fmt.Sprintf(format, cmp.Or(strings.Join(cells, separator), "-")) + "\n"
		}
		return text
	}}
}

func spreadsheet(separator rune) fileStyle {
	return fileStyle{isTable: true, write: func(rows [][]string, _ bool) string {
		var b strings.Builder
		w := csv.NewWriter(&b)
		w.Comma = separator
		w.UseCRLF = separator == ';'
		_ = w.WriteAll(rows) // a strings.Builder can't fail
		return b.String()
	}}
}

func markup(begin, row, separator, rule, end string) fileStyle {
	return fileStyle{isTable: true, write: func(rows [][]string, _ bool) string {
		text := begin
		for i, cells := range rows {
			text += fmt.Sprintf(row, strings.Join(cells, separator))
			if i == 0 {
				text += rule
			}
		}
		return text + end
	}}
}

var fileStyles = []fileStyle{
	plainLines(" ", "%s"), plainLines("  ", "%s"), spreadsheet(','), spreadsheet(';'), spreadsheet('\t'),
	markup("", "| %s |\n", " | ", "|---|:-:|\n", ""),
	markup("\\begin{tabular}{l|ccccc}\n", "%s \\\\\n", " & ", "\\hline\n", "\\end{tabular}\n"),
}

// writeInAnyStyle writes q with a random style of label, cell and file.
func (q question) writeInAnyStyle(random *rand.Rand) string {
	label := random.IntN(len(labelStyles))
	if q.hasKeywords() {
		label = max(label, 1)
	}
	hasLabels := label > 0
	entry, file := pick(random, entryStyles...), pick(random, fileStyles...)
	if hasLabels && random.IntN(8) == 0 {
		file = plainLines(", ", "%s")
	}
	wholeLogs := file.isTable && hasLabels && random.IntN(4) == 0
	width := 5 + random.IntN(3)

	var rows [][]string
	if hasLabels && wholeLogs {
		rows = append(rows, []string{"Server", "Log"})
	} else if hasLabels && random.IntN(2) == 0 {
		rows = append(rows, []string{pick(random, "index", "", "#", "Server", "Node", "Log", "ID"), "1", "2", "3", "4", "5"})
	}
	for k, s := range q.servers {
		var cells []string
		for i := range s.log {
			cells = append(cells, entry(s.log, i))
		}
		if wholeLogs {
			cells = []string{strings.Join(cells, pick(random, ",", " "))}
		}
		if file.isTable {
			cells = append(cells, make([]string, width-len(cells))...)
		}
		if hasLabels {
			cells = append([]string{s.label(random, labelStyles[label](k))}, cells...)
		}
		rows = append(rows, cells)
	}
	for range random.IntN(3) {
		if file.isTable && hasLabels {
			rows = append(rows, make([]string, width))
		}
	}

	text := file.write(rows, hasLabels)
	text = pick(random, text+q.lines, q.lines+text)
	return pick(random, text, text, "Question 3\n"+text, "# a, b\n```text\n"+text+"```\n")
}

func (q question) writePlainly() (text string) {
	for k, s := range q.servers {
		var keywords []string
		if s.leader {
			keywords = append(keywords, fmt.Sprint("leader, term ", s.term))
		}
		if s.down {
			keywords = append(keywords, "crashed")
		}
		text += fmt.Sprintf("S%d (%s): %d\n", k+1, strings.Join(append(keywords, "follower"), ", "), s.log)
	}
	return text + q.lines
}

// hasOnlyTwoReadings reports whether a refusal has no misfit, except in a partition that names an unread row.
func hasOnlyTwoReadings(err error) bool {
	message := strings.ReplaceAll(err.Error(), "but expected the label of one row", "")
	return strings.Contains(message, " could be ") && !strings.Contains(message, "but expected")
}

// The rule: the parts of the notation combine. Every style gives the plain form's logs and premises, or has two readings.
func TestEveryStyleOfLogsGivesThePlainFormsAnswer(t *testing.T) {
	random := rand.New(rand.NewPCG(240, 1))
	count, refused := slow.Count(600, 1500), 0
	for range count {
		q := randomQuestion(random)
		want, err := reading(q.writePlainly())
		if err != nil {
			t.Fatalf("the plain form\n%sgets %v, want an answer", q.writePlainly(), err)
		}

		text := q.writeInAnyStyle(random)
		got, err := reading(text)
		if err != nil && hasOnlyTwoReadings(err) {
			refused++
		} else if err != nil || got != want {
			t.Fatalf("the text\n%sis read as (error %v)\n%swant\n%s", text, err, got, want)
		}
	}
	t.Logf("%d of %d texts have two readings", refused, count)
	if refused > count/10 {
		t.Errorf("%d of %d texts have two readings, want at most a tenth", refused, count)
	}
}

// The rule: a line of words anywhere below the first line is quoted in the refusal, and changes nothing as a comment.
func TestProseIsRefusedUntilItIsAComment(t *testing.T) {
	random := rand.New(rand.NewPCG(240, 2))
	for range slow.Count(300, 600) {
		table := randomQuestion(random).writeInAnyStyle(random)
		want, err := reading(table)
		if err != nil { // the table itself has two readings
			continue
		}

		lines := strings.SplitAfter(table, "\n")
		at := 1 + random.IntN(len(lines)-1)
		with := func(line string) string { return strings.Join(slices.Insert(slices.Clone(lines), at, line+"\n"), "") }
		prose := randomProse(random)
		_, err = reading(with(prose))
		expect.Contains(t, "the refusal of\n"+with(prose), fmt.Sprint(err), fmt.Sprintf("line %d, %q: ", at+1, prose))
		if got, err := reading(with("# " + prose)); err != nil || got != want {
			t.Fatalf("with a comment in line %d of\n%sgot (error %v)\n%swant\n%s", at+1, with("# "+prose), err, got, want)
		}
	}
}

func TestSpacesInACommandMatterOnlyBetweenWordsAndInQuotes(t *testing.T) {
	for _, c := range []struct {
		first, second string
		areEqual      bool
	}{
		{`x="a b"`, `x="ab"`, false},
		{`x="a, b"`, `x="a,b"`, false},
		{"put x 12", "put x1 2", false},
		{"put x 1", "put  x 1", true},
		{"put(x, 1)", "put(x,1)", true},
		{"x <- 1", "x=1", true},
	} {
		_, err := reading(fmt.Sprintf("S1: 1(%s)\nS2: 1(%s)\nS3: -", c.first, c.second))
		expect.Equal(t, fmt.Sprintf("%s equals %s (error: %v)", c.first, c.second, err), err == nil, c.areEqual)
	}
}

func TestCommandsKeepTheirCaseButNotTheirEncoding(t *testing.T) {
	_, err := reading("S1: 1(x=A)\nS2: 1(x=a)\nS3: -")
	expect.Contains(t, "the refusal of x=A and x=a", fmt.Sprint(err), "Log Matching")
	if _, err := reading("S1: 1(x=\u00e9)\nS2: 1(x=e\u0301)\nS3: -"); err != nil {
		t.Errorf("two encodings of one accent get %v, want an answer", err)
	}
}
