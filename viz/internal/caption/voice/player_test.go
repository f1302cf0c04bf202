package voice_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice"
	"raftarium/viz/internal/rule"
)

// figure2 is the header line that leaves Figure 2, with the no-op.
const figure2 = "without pre-vote leader-stickiness check-quorum\n"

// tickTime is the real time of a tick. It is longer than on the stage, to keep the tests quick.
const tickTime = 100 * time.Millisecond

// mostServers is the highest ID of a server in these tests.
const mostServers = 10

// player plays a run as the stage does, and checks the sentence after every tick. It keeps its own
// history of the events for this, and never reads a note.
type player struct {
	t       *testing.T
	header  string
	session *cluster.Session
	view    cluster.View
	voice   voice.Voice
	invite  bool
	live    bool
	scope   scope
	// testedRule is passed to the voice until something is damaged.
	testedRule string

	records      []netsim.Record
	servers      map[raft.ID]cluster.Glance // after the last event
	leaderships  []*leadership              // in the order of the elections
	action       action                     // the last one
	hadFastClock map[raft.ID]bool
	lastCommit   netsim.Time
	ownLatencies []script.Latency // the actions for single links that are in force
	// stuck has the entries that a sentence has declared unable to commit, until the next action.
	stuck map[raft.ID]raft.Entry
	// termsRise means that a sentence has said that elections fail and raise the term, until the next action.
	termsRise bool
	// timersRestart and splitTerm are likewise: no election timer runs out, and nobody wins that term.
	timersRestart bool
	splitTerm     raft.Term
	candidates    map[raft.Term][]raft.ID
	entries       []raft.Entry                  // all that an AppendEntries has carried, or a log has had after a tick
	held          map[raft.ID][]raft.Entry      // all that the log of each server has had after a tick
	committedIn   map[raft.Index]netsim.EventID // the first event in which a leader has committed each index
	committedBy   map[logPlace]netsim.EventID   // likewise for each leader, but the last event; a damaged run may have several
	compactedIn   map[logPlace]netsim.EventID   // the first event after which a leader's snapshot covered an index

	sentence  voice.Caption
	statement string      // the text of the sentence, without its proposal
	shownAt   netsim.Time // when it appeared
	proposal  string      // the text after the statement, which may be empty
	total     match       // of totalPattern in the statement, or nil
	claim     *claim
	match     match
	used      map[string]int // the number of sentences, by claim
	protocol  []string       // actions and sentences
}

// logPlace is an index in one server's log.
type logPlace struct {
	server raft.ID
	index  raft.Index
}

// scope selects the sentences that a player checks.
type scope uint8

const (
	checksAll scope = iota
	// checksStalls is for runs with any action and any rule. The claims of other events do not cover those.
	checksStalls
)

// leadership is the time in which a server has led a term.
type leadership struct {
	server  raft.ID
	term    raft.Term
	won     netsim.Record
	ended   netsim.Record // zero while it lasts
	endTerm raft.Term     // the server's term after the end
}

// action is an action with its circumstances.
type action struct {
	script.Action
	at     netsim.Time
	text   string                     // the result of Session.Act
	before map[raft.ID]cluster.Glance // the servers before it
	cuts   []cluster.CutView          // before it
	busy   []bool                     // the clients before it, by ID-1
}

func newPlayer(t *testing.T, header string) *player {
	t.Helper()
	return newPlayerOf(t, header, checksAll)
}

