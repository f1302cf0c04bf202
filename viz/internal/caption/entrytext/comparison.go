package entrytext

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/rulename"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/rule"
	"raftarium/viz/scene"
)

// Comparison is the data for a decision diagram: what a server compared, and what it then did. Signs and Answer are
// determined independently, so a faulty server can show ≠ beside "Yes".
type Comparison struct {
	Name string // "Vote", "Check" or "Count"
	// Groups holds the acknowledgements for a "Count". There is one group, or two during joint consensus.
	Groups []Group
	// Sides holds the two things compared, if any. Signs[i] goes between their Lines[i].
	Sides []Side
	Signs []string

	Question Heading
	Answer   string // Yes, No, or "" while the request is in flight
	// Forbidden means that the answer is Yes, although Raft requires No. It's never set in a run with a seeded bug.
	Forbidden bool
	// Cells lists the compared cells that are still in the log table.
	Cells []scene.Cells
}

// Values for Comparison.Answer.
const (
	Yes = "Yes"
	No  = "No"
)

// Heading labels part of a comparison. Short replaces Full when space is tight.
type Heading struct{ Full, Short string }

// Side is one of the two things being compared.
type Side struct {
	Heading
	Lines []string
	Term  raft.Term // selects the colour; 0 means an empty cell
}

// Group shows which voters have acknowledged an entry. It has enough slots for a majority, plus one per extra
// acknowledgement.
type Group struct {
	Heading
	Slots  []raft.ID // None is an empty slot
	Leader raft.ID
	Term   raft.Term // Leader's term
}

// spokenSigns spells out the signs, which many screen readers skip.
var spokenSigns = map[string]string{"<": "is less than", "=": "equals", ">": "is greater than", "≠": "differs from"}

// String formats the comparison for a screen reader.
func (c *Comparison) String() string {
	var parts []string
	for _, g := range c.Groups {
		filled := slices.DeleteFunc(slices.Clone(g.Slots), func(id raft.ID) bool { return id == raft.None })
		parts = append(parts, g.Full+": "+cmp.Or(names.Servers(filled), "nobody"))
	}
	for _, side := range c.Sides {
		parts = append(parts, side.Full+": "+strings.Join(side.Lines, ", "))
	}
	for i, sign := range c.Signs {
		parts = append(parts, c.Sides[0].Lines[i]+" "+spokenSigns[sign]+" "+c.Sides[1].Lines[i])
	}
	answer := cmp.Or(c.Answer, "No answer yet") + words.Either(c.Forbidden, ", which is forbidden", "")
	return strings.Join(parts, "; ") + ". " + c.Question.Full + " " + answer + "."
}

// finding puts the two sides of a comparison into words.
type finding struct {
	// fact describes the receiver just before the request arrived. It says nothing about the sender's log, which a
	// faulty request may misstate. It's only shown after a reply that isn't forbidden, so it may state that reply.
	fact string
	// rule states the paper's rule for this case. forbidden is the answer that would break it, or "".
	rule, forbidden string
}

// CompareRequest returns the comparison behind a vote or a consistency check, and a sentence describing it. If there is
// no reply yet, or the reply breaks the paper's rule, the sentence states that rule instead. The comparison is nil for
// an InstallSnapshot whose term isn't stale, because there is nothing to compare.
func CompareRequest(v *cluster.View, d *cluster.RequestDecision) (c *Comparison, reason string) {
	from, server := words.Name(d.From), words.Name(d.Server)
	c = &Comparison{Name: "Vote"}
	switch d.Kind {
	case raft.KindRequestVote:
		c.Question = Heading{server + " votes for " + from + "?", "Vote?"}
	case raft.KindPreVote:
		c.Question = Heading{server + " pre-votes for " + from + "?", "Pre-vote?"}
	default:
		c.Name = "Check"
		c.Question = Heading{"Does " + server + " accept?", "Accepts?"}
	}
	if d.Replied {
		c.Answer = words.Either(d.Yes, Yes, No)
	}

	var found finding
	switch {
	case d.Term < d.OwnTerm:
		found = c.addTerms(d)
	case d.Kind == raft.KindInstallSnapshot:
		return nil, ""
	case d.OtherVote != raft.None:
		found = c.addOtherVote(d)
	case d.Kind == raft.KindAppendEntries:
		found = c.addPreviousEntries(v, d)
	default:
		found = c.addLastEntries(v, d)
	}
	c.Forbidden = c.Answer == Yes && found.forbidden == Yes && v.Bug == ""
	if !d.Replied || c.Answer == found.forbidden {
		return c, "In Raft, " + found.rule + "."
	}
	return c, found.fact + "."
}

