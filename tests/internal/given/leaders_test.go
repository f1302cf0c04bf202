package given

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// paperServer is a server in a model of Figure 2 that shares no code with raftarium. A log has a digit for each entry.
type paperServer struct {
	log   string
	term  byte // a digit
	leads bool
}

type paperState [5]paperServer

// paperModel holds a table's lasting faults, and explores its futures.
type paperModel struct {
	side     []int // as in faultyTable
	lastTerm byte  // no election is for a later term
	seen     map[paperState]bool
}

func (m *paperModel) reaches(a, b int) bool { return m.side[a] != 2 && m.side[a] == m.side[b] }

func (m *paperModel) quorum() int { return len(m.side)/2 + 1 }

func (m *paperModel) explore(st paperState) {
	if m.seen[st] {
		return
	}
	m.seen[st] = true
	for i := range m.side {
		if st[i].leads {
			m.lead(st, i)
		}
		for term := st[i].term + 1; term <= m.lastTerm; term++ {
			m.elect(st, i, term)
		}
	}
}

// lead explores each single step of a leader. It appends at most one entry in its term.
func (m *paperModel) lead(st paperState, i int) {
	leader := st[i]
	if m.reaches(i, i) && !strings.HasSuffix(leader.log, string(leader.term)) {
		next := st
		next[i].log += string(leader.term)
		m.explore(next)
	}
	for k := range m.side {
		if k == i || !m.reaches(i, k) || st[k].term > leader.term {
			continue
		}
		for length := range len(leader.log) + 1 {
			next := st
			next[k] = paperServer{log: st[k].log, term: leader.term}
			if !strings.HasPrefix(st[k].log, leader.log[:length]) {
				next[k].log = leader.log[:length]
			}
			m.explore(next)
		}
	}
}

// elect explores each smallest majority that could elect candidate i.
func (m *paperModel) elect(st paperState, i int, term byte) {
	for voters := range 1 << len(m.side) {
		next, votes := st, 0
		for k := range m.side {
			if voters>>k&1 == 1 && m.reaches(i, k) && st[k].term < term && !newer(st[k].log, st[i].log) {
				next[k] = paperServer{log: st[k].log, term: term, leads: k == i}
				votes++
			}
		}
		if votes == m.quorum() && next[i].term == term {
			m.explore(next)
		}
	}
}

// commits reports whether server i leads, and a majority can confirm an entry of its term.
func (m *paperModel) commits(st paperState, i int) bool {
	first := strings.IndexByte(st[i].log, st[i].term)
	if !st[i].leads || first < 0 {
		return false
	}
	copies := 0
	for k := range m.side {
		if m.reaches(i, k) && st[k].term == st[i].term && strings.HasPrefix(st[k].log, st[i].log[:first+1]) {
			copies++
		}
	}
	return copies >= m.quorum()
}

// fate says whether the last entry of prefix is lost in some future, as cluster.MeaningOfLost defines it, and whether
// it's committed in some future.
func (m *paperModel) fate(prefix string) (lost, committed bool) {
	holds := func(s paperServer) bool { return strings.HasPrefix(s.log, prefix) }
	for st := range m.seen {
		lost = lost || !slices.ContainsFunc(st[:], holds)
		for i := range m.side {
			if m.commits(st, i) && st[i].term >= prefix[len(prefix)-1] {
				committed = committed || holds(st[i])
				lost = lost || !holds(st[i])
			}
		}
	}
	return lost, committed
}

// randomLedTable returns a table with a stated leader and lasting faults, and all its futures with a few more elections.
func randomLedTable(random *rand.Rand) (text string, start paperState, m *paperModel) {
	servers := []int{3, 3, 5}[random.IntN(3)]
	m = &paperModel{lastTerm: '6', seen: map[paperState]bool{}}
	if servers == 5 {
		m.lastTerm = '5'
	}
	leader, cutOff := random.IntN(servers), ""
	for i := range servers {
		log := []string{"1", "11", "11", "12", "112", "113", "13"}[random.IntN(7)]
		start[i] = paperServer{log: log, term: "3334"[random.IntN(4)], leads: i == leader}
		side := []int{0, 0, 0, 1, 2, 2}[random.IntN(6)]
		if i == leader {
			side = 0
		}
		m.side = append(m.side, side)

		label := map[bool]string{true: "leader, "}[i == leader] + "term " + string(start[i].term) + []string{"", "", ", crashed"}[side]
		text += fmt.Sprintf("S%d (%s): %s\n", i+1, label, strings.Join(strings.Split(log, ""), " "))
		if side == 1 {
			cutOff += fmt.Sprintf(" S%d", i+1)
		}
	}
	if cutOff != "" {
		text += "partition" + cutOff + "\n"
	}
	return text + "faults last\n", start, m
}

