package liveness

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// No correct way to repair a log may get the verdict NO, and each repair that stops or runs in a circle must get
// it. This test generates such Rafts (raftdesigns_test.go) and their scenarios from seeds.
// rafthunt_test.go gives them other faults.
// For a larger search: go test ./tests/internal/liveness -run GeneratedRaft -rafts 1000 -v | tail

var raftCount = flag.Int("rafts", 0, "the number of generated Rafts, or 0 for a few")

// raftSeeds returns the number of generated Rafts: that of the flag, or else the usual one.
func raftSeeds(usual int) uint64 { return uint64(cmp.Or(*raftCount, usual)) }

var defectKinds = []defectKind{
	noDefect, stopsSending, sendsInCircle, stopsGoingBack, goesBackInCircle, neverCommits, keepsLosingLeader, stopsApplying,
}

func TestGeneratedRaftStallsOnlyIfItIsBroken(t *testing.T) {
	verdicts := map[defectKind]map[check.Answer]int{}
	for _, kind := range defectKinds {
		verdicts[kind] = map[check.Answer]int{}
	}

	for seed := range raftSeeds(slow.Count(12, 20)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			design := drawRaft(random)
			for i, damage := range damagesFor(design) {
				plan := drawRepair(random, design, damage)
				verdicts[noDefect][checkRepair(t, design, plan, noDefect)]++
				for _, kind := range defectsFor(int(seed) + i) {
					verdicts[kind][checkRepair(t, design, plan, kind)]++
				}
			}
		})
	}
	for _, kind := range defectKinds {
		t.Logf("%s: %v", kind, verdicts[kind])
	}
}

// damage is the reason why the lagging follower needs a repair.
type damage string

const (
	farBehind     damage = "far behind"
	staleTail     damage = "stale tail"
	needsSnapshot damage = "needs a snapshot"
)

func damagesFor(d raftDesign) []damage {
	if d.saves == savesNothing {
		return []damage{farBehind, staleTail}
	}
	return []damage{farBehind, staleTail, needsSnapshot}
}

// defectsFor returns a third of the defects. Three turns in a row get all of them.
func defectsFor(turn int) (kinds []defectKind) {
	for i := 1 + turn%3; i < len(defectKinds); i += 3 {
		kinds = append(kinds, defectKinds[i])
	}
	return kinds
}

// absence is the fault during which the follower misses entries.
type absence string

const (
	isCutOff absence = "cut off"
	isDown   absence = "down"
	isMute   absence = "its replies are lost"
)

// interruption is a fault during the repair.
type interruption string

const (
	uninterrupted   interruption = "none"
	followerCrashes interruption = "the follower crashes"
	leaderCrashes   interruption = "the leader crashes"
	leaderIsDeposed interruption = "the leader is deposed"
)

// repairPlan is a scenario with a long repair. Its steps wait for the cluster, because designs differ in speed.
type repairPlan struct {
	settings string
	damage   damage
	// The follower shares the first entries with the leader, misses the next ones, and may have a tail of its own.
	shared, missed, tail raft.Index

	absence         absence
	hasNewLeader    bool // the repair begins under a leader that does not know the follower's log
	commitsNeedIt   bool // no majority is left without the follower
	loadDuration    time.Duration
	interruption    interruption
	interruptsAfter time.Duration
}

func drawRepair(random *rand.Rand, d raftDesign, damage damage) repairPlan {
	settings := []string{
		fmt.Sprintf("seed %d\nservers %d", random.IntN(1000), pick(random, 3, 3, 5)),
		"clients 3\nworkload append\nkeys 10000\nfor 1h",
		"latency " + pick(random, "2ms", "5ms", "10ms", "1ms..15ms"),
		"disk " + pick(random, "200us", "3ms"),
		pick(random, "", "", "reorder 10%", "duplicate 10%"),
	}
	if damage == needsSnapshot {
		settings = append(settings, "snapshot "+pick(random, "100", "1000"))
	}
	plan := repairPlan{
		settings:        strings.Join(settings, "\n") + "\n",
		damage:          damage,
		shared:          pick[raft.Index](random, 5, 60, 200),
		missed:          pick[raft.Index](random, 80, 150),
		tail:            pick[raft.Index](random, 5, 100, 200),
		absence:         pick(random, isCutOff, isMute),
		hasNewLeader:    pick(random, false, true),
		commitsNeedIt:   pick(random, false, true),
		loadDuration:    pick(random, 100*time.Millisecond, time.Second),
		interruption:    pick(random, uninterrupted, leaderIsDeposed),
		interruptsAfter: pick(random, 30*time.Millisecond, 100*time.Millisecond, 700*time.Millisecond, 3*time.Second),
	}
	if d.saves != savesNothing {
		plan.absence = pick(random, isCutOff, isDown, isDown, isMute)
		plan.interruption = pick(random, uninterrupted, followerCrashes, followerCrashes, leaderCrashes, leaderIsDeposed)
	}
	return plan
}