// addTerms fills in c for a request with a stale term (§5.1).
func (c *Comparison) addTerms(d *cluster.RequestDecision) finding {
	from, server := words.Name(d.From), words.Name(d.Server)
	c.Sides = []Side{termSide(from+"'s request", "request", d.Term), termSide(server+"'s term", server, d.OwnTerm)}
	c.Signs = []string{"<"}
	return finding{fmt.Sprint(server, " was already in term ", d.OwnTerm), "a server refuses a request from an old term", Yes}
}

// addOtherVote fills in c for a server that already voted for someone else (§5.2).
func (c *Comparison) addOtherVote(d *cluster.RequestDecision) finding {
	server, chosen := words.Name(d.Server), words.Name(d.OtherVote)
	c.Sides = []Side{
		{Heading{"candidate", "asks"}, []string{words.Name(d.From)}, d.Term},
		{Heading{fmt.Sprintf("%s's vote in term %d", server, d.Term), server + "'s vote"}, []string{chosen}, d.Term},
	}
	c.Signs = []string{"≠"}
	fact := server + " had already voted for " + words.Either(d.OtherVote == d.Server, "itself", chosen)
	return finding{fact, "a server has only one vote in each term", Yes}
}

// addLastEntries fills in c for the election restriction (§5.4.1).
func (c *Comparison) addLastEntries(v *cluster.View, d *cluster.RequestDecision) finding {
	add := func(id raft.ID, index raft.Index, term raft.Term) {
		name := words.Name(id)
		unchanged := c.addCell(v, Subject{id, index, term}) || index == 0
		tense := words.Either(unchanged && v.Server(id).Raft.Last() == index, "", " was")
		side := termSide(name+"'s last entry"+tense, name+"'s last"+tense, term)
		side.Lines = append(side.Lines, fmt.Sprint("index ", index))
		if index == 0 {
			side = Side{Heading{name + "'s log" + tense, name + "'s log" + tense}, []string{"empty"}, 0}
		}
		c.Sides = append(c.Sides, side)
	}
	add(d.From, d.Index, d.LogTerm)
	add(d.Server, d.OwnIndex, d.OwnLogTerm)

	signs := [...]string{"<", "=", ">"}
	c.Signs = []string{signs[1+cmp.Compare(d.LogTerm, d.OwnLogTerm)]}
	if d.LogTerm == d.OwnLogTerm && d.Index > 0 && d.OwnIndex > 0 {
		c.Signs = append(c.Signs, signs[1+cmp.Compare(d.Index, d.OwnIndex)])
	}
	return compareLogs(d)
}

// compareLogs says how a voter's log compares with the last entry in a candidate's request.
func compareLogs(d *cluster.RequestDecision) finding {
	const (
		emptyLoses    = "an empty log loses to one with entries"
		laterTermWins = "the log that ends in the later term wins"
		longerWins    = "the longer log wins if the last terms tie"
	)
	agreed := words.Name(d.Server) + " agreed. "
	refused := words.Name(d.Server) + " refused. "
	switch {
	case d.OwnIndex == 0:
		return finding{agreed + "Its log was empty", words.Either(d.Index == 0, "two empty logs are equally up to date", emptyLoses), No}
	case d.Index == 0:
		return finding{refused + "Its log had entries, but the request showed none", emptyLoses, Yes}
	case d.OwnLogTerm > d.LogTerm:
		return finding{refused + "Its log ended in a later term", laterTermWins, Yes}
	case d.OwnLogTerm < d.LogTerm:
		return finding{agreed + "Its log ended in an earlier term", laterTermWins, No}
	case d.OwnIndex > d.Index:
		return finding{refused + "Its log was longer, with the same last term", longerWins, Yes}
	case d.OwnIndex < d.Index:
		return finding{agreed + "Its log was shorter, with the same last term", longerWins, No}
	}
	return finding{agreed + "Its log had the same last term and length", "an equal log is up to date enough for a vote", No}
}

// addPreviousEntries fills in c for the consistency check (§5.3).
func (c *Comparison) addPreviousEntries(v *cluster.View, d *cluster.RequestDecision) finding {
	add := func(id raft.ID, term raft.Term) {
		name := words.Name(id)
		tense := words.Either(c.addCell(v, Subject{id, d.Index, term}) || d.Index == 0 || d.Compacted, "", " was")
		side := termSide(fmt.Sprint(name, "'s entry ", d.Index, tense), fmt.Sprint(name, " at ", d.Index, tense), term)
		if term == 0 {
			side.Lines[0] = words.Either(d.Index == 0, "log start", "no entry")
		}
		c.Sides = append(c.Sides, side)
	}
	add(d.From, d.LogTerm)
	add(d.Server, d.OwnLogTerm)

	server := words.Name(d.Server)
	if d.Compacted { // the paper does not say how a follower replies here
		c.Sides[1].Lines[0] = "snapshot"
		return finding{fact: fmt.Sprint(server, "'s snapshot already included entry ", d.Index), rule: "a snapshot contains only committed entries"}
	}
	c.Signs = []string{words.Either(d.LogTerm == d.OwnLogTerm, "=", "≠")}

	const rule = "a follower needs the leader's previous entry"
	ownEntry := fmt.Sprintf("%s's entry %d was from term %d", server, d.Index, d.OwnLogTerm)
	switch {
	case d.Index == 0:
		return finding{server + " had no previous entry to check", "all logs match before their first entry", No}
	case d.OwnLogTerm == 0:
		return finding{fmt.Sprint(server, " had no entry ", d.Index), rule, Yes}
	case d.OwnLogTerm != d.LogTerm:
		return finding{fmt.Sprint(ownEntry, ", not ", d.LogTerm), rule, Yes}
	}
	return finding{ownEntry + " too", rule, No}
}