func newPlayerOf(t *testing.T, header string, checks scope) *player {
	t.Helper()
	p := &player{t: t, header: header, scope: checks, invite: true, servers: map[raft.ID]cluster.Glance{}, stuck: map[raft.ID]raft.Entry{}, used: map[string]int{}}
	p.held, p.committedIn = map[raft.ID][]raft.Entry{}, map[raft.Index]netsim.EventID{}
	p.candidates, p.hadFastClock = map[raft.Term][]raft.ID{}, map[raft.ID]bool{}
	p.committedBy = map[logPlace]netsim.EventID{}
	p.compactedIn = map[logPlace]netsim.EventID{}
	if !strings.Contains(header, "workload") {
		header = "workload none\n" + header
	}
	sc, err := script.Parse(strings.NewReader(header), "header")
	if err != nil {
		t.Fatalf("parsing the header %q: %v", header, err)
	}
	record := func(r *netsim.Record) { p.records = append(p.records, *r) }
	p.session, err = cluster.Open(builtin.Code(), sc, cluster.Options{Narrate: true, Trace: -1, Observe: record})
	if err != nil {
		t.Fatalf("opening a run with the header %q: %v", header, err)
	}
	p.observe()
	p.voice.Arrive(p.instant())
	p.check()
	return p
}

func (p *player) instant() *voice.RunState {
	p.session.View(&p.view)
	notes, _ := p.session.Notes(0)
	if slices.ContainsFunc(p.view.Verdict.Violations, rule.IsDamage) {
		p.testedRule = ""
	}
	return &voice.RunState{
		TestedRule: p.testedRule,
		Run:        diagnosis.Run{View: &p.view, LastActionAt: diagnosis.LastActionAt(p.session.Performed())},
		Notes:      notes, ProposesSteps: p.invite, NoStepsAhead: p.live, LosesReply: p.session.LosesReply(), History: voice.Summarise(p.session.Performed()),
		Controls: voice.Controls{Fire: "Fire 3 Appends", Crash: "Crash leader", LoseReply: "More, then Lose a reply", Lesson: "Lessons for lesson 1", Key: "x", TimeOut: true},
	}
}

// withEntries adds the entries that a list lacks. The list is sorted by index and term.
func withEntries(list, more []raft.Entry) []raft.Entry {
	byIndexAndTerm := func(a, b raft.Entry) int { return cmp.Or(cmp.Compare(a.Index, b.Index), cmp.Compare(a.Term, b.Term)) }
	for _, e := range more {
		if i, found := slices.BinarySearchFunc(list, e, byIndexAndTerm); !found {
			list = slices.Insert(list, i, e)
		}
	}
	return list
}

// observe records the changes of the servers in the last event.
func (p *player) observe() {
	event := p.records[len(p.records)-1]
	if a, ok := event.Payload.(*raft.AppendEntries); ok {
		p.entries = withEntries(p.entries, a.Entries)
	}
	for id := raft.ID(1); id <= mostServers; id++ {
		was, now := p.servers[id], p.session.Glance(id)
		led, leads := was.Up && was.Role == raft.Leader, now.Up && now.Role == raft.Leader
		if led && (!leads || now.Term != was.Term) {
			l := p.lastLeadership(id)
			l.ended, l.endTerm = event, now.Term
		}
		if leads && (!led || now.Term != was.Term) {
			p.leaderships = append(p.leaderships, &leadership{server: id, term: now.Term, won: event})
		}
		if leads && now.Commit > was.Commit {
			p.lastCommit = event.At
			p.observeCompaction(id, event.ID)
			for index := was.Commit + 1; index <= now.Commit; index++ {
				p.committedIn[index] = cmp.Or(p.committedIn[index], event.ID)
				p.committedBy[logPlace{id, index}] = event.ID
			}
		}
		timesOut := event.Kind == netsim.Timer && event.Node == netsim.NodeID(id) && raft.TimerKey(event.Key) == raft.TimerElection
		if p.termsRise && leads {
			p.fail("S%d leads term %d, want no leader, because a caption said that no candidate gets a majority", id, now.Term)
		}
		if p.termsRise && timesOut && now.Term <= was.Term {
			p.fail("S%d times out and stays in term %d, want a higher term, as a caption predicted", id, now.Term)
		}
		if p.timersRestart && timesOut && now.Up {
			p.fail("S%d's election timer runs out, want heartbeats to reset it, as a caption said", id)
		}
		if leads && now.Term == p.splitTerm {
			p.fail("S%d wins term %d, want no winner, because a caption called its votes split", id, now.Term)
		}
		if now.Role == raft.Candidate && !slices.Contains(p.candidates[now.Term], id) {
			p.candidates[now.Term] = append(p.candidates[now.Term], id)
		}
		if e, ok := p.stuck[id]; ok && leads && now.Term == was.Term && now.Commit >= e.Index {
			p.fail("S%d commits entry %d, want no commit, because a caption said that it cannot commit it", id, e.Index)
		}
		if !leads {
			delete(p.stuck, id)
		}
		p.servers[id] = now
	}
}