// checkRepair plays a plan, and returns the verdict on progress.
func checkRepair(t *testing.T, design raftDesign, plan repairPlan, kind defectKind) check.Answer {
	bug := new(defect)
	s, err := cluster.Open(design.code(bug), parse(t, plan.settings), cluster.Options{Trace: -1, NoHistory: true})
	if err != nil {
		t.Fatalf("opening a run with %q: %v", plan.settings, err)
	}
	r := repairRun{Session: s, t: t, plan: plan}
	if kind == stopsGoingBack || kind == goesBackInCircle {
		r.plan.hasNewLeader = true // another leader may have no reason to go back
	}
	if kind != noDefect && plan.absence == isMute {
		r.plan.absence = isCutOff // a mute follower may get past the wall before the defect begins
	}

	wall := r.leaveBehind()
	stalledEarly := r.hasViolation()
	*bug = defect{kind: kind, wall: wall, lastCommit: r.leader().Raft.Last()}
	r.repair()

	v := s.Final()
	stall := stallOf(t, &v)
	got := ""
	switch {
	case stall != "" && (kind == noDefect || stalledEarly):
		got = fmt.Sprintf("the stall %q at %v, want none", stall, v.Violations[0].At)
	case stall == "" && kind != noDefect:
		got = fmt.Sprintf("the progress %q at %v, want a stall", v.Progress, s.Now())
	case stall == "" && !r.isRepaired():
		got = "neither a stall nor the end of the repair, want the follower to catch up"
	}
	if got != "" {
		t.Errorf("Raft variant %q repairing S3 (%s): got %s\ndesign: %+v\nplan: %+v\nactions:\n%s", kind, plan.damage, got, design, r.plan, strings.Join(r.actions, "\n"))
	}
	return v.Progress
}

// repairRun is the run of a plan.
type repairRun struct {
	*cluster.Session
	t       *testing.T
	plan    repairPlan
	actions []string
	view    cluster.View
}

// leaveBehind makes the damage, and returns an entry in the middle of those that the follower has missed.
func (r *repairRun) leaveBehind() raft.Index {
	first := raft.ID(1)
	if r.plan.damage == staleTail {
		first = lagging
	}
	r.do("timeout %v", first)
	r.mustAwait("the shared entries to commit", func() bool { return r.Glance(first).Commit >= r.plan.shared })
	r.endLoad()
	r.mustAwait("S3 to apply the shared entries", r.isRepaired)
	shared := r.leader().Raft.Last()

	r.do("load append")
	if r.plan.damage == staleTail {
		r.do("partition s3 c1 c2 c3 | %s", r.others(lagging))
		r.mustAwait("S3's stale tail", func() bool { return r.server(lagging).Raft.Last() >= shared+r.plan.tail })
		r.do("heal")
	}
	switch r.plan.absence {
	case isCutOff:
		r.do("isolate s3")
	case isDown:
		r.do("crash s3")
	case isMute:
		for other := range strings.FieldsSeq(r.others(lagging)) {
			r.do("cut s3 -> %s", other)
		}
	}
	r.mustAwait("the commits that S3 misses", func() bool { return r.leader().Raft.Commit >= shared+r.plan.missed })
	r.endLoad()

	if r.plan.hasNewLeader {
		old := r.leader().Raft.Term
		r.do("timeout %s", strings.Fields(r.others(lagging, r.leader().ID))[0])
		r.mustAwait("a new leader", func() bool { return r.leader().Raft.Term > old && r.isIdle() })
	}
	return shared + r.plan.missed/2
}

