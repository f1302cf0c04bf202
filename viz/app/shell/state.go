package shell

import (
	"fmt"

	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
)

// State is the state of the run in window.raftarium.state() and in the state file.
type State struct {
	Time    float64       `json:"time"` // virtual seconds
	Seed    uint64        `json:"seed"`
	Events  uint64        `json:"events"`
	Digest  string        `json:"digest"` // 16 hexadecimal digits
	Playing bool          `json:"playing"`
	Speed   string        `json:"speed"`
	Servers []serverState `json:"servers"`
	Clients []clientState `json:"clients"`
	Cuts    []cutState    `json:"cuts"`
	Without []string      `json:"without"`
	Bug     string        `json:"bug,omitempty"` // the seeded bug of the code; its rule is not in Without
	Verdict verdictState  `json:"verdict"`
}

// serverState is the state of one server.
type serverState struct {
	ID      int    `json:"id"`
	Role    string `json:"role"`
	Term    uint64 `json:"term"`
	Commit  uint64 `json:"commit"`
	Applied uint64 `json:"applied"`
	Last    int    `json:"last"` // index of the last log entry
	Up      bool   `json:"up"`
	Paused  bool   `json:"paused"`
}

// clientState is the state of one client.
type clientState struct {
	ID        int    `json:"id"`
	Busy      bool   `json:"busy"`
	Op        string `json:"op"`
	Seq       uint64 `json:"seq"`
	Try       uint32 `json:"try"`
	Completed int    `json:"completed"`
}

// cutState is a directed link that is cut.
type cutState struct {
	From string `json:"from"`
	To   string `json:"to"`
}

// verdictState is the verdict of the checkers.
type verdictState struct {
	Safety       bool             `json:"safety"`
	ExactlyOnce  bool             `json:"exactly_once"`
	Linearizable check.Answer     `json:"linearizable"`
	Progress     check.Answer     `json:"progress"`
	Violations   []violationState `json:"violations"`
	// Judged contains the properties that were checked. It is omitted if all were.
	Judged []check.Property `json:"judged,omitempty"`
}

// violationState is a violation of a property.
type violationState struct {
	Property check.Property `json:"property"`
	Time     float64        `json:"time"`
	Text     string         `json:"text"`
	Against  *againstState  `json:"against,omitempty"`
}

// againstState is the event that a violation contradicts.
type againstState struct {
	Time float64 `json:"time"`
	Text string  `json:"text"`
}

// State returns the present state of the run.
func (m *model) State() State {
	v := &m.view
	s := State{
		Time: seconds(v.Now), Seed: v.Seed, Events: uint64(v.Events), Digest: fmt.Sprintf("%016x", v.Digest),
		Playing: m.playing || m.seek != nil, Speed: m.settings.Speed.String(),
		Servers: make([]serverState, 0, len(v.Servers)), Clients: make([]clientState, 0, len(v.Clients)),
		Cuts: make([]cutState, 0, len(v.Network.Cuts)), Without: append([]string{}, v.Without...), Bug: v.Bug,
		Verdict: verdictState{
			Safety: v.Verdict.Safety, ExactlyOnce: v.Verdict.ExactlyOnce, Linearizable: v.Verdict.Linearizable,
			Progress: v.Verdict.Progress, Violations: make([]violationState, 0, len(v.Verdict.Violations)),
			Judged: v.Verdict.Judged,
		},
	}
	for i := range v.Servers {
		x := &v.Servers[i]
		s.Servers = append(s.Servers, serverState{
			ID: int(x.ID), Role: x.Raft.Role.String(), Term: uint64(x.Raft.Term), Commit: uint64(x.Raft.Commit),
			Applied: uint64(x.Raft.Applied), Last: int(x.Raft.Last()), Up: x.Up, Paused: x.Paused,
		})
	}
	for i := range v.Clients {
		x := &v.Clients[i]
		c := clientState{ID: int(x.ID), Busy: x.Busy, Seq: x.Seq, Try: x.Try, Completed: x.Completed}
		if x.Seq > 0 {
			c.Op = x.Op.String()
		}
		s.Clients = append(s.Clients, c)
	}
	for _, c := range v.Network.Cuts {
		s.Cuts = append(s.Cuts, cutState{c.From.String(), c.To.String()})
	}
	for _, x := range v.Verdict.Violations {
		line := violationState{Property: x.Property, Time: seconds(x.At), Text: x.Text}
		if a := x.Against; a.Event != 0 {
			line.Against = &againstState{seconds(a.At), a.Text}
		}
		s.Verdict.Violations = append(s.Verdict.Violations, line)
	}
	return s
}

func seconds(t netsim.Time) float64 { return t.Duration().Seconds() }
