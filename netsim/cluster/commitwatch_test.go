package cluster_test

import (
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// commitCase is the story of S1, which leads term 4 of a five-server cluster, and raises its commit index from 0 to 2.
type commitCase struct {
	name     string
	terms    []raft.Term              // S1's log; nil means 1, 2, 4
	config   raft.Config              // S1's configuration
	messages map[raft.ID]raft.Message // what the others send S1 before it commits
	want     bool
}

// committer plays a commitCase. S1 commits when its only timer fires.
type committer struct {
	story  *commitCase
	id     raft.ID
	commit raft.Index
}

func (c *committer) Step(ev raft.Event, out *raft.Effects) {
	switch ev := ev.(type) {
	case *raft.Start:
		c.id = ev.ID
		if m := c.story.messages[c.id]; m != nil {
			out.Send(1, 0, m)
		}
		if c.id == 1 {
			out.Timers = append(out.Timers, raft.Timer{Key: raft.TimerHeartbeat, Min: time.Second, Max: time.Second})
		}
	case *raft.TimerFired:
		c.commit = 2
	}
}

func (c *committer) Clone() raft.Machine         { return new(*c) }
func (c *committer) AppendState(b []byte) []byte { return append(b, byte(c.commit)) }

func (c *committer) Inspect(st *raft.Status) {
	st.Reset()
	st.ID = c.id
	if c.id != 1 {
		return
	}
	st.Role = raft.Leader
	st.Term = 4
	st.Commit = c.commit
	st.Config = c.story.config
	terms := c.story.terms
	if terms == nil {
		terms = []raft.Term{1, 2, 4}
	}
	for i, term := range terms {
		st.Log = append(st.Log, raft.Entry{Index: raft.Index(i + 1), Term: term})
	}
}

func TestOldTermCommitsAreFoundUnlessTheyAreSafe(t *testing.T) {
	type messages = map[raft.ID]raft.Message
	ack := func(i raft.Index) raft.Message { return &raft.AppendEntriesReply{Term: 4, Success: true, Index: i} }
	majority := messages{2: ack(2), 3: ack(2)}
	for _, c := range []commitCase{
		{name: "Figure 8", messages: majority, want: true},
		{name: "no entry of its own yet", terms: []raft.Term{1, 2}, messages: majority, want: true},
		{name: "a minority has its own entry", messages: messages{2: ack(3), 3: ack(2)}, want: true},
		{name: "all but one server", messages: messages{2: ack(2), 3: ack(2), 4: ack(2)}, want: true},
		{name: "told of an earlier entry", messages: messages{2: ack(2), 3: ack(2), 4: &raft.AppendEntries{Term: 3, Commit: 1}}, want: true},
		{name: "joint consensus", config: raft.Config{Voters: []raft.ID{1, 2, 3}, Outgoing: []raft.ID{1, 2, 4}}, messages: majority, want: true},

		{name: "an entry of its own term", terms: []raft.Term{1, 4}, messages: majority},
		{name: "an entry of the previous term", terms: []raft.Term{1, 3, 4}, messages: majority},
		{name: "a majority has its own entry", messages: messages{2: ack(3), 3: ack(3)}},
		{name: "every server", messages: messages{2: ack(2), 3: ack(2), 4: ack(2), 5: ack(2)}},
		{name: "every voter", config: raft.Config{Voters: []raft.ID{1, 2, 3}, Learners: []raft.ID{4, 5}}, messages: majority},
		{name: "told by an earlier leader", messages: messages{2: ack(2), 3: ack(2), 4: &raft.AppendEntries{Term: 3, Commit: 2}}},
		{name: "told by a snapshot", messages: messages{2: ack(2), 3: ack(2), 4: &raft.InstallSnapshot{Term: 3, LastIndex: 2}}},

		// These are other mistakes, which this warning would describe wrongly.
		{name: "no majority", messages: messages{2: ack(2)}},
		{name: "a refusal", messages: messages{2: ack(2), 3: &raft.AppendEntriesReply{Term: 4, Index: 2}}},
		{name: "an old acknowledgement", messages: messages{2: ack(2), 3: &raft.AppendEntriesReply{Term: 2, Success: true, Index: 2}}},
	} {
		t.Run(c.name, func(t *testing.T) {
			code := ours()
			code.Raft = raft.Implementation{Name: "committer", New: func() raft.Machine { return &committer{story: &c} }}
			code.WatchCommits = true
			s := openCode(t, code, config(func(cfg *script.Config) {
				cfg.Servers = 5
				cfg.Workload = script.NoWorkload
			}), cluster.Options{NoProgress: true})
			for s.Now() < netsim.Time(time.Second) && s.Step() {
			}

			found := s.OldTermCommits()
			expect.Equal(t, "an old-term commit was found", len(found) == 1, c.want)
			if c.want && len(found) == 1 {
				expect.Equal(t, "its description", found[0].String(),
					"S1, leader of term 4, committed entries 1-2 by counting replicas, but entry 2 has term 2")
				expect.Equal(t, "its event", found[0].Event, s.Events())
			}
		})
	}
}
