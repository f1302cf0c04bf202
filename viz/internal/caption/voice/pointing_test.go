package voice_test

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/voice"
	"raftarium/viz/internal/facts"
)

// This file checks the fields of a sentence against its words and the run.

var (
	// namePattern finds quoted texts, servers and letters. "A" is an article before a word.
	namePattern = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|\bS\d+|^A [a-z]+|\. A [a-z]+|\b[A-Z][a-z]?\b`)
	// shortWords begin a sentence, and look like the letters of Appends.
	shortWords   = []string{"No", "It", "To", "An", "In"}
	indexPattern = regexp.MustCompile(`^[^"]*(?:"[^"]{1,6}")?[^"]* (?:at|from) index (\d+)[^"]*$`)
)

// checkMarks checks that each mark is right, and that each server and each letter has one.
func (p *player) checkMarks() {
	s, end := &p.sentence, 0
	for _, m := range s.Marks {
		if m.From < end {
			p.fail("a mark begins at byte %d, want it after the previous mark, which ends %q", m.From, s.Text[:end])
		}
		if m.To <= m.From || m.To > len(s.Text) {
			p.fail("a mark covers the bytes %d to %d, want a nonempty part of the caption's %d bytes", m.From, m.To, len(s.Text))
		}
		end = m.To
		word := s.Text[m.From:m.To]
		if m.Server != 0 {
			if word != "S"+strconv.Itoa(int(m.Server)) {
				p.fail("the mark for S%d covers %q, want that server's name", m.Server, word)
			}
			if m.Operation != (facts.OpID{}) {
				p.fail("the server name %q is also marked as the operation %+v, want no operation", word, m.Operation)
			}
			continue
		}
		op := p.operation(m.Operation)
		isItsEntry := func(e raft.Entry) bool { return e.Term == m.Term && carries(&e, m.Operation) }
		if op.Kind != kv.Append || word != strings.TrimSpace(op.Value) {
			p.fail("%q is marked as the %v of %q, want the Append of %[1]q", word, op.Kind, op.Value)
		}
		if m.Term != 0 && !slices.ContainsFunc(p.entries, isItsEntry) {
			p.fail("%q is marked with term %d, want the term of a log entry with that Append, or 0", word, m.Term)
		}
	}
	for _, at := range namePattern.FindAllStringIndex(p.statement, -1) {
		word := p.statement[at[0]:at[1]]
		needsMark := !p.claim.quoted && !strings.ContainsAny(word, `" `) && !slices.Contains(shortWords, word)
		isPlainAction := p.statement == p.action.text+"." && len(s.Marks) == 0
		if needsMark && !isPlainAction && !slices.ContainsFunc(s.Marks, func(m voice.Mark) bool { return m.From == at[0] && m.To == at[1] }) {
			p.fail("%q is missing from Caption.Marks, want each server name and appended letter marked", word)
		}
	}
}

// carries reports whether an entry has the command of an operation.
func carries(e *raft.Entry, op facts.OpID) bool {
	c, err := kv.DecodeCommand(e.Data)
	return err == nil && c.Client == op.Client && c.Seq == op.Seq
}

