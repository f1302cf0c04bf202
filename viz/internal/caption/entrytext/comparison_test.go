package entrytext_test

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/subtests"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/bugs/catalog"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/facts"
)

// auditor predicts each comparison from the trace and from the views around each event, without the record of decisions.
type auditor struct {
	*testing.T
	run   *cluster.Session
	view  cluster.View
	event netsim.Record
	// arrivals has the requests by the events of their arrival.
	arrivals map[netsim.EventID]arrival
	seen     map[string]int // by name, signs and answer, and by the claim of the reason
}

type arrival struct{ facts, answer, reason string }

func order[T cmp.Ordered](a, b T) string { return string("<=>"[1+cmp.Compare(a, b)]) }

// wantedFacts returns the first lines of both sides and the signs, or "" for a message without a comparison.
func wantedFacts(st *raft.Status, from raft.ID, payload any) string {
	lastEntries := func(index raft.Index, term raft.Term) string {
		own := st.Snapshot.Term
		if e := st.Entry(st.Last()); e != nil {
			own = e.Term
		}
		if index == 0 || st.Last() == 0 {
			return strings.ReplaceAll(fmt.Sprintf("term %d %s term %d", term, order(term, own), own), "term 0", "empty")
		}
		if term == own {
			return fmt.Sprintf("term %d =%s term %d", term, order(index, st.Last()), own)
		}
		return fmt.Sprintf("term %d %s term %d", term, order(term, own), own)
	}

	switch payload.(type) {
	case *raft.RequestVote, *raft.PreVote, *raft.AppendEntries, *raft.InstallSnapshot:
		if term := payload.(raft.Message).MessageTerm(); term < st.Term {
			return fmt.Sprintf("term %d < term %d", term, st.Term)
		}
	}
	switch m := payload.(type) {
	case *raft.PreVote:
		return lastEntries(m.LastIndex, m.LastTerm)
	case *raft.RequestVote:
		if m.Term == st.Term && st.Vote != raft.None && st.Vote != from {
			return fmt.Sprintf("S%d ≠ S%d", from, st.Vote)
		}
		return lastEntries(m.LastIndex, m.LastTerm)
	case *raft.AppendEntries:
		return wantedCheck(st, m)
	}
	return ""
}

func wantedCheck(st *raft.Status, m *raft.AppendEntries) string {
	sent := fmt.Sprint("term ", m.PrevTerm)
	switch own := st.Entry(m.PrevIndex); {
	case m.PrevIndex == 0:
		return "log start = log start"
	case m.PrevIndex < st.FirstIndex():
		return sent + "  snapshot"
	case own == nil:
		return sent + " ≠ no entry"
	case own.Term != m.PrevTerm:
		return fmt.Sprint(sent, " ≠ term ", own.Term)
	}
	return sent + " = " + sent
}

func (a *auditor) card(m *cluster.MessageView) (got arrival, text entrytext.Text) {
	text = entrytext.DescribeMessage(entrytext.In{View: &a.view}, m)
	if text.Icon.Shape != entrytext.Glyph && text.Icon.Label == "" {
		a.Fatalf("the card %q has a blank picture, want a glyph or a label", text)
	}
	c := text.Comparison
	if c == nil {
		return arrival{}, text
	}
	if c.Answer == "" && !isRule(text.Reason) {
		a.Fatalf("the card %q has no answer yet, want its reason to state Raft's rule", text)
	}
	signs := strings.Join(c.Signs, "")
	a.seen[c.Name+" "+signs+" "+c.Answer]++
	return arrival{c.Sides[0].Lines[0] + " " + signs + " " + c.Sides[1].Lines[0], c.Answer, text.Reason}, text
}

