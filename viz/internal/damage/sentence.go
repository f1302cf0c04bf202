package damage

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/viz/internal/names"
)

// Sentence states the damage of one violation.
type Sentence struct {
	Text string // "At index 1, S1 applied A, but S3 applied B."
	// Requirement says what the property requires. Without the facts, Text is the same.
	Requirement string
	Property    string // "violates state machine safety"
}

// properties starts with Figure 3's properties, and has the diagnostic ones after them.
var properties = check.Properties()

// The ranks of violations. Those from rest on have no facts to draw.
const (
	differentEntries = iota
	repeatedCommand
	wrongResult
	rest
)

// rankOf orders violations by how plainly they show the damage. The lowest rank wins.
func rankOf(v *check.Violation) int {
	switch v.Evidence().(type) {
	case check.Divergence:
		return differentEntries
	case check.Repeat:
		return repeatedCommand
	case check.WrongResult:
		return wrongResult
	}
	return rest + max(slices.Index(properties, v.Property), 0) // recordings have properties of their own
}

// isPlainer reports whether a shows the damage more plainly than b.
func isPlainer(view *cluster.View, a, b *check.Violation) bool {
	if rankOf(a) != rankOf(b) || rankOf(a) < rest {
		return rankOf(a) < rankOf(b)
	}
	return visibility(view, a) > visibility(view, b)
}

// visibility orders one property's violations by how much of them the picture shows. For example, an overwritten entry
// beats an unsaved entry, which beats an unsaved vote.
func visibility(view *cluster.View, v *check.Violation) int {
	const nothing, entry, contradiction, twoLeaders = 0, 1, 2, 3
	switch {
	case rivalLeader(view, v) != nil:
		return twoLeaders
	case v.Against.Event != 0:
		return contradiction
	case v.Index != 0:
		return entry
	}
	return nothing
}

// rivalLeader returns another leader of the term that v's server now leads, if v violates election safety, or nil.
func rivalLeader(view *cluster.View, v *check.Violation) *cluster.ServerView {
	s := view.Server(v.Server)
	if v.Property != check.ElectionSafety || s == nil {
		return nil
	}
	return view.RivalOf(s)
}

func newSentence(view *cluster.View, v *check.Violation, key string) Sentence {
	requirement := names.Sentence(cmp.Or(Requirement(v), "the run fails a check"))
	return Sentence{
		Text:        cmp.Or(describe(view, v, key), requirement),
		Requirement: requirement,
		Property:    "violates " + nameProperty(v.Property),
	}
}

// nameProperty quotes a name that is itself a clause.
func nameProperty(p check.Property) string {
	switch p {
	case check.CommitMonotonic, check.AckDurable, check.LeaderTruth, check.ChangeEnds:
		return "“" + string(p) + "”"
	}
	return string(p)
}

// maxCheckerText is the length of the longest checker's message that can serve as the sentence, in bytes.
const maxCheckerText = 125

// describe says what happened, or returns "" if it can't do so briefly.
func describe(view *cluster.View, v *check.Violation, key string) string {
	if rival := rivalLeader(view, v); rival != nil {
		first, second := min(v.Server, rival.ID), max(v.Server, rival.ID)
		return fmt.Sprintf("%s and %s both lead term %d.", words.Name(first), words.Name(second), rival.Raft.Term)
	}
	if text := describeFacts(view, v, key); text != "" || rankOf(v) < rest {
		return text
	}
	if v.Text == "" || names.Printable(v.Text, maxCheckerText) != v.Text {
		return ""
	}

	// A stall's text mentions a connected majority, which may have gone since.
	if v.Property.IsStall() && !slices.ContainsFunc(view.Servers, func(s cluster.ServerView) bool { return s.Quorum }) {
		return names.Sentence("earlier, " + v.Text)
	}
	return names.Sentence(v.Text)
}

// describeFacts says what v did to an entry or a client, or returns "" if it doesn't know.
func describeFacts(view *cluster.View, v *check.Violation, key string) string {
	switch e := v.Evidence().(type) {
	case check.Divergence:
		return describeDivergence(view, v, e, key)
	case check.Repeat:
		twice := fmt.Sprintf("%s's %s was applied twice", words.Client(e.Client), nameWrite(e.Op))
		// On a server that has applied other entries, the first copy may have had another index.
		if e.First == 0 || e.First >= v.Index || !view.Verdict.Safety {
			return twice + "."
		}
		return fmt.Sprintf("%s, at indexes %d and %d.", twice, e.First, v.Index)
	case check.WrongResult:
		return describeResult(e)
	}

	if isEarlyConfirmation(v) {
		return names.Sentence(nameConfirmedWrite(view, v) + " was confirmed, but hadn't taken effect in the committed log")
	}
	return ""
}

// isEarlyConfirmation reports whether v is about a write that was confirmed to its client before it was committed.
func isEarlyConfirmation(v *check.Violation) bool {
	return v.Property == check.AckDurable && v.Key != ""
}

func describeResult(w check.WrongResult) string {
	const unexplained = ", which no order of the operations explains."
	switch {
	case w.Op.Kind == kv.CompareAndSwap:
		return fmt.Sprintf("%s was told that its swap %s%s", words.Client(w.Client), words.SwapResult(w.Swapped), unexplained)
	case w.Op.Kind != kv.Get:
		return ""
	}

	read := words.Client(w.Client) + " read " + nameResult(w.Operation)
	switch {
	case !w.IsStale():
		return read + unexplained
	case w.Missed.Op.Kind == kv.Get:
		return fmt.Sprintf("%s after %s had read %s.", read, words.Client(w.Missed.Client), nameResult(w.Missed))
	}
	return fmt.Sprintf("%s after %s's %s was confirmed.", read, words.Client(w.Missed.Client), nameWrite(w.Missed.Op))
}

// nameConfirmedWrite names the write whose result revealed v. Once its client has another result, only the key is known.
func nameConfirmedWrite(view *cluster.View, v *check.Violation) string {
	if c := view.Client(clientOfResult(view, v)); c != nil {
		return words.Client(c.ID) + "'s " + nameWrite(c.LastOp)
	}
	return "a write to " + shorten(v.Key)
}

// nameWrite returns, for example, "Append of “A”".
func nameWrite(op kv.Op) string {
	if op.Kind == kv.Append {
		return "Append of “" + shorten(op.Value) + "”"
	}
	return "write of “" + shorten(op.Value) + "”"
}

// nameResult returns the value that a Get returned.
func nameResult(get check.Operation) string {
	if get.ResultLen == 0 {
		return "an empty value"
	}
	return Quote(get.ResultTail)
}

// Quote puts a key or a value in quotes. It escapes it, and keeps only the end of a long one.
func Quote(value string) string { return "“" + shorten(value) + "”" }

// shorten escapes a value, and cuts a long one down to its end, where the newest Appends are.
func shorten(value string) string {
	const maxBytes = 16 // less than a ResultTail holds, so a truncated result always gets its ellipsis
	quoted := names.Quote(words.TailBytes(value, maxBytes))
	return quoted[1 : len(quoted)-1]
}
