package check

import (
	"testing"

	"raftarium/raft"
)

// Each run starts with the result of enlarged: S1 leads the voters S1 to S3 and the learners S4 and S5.
func TestMajorityNeedsAServerThatCanWin(t *testing.T) {
	change := func(p *play, c raft.Config, followers ...raft.ID) {
		p.configure(1, 1, c)
		p.replicate(1, 1, followers...)
	}
	// Only S1 stores the promotion of S4. S2 then wins, and sends its no-op to one server.
	overtake := func(p *play, follower raft.ID) {
		change(p, voters(4))
		p.elect(2, 2, 3)
		p.propose(2, 2, raft.EntryNoOp, nil)
		p.replicate(2, 2, follower)
	}
	withoutS1 := raft.Config{Voters: ids(2, 3, 4)}
	for _, c := range []struct {
		name    string
		onApply bool
		run     func(p *play)
		set     []raft.ID
		want    bool
	}{
		{"a learner votes before it knows of its promotion", false, func(p *play) {
			change(p, voters(4), 3)
		}, ids(2, 3, 4), true},
		{"a later leader has not reached the promoted learner", false, func(p *play) {
			overtake(p, 3)
		}, ids(1, 3, 4), true},
		{"the promoted learner has the entry of a later leader", false, func(p *play) {
			overtake(p, 4)
		}, ids(1, 3, 4), false},
		{"the set does not need the promoted learner", false, func(p *play) {
			overtake(p, 4)
		}, ids(1, 2, 3, 4), true},
		{"a server waits for the old majority", true, func(p *play) {
			change(p, withoutS1, 2)
			p.apply(2, 1)
		}, ids(2, 4), false},
		{"a server has applied the change", true, func(p *play) {
			change(p, withoutS1, 2)
			p.apply(2, 1, 2)
		}, ids(2, 4), true},
		{"a server uses the change before applying it", false, func(p *play) {
			change(p, withoutS1, 2, 3)
			p.apply(2, 1)
		}, ids(2, 4), true},
		{"a new voter stores its promotion and does not campaign yet", true, func(p *play) {
			change(p, voters(4), 2, 3, 4)
			p.apply(2, 1, 2, 3)
		}, ids(2, 3, 4), false},
		{"a new voter lacks its promotion", true, func(p *play) {
			change(p, voters(4), 2, 3)
			p.apply(2, 1, 2, 3)
		}, ids(2, 3, 4), true},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := enlarged()
			if c.onApply {
				p.j.ConfigOnApply()
			}
			c.run(p)
			wantOnly(t, p.j)
			if got := p.j.Majority(setOf(c.set)); got != c.want {
				t.Errorf("can %v elect a leader (ConfigOnApply = %t)? Majority = %t, want %t", c.set, c.onApply, got, c.want)
			}
		})
	}
}
