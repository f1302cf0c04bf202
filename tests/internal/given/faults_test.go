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
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// startWithFaults opens a table, and performs its crashes and its partition.
func startWithFaults(t *testing.T, table string) *cluster.Session {
	t.Helper()
	s := start(t, parse(t, table))
	for len(s.Ahead()) > 0 {
		s.Perform()
	}
	return s
}

// askAbout answers a question such as "s1 electable", "safe 2 1" or "committable 2 1".
func askAbout(t *testing.T, s *cluster.Session, question string) cluster.Answer {
	t.Helper()
	f := fact(t, strings.Replace(question, "committable", "safe", 1))
	ask := s.Answer
	if strings.HasPrefix(question, "committable") {
		ask = func(f script.Fact) (cluster.Answer, error) { return s.Committable(raft.Index(f.N), f.Term) }
	}
	a, err := ask(f)
	if err != nil {
		t.Fatalf("asking about %q: %v", question, err)
	}
	return a
}

func TestFaultsCountNowAndAfterTheirEnd(t *testing.T) {
	const split = "S1 (leader, term 2): 1 2\nS2: 1 2\nS3: 1\nS4: 1\nS5: 1\npartition S1 S2 | S3 S4 S5\n"
	const staleMinority = "S1 (old leader, term 1): 1 1\nS2: 1\nS3: 1 2\nS4: 1 2\nS5: 1\npartition S1 S2\n"
	for _, c := range []struct{ table, question, want string }{
		{split, "s1 electable", "No while the partition lasts. Yes after the network heals."},
		{split, "s3 electable", "Yes while the partition lasts, and also after the network heals."},
		{split, "committable 2 2", "No while the partition lasts. Yes after the network heals."},
		{split, "safe 2 2", "Yes while the partition lasts, and also after the network heals."},
		{split + "faults last", "s1 electable", "No."},
		{split + "faults last", "committable 2 2", "No."},
		{split + "faults last", "safe 2 2", "Yes."},
		{staleMinority, "safe 2 2", "No while the partition lasts. Yes after the network heals."},
		{"S1 (crashed): 1\nS2: 1\nS3: 1\npartition S2", "s2 electable",
			"No while the crashes and the partition last. Yes after the network heals."},
		{"S1 (crashed): 1\nS2: 1\nS3: 1 1\ncommitted 1", "s2 electable", "No with the servers that are up. Yes after a restart of S1."},
		{"S1 (crashed): 1\nS2: 1\nS3: 1 1\ncommitted 1\nfaults last", "s2 electable", "No."},
		{"S1: 1\nS2: 1\nS3: 1\nat 0s bridge s2", "s1 electable", "Yes while the partition lasts, and also after the network heals."},
		// The leader may have had its follower's reply before the partition.
		{"S1 (leader, term 1): 1\nS2 (crashed): 1\nS3: -\npartition S1\nfaults last", "committable 1 1", "Not decided."},
	} {
		a := askAbout(t, startWithFaults(t, c.table), c.question)
		expect.Equal(t, c.table+"\nthe verdict on "+c.question, a.Verdict(), c.want)
	}
}

func TestTheExampleForACrashedLabelReplays(t *testing.T) {
	s := startWithFaults(t, "S1 (crashed): 1\nS2: 1\nS3: 1 1\ncommitted 1")
	a := askAbout(t, s, "s2 electable")
	expect.Equal(t, "S1 is up in the plain run", s.Glance(1).Up, true)
	expect.Equal(t, "the example's second step", a.Demo.Steps[1].Action.String(), "crash s1")

	future := s.Scenario()
	future.Steps = a.Demo.Steps
	replay(t, future, a.Demo, fact(t, "s2 electable"))
}

func TestEveryAnswerStatesItsPremises(t *testing.T) {
	const rows = "S2: 1 2\nS3: 1\n"
	for table, want := range map[string]string{
		"S1: 1 2\n" + rows: "No server is down or cut off. No running server is a leader. No entry is known to be committed.",
		"S1 (leader, term 2): 1 2\n" + rows + "committed 2\npartition S3": "A partition separates S1 and S2 from S3. " +
			"S1 acts as the leader of term 2. The entries up to index 2 of the most up-to-date log are committed.",
		"S1 (leader, term 2, crashed): 1 2\n" + rows + "faults last": "S1 is down and never restarts. " +
			"S1 was the leader of term 2. No running server is a leader. No entry is known to be committed.",
		"S1: 1 2\n" + rows + "partition S1 | S2\nfaults last": "No message from S1 reaches S2 and S3. No message from S2 reaches S1 and S3. " +
			"No message from S3 reaches S1 and S2. The partition never heals. No running server is a leader. No entry is known to be committed.",
	} {
		want = "The cluster has 3 servers. " + want
		for _, question := range []string{"s1 electable", "s3 electable", "safe 2 2", "committable 1 1"} {
			a := askAbout(t, startWithFaults(t, table), question)
			expect.Equal(t, table+"\nthe premises of "+question, strings.Join(a.Premises, " "), want)
		}
		a, _ := cluster.Possible(builtin.Code(), parse(t, table))
		expect.Equal(t, table+"\nthe premises of possible", strings.Join(a.Premises, " "), want)
	}
}

