package stepsolution_test

import (
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
	"raftarium/tests/exercises/catalog"
	"raftarium/tests/exercises/course"
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/internal/stepsolution"
	"raftarium/tests/exercises/lab"
)

// oneByOneNode expects a Saved for each Save while it has a certain role. It ignores one that skips a number.
type oneByOneNode struct {
	raft.Machine
	role    raft.Role
	durable raft.SaveSeq
}

func (n *oneByOneNode) Step(ev raft.Event, out *raft.Effects) {
	if saved, ok := ev.(*raft.Saved); ok {
		var st raft.Status
		n.Inspect(&st)
		if st.Role == n.role && saved.Seq != n.durable+1 {
			return
		}
		n.durable = saved.Seq
	}
	n.Machine.Step(ev, out)
}

// holdingNode holds its messages back by itself. Those of the kind stuck wait for a Saved of each earlier Save.
type holdingNode struct {
	raft.Machine
	stuck      string
	held       []raft.Send
	durable    raft.SaveSeq
	hasSkipped bool
}

func (n *holdingNode) Step(ev raft.Event, out *raft.Effects) {
	n.Machine.Step(ev, out)
	if saved, ok := ev.(*raft.Saved); ok {
		n.hasSkipped = n.hasSkipped || saved.Seq != n.durable+1
		n.durable = saved.Seq
	}

	sends := slices.Concat(n.held, out.Sends)
	n.held = nil
	out.Sends = nil
	for _, s := range sends {
		isStuck := n.hasSkipped && s.Msg.Kind().String() == n.stuck
		if s.After > n.durable || isStuck {
			n.held = append(n.held, s)
		} else {
			out.Send(s.To, 0, s.Msg)
		}
	}
}

func TestAStepNoticesANodeThatNeedsEachSaved(t *testing.T) {
	const exercise, step = 3, 6
	type wrapper func(raft.Machine) raft.Machine
	oneByOne := func(role raft.Role) wrapper {
		return func(m raft.Machine) raft.Machine { return &oneByOneNode{Machine: m, role: role} }
	}
	holding := func(stuck string) wrapper {
		return func(m raft.Machine) raft.Machine { return &holdingNode{Machine: m, stuck: stuck} }
	}

	e := ladder.Of(&catalog.All()[exercise]).Exercise()
	for _, c := range []struct {
		name, check string
		wrap        wrapper
		want        string // "" if the node is right
	}{
		{"leader needs each Saved", "counts-all-saved", oneByOne(raft.Leader), "Expected commit index 3, but found commit index 1"},
		{"candidate needs each Saved", "counts-all-saved", oneByOne(raft.Candidate), "Expected a leader, but found a candidate"},
		{"correct node", "counts-all-saved", holding(""), ""},
		{"leader needs each Saved", "sends-all-saved", oneByOne(raft.Leader), "st.Commit 3"},
		{"stuck vote request", "sends-all-saved", holding(new(raft.RequestVote).Kind().String()), "Expected a RequestVote with Term 2"},
		{"stuck vote", "sends-all-saved", holding(new(raft.RequestVoteReply).Kind().String()), "Expected a vote for S2"},
		{"stuck acknowledgement", "sends-all-saved", holding(new(raft.AppendEntriesReply).Kind().String()), "Expected a reply with Success"},
		{"stuck entries", "sends-all-saved", holding(new(raft.AppendEntries).Kind().String()), "st.Commit 3"},
		{"correct node", "sends-all-saved", holding(""), ""},
	} {
		t.Run(c.check+"/"+c.name, func(t *testing.T) {
			code := stepsolution.After(exercise, step)
			newNode := code.Raft.New
			code.Raft.New = func() raft.Machine { return c.wrap(newNode()) }

			err := e.RunOnce(course.Complete(code), lab.Once{Test: c.check, Seed: 1})
			switch {
			case c.want == "":
				expect.Equal(t, "the check's failure for a correct node", err, nil)
			case err == nil:
				t.Errorf("the check passes a node that mishandles one Saved event for several Saves, want a failure with %q", c.want)
			default:
				expect.Contains(t, "the check's failure", err.Error(), c.want)
			}
		})
	}
}