// checkSubject checks that the subject is that of the words.
func (p *player) checkSubject() {
	subject := p.sentence.Subject
	hasMark := func(passes func(voice.Mark) bool) bool {
		return slices.ContainsFunc(p.sentence.Marks, func(m voice.Mark) bool { return m.To <= len(p.statement) && passes(m) })
	}
	namesServers := hasMark(func(m voice.Mark) bool { return m.Server != 0 })
	namesItsServer := hasMark(func(m voice.Mark) bool { return m.Server != 0 && m.Server == subject.Server })
	if namesServers && subject.Server != 0 && !namesItsServer {
		p.fail("the caption highlights S%d, want a server that it names", subject.Server)
	}
	if subject.Operation != (facts.OpID{}) {
		p.operation(subject.Operation)
		isLetter := func(m voice.Mark) bool { return m.Server == 0 }
		isItsLetter := func(m voice.Mark) bool { return m.Operation == subject.Operation }
		if hasMark(isLetter) && !hasMark(isItsLetter) && !strings.Contains(p.statement, "earlier term") {
			p.fail("the caption highlights the operation %+v, want one whose letter it contains", subject.Operation)
		}
	}
	if m := indexPattern.FindStringSubmatch(p.statement); m != nil && match(m).index(1) != subject.Index {
		p.fail("the caption highlights index %d, want index %s, which it names", subject.Index, m[1])
	}
	isItsEntry := func(e raft.Entry) bool {
		return e.Index == subject.Index && e.Term == subject.Term && (subject.Operation.Client == 0 || carries(&e, subject.Operation))
	}
	if subject.Term != 0 && !slices.ContainsFunc(p.entries, isItsEntry) {
		p.fail("the caption highlights entry %d of term %d with the operation %+v, want an entry that some log has held", subject.Index, subject.Term, subject.Operation)
	}
	var copies, voters int
	// The badge of a commit goes when further servers store the entry.
	stored := p.count(func(s *cluster.ServerView) bool {
		return s.Raft.Snapshot.Index >= subject.Index || has(s, &raft.Entry{Index: subject.Index, Term: subject.Term}) && s.Durable >= subject.Index
	})
	if p.claim.count != 0 && (p.claim.name != "commit" || stored == p.match.number(p.claim.count)) {
		copies, voters = p.match.number(p.claim.count), p.size()
		// An old leader that has missed a change counts its own voters.
		if s := p.server(subject.Server); s != p.view.Leader() && leading(s) {
			voters = len(s.Raft.Config.Voters)
		}
	}
	if subject.Copies != copies || subject.Voters != voters {
		p.fail("the badge at index %d counts copies on %d of %d voters, want %d of %d", subject.Index, subject.Copies, subject.Voters, copies, voters)
	}
	if voters > 0 && (subject.Index == 0 || subject.Server == 0) {
		p.fail("the copy-count badge has Index %d and Server %d, want both set", subject.Index, subject.Server)
	}
}

// proposals has the words of each step, and tests whether it is possible and of any use.
var proposals = map[voice.Step]struct {
	words string
	helps func(*player) bool
}{
	voice.Fire:        {"Press Fire 3 Appends", func(p *player) bool { return p.count(p.hasQuorum) > 0 && !p.hasNoLeader() }},
	voice.Partition:   {"Press Partition", func(p *player) bool { return len(p.view.Network.Cuts) == 0 && !p.hasNoLeader() }},
	voice.Heal:        {"Press Heal", func(p *player) bool { return len(p.view.Network.Cuts) > 0 }},
	voice.Crash:       {"Press Crash leader", func(p *player) bool { return !p.hasNoLeader() && p.isMajority(p.count(running)-1) }},
	voice.LoseReply:   {"Press More, then Lose a reply", func(p *player) bool { return !p.session.LosesReply() && !p.hasNoLeader() }},
	voice.PressButton: {"Press ", func(p *player) bool { return strings.HasSuffix(p.sentence.Text, " Press "+p.sentence.Button.Label+".") }},
	voice.WatchRule: {"", func(p *player) bool {
		return p.testedRule != "" && strings.HasSuffix(p.sentence.Text, "ress Watch it break.")
	}},
	voice.Lesson:  {"Press Lessons for lesson 1", func(*player) bool { return true }},
	voice.TimeOut: {"Press Time out S", func(p *player) bool { return p.hasQuorum(p.server(p.sentence.Target)) }},
	voice.Promote: {"Press Promote S", func(p *player) bool {
		s := p.server(p.sentence.Target)
		return running(s) && s.Standing == cluster.Learner && len(p.view.Changes) == 0 && !p.hasNoLeader()
	}},
	voice.Restart: {"Restart ", func(p *player) bool {
		return slices.ContainsFunc(p.view.Servers, func(s cluster.ServerView) bool { return !s.Up })
	}},
	voice.Resume: {"Resume ", func(p *player) bool {
		return slices.ContainsFunc(p.view.Servers, func(s cluster.ServerView) bool { return s.Paused })
	}},
	voice.RepairNetwork: {"Press More", func(p *player) bool {
		return p.view.Network.Loss >= netsim.Always/2 || p.count(func(s *cluster.ServerView) bool { return 2*p.view.Network.Latency.Max > p.longestTimeout(s) }) > 0
	}},
	voice.FreeDisks: {"Press / and enter “free all”", func(p *player) bool {
		return slices.ContainsFunc(p.view.Servers, func(s cluster.ServerView) bool { return s.DiskFull })
	}},
}

// remedies has the actions of the steps against an obstacle.
var remedies = map[voice.Step]string{
	voice.Heal: "heal", voice.Restart: "restart all", voice.Resume: "resume all",
	voice.RepairNetwork: "loss 0%; latency 9ms; latency 10ms", voice.FreeDisks: "free all",
}