// CompareCount returns the acknowledgements that leader has counted for its entry at index, or nil; see
// [cluster.View.CountOf].
func CompareCount(v *cluster.View, leader raft.ID, index raft.Index) *Comparison {
	count, ok := v.CountOf(leader, index)
	if !ok {
		return nil
	}
	counted := v.Server(leader).Raft.Entry(count.Index)
	server := words.Name(leader)
	entry := fmt.Sprint("entry ", count.Index)
	if command := facts.CommandOf(counted); facts.IsFromClient(&command) && count.Index == index {
		entry = Name(&command.Op)
	}
	c := &Comparison{Name: "Count", Answer: words.Either(count.Committed, Yes, No)}
	c.Question = Heading{"Has " + server + " committed " + entry + "?", "Committed?"}
	c.Forbidden = isForbiddenCommit(v, &count)

	switch {
	case len(count.Outgoing) > 0:
		c.Groups = []Group{groupOf(&count, count.Outgoing, Heading{"old voters:", "old"}), groupOf(&count, count.Voters, Heading{"new voters:", "new"})}
	case count.Index != index:
		c.Groups = []Group{groupOf(&count, count.Voters, Heading{entry + " confirmed on", entry + " on"})}
	default:
		c.Groups = []Group{groupOf(&count, count.Voters, Heading{"confirmed on", "confirmed:"})}
	}
	if count.LogTerm != count.Term {
		c.Sides = []Side{termSide(entry+" is from", "entry", count.LogTerm), termSide(server+" leads in", "leader", count.Term)}
		c.Signs = []string{"≠"}
	}
	for i := range v.Servers {
		if s := &v.Servers[i]; facts.Stores(s, counted) {
			c.addCell(v, Subject{s.ID, count.Index, count.LogTerm})
		}
	}
	return c
}

// isForbiddenCommit reports whether a rule that is off has let a leader commit the counted entry. With all rules on, a
// count may fall short for an innocent reason, such as a later change of the voters.
func isForbiddenCommit(v *cluster.View, count *cluster.Count) bool {
	lacksMajority := facts.Count(count.Voters, count.Confirmed) < raft.Quorum(len(count.Voters))
	tooFew := lacksMajority && rule.IsOff(v, rulename.MajorityToCommit)
	tooOld := count.LogTerm != count.Term && rule.IsOff(v, rulename.CurrentTermCommit)
	return count.Committed && (tooFew || tooOld)
}

// groupOf collects the acknowledgements from voters, with the leader's first. The heading starts with prefix.
func groupOf(count *cluster.Count, voters []raft.ID, prefix Heading) Group {
	confirmed := slices.DeleteFunc(slices.Clone(voters), func(id raft.ID) bool { return !count.Confirmed(id) })
	if at := slices.Index(confirmed, count.Leader); at > 0 {
		confirmed = slices.Insert(slices.Delete(confirmed, at, at+1), 0, count.Leader)
	}

	majority := raft.Quorum(len(voters))
	g := Group{Slots: make([]raft.ID, max(majority, len(confirmed))), Leader: count.Leader, Term: count.Term}
	copy(g.Slots, confirmed)
	share := fmt.Sprintf(" %d of %d", len(confirmed), len(voters))
	g.Short = prefix.Short + share
	g.Full = prefix.Full + share + words.Either(len(confirmed) >= majority, ", a majority", ", no majority")
	return g
}

// addCell adds entry to c.Cells if the log table still shows it, even as overwritten. It reports whether the log is
// unchanged at that index. Term 0 stands for a missing entry.
func (c *Comparison) addCell(v *cluster.View, entry Subject) (unchanged bool) {
	s := v.Server(entry.Server)
	shown, overwritten := entry.Find(v)
	stillMissing := entry.Term == 0 && s != nil && entry.Index > s.Raft.Last()
	if shown != nil || stillMissing {
		c.Cells = append(c.Cells, scene.Cells{Server: entry.Server, From: entry.Index, To: entry.Index, Overwritten: overwritten})
	}
	return stillMissing || (shown != nil && facts.Stores(s, shown))
}

func termSide(full, short string, term raft.Term) Side {
	return Side{Heading{full, short}, []string{fmt.Sprint("term ", term)}, term}
}