// observeCompaction records the indexes that a server's snapshot covers after an event.
func (p *player) observeCompaction(id raft.ID, event netsim.EventID) {
	if !strings.Contains(p.header, "snapshot") { // a view for each commit is slow
		return
	}
	var view cluster.View
	p.session.View(&view)
	for index := range view.Server(id).Raft.Snapshot.Index {
		place := logPlace{id, index + 1}
		p.compactedIn[place] = cmp.Or(p.compactedIn[place], event)
	}
}

func (p *player) lastLeadership(id raft.ID) *leadership {
	for _, l := range slices.Backward(p.leaderships) {
		if l.server == id {
			return l
		}
	}
	return &leadership{}
}

// try performs an action, and reports whether it fits the run.
func (p *player) try(line string) bool {
	p.t.Helper()
	a, err := script.ParseAction(line)
	if err != nil {
		p.t.Fatalf("parsing the action %q: %v", line, err)
	}
	done := action{Action: a, at: p.session.Now(), before: map[raft.ID]cluster.Glance{}, cuts: slices.Clone(p.view.Network.Cuts)}
	for id, g := range p.servers {
		done.before[id] = g
	}
	for _, c := range p.view.Clients {
		done.busy = append(done.busy, c.Busy)
	}
	done.text, err = p.session.Act(a)
	if err != nil {
		return false
	}
	if l, ok := a.(script.Latency); ok && l.From != l.To {
		p.ownLatencies = append(p.ownLatencies, l)
	} else if ok && l.Range != p.view.Network.Latency {
		p.ownLatencies = nil
	}
	p.action, p.statement, p.termsRise = done, "", false
	p.timersRestart, p.splitTerm = false, 0
	p.protocol = append(p.protocol, fmt.Sprintf("at %v %s", done.at, line))
	clear(p.stuck)
	p.observe()
	p.voice.Arrive(p.instant())
	p.check()
	return true
}

// do performs actions and pauses, which "; " separates. A pause is a virtual duration.
func (p *player) do(steps string) {
	p.t.Helper()
	for line := range strings.SplitSeq(steps, "; ") {
		if d, err := time.ParseDuration(line); err == nil {
			p.play(d, 10*time.Millisecond)
		} else if !p.try(line) {
			p.fail("the run refused the action %q, want it accepted", line)
		}
	}
}

// play plays a virtual time, in ticks of a virtual length. With 0, Auto chooses their length.
func (p *player) play(d, tick time.Duration) {
	for end := p.session.Now().Add(d); p.session.Now() < end; {
		length := tick
		if tick == 0 {
			length = p.voice.Pace(p.instant(), tickTime, 0, 0)
		}
		until := min(p.session.Now().Add(length), end)
		for reached := false; !reached; {
			before := p.session.Events()
			reached = p.session.AdvanceWithin(until, 1)
			if p.session.Events() != before {
				p.observe()
			}
		}
		p.voice.Play(p.instant(), tickTime)
		p.check()
	}
}

// jump chooses the sentence as after a seek to the present instant.
func (p *player) jump() {
	p.statement = ""
	p.voice.Arrive(p.instant())
	p.check()
}