// followRemedy follows the proposals as long as the sentence names the same obstacle. One step must
// remove it, but a lack of links can need Restart, Resume and Heal.
func (p *player) followRemedy() (followed bool) {
	obstacle := p.claim
	for steps := 0; p.claim == obstacle && obstacle.obstacle && remedies[p.sentence.Next] != ""; steps++ {
		lacksLinks := strings.Contains(obstacle.pattern, "LINKS") || strings.Contains(obstacle.pattern, "two-way") || strings.Contains(obstacle.pattern, "UNIT up")
		mayNeedMore := lacksLinks && steps < 3
		statement := p.statement
		p.do(remedies[p.sentence.Next])
		p.play(time.Second, 20*time.Millisecond)
		p.jump()
		followed = true
		if p.statement == statement && !(mayNeedMore && remedies[p.sentence.Next] != "") {
			p.fail("the caption still says %q after its proposal was followed, want the obstacle gone", statement)
		}
	}
	return followed
}

var blockedLeaderPattern = regexp.MustCompile(`still leads term.*, but `)

var proposalPattern = regexp.MustCompile(` (?:(?:Press|To see why the rule matters, press) [^."]*|(?:Restart|Resume) (?:a server|S\d+))\.$`)

// checkProposal checks that the words of a proposal are those of the highlighted step.
func (p *player) checkProposal(words string) {
	step, ok := proposals[p.sentence.Next]
	isNewFault := slices.Contains([]voice.Step{voice.Partition, voice.Crash, voice.LoseReply}, p.sentence.Next)
	isPausedMember := func(s *cluster.ServerView) bool { return s.Up && s.Paused && s.Standing != cluster.Outside }
	isRemovedCandidate := func(s cluster.ServerView) bool {
		return running(&s) && s.Standing == cluster.Outside && s.Raft.Role == raft.Candidate
	}
	switch {
	case ok && !step.helps(p):
		p.fail("the caption proposes %q, want a step that is possible and useful in this state", step.words)
	case !p.fitsTheReason(p.sentence.Next):
		p.fail("the caption proposes %q, want a step against the cause that it names, or none if it names no cause", step.words)
	case !slices.Equal(serversIn(words), p.targets()):
		p.fail("the proposal %q names the servers %v, want its target %v", words, serversIn(words), p.targets())
	case p.sentence.Next == voice.Restart && p.sentence.Target != raft.None && p.server(p.sentence.Target).Up:
		p.fail("the proposal restarts %v, which is up, want a crashed server", p.sentence.Target)
	case p.sentence.Next == voice.Resume && p.sentence.Target != raft.None && !p.server(p.sentence.Target).Paused:
		p.fail("the proposal resumes %v, want a paused server", p.sentence.Target)
	case p.invite && isNewFault && p.count(isPausedMember) > 0:
		p.fail("the caption proposes another fault while a server is paused, want no new fault")
	case isNewFault && slices.ContainsFunc(p.view.Servers, isRemovedCandidate):
		p.fail("the caption proposes another fault while a removed server campaigns, want no new fault")
	case !ok || (!p.invite && p.sentence.Next != voice.TimeOut):
		if words != "" {
			p.fail("got the proposal %q, want none", words)
		}
	case p.sentence.Next == voice.Fire && blockedLeaderPattern.MatchString(p.statement):
		p.fail("the caption proposes Fire despite an obstacle, want a remedy or no step")
	case !strings.HasPrefix(words, step.words):
		p.fail("got the proposal %q, want it to begin with %q", words, step.words)
	}
}

// targets returns the target of the proposal, if it has one.
func (p *player) targets() []raft.ID {
	if p.sentence.Next == voice.PressButton {
		return serversIn(strings.ToUpper(p.sentence.Button.Actions[len(p.sentence.Button.Actions)-1].String()))
	}
	if p.sentence.Target == raft.None {
		return nil
	}
	return []raft.ID{p.sentence.Target}
}

// fitsTheReason reports whether the sentence gives the reason for a step. A step against a missing majority
// must remove one of the causes that it names.
func (p *player) fitsTheReason(step voice.Step) bool {
	if p.claim.wait { // it gives no reason
		return step == voice.NoStep
	}
	cause := causePatterns[step]
	namesCauses := p.claim.name == "no quorum" && p.match[3] != ""
	return cause == nil || !namesCauses || cause.MatchString(p.statement)
}
