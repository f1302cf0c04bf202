package shell

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/playback"
	"raftarium/viz/internal/voice"
	"raftarium/viz/internal/widget"
)

// sessionTable is the rule that makes a retry harmless.
const sessionTable = "session-table"

// loseReply returns the intent that loses the next reply.
func loseReply(m *model) intent {
	switch {
	case m.view.Active == 0:
		return Say{noClients}
	case m.player.World.LosesReply():
		return Say{"The next reply will be lost already."}
	}
	return act{Action: script.LoseReply{}}
}

// retryTip follows a lost reply from the action to the result of the retry.
func (m *model) retryTip() (t tip) {
	l := m.player.World.LostReply()
	client, op := names.Client(l.Client), operationName(&l.Op)
	if !m.player.Playing {
		t.next = menuItem{Label: "Play", Intent: playPause{}}
	}
	switch off := slices.Contains(m.view.Without, sessionTable); {
	case m.player.World.LosesReply() && voice.IsBlocked(m.view):
		return tip{} // no reply is in sight, and the sentence has the reason
	case m.player.World.LosesReply():
		t.title = "The next reply will be lost"
		t.text = "When the servers next carry out an operation, its client will not hear of it."
		if !slices.ContainsFunc(m.view.Clients, func(c cluster.ClientView) bool { return c.Busy }) {
			t.next = menuItem{Label: m.choices().FireLabel(), Intent: andPlay{pressCommand("fire")}}
			t.text += " Press " + t.next.Label + "."
		}
	case l.Event < m.tips.since:
		return tip{}
	case l.Op.Kind == kv.Get:
		t.title = client + "'s reply is lost"
		t.text = "A Get changes nothing, so its retry simply reads again. Try it with an Append."
	case l.Recognized != 0 && m.view.Verdict.ExactlyOnce && !m.view.ComparesAgain(&l.Op):
		return m.harmlessTip(&l, client, op)
	case off && l.Repeated != 0:
		t.title = "The retry took effect again"
		t.tone = widget.Violated
		t.lesson = m.lessonOffer()
		t.text = fmt.Sprintf("Without the session table, %s's %s was applied twice. This violates exactly once.%s", client, op, m.valueText(l.Op.Key))
		if len(m.travel.Futures()) > 1 {
			t.next = menuItem{Label: "Compare the two futures", Intent: compareFutures{}}
			t.shortNext = "Compare futures"
		}
		if m.tab != tabKeys {
			t.other = menuItem{Label: "Show the values", Intent: showTab{tabKeys}}
		}
	case off && l.Waits:
		t.title = "Without the session table"
		t.tone = widget.Wrong
		t.text = fmt.Sprintf("No server can tell %s's retry from a new %s.%s", client, op, m.valueText(l.Op.Key))
	case l.Waits:
		t.title = client + "'s reply is lost"
		t.tone = widget.Wrong
		t.text = fmt.Sprintf("%s cannot know whether its %s took effect, so it retries after a timeout.%s", client, op, m.valueText(l.Op.Key))
	default:
		return tip{}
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
func (m *model) harmlessTip(l *cluster.LostReply, client, op string) tip {
	did := "sent the saved reply"
	if l.Skipped != 0 {
		did = fmt.Sprintf("skipped entry %d", l.Skipped)
	}
	outcome := "took effect once"
	if l.Op.Kind == kv.CompareAndSwap {
		outcome = "was executed once" // a failed comparison has no effect
		if x := m.view.Service.Find(l.Client, l.Seq); x != nil {
			outcome += ", and " + cluster.SwapResult(x.Swapped)
		}
	}
	t := tip{
		title: "The retry did no harm", tone: widget.Right, lesson: m.lessonOffer(),
		text: fmt.Sprintf("%s found %s's request #%d in its session table, and %s. The %s %s.%s",
			names.Server(l.By), client, l.Seq, did, op, outcome, m.valueText(l.Op.Key)),
	}
	if s := m.view.Server(l.By); l.Skipped == 0 && s != nil && s.Raft.Role != raft.Leader {
		t.more = "Even a follower can answer: every server builds the table from the log."
	}
	if m.hasRule(sessionTable) && !slices.Contains(m.view.Without, sessionTable) {
		t.next = menuItem{Label: "Replay without the table", Intent: withoutSessions{l.Recognized}}
		t.shortNext = "Without the table"
	}
	if m.tab != tabKeys {
		t.other = menuItem{Label: "Show the session tables", Intent: showTab{tabKeys}}
	}
	return t
}

// valueText returns a sentence with the newest value of a key on any server, on a new line.
func (m *model) valueText(key string) string {
	newest := &m.view.Servers[0].KV
	for i := range m.view.Servers {
		if st := &m.view.Servers[i].KV; st.Applied > newest.Applied {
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

// withoutSessions starts a future in which the session table is off just before an event needs it.
// Everything up to that event is the same run.
type withoutSessions struct{ event netsim.EventID }

func (i withoutSessions) apply(m *model) {
	tips := tips{since: m.tips.since}
	m.leave()
	m.player.JumpToEvent(i.event-1, playback.Arrival{Arrived: func() {
		if m.act(script.Without{Rules: []string{sessionTable}}, "") == nil {
			m.tips = tips
			m.player.Playing = true
			m.toast = nil
			m.nameFutures()
		}
		m.visited()
	}})
}

// nameFutures names the future without the session table, and its parent if that has no name.
func (m *model) nameFutures() {
	f := m.travel.Current()
	m.charts.CompareWith(f.Parent())
	_ = m.travel.Rename(f, "without the session table") // both names are valid
	if sc := m.travel.Scenario(); len(m.travel.Futures()) == 2 && sc.Futures[0].Name == "" {
		_ = m.travel.Rename(f.Parent(), "with the session table")
	}
}

// explainsAlarm reports whether the tip describes the violation that stopped the run.
func (m *model) explainsAlarm() bool {
	return m.tipNow().tone == widget.Violated && m.player.Violation().Event == m.player.World.LostReply().Repeated
}

// compareFutures closes the tip, and shows the futures with and without the session table.
type compareFutures struct{}

func (compareFutures) apply(m *model) {
	closeTip{}.apply(m)
	showTab{tabFutures}.apply(m)
}