// repair lets the follower return, and runs until it has caught up or the checkers have reported a violation.
func (r *repairRun) repair() {
	r.do("heal")
	if r.plan.absence == isDown {
		r.do("restart s3")
	}
	if r.plan.commitsNeedIt {
		spare := strings.Fields(r.others(lagging, r.leader().ID))
		r.do("crash %s", strings.Join(spare[:r.Config().Servers/2], " "))
	}
	r.do("load append")
	r.Advance(min(r.plan.loadDuration, r.plan.interruptsAfter))
	if r.plan.loadDuration < r.plan.interruptsAfter {
		r.do("load none")
		r.Advance(r.plan.interruptsAfter - r.plan.loadDuration)
		r.interrupt()
	} else {
		r.interrupt()
		r.Advance(r.plan.loadDuration - r.plan.interruptsAfter)
		r.do("load none")
	}
	r.await(r.isRepaired)
}

func (r *repairRun) interrupt() {
	victim := lagging
	if leader := r.leader().ID; r.plan.interruption == leaderCrashes && leader != raft.None {
		victim = leader
	}
	switch r.plan.interruption {
	case followerCrashes, leaderCrashes:
		r.do("crash %v", victim)
		r.Advance(100 * time.Millisecond)
		r.do("restart %v", victim)
	case leaderIsDeposed:
		if r.Glance(lagging).Role != raft.Leader {
			r.do("timeout s3")
		}
	}
}

func (r *repairRun) do(format string, args ...any) {
	if r.hasViolation() {
		return
	}
	line := fmt.Sprintf(format, args...)
	r.actions = append(r.actions, fmt.Sprintf("at %v %s", r.Now(), line))
	if _, err := r.Do(line); err != nil {
		r.t.Fatalf("the action %q is refused: %v\nactions:\n%s", line, err, strings.Join(r.actions, "\n"))
	}
}

// await advances the run until a condition holds or there is a violation, but at most for ten minutes.
func (r *repairRun) await(holds func() bool) {
	end := r.Now().Add(10 * time.Minute)
	for !holds() && !r.hasViolation() && r.Now() < end {
		r.Advance(100 * time.Millisecond)
	}
}

// mustAwait is like await, but a timeout fails the test. checkRepair reports violations.
func (r *repairRun) mustAwait(what string, holds func() bool) {
	r.t.Helper()
	r.await(holds)
	if !holds() && !r.hasViolation() {
		r.t.Errorf("timed out after 10 simulated minutes waiting for %s\nplan: %+v\nactions:\n%s", what, r.plan, strings.Join(r.actions, "\n"))
	}
}

func (r *repairRun) endLoad() {
	r.do("load none")
	r.mustAwait("the last replies", r.isIdle)
}

func (r *repairRun) hasViolation() bool { return len(r.Judge().Violations()) > 0 }

// isIdle reports whether all clients have their results, and a leader has committed its log.
func (r *repairRun) isIdle() bool {
	l := r.leader()
	return len(r.Outstanding(nil)) == 0 && l.ID != raft.None && l.Raft.Commit == l.Raft.Last()
}

func (r *repairRun) isRepaired() bool {
	return r.isIdle() && r.server(lagging).Raft.Applied == r.leader().Raft.Commit
}

func (r *repairRun) server(id raft.ID) *cluster.ServerView {
	r.View(&r.view)
	return &r.view.Servers[id-1]
}

// leader returns the leader of the highest term, or an empty view.
func (r *repairRun) leader() *cluster.ServerView {
	r.View(&r.view)
	if l := r.view.Leader(); l != nil {
		return l
	}
	return new(cluster.ServerView)
}

// others names all servers except the given ones.
func (r *repairRun) others(but ...raft.ID) string {
	var names []string
	for id := raft.ID(1); int(id) <= r.Config().Servers; id++ {
		if !slices.Contains(but, id) {
			names = append(names, id.String())
		}
	}
	return strings.Join(names, " ")
}
