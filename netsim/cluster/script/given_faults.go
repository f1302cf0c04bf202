package script

import (
	"errors"
	"slices"
	"strings"

	"raftarium/internal/plaintext/notation"
	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/raft"
)

// A table may have two lines about faults:
//
//	partition S1 S2 | S3 S4 S5
//	faults last
//
// The first is the step "at 0s partition ...", and may use the table's own labels. The second says that a question
// allows no crashed server to restart, and no partition to heal.

const faultsLast = "faults last"

// faultLines holds what a table's lines about faults say.
type faultLines struct {
	partition [][]raft.ID
	lasting   bool
}

// lineWords returns a line's words without its comment. A bar is a word of its own.
func lineWords(line string) []string {
	line, _, _ = strings.Cut(line, "#")
	return strings.Fields(punctuation.Replace(line))
}

var punctuation = strings.NewReplacer("|", " | ", ",", " ", ";", " ", ":", " ", "{", " ", "}", " ")

// isFaultLine reports whether a line has the form of a line about faults. "Partition tolerance" doesn't.
func isFaultLine(line string) bool {
	words := lineWords(strings.ToLower(line))
	if len(words) < 2 || words[0] != "partition" {
		return strings.Join(words, " ") == faultsLast
	}
	_, err := ParseAction(line)
	hasGroups := words[1] != "|" && slices.Contains(words, "|")
	return hasGroups || err == nil
}

// readFaultLines reads the lines about faults in a table with the given rows. A line with a mistake is unread, because
// a stored table may have it as a remark, and must still run.
func readFaultLines(lines []notation.Line, rows []logrows.Row) (f faultLines, unread []UnreadLine) {
	for _, line := range lines {
		var err error
		switch words := lineWords(line.Bare()); {
		case !strings.EqualFold(words[0], "partition"):
			f.lasting = true
		case f.partition != nil:
			err = notation.Expected(words[0], "only one `partition` line")
		default:
			f.partition, err = readGroups(words[1:], rows)
		}
		if err != nil {
			unread = append(unread, line.Unread(err))
		}
	}
	return f, unread
}

// adviseOnFaultLines rewords a scenario's errors in the lines that only a table can have.
func adviseOnFaultLines(source Source, err error) {
	mistakes, ok := errors.AsType[*Errors](err)
	if !ok || len(source.Text) > logrows.MaxText {
		return
	}
	lines := strings.Split(source.Text, "\n")
	isLog := func(line string) bool { return headerName(line) == "log" || logrows.IsRow(line) }
	for _, e := range mistakes.List {
		if e.Line < 1 || !isFaultLine(lines[e.Line-1]) || !slices.ContainsFunc(lines, isLog) {
			continue
		}
		e.Want = "in a file with steps or `log` lines, a partition is a step, like `at 0s partition s1 s2 | s3`"
		if !strings.EqualFold(lineWords(lines[e.Line-1])[0], "partition") {
			e.Want = "`faults last` needs a table without steps or `log` lines: write rows like `S1 (crashed): 1 1`, and a line " + partitionExample
		}
	}
}

const partitionExample = "like `partition S1 S2 | S3 S4 S5`"

// readGroups parses the words after "partition".
func readGroups(words []string, rows []logrows.Row) (groups [][]raft.ID, err error) {
	var group, named []raft.ID
	for words = append(words, "|"); len(words) > 0; {
		id, length := rowNamed(words, rows)
		switch {
		case words[0] == "|" && group != nil:
			groups = append(groups, group)
			group = nil
			length = 1
		case id == raft.None:
			return nil, notation.Expected(words[0], "the label of one row, "+partitionExample)
		case slices.Contains(named, id):
			return nil, notation.Expected(words[0], "a server that isn't in a group yet")
		default:
			group = append(group, id)
			named = append(named, id)
		}
		words = words[length:]
	}
	return groups, nil
}

// rowNamed returns the server whose label or number words begin with, and how many words that takes. The longest label
// wins. It returns raft.None if there is no such server, or if several rows have that label.
func rowNamed(words []string, rows []logrows.Row) (id raft.ID, length int) {
	bare := func(word string) string { return strings.ToLower(strings.Trim(word, "().")) }
	for _, row := range rows {
		for _, name := range [][]string{lineWords(row.Name), {row.ID.String()}} {
			matches := len(name) <= len(words) && slices.EqualFunc(name, words[:len(name)], func(a, b string) bool { return bare(a) == bare(b) })
			switch {
			case !matches || len(name) == 0 || len(name) < length:
			case len(name) == length && id != row.ID:
				id = raft.None
			default:
				id = row.ID
				length = len(name)
			}
		}
	}
	return id, length
}

func partitionOf(groups [][]raft.ID) (p Partition) {
	for _, group := range groups {
		var endpoints []Endpoint
		for _, id := range group {
			endpoints = append(endpoints, Endpoint{Server: id})
		}
		p.Groups = append(p.Groups, endpoints)
	}
	return p
}

// serverGroups returns p's groups without their clients.
func serverGroups(p Partition) (groups [][]raft.ID) {
	for _, endpoints := range p.Groups {
		var group []raft.ID
		for _, e := range endpoints {
			if e.Server != raft.None {
				group = append(group, e.Server)
			}
		}
		if group != nil {
			groups = append(groups, group)
		}
	}
	return groups
}
