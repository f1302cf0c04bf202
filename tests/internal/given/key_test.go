package given

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftarium/internal/teach/practice"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// The rule: a reader who follows the key line by line breaks none of Raft's rules, and arrives at the question's logs.
func TestFollowingTheKeyProducesTheLogs(t *testing.T) {
	followed := 0
	for i := range uint64(slow.Count(20, 100)) {
		q, err := practice.New(code, 3*i) // every third question asks whether logs are possible
		if err != nil {
			t.Fatalf("generating question %d: %v", 3*i, err)
		}
		if q.Answer.Decision != cluster.Yes {
			continue
		}
		rows := ""
		for k, log := range q.Logs {
			rows += fmt.Sprintf("S%d: %v\n", k+1, log)
		}
		searched, err := cluster.Possible(code, parse(t, rows))
		if err != nil {
			t.Fatalf("asking whether these logs are possible: %v\n%s", err, rows)
		}

		for _, key := range []string{q.Answer.Reason, searched.Reason} {
			logs := make([][]raft.Term, len(q.Logs))
			for _, line := range strings.Split(key, "\n")[1:] {
				if err := followKeyLine(logs, line); err != nil {
					t.Fatalf("question %d: %v at %q, want a legal run:\n%s", q.Number, err, line, key)
				}
			}
			if !slices.EqualFunc(logs, q.Logs, slices.Equal) {
				t.Fatalf("question %d: the key leads to %v, want %v:\n%s", q.Number, logs, q.Logs, key)
			}
			followed++
		}
	}
	if followed == 0 {
		t.Error("no question had the answer yes, want some")
	}
}

var (
	keyLine   = regexp.MustCompile(`^(S\d wins term \d+) with the votes of (.*)\. It appends (nothing|entr\w+ [\d-]+)`)
	keyCopy   = regexp.MustCompile(`(it|them|entr\w+ [\d-]+) to (S\d(?:(?:, | and )S\d)*)`)
	keyNumber = regexp.MustCompile(`\d+`)
)

func numbersInKey(text string) (numbers []int) {
	for _, digits := range keyNumber.FindAllString(text, -1) {
		n, _ := strconv.Atoi(digits)
		numbers = append(numbers, n)
	}
	return numbers
}

// followKeyLine changes logs as one term's line says.
func followKeyLine(logs [][]raft.Term, line string) error {
	parts := keyLine.FindStringSubmatch(line)
	if parts == nil {
		return fmt.Errorf("the line doesn't match %v", keyLine)
	}
	election := numbersInKey(parts[1])
	log := logs[election[0]-1]

	voters := numbersInKey(parts[2])
	if len(voters) < raft.Quorum(len(logs)) {
		return fmt.Errorf("%d votes win", len(voters))
	}
	lastTerm := func(log []raft.Term) raft.Term { return slices.Max(append([]raft.Term{0}, log...)) }
	for _, id := range voters {
		if cmp.Or(cmp.Compare(lastTerm(logs[id-1]), lastTerm(log)), len(logs[id-1])-len(log)) > 0 {
			return fmt.Errorf("S%d votes for a less up-to-date log", id)
		}
	}

	appended := numbersInKey(parts[3])
	if appended != nil {
		if appended[0] != len(log)+1 {
			return fmt.Errorf("entry %d follows the log %v", appended[0], log)
		}
		log = append(log, slices.Repeat([]raft.Term{raft.Term(election[1])}, slices.Max(appended)-len(log))...)
		logs[election[0]-1] = log
	}

	for _, copied := range keyCopy.FindAllStringSubmatch(line, -1) {
		entries := numbersInKey(copied[1])
		if entries == nil { // "it" or "them"
			entries = appended
		}
		previous := entries[0] - 1
		for _, id := range numbersInKey(copied[2]) {
			if len(logs[id-1]) < previous || !slices.Equal(logs[id-1][:previous], log[:previous]) {
				return fmt.Errorf("S%d fails the consistency check", id)
			}
			logs[id-1] = slices.Clone(log[:slices.Max(entries)])
		}
	}
	return nil
}
