// Package state defines the JSON representation of a run's current state. It's shared by the page, the desktop window's
// state file and the command line.
package state

import (
	"fmt"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
)

// State is what window.raftarium.state(), the state file and `run --at` report.
type State struct {
	Time    float64  `json:"time"` // virtual seconds
	Seed    uint64   `json:"seed"`
	Events  uint64   `json:"events"`
	Digest  string   `json:"digest"` // 16 hexadecimal digits
	Playing bool     `json:"playing"`
	Speed   string   `json:"speed"`
	Servers []Server `json:"servers"`
	Clients []Client `json:"clients"`
	Cuts    []Cut    `json:"cuts"`
	Without []string `json:"without"`       // rules that are switched off
	Bug     string   `json:"bug,omitempty"` // the seeded bug; its rule isn't listed in Without
	Verdict Verdict  `json:"verdict"`
}

// Server is the state of one server.
type Server struct {
	ID      int    `json:"id"`
	Role    string `json:"role"`
	Term    uint64 `json:"term"`
	Commit  uint64 `json:"commit"`  // the commit index
	Applied uint64 `json:"applied"` // index of the last applied entry
	Last    int    `json:"last"`    // index of the last log entry
	Up      bool   `json:"up"`
	Paused  bool   `json:"paused"`
}

// Client is the state of one client.
type Client struct {
	ID        int    `json:"id"`
	Busy      bool   `json:"busy"` // waiting for Op's result
	Op        string `json:"op"`   // latest operation, or ""
	Seq       uint64 `json:"seq"`  // Op's sequence number
	Attempt   uint32 `json:"try"`
	Completed int    `json:"completed"` // number of completed operations
}

// Cut is one direction of a link that has been cut.
type Cut struct {
	From string `json:"from"`
	To   string `json:"to"`
}

// Verdict summarizes the checkers' findings.
type Verdict struct {
	Safety       bool         `json:"safety"`
	ExactlyOnce  bool         `json:"exactly_once"`
	Linearizable check.Answer `json:"linearizable"`
	Progress     check.Answer `json:"progress"`
	Violations   []Violation  `json:"violations"`
	// Judged lists the properties that were checked. It is omitted if all were.
	Judged []check.Property `json:"judged,omitempty"`
	// Unchecked and Ignored are as in [check.Verdict]. They are omitted if they're empty.
	Unchecked []check.Omission `json:"unchecked,omitempty"`
	Ignored   []check.Ignored  `json:"ignored,omitempty"`
}

// Violation describes a violated property.
type Violation struct {
	Property check.Property `json:"property"`
	Time     float64        `json:"time"`
	Text     string         `json:"text"`
	Against  *Against       `json:"against,omitempty"`
}

// Against is the event that a violation contradicts.
type Against struct {
	Time float64 `json:"time"`
	Text string  `json:"text"`
}

// Of converts a view to a State. The view doesn't include Playing and Speed, so the interface sets those. Empty lists
// other than Judged, Unchecked and Ignored are non-nil, so that scripts see [] instead of null.
func Of(v *cluster.View) State {
	s := State{
		Time: seconds(v.Now), Seed: v.Seed, Events: uint64(v.Events), Digest: fmt.Sprintf("%016x", v.Digest),
		Servers: make([]Server, 0, len(v.Servers)), Clients: make([]Client, 0, len(v.Clients)),
		Cuts: make([]Cut, 0, len(v.Network.Cuts)), Without: append([]string{}, v.Without...), Bug: v.Bug,
		Verdict: Verdict{
			Safety: v.Verdict.Safety, ExactlyOnce: v.Verdict.ExactlyOnce, Linearizable: v.Verdict.Linearizable,
			Progress: v.Verdict.Progress, Violations: make([]Violation, 0, len(v.Verdict.Violations)),
			Judged: v.Verdict.Judged, Unchecked: v.Verdict.Unchecked, Ignored: v.Verdict.Ignored,
		},
	}

	for i := range v.Servers {
		x := &v.Servers[i]
		s.Servers = append(s.Servers, Server{
			ID: int(x.ID), Role: x.Raft.Role.String(), Term: uint64(x.Raft.Term), Commit: uint64(x.Raft.Commit),
			Applied: uint64(x.Raft.Applied), Last: int(x.Raft.Last()), Up: x.Up, Paused: x.Paused,
		})
	}
	for i := range v.Clients {
		x := &v.Clients[i]
		c := Client{ID: int(x.ID), Busy: x.Busy, Seq: x.Seq, Attempt: x.Try, Completed: x.Completed}
		if x.Seq > 0 {
			c.Op = x.Op.String()
		}
		s.Clients = append(s.Clients, c)
	}
	for _, c := range v.Network.Cuts {
		s.Cuts = append(s.Cuts, Cut{From: c.From.String(), To: c.To.String()})
	}
	for _, x := range v.Verdict.Violations {
		line := Violation{Property: x.Property, Time: seconds(x.At), Text: x.Text}
		if a := x.Against; a.Event != 0 {
			line.Against = &Against{Time: seconds(a.At), Text: a.Text}
		}
		s.Verdict.Violations = append(s.Verdict.Violations, line)
	}
	return s
}

func seconds(t netsim.Time) float64 { return t.Duration().Seconds() }
