// Package damage decides which clients, cells and values are marked as a violation's damage, and states that damage in
// one sentence.
//
// Every view asks the same [Report], so the marks can't contradict each other. A correct run gets no marks.
package damage

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// Report answers questions about the damage in one view. The zero value is a hidden report, which reveals nothing: it
// neither marks damage nor vouches for a read.
type Report struct {
	view *cluster.View // nil if the report is hidden
	lost *lostCache    // nil if there is no damage
}

// In returns the report for v, which may be nil. With a seeded bug it's hidden, because finding the damage is the
// student's job. The report is valid until v changes.
func In(v *cluster.View) Report {
	if v == nil || v.Bug != "" {
		return Report{}
	}
	r := Report{view: v}
	if r.Exists() {
		r.lost = new(lostCache)
	}
	return r
}

// IsHidden reports whether showing the damage, or its absence, could give away an answer.
func (r Report) IsHidden() bool { return r.view == nil }

// Exists reports whether there is any damage to show.
func (r Report) Exists() bool { return len(r.violations()) > 0 }

func (r Report) violations() []check.Violation {
	if r.IsHidden() {
		return nil
	}
	return r.view.Verdict.Violations
}

// Violator returns the server that the sentence blames, or raft.None.
func (r Report) Violator() raft.ID {
	if !r.Exists() {
		return raft.None
	}
	worst := r.Worst()
	switch worst.Evidence().(type) {
	case check.Repeat, check.Divergence: // its server merely applied what its log held
		return raft.None
	}
	return Culprit(worst)
}

// Culprit returns the server that v's text blames. That is usually, but not always, the server whose event revealed v.
func Culprit(v *check.Violation) raft.ID {
	if e, ok := v.Evidence().(check.UnelectedRival); ok {
		return e.Rival
	}
	return v.Server
}

// Headline names v in a few words, without a full stop.
func (r Report) Headline(v *check.Violation) string {
	return cmp.Or(r.Precursor(v), "Violated: "+string(v.Property))
}

// Precursor says what a server did, if v only breaks a rule that prevents two leaders, and no term has had two yet. The
// name "election safety" would make the reader look for them. For any other violation, it returns "".
func (r Report) Precursor(v *check.Violation) string {
	if r.IsHidden() {
		return ""
	}
	text := ""
	switch e := v.Evidence().(type) {
	case check.DoubleVote:
		text = fmt.Sprintf("%s voted twice in term %d", words.Name(v.Server), e.Term)
	case check.NoMajority:
		text = words.Name(v.Server) + " acted as leader without being elected"
	}
	if text == "" || r.hasHadTwoLeaders() {
		return ""
	}
	return text
}

// hasHadTwoLeaders reports whether any term has had two leaders. The checkers only list the first few violations of a
// property, so it looks at the servers too.
func (r Report) hasHadTwoLeaders() bool {
	if first, _ := r.TwoLeaders(); first != nil {
		return true
	}
	return slices.ContainsFunc(r.violations(), func(v check.Violation) bool {
		_, isDoubleVote := v.Evidence().(check.DoubleVote)
		return v.Property == check.ElectionSafety && v.Against.Event != 0 && !isDoubleVote
	})
}

// TwoLeaders returns two servers that now lead the same term, in the order of their IDs. Both are nil if there are none.
func (r Report) TwoLeaders() (first, second *cluster.ServerView) {
	if r.IsHidden() {
		return nil, nil
	}
	for i := range r.view.Servers {
		first = &r.view.Servers[i]
		if second = r.view.RivalOf(first); second != nil {
			return first, second
		}
	}
	return nil, nil
}

// PropertyToName returns the property that stands for v, which must have a violation. It's the sentence's property, or
// the first violated one if the report is hidden.
func (r Report) PropertyToName(v *check.Verdict) check.Property {
	return cmp.Or(r.Worst(), &v.Violations[0]).Property
}

// TrustsReads reports whether a read's result may be shown as a success. After one wrong result, the checker no longer
// vouches for the others.
func (r Report) TrustsReads() bool {
	switch {
	case r.IsHidden():
		return false
	case r.view.Verdict.Judges(check.Linearizability):
		return r.view.Verdict.Linearizable == check.Yes
	}
	return !r.Exists()
}

// WrongResult returns the first listed operation whose result no order explains, or nil.
func (r Report) WrongResult() *check.Operation {
	for _, v := range r.violations() {
		if wrong, ok := v.Evidence().(check.WrongResult); ok {
			return new(check.Operation(wrong.Operation))
		}
	}
	return nil
}

