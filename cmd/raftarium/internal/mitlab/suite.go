package mitlab

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Test is one of our own tests.
type Test struct {
	Name, What, Section string
	write               func(*plan)
}

const (
	snapshotTest = "snapshots"
	// randomTest is the run that --for, --loss and --faults describe.
	randomTest = "random"
)

func allTests() []Test { return slices.Concat(Suite(), ServiceSuite(), singleSuite(), lockSuite()) }

// Suite returns our tests of Raft, in the order in which the course builds Raft.
func Suite() []Test {
	return []Test{
		{"election", "elects one leader in each term, also with split votes and late replies", "§5.2", election},
		{"agreement", "commits commands with a majority, and only with a majority", "§5.3", agreement},
		{"backup", "repairs logs with many conflicting entries", "§5.3", backup},
		{"partitions", "stays safe in changing partitions with lost and late messages", "§5.4", partitions},
		{"crashes", "continues after crashes and restarts", "§5.5", crashes},
		{"persistence", "keeps a vote or an entry that it has just acknowledged", "Figure 2", persistence},
		{"figure8", "commits no entry of an earlier term by counting replicas", "§5.4.2", figure8},
		{snapshotTest, "brings servers up to date with snapshots, also after restarts", "§7", snapshots},
	}
}

// plan collects the steps of a test. Their number does not depend on the size of the cluster, so
// that a reduced run can have fewer servers. New steps go to the end of a test, because printed
// replay commands name steps by their numbers.
type plan struct {
	servers int
	random  *rand.Rand
	steps   []job.Step
}

// Sets of servers, counted from the leader.
const (
	leader   = 1
	follower = 2
	everyone = 1<<script.MaxServers - 1
)

// minority returns the largest minority that begins with the leader.
func (p *plan) minority() int { return 1<<((p.servers-1)/2) - 1 }

func (p *plan) some() int { return p.random.IntN(everyone) }

func (p *plan) set(op job.Op, n int) *plan {
	p.steps = append(p.steps, job.Step{Op: op, N: n})
	return p
}

func (p *plan) do(op job.Op) *plan { return p.set(op, 0) }

func (p *plan) on(op job.Op, servers int) *plan {
	p.steps = append(p.steps, job.Step{Op: op, Servers: servers, FromLeader: true})
	return p
}

// wait adds a pause of least to most ms.
func (p *plan) wait(least, most int) *plan {
	p.steps = append(p.steps, job.Step{Op: job.Wait, Then: time.Duration(least+p.random.IntN(most-least+1)) * time.Millisecond})
	return p
}

func (p *plan) unreliable() *plan { return p.set(job.Loss, 1e5).set(job.Delay, 30).set(job.Late, 30) }

// calm ends all faults.
func (p *plan) calm() *plan {
	return p.set(job.Loss, 0).set(job.Delay, 0).set(job.Late, 0).do(job.Heal).on(job.Restart, everyone)
}

// overtake delays the requests of about one heartbeat, so that they arrive after many later ones.
func (p *plan) overtake() *plan {
	return p.set(job.Load, 50).set(job.Delay, 1200).wait(100, 160).set(job.Delay, 0).wait(1200, 1200).set(job.Load, 0)
}

// stalls delays goroutines under load, and cuts off each set of servers for a while.
func (p *plan) stalls(sets ...int) {
	p.set(job.Stall, 20).set(job.Load, 50)
	for _, set := range sets {
		p.on(job.Split, set).wait(1000, 1600).do(job.Heal).wait(500, 800)
	}
	p.set(job.Stall, 0).set(job.Load, 0).wait(700, 700).do(job.Agree)
}

func election(p *plan) {
	p.do(job.Elect).wait(500, 1000)
	p.on(job.Split, leader).do(job.Elect).do(job.Heal).wait(300, 600)
	p.set(job.Delay, 250).set(job.Late, 70)
	for range 5 {
		p.on(job.Split, leader).wait(1500, 3000).do(job.Heal)
	}
	p.calm().do(job.Elect).set(job.Stay, 4000)
}

func agreement(p *plan) {
	p.do(job.Agree).set(job.Submit, 5).do(job.Agree)
	p.on(job.Split, p.minority()<<1).set(job.Submit, 3).do(job.Agree).do(job.Heal).do(job.Agree)
	p.on(job.Split, p.minority()).set(job.Submit, 3).wait(500, 1500).do(job.Agree).do(job.Heal).do(job.Agree)
	p.unreliable().set(job.Load, 60).wait(2000, 3000).set(job.Load, 0).calm().do(job.Agree)
	p.overtake().stalls(0)
}

func backup(p *plan) {
	p.do(job.Agree)
	for range 3 {
		p.on(job.Split, p.minority()).set(job.Submit, 5+p.random.IntN(15)).do(job.Elect)
		p.set(job.Submit, 5+p.random.IntN(10)).do(job.Agree).do(job.Heal)
	}
	p.do(job.Agree)
	// A minority acknowledges entries that are then replaced. Its replies arrive when their
	// leader has another term, and other entries at these indices on another minority.
	p.on(job.Split, p.minority()).set(job.Hold, 300).set(job.Submit, 8).do(job.Agree).do(job.Heal).wait(600, 800)
	p.do(job.Reelect).wait(200, 300).on(job.Split, leader|p.minority()>>1<<(p.servers/2))
	p.set(job.Submit, 8).wait(150, 200).do(job.Release).wait(200, 300).do(job.Heal).do(job.Agree)
}

func partitions(p *plan) {
	p.do(job.Agree).unreliable().set(job.Load, 150)
	for range 10 {
		p.on(job.Split, p.some()).wait(300, 2000).do(job.Heal).wait(0, 400)
	}
	p.set(job.Load, 0).calm().do(job.Agree)
	p.stalls(leader, leader, leader)
}

