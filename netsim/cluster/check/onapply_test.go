package check

import (
	"testing"

	"raftarium/raft"
)

// voters returns a configuration with the servers 1 to n.
func voters(n int) raft.Config { return raft.Config{Voters: ids(1, 2, 3, 4, 5)[:n]} }

// Each run starts with the result of enlarged. want is a part of the first violation, or "".
func TestConfigOnApplyCountsMajoritiesInTheAppliedConfiguration(t *testing.T) {
	// change and entry let S1 append an entry and copy its log to followers.
	change := func(p *play, c raft.Config, followers ...raft.ID) {
		p.configure(1, 1, c)
		p.replicate(1, 1, followers...)
	}
	entry := func(p *play, followers ...raft.ID) {
		p.propose(1, 1, raft.EntryNoOp, nil)
		p.replicate(1, 1, followers...)
	}
	for _, c := range []struct {
		name, want string
		run        func(p *play)
	}{
		{"the old majority commits a change", "", func(p *play) {
			change(p, voters(4), 2)
			p.apply(2, 1)
		}},
		{"the old majority commits entries before the leader applies the change", "", func(p *play) {
			change(p, voters(4))
			entry(p, 2)
			p.apply(2, 1)
			p.crash(1)
			p.apply(3, 2)
		}},
		{"the old majority elects before the change is applied", "", func(p *play) {
			change(p, voters(4), 2)
			p.apply(2, 1)
			p.elect(2, 2, 3)
		}},
		{"a server loses an entry that the old majority keeps", "", func(p *play) {
			change(p, voters(4), 2, 4)
			p.elect(2, 2, 3)
			p.replicate(2, 2, 3)
			p.save(1, raft.HardState{Term: 2}, 2)
			p.apply(3, 2)
			p.save(4, raft.HardState{Term: 1}, 2)
		}},
		{"a minority commits", "index 2 (term 1), which is durable on 1 of 3", func(p *play) {
			entry(p, 4, 5)
			p.apply(2, 1)
		}},
		{"a minority commits behind a change", "index 3 (term 1), which is durable on 1 of 4", func(p *play) {
			change(p, voters(4), 2)
			entry(p)
			p.apply(3, 1)
		}},
		{"the new majority commits its own configuration", "index 2 (term 1), which is durable on 1 of 3", func(p *play) {
			change(p, newThree)
			entry(p, 4, 5)
			p.apply(3, 1)
		}},
		{"the old majority commits after the leader applied the change", "durable on 2 of 4", func(p *play) {
			change(p, voters(4), 2)
			entry(p)
			p.apply(2, 1)
			p.replicate(1, 1, 2)
			p.apply(3, 1)
		}},
		{"the old majority commits two changes", "durable on 2 of 4", func(p *play) {
			change(p, voters(4))
			change(p, voters(5), 2)
			p.apply(3, 1)
		}},
		{"the new majority alone ends joint consensus", "1 of 3 servers in the old configuration", func(p *play) {
			change(p, both, 2)
			p.apply(2, 1)
			change(p, newThree, 4, 5)
			p.apply(3, 1)
		}},
		{"a minority elects", "votes from 1 of 3", func(p *play) {
			p.elect(2, 2, 4, 5)
		}},
		{"the new majority elects before the change is applied", "votes from 1 of 3", func(p *play) {
			change(p, newThree, 4, 5)
			p.elect(1, 2, 4, 5)
		}},
		{"the old majority elects after the change is applied", "votes from 2 of 4", func(p *play) {
			change(p, voters(4), 2)
			p.apply(2, 1, 2)
			p.elect(2, 2, 3)
		}},
		{"a restarted server is two changes behind", "votes from 2 of 4", func(p *play) {
			change(p, voters(4), 2)
			p.apply(2, 1, 2)
			change(p, voters(5), 2)
			p.crash(2)
			p.start(2)
			p.elect(2, 2, 3)
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := enlarged()
			p.j.ConfigOnApply()
			c.run(p)
			if got := p.j.Violations(); c.want != "" {
				wantFirstViolation(t, got, c.want)
				return
			}
			wantOnly(t, p.j)
			p = enlarged()
			if c.run(p); len(p.j.Violations()) == 0 {
				t.Error("the same run without ConfigOnApply has no violation, want one: otherwise this case doesn't test ConfigOnApply")
			}
		})
	}
}