// check checks the sentence against its claim, and then its proposal, its marks and its subject.
func (p *player) check() {
	for i := range p.view.Servers {
		s := &p.view.Servers[i]
		p.hadFastClock[s.ID] = p.hadFastClock[s.ID] || s.Clock > 0
		tail := s.Raft.Log[max(len(s.Raft.Log)-max(8, len(p.view.Clients)), 0):] // a tick adds few entries
		p.entries, p.held[s.ID] = withEntries(p.entries, tail), withEntries(p.held[s.ID], tail)
	}
	before := p.sentence
	p.sentence = p.voice.Caption()
	if p.sentence.Text != before.Text {
		p.proposal = proposalPattern.FindString(p.sentence.Text)
	}
	statement := strings.TrimSuffix(p.sentence.Text, p.proposal)
	isNew := statement != p.statement || statement == ""
	if isNew || p.sentence.Text != before.Text {
		p.protocol = append(p.protocol, fmt.Sprintf("    %v %s", p.view.Now, p.sentence.Text))
	}
	if isNew {
		earlier := p.claim
		p.claim, p.match = claimOf(p, statement)
		if p.claim == nil && p.scope == checksStalls {
			p.claim = &claim{}
		}
		if p.claim == nil {
			p.fail("the test doesn't know how to verify the sentence %q, want a pattern for it in claims_*_test.go", statement)
		}
		if n := len([]rune(p.sentence.Text)); n > voice.MaxCaptionLength {
			p.fail("the caption has %d characters, want at most %d", n, voice.MaxCaptionLength)
		}
		// A proposal can need a shorter wording, and the number of copies can grow.
		continues := p.claim == earlier && p.statement != "" && p.sentence.Subject.Operation == before.Subject.Operation && p.sentence.Next != before.Next
		p.statement = statement
		p.total = totalPattern.FindStringSubmatch(statement)
		if !continues {
			p.shownAt = p.view.Now
			p.used[p.claim.name]++
			if p.scope == checksAll && p.claim.happened != nil && !p.claim.happened(p, p.match) {
				p.fail("the caption reports something that didn't just happen, want it to pass the 'happened' check of %q in claims_*_test.go", p.claim.name)
			}
		}
	}
	if p.scope == checksStalls && !p.claim.obstacle && !p.claim.wait {
		return
	}
	if p.claim.holds != nil && !p.claim.holds(p, p.match) {
		p.fail("at %v, the cluster's state contradicts the caption, want it to pass the 'holds' check of the claim %q", p.view.Now, p.claim.name)
	}
	p.checkTotals()
	p.checkProposal(strings.TrimSpace(p.proposal))
	if isNew || p.sentence.Subject != before.Subject {
		p.checkMarks()
		p.checkSubject()
	}
}

// said reports whether a sentence so far has a text as a part.
func (p *player) said(text string) bool {
	return slices.ContainsFunc(p.protocol, func(line string) bool { return strings.HasPrefix(line, " ") && strings.Contains(line, text) })
}

// expectSaid stops the test unless a sentence so far contains text.
func (p *player) expectSaid(text string) {
	p.t.Helper()
	if !p.said(text) {
		p.fail("no caption so far contains %q, want one", text)
	}
}

// expectClaim stops the test unless a sentence so far has matched the named claim.
func (p *player) expectClaim(name string) {
	p.t.Helper()
	if p.used[name] == 0 {
		p.fail("no caption so far is of the kind %q, want one; kinds seen, with counts: %v", name, p.used)
	}
}

// fail stops the test, and adds the current caption and the run to the message.
func (p *player) fail(format string, args ...any) {
	p.t.Helper()
	p.t.Fatalf("%s\nthe caption is %q, in this run (settings, actions and, indented, the latest captions):\n%s", fmt.Sprintf(format, args...), p.sentence.Text, p.report())
}

// report returns the header, the actions and the last sentences.
func (p *player) report() string {
	var lines []string
	for i, line := range p.protocol {
		if recent := i >= len(p.protocol)-8; recent || !strings.HasPrefix(line, " ") {
			lines = append(lines, fmt.Sprintf("%.140s", line))
		}
	}
	return p.header + strings.Join(lines, "\n")
}