// The rule: with a stated leader, a yes and a no mean what the sheet says, and the example of a yes replays.
func TestAnswersWithAStatedLeaderAgreeWithAModel(t *testing.T) {
	random := rand.New(rand.NewPCG(240, 5))
	counts := map[string]int{}
	for tables := 0; tables < slow.Count(25, 40); {
		text, start, model := randomLedTable(random)
		if origin, err := parse(t, text).Origin(); err != nil || !origin.Possible {
			continue
		}
		tables++
		model.explore(start)

		s, asked := startWithFaults(t, text), map[string]bool{}
		for _, server := range start {
			for i := range len(server.log) {
				entry := fmt.Sprintf("%d %c", i+1, server.log[i])
				if asked[entry] {
					continue
				}
				asked[entry] = true
				lost, committed := model.fate(server.log[:i+1])
				for question, can := range map[string]bool{"safe " + entry: lost, "committable " + entry: committed} {
					checkAgainstModel(t, text, s, question, can, counts)
				}
			}
		}
	}
	t.Log("answers:", counts)
	if counts["safe from empty logs"] == 0 {
		t.Errorf("the answers are %v, want some losses that need the stated leader", counts)
	}
}

func checkAgainstModel(t *testing.T, text string, s *cluster.Session, question string, can bool, counts map[string]int) {
	t.Helper()
	a := askAbout(t, s, question)
	kind, _, _ := strings.Cut(question, " ")
	counts[fmt.Sprintf("%s %s, model %t", kind, a.Decision, can)]++
	if a.Decision != cluster.NotDecided && (a.Decision == cluster.Yes) != can {
		t.Fatalf("%s%s\ngot %v\nwant the opposite answer, which the model gives", text, a.Question, &a)
	}
	if a.Demo != nil && a.Demo.IsNewRun {
		counts[kind+" from empty logs"]++
		if kind == "safe" {
			replay(t, a.Demo.Scenario, a.Demo, fact(t, question))
		}
	}
}

func TestAStatedLeaderDecidesAnEntrysFate(t *testing.T) {
	const overwrites = "S2: 1 1 2\nS3 (crashed): 1 1\nfaults last\n"
	const noMajority = "S3 (crashed): 1 1\nS4 (crashed): 1 1\nS5 (crashed): 1 1\nfaults last\n"
	for _, c := range []struct{ table, question, want string }{
		{"S1 (leader, term 3): 1 1\n" + overwrites, "safe 3 2", "Yes. S1 leads term 3 without the entry."},
		{"S1 (old leader, term 3): 1 1\n" + overwrites, "safe 3 2", "Yes. S1 leads term 3 without the entry."},
		{"S1 (leader, term 3): 1 1 1\n" + overwrites, "committable 3 1", "Yes. S1 leads term 3, and has the entry."},
		{"S1 (leader, term 3): 1 1\nS2: 1 1 2\n" + noMajority, "safe 3 2", "Yes. S1 leads term 3 without the entry."},
		{"S1 (leader, term 1): 1 1\n" + overwrites, "safe 3 2", "No."},
		{"S1 (leader): 1 1\n" + overwrites, "safe 3 2", "An example in which S1 still leads needs its term"},
	} {
		a := askAbout(t, startWithFaults(t, c.table), c.question)
		expect.Contains(t, c.table+"the answer to "+c.question, a.String(), c.want)
	}
}

func TestAnEntryIsLostAlthoughAnUnreachableServerKeepsIt(t *testing.T) {
	s := startWithFaults(t, "S1: 1 1\nS2: 1 2\nS3: 1 2\npartition S1 | S2 S3\nfaults last")
	a := askAbout(t, s, "safe 2 1")
	expect.Contains(t, "the answer", a.String(), "Yes.", "S2 can't reach S1, but the entry is lost once S2 commits")
}

func TestAnEntryThatConflictsWithACommittedOneIsAlreadyLost(t *testing.T) {
	const table = "S1: 1 1 1\nS2 (crashed): 1 2\nS3 (crashed): 1 2\ncommitted 2\n"
	for _, text := range []string{table, table + "faults last"} {
		for index := raft.Index(2); index <= 3; index++ {
			a := askAbout(t, startWithFaults(t, text), fmt.Sprintf("safe %d 1", index))
			want := fmt.Sprintf("Yes. Entry %d of term 1 is already lost: entry 2 of term 2 is committed, and no log can have both.", index)
			expect.Equal(t, text+"\nthe answer", a.String(), want)
		}
	}
}
