package shell

import (
	"slices"
	"time"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/names"
	"raftarium/viz/ui"
)

// ignoredTip explains a timeout if so many voters ignore vote requests that the other running ones
// are no majority. Otherwise it returns nil.
func (m *model) ignoredTip(a script.Timeout) *tip {
	voters, asking := m.view.Config.Voters, a.Servers.IDs
	willing, sticky := 0, 0
	for _, id := range voters {
		switch s := m.view.Server(id); {
		case s == nil || !s.Up || s.Paused:
		case !s.Raft.Sticky || slices.Contains(asking, id):
			willing++
		case m.view.Leader() == nil && s.Sticky.Left <= m.view.Network.Latency.Max:
			willing++ // its stickiness may end before the request arrives
		default:
			sticky++
		}
	}
	if len(asking) == 0 || sticky == 0 || willing >= raft.Quorum(len(voters)) {
		return nil
	}
	t := &tip{
		title: "Other servers ignore " + names.Servers(asking),
		text:  "A server ignores vote requests while it believes that a leader is alive. This rule, leader stickiness (§6), is not in Figure 2 of the paper.",
	}
	if off := m.beyondFigure2(); off != nil {
		t.next = menuItem{Label: "Try it with Figure 2 only", Intent: andPlay{acts{[]script.Action{script.Without{Rules: off}, a}, figure2Text}}}
	}
	return t
}

// extensions are the rules that make elections and logs differ from Figure 2 of the paper.
var extensions = []string{"pre-vote", "leader-stickiness", "check-quorum", "leader-noop"}

const figure2Text = "Figure 2 only: no pre-vote, stickiness, check-quorum or no-op"

// beyondFigure2 returns the extensions that the code can switch off.
func (m *model) beyondFigure2() (rules []string) {
	for _, rule := range extensions {
		if m.hasRule(rule) {
			rules = append(rules, rule)
		}
	}
	return rules
}

// presetButton returns a button that leaves exactly the given rules off.
func (s *Shell) presetButton(id, label, text string, off []string) ui.Button {
	var list []script.Action
	if on := except(s.view.Without, off); len(on) > 0 {
		list = append(list, script.With{Rules: on})
	}
	if more := except(off, s.view.Without); len(more) > 0 {
		list = append(list, script.Without{Rules: more})
	}
	return ui.Button{ID: s.on(id, acts{list, text}), Label: label, Value: text, Selected: list == nil}
}

// except returns the names of a list that another list lacks.
func except(list, other []string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(name string) bool { return slices.Contains(other, name) })
}

// election returns the shortest election timeout and the width of its range, in nanoseconds.
func (m *model) election() (least, spread int64) {
	t := m.player.Base.Config.Timing
	return int64(t.ElectionMin), int64(t.ElectionMax - t.ElectionMin)
}

// setElection starts a new run with other election timeouts: see election.
type setElection struct{ least, spread int64 }

func (i setElection) apply(m *model) {
	if least, spread := m.election(); i == (setElection{least, spread}) {
		return
	}
	sc := clone(m.player.Base)
	if len(sc.Steps) == 0 { // free play keeps its preset and its network
		sc.Config = m.configuration()
	}
	sc.Config.Timing.ElectionMin, sc.Config.Timing.ElectionMax = time.Duration(i.least), time.Duration(i.least+i.spread)
	mark(sc, "election")
	line := "election " + sc.Config.Value("election")
	m.restart(sc, m.name, "A new run: "+line+".", line)
}

// timeoutText formats an election timeout, which may be hours long in a lesson.
func timeoutText(v int64) string {
	if d := time.Duration(v); d >= time.Second {
		return d.Round(10 * time.Millisecond).String()
	}
	return milliseconds(v)
}