// leadersAmong returns the logs that can lead in the given terms, if only the servers with these logs take part. A log
// has a digit for each entry.
func leadersAmong(logs []string, quorum int, terms string) (leaders []string) {
	for _, candidate := range logs {
		voters := slices.DeleteFunc(slices.Clone(logs), func(log string) bool { return newer(log, candidate) })
		if len(voters) < quorum || slices.Contains(leaders, candidate) {
			continue
		}
		leaders = append(leaders, candidate)
	}
	if len(terms) == 1 {
		return leaders
	}

	var replicate func(leader string, done []string)
	replicate = func(leader string, done []string) {
		if len(done) == len(logs) {
			leaders = append(leaders, leadersAmong(done, quorum, terms[1:])...)
			return
		}
		own := logs[len(done)]
		replicate(leader, append(done, own))
		for i := range leader {
			if !strings.HasPrefix(own, leader[:i+1]) {
				replicate(leader, append(done, leader[:i+1]))
			}
		}
	}
	for _, leader := range slices.Clone(leaders) {
		replicate(leader+terms[:1], nil)
	}
	return leaders
}

// faultyTable is a table with crashes and a partition.
type faultyTable struct {
	text  string
	logs  []string
	sides [3][]string // the logs on each side of the partition, and last those of the crashed servers
	side  []int       // each server's index in sides
}

func randomFaultyTable(random *rand.Rand) (table faultyTable) {
	cutOff := ""
	for i := range 3 + random.IntN(3) {
		log := []string{"1", "1", "11", "12", "12", "122", "113", "124"}[random.IntN(8)]
		side := []int{0, 0, 0, 0, 1, 2}[random.IntN(6)]
		table.logs = append(table.logs, log)
		table.side = append(table.side, side)
		table.sides[side] = append(table.sides[side], log)
		table.text += fmt.Sprintf("S%d (term 5%s): %s\n", i+1, []string{"", "", ", crashed"}[side], strings.Join(strings.Split(log, ""), " "))
		if side == 1 {
			cutOff += fmt.Sprintf(" S%d", i+1)
		}
	}
	if cutOff != "" && len(table.sides[1]) < len(table.logs) {
		table.text += "partition" + cutOff + "\n"
	}
	return table
}

// outcomes maps each question about the table to whether it can happen in the given terms, while the faults last.
func (table faultyTable) outcomes(terms string) map[string]bool {
	quorum := raft.Quorum(len(table.logs))
	leaders := slices.Concat(leadersAmong(table.sides[0], quorum, terms), leadersAmong(table.sides[1], quorum, terms))
	can := map[string]bool{}
	for k, log := range table.logs {
		side := table.side[k]
		can[fmt.Sprintf("s%d electable", k+1)] = side != 2 && slices.Contains(leadersAmong(table.sides[side], quorum, "6"), log)
		for i := range log {
			has := func(leader string) bool { return strings.HasPrefix(leader, log[:i+1]) }
			entry := fmt.Sprintf("%d %c", i+1, log[i])
			can["committable "+entry] = slices.ContainsFunc(leaders, has)
			can["safe "+entry] = slices.ContainsFunc(leaders, func(leader string) bool { return !has(leader) })
		}
	}
	return can
}

// The rule: with "faults last", an answer is about the servers that are up and connected. Without that line, the same
// decision is the answer's WhileDown.
func TestAnswersDuringFaultsAgreeWithASearch(t *testing.T) {
	random := rand.New(rand.NewPCG(228, 3))
	counts := map[cluster.Decision]int{}
	for tables := 0; tables < slow.Count(40, 120); {
		table := randomFaultyTable(random)
		if origin, err := parse(t, table.text).Origin(); err != nil || !origin.Possible {
			continue
		}
		tables++

		lasting, ending := startWithFaults(t, table.text+"faults last"), startWithFaults(t, table.text)
		for question, can := range table.outcomes("67") {
			a := askAbout(t, lasting, question)
			counts[a.Decision]++
			if a.Decision != cluster.NotDecided && (a.Decision == cluster.Yes) != can {
				t.Fatalf("%sfaults last\n%s\ngot %v\nwant the opposite answer, which the search finds", table.text, a.Question, &a)
			}
			if other := askAbout(t, ending, question); other.WhileDown != "" && other.WhileDown != a.Decision {
				t.Fatalf("%s%s\ngot %q while the faults last, but %q with `faults last`", table.text, a.Question, other.WhileDown, a.Decision)
			}
		}
	}
	t.Log("answers:", counts)
	if 20*counts[cluster.NotDecided] > min(counts[cluster.Yes], counts[cluster.No]) {
		t.Errorf("the answers are %v, want at least 20 of yes and of no for each that isn't decided", counts)
	}
}

func TestAScenarioGetsAdviceForATablesFaultLine(t *testing.T) {
	for text, want := range map[string]string{
		"S1: 1\nS2: 1\nS3: 1\nat 0s crash s1\nfaults last": "`S1 (crashed): 1 1`",
		"servers 3\nlog s1 1\nfaults last":                 "`S1 (crashed): 1 1`",
		"servers 3\nlog s1 1\npartition s1":                "`at 0s partition s1 s2 | s3`",
	} {
		_, err := script.Parse(strings.NewReader(text), "f")
		expect.Contains(t, "the error for\n"+text, fmt.Sprint(err), want)
	}
}

func TestAnUndecidedCommitDuringFaultsNamesTheLeadersReplies(t *testing.T) {
	s := startWithFaults(t, "S1 (leader, term 2): 1 2\nS2 (crashed): 1 2\nS3 (crashed): 1\nfaults last")
	a := askAbout(t, s, "committable 2 2")
	expect.Equal(t, "the decision", a.Decision, cluster.NotDecided)
	expect.Contains(t, "the reason", a.Reason, "S1 may already have replies from servers that it can no longer reach")
}
