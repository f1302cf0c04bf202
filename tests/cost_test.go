package tests

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// price is the cost that a rule keeps low.
type price struct {
	what string // the counted cost
	most int    // the limit with the rule on; without the rule, the cost is higher
	// st is the run in which the cost is counted. count returns the cost.
	st    story
	count func(b *bill) int
}

// bill counts costs during a run.
type bill struct {
	s *cluster.Session
	v cluster.View

	appends, refusals int // AppendEntries with entries, and refusals, that arrived or were lost
	largest           int // maximum size of the commands in one of these AppendEntries, in bytes
}

// each calls look after each event until the end of the run.
func (b *bill) each(look func(v *cluster.View)) {
	for end := b.s.Config().For; ; {
		at, ok := b.s.NextAt()
		if !ok || at > netsim.Time(end) {
			runTo(b.s, end)
			break
		}
		b.s.Step()
		b.s.View(&b.v)
		look(&b.v)
	}
	b.s.View(&b.v)
}

// end advances to the end of the run and returns a view.
func (b *bill) end() *cluster.View {
	runTo(b.s, b.s.Config().For)
	b.s.View(&b.v)
	return &b.v
}

// at advances to a time and returns a view.
func (b *bill) at(d time.Duration) *cluster.View {
	runTo(b.s, d)
	b.s.View(&b.v)
	return &b.v
}

func (b *bill) observe(rec *netsim.Record) {
	if rec.Kind != netsim.Delivery && rec.Kind != netsim.Lost {
		return
	}
	switch m := rec.Payload.(type) {
	case *raft.AppendEntries:
		if len(m.Entries) > 0 {
			b.appends++
		}
		size := 0
		for i := range m.Entries {
			size += len(m.Entries[i].Data)
		}
		b.largest = max(b.largest, size)
	case *raft.AppendEntriesReply:
		if !m.Success {
			b.refusals++
		}
	}
}

// puts returns lines in which each of n clients puts a value of size bytes at the same time.
func puts(at string, n, size int) string {
	var b strings.Builder
	for i := 1; i <= n; i++ {
		fmt.Fprintf(&b, "at %s put c%d x %s\n", at, i, strings.Repeat("v", size))
	}
	return b.String()
}

// numbered returns a list of clients: "c1 c2 ".
func numbered(first, last int) string {
	var b strings.Builder
	for i := first; i <= last; i++ {
		fmt.Fprintf(&b, "c%d ", i)
	}
	return b.String()
}

// terms returns the number of terms after that of the first leader.
func terms(b *bill) int {
	first := b.at(500 * time.Millisecond).Leader().Raft.Term
	last := raft.Term(0)
	for i := range b.end().Servers {
		last = max(last, b.v.Servers[i].Raft.Term)
	}
	return int(last - first)
}

// led returns the time in milliseconds from since until a server is leader, or until the end of the
// run.
func led(id raft.ID, since time.Duration) func(b *bill) int {
	return func(b *bill) int {
		for at := since; at < b.s.Config().For; at += time.Millisecond {
			if l := b.at(at).Leader(); l != nil && l.ID == id {
				return int((at - since) / time.Millisecond)
			}
		}
		return int((b.s.Config().For - since) / time.Millisecond)
	}
}

