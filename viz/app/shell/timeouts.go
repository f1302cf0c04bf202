package shell

import (
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/ui"
)

// timeoutSubject returns the server that the user points at, or else the first voter that can
// time out. It returns nil if there is none.
func (m *model) timeoutSubject() *cluster.ServerView {
	if id := m.pointed(); id != raft.None {
		return m.server(id)
	}
	for i := range m.view.Servers {
		if s := &m.view.Servers[i]; s.Election.Running && !s.Paused && s.Standing == cluster.Voter {
			return s
		}
	}
	return nil
}

// timeOut returns the intent that lets the election timer of one server run out.
func timeOut(m *model) intent {
	switch s := m.timeoutSubject(); {
	case s == nil:
		return Say{"No server has a running election timer."}
	case !s.Up || s.Paused:
		return Say{serverName(s.ID) + " does not run, so it cannot time out. Select a running follower."}
	case s.Raft.Role == raft.Leader:
		return Say{serverName(s.ID) + " leads, so it has no election timer. Select a follower."}
	default:
		return act{Action: script.Timeout{Servers: only(s.ID)}}
	}
}

// timeoutLabel returns the label of the button for timeOut.
func timeoutLabel(m *model) string {
	if s := m.timeoutSubject(); s != nil {
		return "Time out " + serverName(s.ID)
	}
	return "Time out"
}

// ignoredTip explains a timeout if so many voters ignore vote requests that the other running ones
// are no majority. Otherwise it returns nil.
func (m *model) ignoredTip(a script.Timeout) *tip {
	voters, asking := m.view.Config.Voters, a.Servers.IDs
	willing, sticky := 0, 0
	for _, id := range voters {
		switch s := m.server(id); {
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
		title: "Other servers ignore " + names(asking),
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
	t := m.base.Config.Timing
	return int64(t.ElectionMin), int64(t.ElectionMax - t.ElectionMin)
}

// setElection starts a new run with other election timeouts: see election.
type setElection struct{ least, spread int64 }

func (i setElection) apply(m *model) {
	if least, spread := m.election(); i == (setElection{least, spread}) {
		return
	}
	sc := clone(m.base)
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