// step makes one event, and checks the cards of its message before and after.
func (a *auditor) step() {
	type waiting struct {
		message cluster.MessageView
		facts   string
		before  receiver
	}
	due := map[netsim.EventID]waiting{}
	for _, m := range a.view.InFlight {
		if s := a.view.Server(m.To.Server); s != nil && s.Up {
			due[m.ID] = waiting{m, wantedFacts(&s.Raft, m.From.Server, m.Payload), receiverOf(s, &m)}
		}
	}
	if n := len(a.view.InFlight); n > 0 {
		m := &a.view.InFlight[int(a.view.Events)%n]
		got, _ := a.card(m)
		if want := (arrival{facts: due[m.ID].facts, reason: got.reason}); got.facts != "" && want.facts != "" && got != want {
			a.Fatalf("event %d: the card of a %T in flight compares %q with the answer %q, want %q and no answer yet", a.view.Events, m.Payload, got.facts, got.answer, want.facts)
		}
	}

	a.run.Step()
	a.run.View(&a.view)
	a.checkCounts()
	w, known := due[a.event.Number]
	if a.event.Kind != netsim.Delivery || !known {
		return
	}
	got, text := a.card(&w.message)
	if w.facts == "" {
		a.checkReply(&w.message, got)
		return
	}
	ignored := strings.Contains(text.Reason, "ignores") || strings.Contains(text.Reason, "did not reply")
	if got.facts != w.facts && !ignored {
		a.Fatalf("event %d: after the delivery, the card %q compares %q, want %q", a.event.ID, text, got.facts, w.facts)
	}
	if got.answer != "" {
		a.checkReason(w.before, got)
	}
	a.arrivals[a.event.ID] = got
}

// checkReply compares a reply with the answer that the card of its request has shown, and with its own card.
func (a *auditor) checkReply(m *cluster.MessageView, got arrival) {
	var yes bool
	switch q := m.Payload.(type) {
	case *raft.RequestVoteReply:
		yes = q.Granted
	case *raft.PreVoteReply:
		yes = q.Granted
	case *raft.AppendEntriesReply:
		yes = q.Success
	default:
		return
	}
	want, known := a.arrivals[m.Cause]
	if known && (want.answer == "" || (want.answer == entrytext.Yes) != yes) {
		a.Fatalf("event %d: the request's card showed the answer %q, want the answer of its reply, %T%+[3]v", m.Cause, want.answer, m.Payload)
	}
	mayBeForgotten := got.facts == "" && a.view.Events-m.Cause > 256
	if known && got != want && !mayBeForgotten {
		a.Fatalf("event %d: the reply's card shows %+v, want %+v, like its request's", a.event.ID, got, want)
	}
}

// checkCounts checks the entries around the commit index of a leader that has just made a step.
func (a *auditor) checkCounts() {
	s := a.view.Server(raft.ID(a.event.Node))
	if !s.Leads() {
		return
	}
	for i := max(s.Raft.Commit, 2) - 1; i <= min(s.Raft.Commit+1, s.Raft.Last()); i++ {
		c := entrytext.CompareCount(&a.view, s.ID, i)
		waits := i > s.Raft.Commit
		if c == nil && !waits {
			continue
		}
		if c == nil {
			a.Fatalf("event %d: the card of S%d's uncommitted entry %d has no count of copies, want one", a.event.ID, s.ID, i)
		}
		if (c.Answer == entrytext.No) != waits {
			a.Fatalf("event %d: at commit index %d, entry %d's count %q answers %q, want No exactly if the entry is uncommitted", a.event.ID, s.Raft.Commit, i, c, c.Answer)
		}
		a.seen[fmt.Sprint("Count ", len(c.Groups), strings.Join(c.Signs, ""), " ", c.Answer)]++
		hasGap := slices.ContainsFunc(c.Groups, func(g entrytext.Group) bool { return slices.Contains(g.Slots, raft.None) })
		isCorrect := !a.view.RuleWasOff && a.view.Bug == ""
		if waits {
			a.checkWaiting(s, s.Raft.Entry(i), c)
		} else if isCorrect && hasGap {
			a.Fatalf("event %d: a correct leader shows %q for the committed entry %d, want a full majority", a.event.ID, c, i)
		} else if isCorrect && c.Signs != nil {
			a.Fatalf("event %d: a correct leader shows %q for the committed entry %d, want no mismatch of terms", a.event.ID, c, i)
		}
	}
}

func (a *auditor) checkWaiting(s *cluster.ServerView, e *raft.Entry, c *entrytext.Comparison) {
	confirms := func(id raft.ID) bool {
		if id == s.ID {
			return a.view.DurableTerm(id, e.Index) == e.Term
		}
		return facts.Peer(s, id) != nil && facts.Peer(s, id).Match >= e.Index
	}
	lists := [][]raft.ID{s.Raft.Config.Outgoing, s.Raft.Config.Voters}
	if len(lists[0]) == 0 {
		lists = lists[1:]
	}
	for k, voters := range lists {
		g, want := c.Groups[k], facts.Count(voters, confirms)
		if slots := max(len(voters)/2+1, want); len(g.Slots) != slots {
			a.Fatalf("event %d: entry %d has the confirmation slots %v, want %d slots for the voters %v", a.event.ID, e.Index, g.Slots, slots, voters)
		}
		if got := facts.Count(g.Slots, confirms); got != want {
			a.Fatalf("event %d: entry %d's slots %v hold %d servers that have confirmed it, want %d", a.event.ID, e.Index, g.Slots, got, want)
		}
		if (c.Signs != nil) != (e.Term != s.Raft.Term) {
			a.Fatalf("event %d: in term %d, an entry of term %d has the comparison operators %q, want one only if the terms differ", a.event.ID, s.Raft.Term, e.Term, c.Signs)
		}
		if !strings.Contains(g.Full, fmt.Sprint(want, " of ", len(voters))) {
			a.Fatalf("event %d: the count of entry %d says %q, want %d of %d", a.event.ID, e.Index, g.Full, want, len(voters))
		}
	}
}