// OfClient says what is wrong with the result that c shows, or returns "". The first result on a key that no order
// explains is "stale" or "inconsistent". A write that was confirmed before it was committed is "too early", until it's
// lost; see [Report.ShowsLostWrite].
func (r Report) OfClient(c *cluster.ClientView) string {
	if c.Busy || c.GaveUp { // it shows a later operation
		return ""
	}
	for _, v := range r.violations() {
		if isEarlyConfirmation(&v) && clientOfResult(r.view, &v) == c.ID && !r.ShowsLostWrite(c) {
			return "too early"
		}
		wrong, ok := v.Evidence().(check.WrongResult)
		if !ok || wrong.Client != c.ID || v.Event != c.LastEvent || wrong.Op != c.LastOp {
			continue
		}
		if wrong.IsStale() {
			return "stale"
		}
		return "inconsistent"
	}
	return ""
}

// Cell returns the index at which s first applied something other than what was applied there earlier, or 0. Repairing
// the log doesn't undo that, so the mark stays until s has also lost its state in a crash.
func (r Report) Cell(s *cluster.ServerView) raft.Index {
	i := s.DivergedAt
	if i == 0 || !r.Exists() {
		return 0
	}
	e := s.Raft.Entry(i)
	stillInLog := e != nil && e.Term != facts.CommittedTerm(r.view, i)
	if stillInLog || facts.HasDiverged(s) {
		return i
	}
	return 0
}

// Contradicts returns a server that has the same applied index as s but another value for key, or nil if s's value isn't
// marked. If only one of the two has applied a wrong entry, only that server's value is marked.
//
// Two such values are proof enough, even before the checkers compare the stores at the end of the run. But values can be
// long, so don't call this for every server in every frame of a healthy run.
func (r Report) Contradicts(s *cluster.ServerView, key string) *cluster.ServerView {
	if r.IsHidden() || !hasValues(s) {
		return nil
	}
	own, _ := facts.ValueAt(s, key)
	for i := range r.view.Servers {
		other := &r.view.Servers[i]
		sameIndex := other.ID != s.ID && hasValues(other) && other.KV.Applied == s.KV.Applied
		otherIsToBlame := facts.HasDiverged(other) && !facts.HasDiverged(s)
		if !sameIndex || otherIsToBlame {
			continue
		}
		if value, _ := facts.ValueAt(other, key); !bytes.Equal(own, value) {
			return other
		}
	}
	return nil
}

// SessionsDiffer reports whether a server with the same applied index as s has sessions for other clients. That precedes
// any violation, but never happens in a correct run.
func (r Report) SessionsDiffer(s *cluster.ServerView) bool {
	if r.IsHidden() || !hasValues(s) {
		return false
	}
	sameClient := func(a, b kv.Session) bool { return a.Client == b.Client }
	for i := range r.view.Servers {
		other := &r.view.Servers[i]
		sameIndex := hasValues(other) && other.KV.Applied == s.KV.Applied
		if sameIndex && !slices.EqualFunc(s.KV.Sessions, other.KV.Sessions, sameClient) {
			return true
		}
	}
	return false
}

func hasValues(s *cluster.ServerView) bool { return s.Up && s.Failed == "" }

// Worst returns the violation that [Report.Sentence] states, or nil.
func (r Report) Worst() *check.Violation {
	var worst *check.Violation
	all := r.violations()
	for i := range all {
		if worst == nil || isPlainer(r.view, &all[i], worst) {
			worst = &all[i]
		}
	}
	return worst
}

// Sentence states the worst damage, or is zero if there is none. key is the key whose Appends the logs label with their
// values alone, or "".
func (r Report) Sentence(key string) Sentence {
	worst := r.Worst()
	if worst == nil {
		return Sentence{}
	}
	return newSentence(r.view, worst, key)
}

// Describe states v's damage in the words of [Report.Sentence]. It returns "" if those would only repeat v.Text.
func (r Report) Describe(v *check.Violation) string {
	if r.IsHidden() {
		return ""
	}
	return describeFacts(r.view, v, facts.ViolatedKey(r.view, v))
}

// Plainest returns the index of the violation that a card should state for the one with the given index. One event can
// violate several properties, and the checkers' first may have no facts to draw. For example, a follower that keeps a
// wrong entry breaks log matching at a later index, and applies that entry in the same event.
func (r Report) Plainest(index int) int {
	all := r.violations()
	if index >= len(all) || r.view.Playback != nil || r.Describe(&all[index]) != "" {
		return index
	}
	for i := index + 1; i < len(all) && all[i].Event == all[index].Event; i++ {
		if r.Describe(&all[i]) != "" {
			return i
		}
	}
	return index
}
