package tips

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/rule"
	"raftarium/viz/internal/widget"
)

// lossPhase is the progress of the story of a lost reply.
type lossPhase uint8

const (
	noLossPending lossPhase = iota // there is no loss, or the fate of its retry is known
	lossArmed
	retryAwaited
)

func (in In) lossPhase() lossPhase {
	switch l := in.World.LostReply(); {
	case in.World.LosesReply():
		return lossArmed
	case l.Waits && l.Recognized == 0 && l.Repeated == 0:
		return retryAwaited
	}
	return noLossPending
}

// FollowLostReply opens the tip of the first reply that is lost after an event.
func (p *Panel) FollowLostReply(since netsim.EventID) { p.open = openTip{since: since} }

// yields reports whether the tip of a lost reply is hidden, and will return.
func (p *Panel) yields(in In) bool {
	return p.open.hiddenIn != noLossPending && p.open.hiddenIn == in.lossPhase()
}

// retryTip follows a lost reply from the action to the result of the retry.
func (in In) retryTip(since netsim.EventID) (t Tip) {
	l := in.World.LostReply()
	client, op := names.Client(l.Client), operationName(&l.Op)
	if !in.Playing {
		t.Next = widget.Item{Label: "Play", Intent: widget.Command("play")}
	}
	run := diagnosis.Run{View: in.View}
	switch off := rule.IsOff(in.View, rule.SessionTable); {
	case in.World.LosesReply() && run.IsBlocked():
		return Tip{} // no reply is in sight, and the sentence has the reason
	case in.World.LosesReply():
		t.Title = "The next reply will be lost"
		t.Text = "When the servers next carry out an operation, its client will not hear of it."
		if !slices.ContainsFunc(in.View.Clients, func(c cluster.ClientView) bool { return c.Busy }) {
			t.Next = widget.Item{Label: in.Fire, Intent: Fire{}}
			t.Text += " Press " + t.Next.Label + "."
		}
	case l.Event < since:
		return Tip{}
	case l.Op.Kind == kv.Get:
		t.Title = client + "'s reply is lost"
		t.Text = "A Get changes nothing, so its retry simply reads again. Try it with an Append."
	case l.Recognized != 0 && in.View.Verdict.ExactlyOnce && !in.View.ComparesAgain(&l.Op):
		return in.harmlessTip(&l, since, client, op)
	case off && l.Repeated != 0:
		t.Title = "The retry took effect again"
		t.Tone = widget.Violated
		t.lesson = in.Lesson
		t.Text = fmt.Sprintf("Without the session table, %s's %s was applied twice. This violates exactly once.%s", client, op, in.valueText(l.Op.Key))
		if in.Futures > 1 {
			t.Next = widget.Item{Label: "Compare the two futures", Intent: CompareFutures{}}
			t.shortNext = "Compare futures"
		}
		if !in.ShowsValues {
			t.other = widget.Item{Label: "Show the values", Intent: ShowValues{}}
		}
	case off && l.Waits:
		t.Title = "Without the session table"
		t.Tone = widget.Wrong
		t.Text = fmt.Sprintf("No server can tell %s's retry from a new %s.%s", client, op, in.valueText(l.Op.Key))
	case l.Waits:
		t.Title = client + "'s reply is lost"
		t.Tone = widget.Wrong
		t.Text = fmt.Sprintf("%s cannot know whether its %s took effect, so it retries after a timeout.%s", client, op, in.valueText(l.Op.Key))
	default:
		return Tip{}
	}
	return t
}

// operationName names a write within a sentence: "Append of M".
func operationName(op *kv.Op) string {
	switch op.Kind {
	case kv.Append:
		if value := valueEnd([]byte(op.Value)); value == "" || strings.Contains(value, " ") {
			return `Append of "` + value + `"`
		}
		return "Append of " + valueEnd([]byte(op.Value))
	case kv.Put:
		return "Put to " + valueEnd([]byte(op.Key))
	case kv.CompareAndSwap:
		return "compare-and-swap on " + valueEnd([]byte(op.Key))
	}
	return "operation"
}

// harmlessTip explains a retry that a session table has recognized.
func (in In) harmlessTip(l *cluster.LostReply, since netsim.EventID, client, op string) Tip {
	did := "sent the saved reply"
	if l.Skipped != 0 {
		did = fmt.Sprintf("skipped entry %d", l.Skipped)
	}
	outcome := "took effect once"
	if l.Op.Kind == kv.CompareAndSwap {
		outcome = "was executed once" // a failed comparison has no effect
		if x := in.View.Service.Find(l.Client, l.Seq); x != nil {
			outcome += ", and " + cluster.SwapResult(x.Swapped)
		}
	}
	t := Tip{
		Title: "The retry did no harm", Tone: widget.Right, lesson: in.Lesson,
		Text: fmt.Sprintf("%s found %s's request #%d in its session table, and %s. The %s %s.%s",
			names.Server(l.By), client, l.Seq, did, op, outcome, in.valueText(l.Op.Key)),
	}
	if s := in.View.Server(l.By); l.Skipped == 0 && s != nil && s.Raft.Role != raft.Leader {
		t.more = "Even a follower can answer: every server builds the table from the log."
	}
	if rule.Switchable(in.Rules, rule.SessionTable) != nil && !rule.IsOff(in.View, rule.SessionTable) {
		t.Next = widget.Item{Label: "Replay without the table", Intent: ReplayWithoutSessions{since, l.Recognized}}
		t.shortNext = "Without the table"
	}
	if !in.ShowsValues {
		t.other = widget.Item{Label: "Show the session tables", Intent: ShowValues{}}
	}
	return t
}

// valueText returns a sentence with the newest value of a key on any server, on a new line.
func (in In) valueText(key string) string {
	newest := &in.View.Servers[0].KV
	for i := range in.View.Servers {
		if st := &in.View.Servers[i].KV; st.Applied > newest.Applied {
			newest = st
		}
	}
	for _, k := range newest.Keys {
		if k.Key == key {
			return "\nNow " + valueEnd([]byte(key)) + " is " + valueEnd(k.Value) + "."
		}
	}
	return ""
}

// valueEnd returns the end of a value, where the newest Appends are.
func valueEnd(value []byte) string {
	const most = 20 // bytes
	switch n := len(value); {
	case n == 0:
		return `""`
	case n > most:
		return "…" + valueEnd([]byte(strings.ToValidUTF8(string(value[n-most:]), "")))
	}
	return script.Visible(strings.TrimSpace(string(value)))
}