func codeWithBugs() cluster.Code {
	code := builtin.Code()
	code.Bugs = catalog.Bugs()
	return code
}

// audit checks a run with random actions. The scenario may have actions of its own.
func audit(t *testing.T, seen map[string]int, seed uint64, scenario string, actions []string) {
	sc, err := script.Parse(strings.NewReader(scenario), "audit")
	if err != nil {
		t.Fatalf("parsing %q: %v", scenario, err)
	}
	a := &auditor{T: t, seen: seen, arrivals: map[netsim.EventID]arrival{}}
	a.run, err = cluster.Open(codeWithBugs(), sc, cluster.Options{Narrate: true, Observe: func(r *netsim.Record) { a.event = *r }})
	if err != nil {
		t.Fatalf("opening %q: %v", scenario, err)
	}

	random := rand.New(rand.NewPCG(seed, 0))
	for range slow.Count(6, 12) {
		a.run.View(&a.view)
		for range 60 {
			a.event = netsim.Record{}
			a.step()
		}
		if len(a.run.Ahead()) > 0 {
			continue
		}
		lines := strings.ReplaceAll(actions[random.IntN(len(actions))], "%d", fmt.Sprint(1+random.IntN(5)))
		for line := range strings.SplitSeq(lines, "; ") {
			_, _ = a.run.Do(line) // a random action need not fit
		}
	}
}

func TestACardsComparisonAndAnswerAgreeWithTheTrace(t *testing.T) {
	const logs = "log s1 1 1 4 4 5 5\nlog s2 1 1 4 4 5\nlog s3 1 1 4\nlog s4 1 1 4 4 4 4 4\nlog s5 1 1 2 2 3 3 3 3\n"
	code := codeWithBugs()
	seen := map[string]int{}
	var seed uint64
	try := func(name, scenario string, further ...string) {
		seed++
		t.Run(name, func(t *testing.T) { audit(t, seen, seed, scenario, slices.Concat(commonActions, further, further)) })
	}
	for _, setting := range settings {
		try(setting.name, randomHeader(seed)+setting.header, setting.actions...)
	}
	try("joint consensus", randomHeader(seed)+"at 400ms remove s2 s3 joint\n")
	try("old requests", randomHeader(seed)+"snapshot 100\nat 400ms fire 3 x\nat 400ms reorder 30%\n")
	for _, rule := range code.RuleNames() {
		try("without "+rule, randomHeader(seed)+paper+logs+"at 1ms without "+rule+"\nat 2ms timeout s5 s3\n")
		try("later without "+rule, randomHeader(seed)+paper+"at 400ms fire 3 x\nat 500ms crash all\nat 500ms restart all\nat 500ms without "+rule+"\n")
	}
	for _, bug := range code.Bugs {
		try("bug "+bug.Name, bug.Scenario)
	}

	if subtests.Filtered() {
		return
	}
	t.Log(len(code.RuleNames()), "rules,", len(code.Bugs), "bugs:", seen)
	wanted := []string{
		"Vote < No", "Vote > Yes", "Vote == Yes", "Vote =< No", "Vote => Yes", "Vote ≠ No", "Vote < Yes", "Vote ≠ Yes",
		"Check = Yes", "Check ≠ No", "Check < No", "Check ≠ Yes", "Check = ", "Check  Yes",
		"Count 1 No", "Count 1 Yes", "Count 1≠ No", "Count 2 No", brokenRule,
	}
	for _, want := range slices.AppendSeq(wanted, maps.Keys(reasonClaims)) {
		if seen[want] == 0 {
			t.Errorf("no run showed a card of the kind %q (a reason, or a comparison's name, operators and answer), want at least one", want)
		}
	}
}