// prices has an entry for each rule of cost.
var prices = map[string]price{
	// S2 refuses a probe of S1, and the refusal is delayed. Meanwhile S2 acknowledges entries that
	// S1 has sent again.
	"next-above-match": {what: "moments at which the next index is not above the match index", st: lateRefusal, count: func(b *bill) int {
		n := 0
		b.each(func(v *cluster.View) {
			l := v.Leader()
			if l == nil {
				return
			}
			for _, p := range l.Raft.Peers {
				if p.Next <= p.Match {
					n++
				}
			}
		})
		return n
	}},
	// S1 has 40 entries that the other servers lack. The leader has 40 different ones at the same
	// indices.
	"fast-backup": {what: "refusals until the logs match (-1 if the run left S1 fewer than 40 uncommitted entries)", most: 4, st: story{
		servers: 5, clients: 80, workload: script.NoWorkload, length: 4 * time.Second, steps: `
			at 10ms timeout s1
			at 100ms fire 80 x
			at 500ms partition s1 ` + numbered(1, 40) + ` | s2 s3 s4 s5 ` + numbered(41, 80) + `
			at 505ms fire 80 x
			at 2s crash leader
			at 2600ms heal
		`}, count: func(b *bill) int {
		st := b.at(2600 * time.Millisecond).Servers[0].Raft
		if n := st.Last() - st.Commit; n < 40 {
			return -1
		}
		n := b.refusals
		b.end()
		return b.refusals - n
	}},
	"batching": {what: "AppendEntries for 50 operations that come at once, to four followers", most: 60, st: story{
		servers: 5, clients: 50, workload: script.NoWorkload, length: time.Second, steps: `
			at 10ms timeout s1
			at 100ms fire 50 x
			at 600ms fire 50 x
		`}, count: func(b *bill) int {
		b.at(600 * time.Millisecond)
		n := b.appends
		b.end()
		return b.appends - n
	}},
	"gather-small-appends": {what: "AppendEntries under the load of ten clients for 100 ms, to four followers", most: 240, st: story{
		servers: 5, clients: 10, workload: script.Appends, length: 600 * time.Millisecond, steps: `
			at 10ms timeout s1
		`}, count: func(b *bill) int {
		b.at(500 * time.Millisecond)
		n := b.appends
		b.end()
		return b.appends - n
	}},
	"pre-vote": {what: "new terms caused by an isolated server", st: story{
		servers: 5, clients: 1, workload: script.Appends, length: 5 * time.Second, steps: `
			at 10ms timeout s1
			at 1s isolate s3
			at 3s heal
		`}, count: terms},
	"leader-stickiness": {what: "new terms caused by a server that can't hear the leader", st: story{
		servers: 5, clients: 1, workload: script.NoWorkload, length: 5 * time.Second, steps: `
			at 10ms timeout s1
			at 1s cut s1 -> s3
		`}, count: terms},
	"check-quorum": {what: "milliseconds for which a leader without a quorum leads", most: 600, st: story{
		servers: 5, clients: 1, workload: script.Appends, length: 4 * time.Second, steps: `
			at 10ms timeout s1
			at 1s isolate s1
		`}, count: func(b *bill) int {
		n := 0
		for at := time.Second; at < 4*time.Second; at += time.Millisecond {
			if b.at(at).Servers[0].Raft.Role == raft.Leader {
				n++
			}
		}
		return n
	}},
	// There are always entries in flight to S3, the target of the transfer.
	"no-proposals-in-transfer": {what: "milliseconds that a transfer takes under load", most: 100, st: story{
		servers: 3, clients: 40, workload: script.Appends, length: 3 * time.Second, steps: `
			at 10ms timeout s1
			at 1s transfer s3
		`}, count: led(3, time.Second)},
	// S3 receives all messages late.
	"transfer-after-catch-up": {what: "terms that a transfer takes", most: 1, st: story{
		servers: 3, clients: 5, workload: script.Appends, length: 3 * time.Second, steps: `
			at 10ms timeout s1
			at 990ms disk s3 40ms
			at 1s transfer s3
			at 1010ms disk s3 200us
		`}, count: terms},
	// S2 joins a cluster of one server and lacks hundreds of entries when it becomes a voter.
	"learners-catch-up": {what: "milliseconds without a commit", most: 60, st: story{
		servers: 1, clients: 1, workload: script.Appends, length: 3 * time.Second, steps: `
			at 10ms timeout s1
			at 500ms add s2
			at 510ms partition s1 c1 | s2
			at 1s promote s2
			at 2s heal
		`}, count: func(b *bill) int {
		longest, since, last := 0, 200, raft.Index(0)
		for ms := since; ms < 3000; ms++ {
			if c := b.at(time.Duration(ms) * time.Millisecond).Stats.Committed; c != last {
				last, since = c, ms
			}
			longest = max(longest, ms-since)
		}
		return longest
	}},
	"only-voters-stand": {what: "new terms caused by an isolated learner", st: story{
		servers: 3, clients: 1, workload: script.Appends, length: 5 * time.Second, steps: `
			at 5ms without pre-vote leader-stickiness
			at 10ms timeout s1
			at 100ms add s4
			at 1s isolate s4
			at 3s heal
		`}, count: terms},
	"removed-leader-steps-down": {what: "milliseconds for which a removed server still leads", most: 60, st: story{
		servers: 3, clients: 1, workload: script.Appends, length: 4 * time.Second, steps: `
			at 10ms timeout s1
			at 1s remove s1
		`}, count: func(b *bill) int {
		n := 0
		for at := time.Second; at < 4*time.Second; at += time.Millisecond {
			if b.at(at).Servers[0].Raft.Role == raft.Leader {
				n++
			}
		}
		return n
	}},
	// S3 restarts and lacks 360,000 bytes.
	"bound-batches": {what: "bytes in one message", most: raft.DefaultLimits.Batch, st: story{
		servers: 3, clients: 60, workload: script.NoWorkload, length: 2 * time.Second, steps: `
			at 10ms timeout s1
			at 100ms partition s1 s2 ` + numbered(1, 60) + ` | s3
			` + puts("110ms", 60, 6000) + `
			at 400ms heal
		`}, count: func(b *bill) int {
		b.at(390 * time.Millisecond)
		b.largest = 0
		b.end()
		return b.largest
	}},
	// S1 is isolated with its clients and is still leader.
	"bound-uncommitted": {what: "uncommitted bytes that an isolated leader accepts", most: 600, st: story{ // the limit and one command
		servers: 3, clients: 20, workload: script.NoWorkload, length: 2 * time.Second, uncommitted: 500, steps: `
			at 10ms timeout s1
			at 100ms fire 20 x
			at 500ms partition s1 ` + numbered(1, 20) + ` | s2 s3
			` + puts("510ms", 20, 100) + `
			at 1500ms heal
		`}, count: func(b *bill) int { return b.at(550 * time.Millisecond).Servers[0].Raft.Uncommitted }},
	"leader-hint": {what: "tries of the first operation of each of five clients", most: 9, st: story{
		servers: 5, clients: 5, workload: script.NoWorkload, length: 2 * time.Second, steps: `
			at 10ms timeout s1
			at 100ms fire 5 x
		`}, count: func(b *bill) int {
		st := b.end().Stats
		return int(st.Retries) + 5
	}},
}

