package mitlab

import (
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
)

// electionTimer has edits of the small lab, whose elections then start from a timer instead of a polling loop. STYLE
// selects a habit that is correct with a real clock.
var electionTimer = []string{
	"const noVote = -1", `const noVote = -1; var style = os.Getenv("STYLE")`,
	"stop: make(chan struct{})}", "stop: make(chan struct{}), timer: time.NewTimer(1<<63 - 1)}",
	"type Raft struct {", "type Raft struct { timer *time.Timer",
	"r.campaign()", "",
	"go r.repeat(r.tick)", "go r.repeat(r.tick); go r.watch()",
	"r.deadline = time.Now().Add(time.Duration(300+dice.Intn(300)) * time.Millisecond)", `
		source := dice.Rand
		if style == "clock-seed" { source = rand.New(rand.NewSource(time.Now().UnixNano())) }
		if seed := time.Now().UnixNano(); style == "seed-variable" { source = rand.New(rand.NewSource(seed)) }
		timeout := time.Duration(300+source.Intn(300)) * time.Millisecond
		r.deadline = time.Now().Add(timeout)
		r.timer.Reset(timeout)`,
	"func (r *Raft) Kill()", `func (r *Raft) watch() {
		for {
			select {
			case <-r.stop:
				return
			case <-r.timer.C:
			}
			r.Lock()
			early := map[string]bool{
				"after": !time.Now().After(r.deadline), "since": time.Since(r.deadline) <= 0, "until": time.Until(r.deadline) >= 0,
			}
			if r.role != roleLeader && !early[style] { r.campaign() }
			r.Unlock()
		}
	}
	func (r *Raft) Kill()`,
}

func TestARaftMayRelyOnARealClock(t *testing.T) {
	slow.Test(t, "builds a lab")
	pollQuickly(t)
	r := variant(t, edited(t, electionTimer...), "raft", "election")
	r.Config.Servers = minServers

	run := func(style string, seed uint64) *outcome {
		t.Setenv("STYLE", style)
		s := newSearch(r).spec(0, seed)
		s.keptSteps = []int{1, 2, 3, 4} // the followers replace a leader that is cut off
		return must(r.run(t.Context(), s))
	}

	// With the seeds from 23 on, both followers get the last heartbeat at the same instant.
	for _, style := range []string{"after", "since", "until", "clock-seed", "seed-variable"} {
		for _, seed := range []uint64{1, 23, 26, 35} {
			if o := run(style, seed); o.Failure != nil {
				t.Errorf("election timer in the style %q, seed %d: got the failure %q, want none, because it's correct with a real clock", style, seed, o.Failure.Finding.Text)
			}
		}
	}

	// The timers' lateness must stay out of a Raft's seeds, or a printed replay command would give another run.
	for _, style := range []string{"clock-seed", "seed-variable"} {
		const want = 1_494_068 * time.Microsecond
		if got := run(style, 2).virtual; got != want {
			t.Errorf("style %q: seed 2 took %v of virtual time, want exactly %v, or printed replay commands would give another run", style, got, want)
		}
	}
}