func crashes(p *plan) {
	p.do(job.Agree).on(job.Crash, leader).do(job.Agree).on(job.Restart, everyone).do(job.Agree)
	p.on(job.Crash, everyone).on(job.Restart, everyone).do(job.Agree).set(job.Load, 150)
	for range 6 {
		p.on(job.Crash, p.some()).wait(0, 1200).on(job.Restart, everyone).wait(200, 1500)
	}
	p.set(job.Load, 0).do(job.Agree)
}

func persistence(p *plan) {
	for range 4 {
		p.do(job.AtVote).do(job.Agree).do(job.AtAck).do(job.Agree).on(job.Crash, leader).on(job.Restart, everyone)
	}
	p.do(job.Agree)
	// Of the second majority, only the old leader has the last entry.
	p.on(job.Split, p.minority()<<1).do(job.Agree).on(job.Crash, everyone).do(job.Heal)
	p.on(job.Restart, leader|p.minority()<<1).do(job.Agree)
}

// figure8 lets leaders crash with entries that only some servers have. The next leader replicates
// them before it gets a command of its own.
func figure8(p *plan) {
	p.do(job.Agree)
	for range 8 {
		p.on(job.Split, p.minority()).set(job.Submit, 1+p.random.IntN(2)).wait(0, 250)
		p.on(job.Crash, everyone).do(job.Heal).on(job.Restart, everyone&^(p.minority()<<p.random.IntN(4)))
		p.do(job.Elect).wait(0, 700)
	}
	p.calm().do(job.Agree)
}

func snapshots(p *plan) {
	p.do(job.Agree)
	for _, op := range []job.Op{job.Split, job.Crash} {
		for _, who := range []int{follower, leader} {
			p.on(op, who).do(job.Elect).set(job.Submit, 12+p.random.IntN(10)).do(job.Agree)
			p.do(job.Heal).on(job.Restart, everyone).do(job.Agree)
		}
	}
	p.on(job.Crash, everyone).on(job.Restart, everyone).do(job.Agree).unreliable().set(job.Load, 70)
	for range 3 {
		p.on(job.Split, 1<<p.random.IntN(3)).wait(800, 1500).do(job.Heal).wait(100, 600)
	}
	p.set(job.Load, 0).calm().do(job.Agree)
	for range 2 {
		p.on(job.Crash, p.minority()<<1).set(job.Submit, 12).do(job.Agree).on(job.Restart, everyone).overtake()
	}
	p.stalls(p.minority()<<1, p.minority())
	p.do(job.Trimmed)
	for range 3 { // a server saves its state between two restarts, without a new snapshot
		p.on(job.Crash, everyone).on(job.Restart, everyone).do(job.Agree)
	}
}

// steps returns the steps of one of our tests.
func steps(test string, cfg script.Config) []job.Step {
	p := &plan{servers: cfg.Servers, random: rand.New(rand.NewPCG(cfg.Seed, 0))}
	for _, t := range allTests() {
		if t.Name == test {
			t.write(p)
			return p.steps
		}
	}
	// A solution encodes its whole log for each command, so a long run gets no more commands than a minute.
	p.set(job.Load, int(max(cfg.For, time.Minute).Milliseconds()/600)).set(job.Loss, int(cfg.Loss))
	faults := cluster.Schedule(cfg)
	slices.SortStableFunc(faults, func(a, b script.Step) int { return cmp.Compare(a.At, b.At) })
	var now time.Duration
	until := func(at time.Duration) {
		for now < at { // short waits let the reduction shorten a calm period
			d := min(at-now, max(cfg.For/30, time.Second))
			p.steps, now = append(p.steps, job.Step{Op: job.Wait, Then: d}), now+d
		}
	}
	for _, f := range faults {
		until(f.At.Duration().Truncate(time.Millisecond))
		p.steps = append(p.steps, translate(f.Action, cfg.Servers)...)
	}
	until(cfg.For)
	return p.do(job.Agree).steps
}

// translate returns the steps for a random fault of the command run.
func translate(a script.Action, servers int) []job.Step {
	on := func(op job.Op, t script.Target) []job.Step {
		s := job.Step{Op: op, FromLeader: t.Leader}
		for _, id := range t.Resolve(script.FirstServers(servers), 1) {
			s.Servers |= 1 << (id - 1)
		}
		return []job.Step{s}
	}
	switch a := a.(type) {
	case script.Crash:
		return on(job.Crash, a.Servers)
	case script.Restart:
		return on(job.Restart, a.Servers)
	case script.Pause:
		return on(job.Pause, a.Servers)
	case script.Resume:
		return on(job.Resume, a.Servers)
	case script.Isolate:
		return on(job.Split, a.Servers)
	case script.Partition:
		var t script.Target
		for _, e := range a.Groups[0] {
			t.IDs = append(t.IDs, e.Server)
		}
		return on(job.Split, t)
	case script.Bridge:
		var halves [2]int
		for i, id := range slices.DeleteFunc(script.FirstServers(servers), func(id raft.ID) bool { return id == a.Server }) {
			halves[2*i/(servers-1)] |= 1 << (id - 1)
		}
		return []job.Step{{Op: job.Cut, Servers: halves[0], N: halves[1]}, {Op: job.Cut, Servers: halves[1], N: halves[0]}}
	case script.Cut:
		return []job.Step{{Op: job.Cut, Servers: 1 << (a.From.Server - 1), N: 1 << (a.To.Server - 1)}}
	case script.Heal:
		return []job.Step{{Op: job.Heal}}
	case script.Loss:
		return []job.Step{{Op: job.Loss}}
	}
	return nil
}