var lateRefusal = story{servers: 3, clients: 5, workload: script.Appends, length: 4 * time.Second, steps: `
	at 0s without gather-small-appends
	at 10ms timeout s1
	at 500ms isolate s2
	at 600ms reorder 30% 5ms..40ms
	at 700ms heal
	at 1s isolate s2
	at 1100ms heal
	at 1400ms isolate s2
	at 1600ms heal
	at 2s crash s2
	at 2100ms restart s2
	at 2500ms timeout s3
`}

// TestEachCostRuleKeepsItsCostWithinALimit disables each rule of cost. The cost must then exceed the limit.
// With the rule on, it must not.
func TestEachCostRuleKeepsItsCostWithinALimit(t *testing.T) {
	for _, rule := range rules() {
		if rule.Kind != raft.Cost {
			continue
		}
		t.Run(rule.Name, func(t *testing.T) {
			t.Parallel()
			p, ok := prices[rule.Name]
			if !ok {
				t.Fatal("this optimisation has no entry in the table prices; add a run that costs more without it")
			}
			with := p.bill(t)
			without := p.bill(t, rule.Name)
			t.Logf("%s: %d, without the rule %d", p.what, with, without)
			if with < 0 || with > p.most {
				t.Errorf("%s, with the rule: got %d, want 0 to %d", p.what, with, p.most)
			}
			if without <= p.most {
				t.Errorf("%s, without the rule: got %d, want more than %d, to show that the rule saves something", p.what, without, p.most)
			}
		})
	}
	for name := range prices {
		if !isRule(name, raft.Cost) {
			t.Errorf("prices has an entry for %s, want only rules of the kind raft.Cost", name)
		}
	}
}

func isRule(name string, kind raft.RuleKind) bool {
	for _, r := range rules() {
		if r.Name == name && r.Kind == kind {
			return true
		}
	}
	return false
}

// bill returns the cost of a run without some rules. The run must have no violation.
func (p *price) bill(t *testing.T, without ...string) int {
	cfg, steps := directed(p.st)(1)
	cfg.Without = without
	b := new(bill)
	var err error
	b.s, err = cluster.Open(ours(), &script.Scenario{Config: cfg, Steps: steps}, cluster.Options{Trace: -1, Observe: b.observe})
	if err != nil {
		t.Fatalf("opening the run with the disabled rules %v: %v", without, err)
	}
	n := p.count(b)
	if v := b.s.Final(); !v.OK() {
		t.Errorf("run with the disabled rules %v: want no violation, got %s", without, describeVerdict(v))
	}
	if skipped := b.s.Skipped(); len(skipped) > 0 {
		t.Errorf("run with the disabled rules %v: the step %v was skipped, want all performed: %v", without, skipped[0].Step.Action, skipped[0].Err)
	}
	return n
}
