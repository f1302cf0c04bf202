package voice_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/subtests"
	"raftarium/netsim/cluster"
	"raftarium/viz/internal/caption/voice"
)

// settings has the header lines for the default rules and for Figure 2.
var settings = map[string]string{"default": "", "figure2": figure2}

// wait stands for a random pause between two actions.
const wait = "wait"

// randomActions returns the next actions of a random user.
func randomActions(r *rand.Rand, servers int, step int) []string {
	order := r.Perm(servers)
	name := func(i int) string { return fmt.Sprint("s", order[i%servers]+1) }
	group := func(from, to int) (list string) {
		for i := from; i < to; i++ {
			list += " " + name(i)
		}
		return list
	}
	client := fmt.Sprint("c", 1+r.IntN(3))
	letter := string(rune('A'+step%26)) + string(rune('a'+step/26))
	var deafen, mute []string // one-way cuts of all links of a server
	for i := 1; i < servers; i++ {
		deafen = append(deafen, "cut "+name(i)+" -> "+name(0))
		mute = append(mute, "cut "+name(0)+" -> "+name(i))
	}
	choices := [][]string{
		{"append " + client + " x " + letter}, {"append " + client + " x " + letter}, {"fire 3 x"}, {fmt.Sprintf("fire 3 x from %c", 'A'+step)},
		{"put " + client + ` x "a | b"`}, {"get " + client + " x"}, {"append " + client + ` "my key" "a long \"value\" of S1, at index 3"`}, {"get " + client + ` "my key"`},
		{"cas " + client + ` y "" ` + letter},
		{"lose reply", "append " + client + " x " + letter}, {"lose reply", "cas " + client + " y other new"},
		{"partition" + group(0, servers/2) + " " + client + " |" + group(servers/2, servers), "fire 3 x"},
		{"partition" + group(0, servers/2) + " |" + group(servers/2, servers)},
		{"isolate leader", "fire 3 x"}, {"bridge " + name(0)}, {"cut " + name(0) + " " + name(1)}, {"cut " + name(0) + " -> " + name(1)},
		{"isolate leader", wait, "heal", wait, "crash leader"}, {"isolate leader", wait, "fire 3 x", wait, "heal", wait, "crash leader"},
		deafen, mute,
		{"crash leader"}, {"crash " + name(0)}, {"crash" + group(0, (servers+1)/2)}, {"restart " + name(0)},
		{"pause leader"}, {"pause" + group(0, (servers+1)/2)}, {"timeout " + name(0)},
		{"wipe " + name(0), "restart " + name(0)},
		{"loss 100%"}, {"loss 10%"}, {"latency 400ms"}, {"latency 400ms..500ms"}, {"latency " + name(0) + " " + name(1) + " 400ms"},
		{"clock leader -90%"}, {"clock " + name(0) + " +900%"}, {"timeout" + group(0, servers-1)}, {"get " + client + " x via " + name(0)},
		{"fill" + group(0, (servers+1)/2)}, {"fill" + group(0, (servers+1)/2), "cut " + client + " " + name(0)}, {"disk 400ms"}, {"disk 400ms", "crash leader"},
		{"fill " + name(0), "timeout " + name(0)}, {"disk " + name(0) + " 400ms", "transfer " + name(0)},
		{"disk 250ms", "crash leader"}, {"disk 70ms", "latency 100ms"}, {"clock " + name(0) + " -90%", "latency 400ms"},
		{"heal"}, {"heal"}, {"heal"}, {"restart all"}, {"resume all"}, {"loss 0%"}, {"latency 10ms"},
	}
	if r.IntN(4) == 0 {
		return []string{"loss 0%", "latency 9ms", "latency 10ms", "clock all 0%", "free all", "disk 1ms", "resume all", "restart all", "heal"}
	}
	return choices[r.IntN(len(choices))]
}

// actAtRandom performs the result of randomActions.
func (p *player) actAtRandom(r *rand.Rand, servers int, step int) {
	for _, line := range randomActions(r, servers, step) {
		if line == wait {
			p.play(time.Duration(300+r.IntN(500))*time.Millisecond, 10*time.Millisecond)
		} else {
			p.try(line)
		}
	}
}

// expectStall plays on without actions. If an operation then waits and nothing commits, the sentence must
// be about that. The claim of that sentence checks that an obstacle is real.
func (p *player) expectStall() (stalled bool) {
	const tick, ticks = 20 * time.Millisecond, 50
	p.play(4*time.Second, tick)
	told, proposed := 0, 0
	for range ticks {
		p.play(tick, tick)
		if p.claim.obstacle || p.claim.wait {
			told++
		}
		if p.sentence.Next != voice.NoStep {
			proposed++
		}
	}
	stalled = !isIdle(p) && p.view.Now.Sub(p.lastCommit) >= 4*time.Second
	if stalled && 2*told < ticks {
		p.fail("nothing has committed since %v, and the caption says so in %d of %d ticks, want at least half", p.lastCommit, told, ticks)
	}
	if proposed == 0 && p.hasOnlyKnownFaults() && len(p.view.Verdict.Violations) == 0 {
		p.fail("no caption proposes a step in %d ticks after 4 s without actions, want a proposal", ticks)
	}
	return stalled
}

// hasOnlyKnownFaults reports whether the faults are crashes, pauses, full disks and cuts.
func (p *player) hasOnlyKnownFaults() bool {
	isUnusual := func(s cluster.ServerView) bool { return s.Clock != 0 || s.DiskTime > 10*time.Millisecond }
	n := &p.view.Network
	hasUsualLinks := n.Loss == 0 && n.Bandwidth == 0 && n.MaxLatency < 50*time.Millisecond
	return hasUsualLinks && !p.view.BrokenAssumptions && !slices.ContainsFunc(p.view.Servers, isUnusual)
}

// rareClaims need a coincidence that the random runs do not have. Other tests cover most of them.
var rareClaims = []string{"step-down for a leader", "several sides", "no two together", "win just before a step-down", "snapshot transfer", "compacted entries", "leader under load", "fire of many", "start alone", "minority entry", "read", "cut-off leader", "removal", "unconfirmed result", "no joint quorum", "commit without a reason", "commit of an older entry", "two leaders of one term"}

func TestCaptionsAreTrueUnderRandomActions(t *testing.T) {
	used, stalls, followed := map[string]int{}, 0, 0
	for seed := range uint64(slow.Count(2, 300)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 3))
			servers := []int{5, 4, 3, 5, 2}[seed/2%5]
			header := []string{"", figure2}[seed%2] + []string{"", "", "snapshot 100\n"}[seed%3]
			if seed%7 == 6 {
				header += "bandwidth 2kbit\n"
			}
			p := newPlayer(t, fmt.Sprintf("seed %d\nservers %d\nclients 3\n%s", seed, servers, header))
			p.invite, p.used = r.IntN(4) > 0, used
			p.live = seed%4 < 2
			p.jump()
			p.play(500*time.Millisecond, 10*time.Millisecond)
			for step := range 20 {
				p.actAtRandom(r, servers, step)
				pause := time.Duration(r.Int64N(int64(time.Second))) >> r.IntN(5)
				p.play(pause, []time.Duration{0, 3 * time.Millisecond, 10 * time.Millisecond, 50 * time.Millisecond}[r.IntN(4)])
				switch r.IntN(8) {
				case 0:
					p.jump()
				case 1:
					if p.expectStall() {
						stalls++
					}
					if p.followRemedy() {
						followed++
					}
				}
			}
		})
	}
	if subtests.Filtered() {
		return
	}
	t.Logf("%d stalls, %d remedies, sentences by claim: %v", stalls, followed, used)
	for _, c := range slices.Concat(actionClaims, electionClaims, logClaims, operationClaims, resultClaims, stateClaims, obstacleClaims, snapshotClaims) {
		if used[c.name] == 0 && slow.On() && !slices.Contains(rareClaims, c.name) {
			t.Errorf("no run shows a caption of the kind %q, want at least one to check, or the kind listed in rareClaims", c.name)
		}
	}
}

func TestCaptionsOfMembershipChangesAreTrue(t *testing.T) {
	used := map[string]int{}
	for seed := range slow.Count(1, 4) {
		for _, steps := range []string{
			"add s6; 1s; promote s6", "add s6; 1s; promote s6 joint", "demote s2", "remove s2", "remove s1", "add s6; remove s3",
			"crash s1; add s6", "isolate s1; remove s2; 1s; heal", "remove s3; 3ms; crash s1",
			"latency 30ms; timeout s3; 1ms; remove s2", "crash s1; remove s2; remove s3",
			"add s6; 1s; isolate s6; 1s; promote s6", "remove s3; 8ms; crash s1", "crash s2 s3; remove s4; 9s",
			"pause s1; 1s; demote leader", "isolate s1; 1s; remove leader",
		} {
			p := newPlayer(t, fmt.Sprintf("seed %d\n%s", seed, []string{"", figure2}[seed%2]))
			p.used = used
			p.do("timeout s1; 1s; append c1 x A; 1s; " + steps)
			p.play(2*time.Second, []time.Duration{0, 2 * time.Millisecond}[(seed+1)/2%2])
		}
	}
	for _, c := range membershipClaims {
		if used[c.name] == 0 && slow.On() {
			t.Errorf("no run shows a caption of the kind %q, want at least one to check", c.name)
		}
	}
}

// The offer of the introduction says what Raft does, so the caption below it must not.
func TestTheFirstCaptionDescribesTheCluster(t *testing.T) {
	const want = "Five servers keep copies"
	for _, invite := range []bool{false, true} {
		p := newPlayer(t, figure2)
		p.invite = invite
		p.jump()
		if !strings.HasPrefix(p.sentence.Text, want) {
			p.fail("with ProposesSteps = %v, want the caption to begin with %q", invite, want)
		}
	}
}

func TestCaptionsReportASnapshotsTransferAndInstallation(t *testing.T) {
	slow.Test(t, "plays a long run")
	p := newPlayer(t, "snapshot 3000\nbandwidth 50Mbit\n"+figure2)
	p.do("timeout s1; 1s; crash s2")
	for range 4 {
		p.do("append c1 x " + strings.Repeat("a", 30000))
		p.play(time.Second, 10*time.Millisecond)
	}
	p.do("restart s2")
	p.play(2*time.Second, 0)
	p.expectClaim("snapshot transfer")
	p.expectClaim("installed snapshot")
}

func TestOneServerWithManyClientsHasItsOwnCaptions(t *testing.T) {
	p := newPlayer(t, "servers 1\nclients 25\n")
	p.do("1s; fire 25 x from Aa")
	p.play(time.Second, 0)
	expect.Equal(t, "the number of captions about starting alone", p.used["start alone"], 1)
	expect.Equal(t, "the number of captions about the 25 Appends", p.used["fire of many"], 1)
	p.expectClaim("commit without a reason")
}

func TestAResultGetsACaptionEvenAtHighSpeed(t *testing.T) {
	p := newPlayer(t, figure2)
	p.do("1s; put c1 greeting hello")
	p.play(10*time.Second, 30*time.Millisecond)
	p.expectSaid(`C1's Put has set greeting to "hello".`)
}

// With three of five servers down, Figure 2 lets the terms rise, and pre-vote keeps them.
func TestTermsRiseOnlyWithoutPreVote(t *testing.T) {
	for name, setting := range settings {
		t.Run(name, func(t *testing.T) {
			p := newPlayer(t, setting)
			p.do("timeout s1; 1s; crash s1 s2 s3; 3s")
			rises, says := p.server(4).Raft.Term > 5, p.claim.name == "rising terms"
			if want := setting == figure2; rises != want {
				p.fail("after 3 s without a majority, S4's term %d is above 5: got %t, want %t", p.server(4).Raft.Term, rises, want)
			}
			if says != rises {
				p.fail("with S4 in term %d, the caption is about rising terms: got %t, want %t", p.server(4).Raft.Term, says, rises)
			}
		})
	}
}

// The log of a crashed server keeps its conflict.
func TestTheCaptionReportsTheConflictOfACrashedServer(t *testing.T) {
	p := newPlayer(t, figure2)
	p.do("timeout s1; 1s; partition s1 c1 | s2 s3 s4 s5; append c1 x A; 2s; crash s1; 500ms")
	p.jump()
	p.expectSaid("S1 has A at index 2, but the cluster has committed another entry there.")
}

// An entry of an earlier term does not commit by its own copies (§5.4.2).
func TestAnOlderEntryIsSaidToCommitWithTheNoOp(t *testing.T) {
	p := newPlayer(t, "latency 10ms\n"+figure2)
	p.do("timeout s1; 1s; append c1 x A; 25ms; crash s1; timeout s2")
	p.play(100*time.Millisecond, 0)
	p.expectSaid("S2 committed its no-op when 3 of 5 servers had confirmed it. A, from term 1, committed with it.")
}

// The claim of a commit checks that its sentence names all older entries, or none.
func TestACommitNamesAllOlderEntriesOrNone(t *testing.T) {
	lists := 0
	for seed := range 24 {
		p := newPlayer(t, fmt.Sprintf("seed %d\nclients 9\nlatency 8ms..16ms\n%s", seed, figure2))
		p.do(fmt.Sprintf("timeout s1; 1s; fire %d; %dms; crash s1; timeout s2", 2+seed%8, 30+5*(seed/3)))
		p.play(time.Second, 0)
		for _, sentence := range p.protocol {
			if strings.Contains(sentence, " and ") && strings.Contains(sentence, "committed with it") {
				lists++
			}
		}
	}
	if lists == 0 {
		t.Error("no sentence lists several older entries, want at least one to check")
	}
}

func TestACommitThatIncludesAnOldNoOpNamesNoEntry(t *testing.T) {
	p := newPlayer(t, "latency 10ms\n"+figure2)
	p.do("timeout s1; 25ms; cut s3 -> s1; cut s4 -> s1; cut s5 -> s1; append c1 x A; 50ms; crash s1; heal; timeout s2")
	p.play(100*time.Millisecond, 0)
	p.expectSaid("S2 committed its no-op when 3 of 5 servers had confirmed it. All earlier entries are now committed too.")
}

// The step-down of the leader of term 1 is not the reason for term 3.
func TestAWinAfterACrashIsNotExplainedByAnEarlierStepDown(t *testing.T) {
	for seed := range slow.Count(1, 12) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			p := newPlayer(t, fmt.Sprintf("seed %d\n", seed))
			p.do("1s; isolate leader; 1s; heal; 1s; crash leader")
			p.play(time.Second, 0)
			if len(p.leaderships) < 3 {
				p.fail("%d elections were won, want at least 3: at the start, after the isolation and after the crash", len(p.leaderships))
			}
			p.expectSaid(fmt.Sprintf("wins term %d", p.view.Leader().Raft.Term))
		})
	}
}

func TestTheCaptionDescribesTheActionJustTaken(t *testing.T) {
	for steps, want := range map[string]string{
		`put c1 x "a | b"`:               `C1 asks to set x to "a | b".`,
		`put c1 x "will be lost"`:        `C1 asks to set x to "will be lost".`,
		"put c1 x `":                     "C1 asks to set x to \"`\".",
		"get c1 x":                       "C1 asks for the value of x.",
		"wipe s2; 100ms; restart s2":     "S2 restarted. Its disk was empty, so it had no term, no vote and no log.",
		"crash s2; 100ms; restart s2":    "S2 restarted with its log from disk. The leader will tell it how much is committed.",
		"fire 3 x from A":                "Three clients append A, B and C to x.",
		"fire 1 x from A":                "One client appends A to x.",
		"heal":                           "No link is cut.",
		"partition s1 | s2 | s3":         "A partition leaves S4 and S5 together. S1, S2 and S3 are each alone.",
		"partition s1 s2 | s3 | s4 s5":   "A partition leaves S1 and S2 together, and S4 and S5 together. S3 is alone.",
		"partition s1 | s2 | s3 | s4":    "A partition leaves every server alone.",
		"cut s1 s2; heal":                "The network heals.",
		"append c1 x A; append c1 x B":   "C1 is busy, so its new operation waits.",
		"append c1 x A; fire 2 x from B": "The clients get new Appends. Busy clients queue them.",
	} {
		t.Run(steps, func(t *testing.T) {
			p := newPlayer(t, "")
			p.do("1s; " + steps)
			expect.Equal(t, "the caption without its proposed step", p.statement, want)
		})
	}
}

func TestNoCaptionSaysThatAFailedSwapTakesEffect(t *testing.T) {
	for old, effect := range map[string]bool{"other": false, `""`: true} {
		t.Run("old value "+old, func(t *testing.T) {
			p := newPlayer(t, "")
			p.do("1s; lose reply c1; cas c1 x " + old + " new")
			p.play(2*time.Second, 0)
			p.expectSaid("from its session table")
			expect.Equal(t, "the number of captions about the answered retry", p.used["answered retry"], 1)
			if p.said("takes effect") && !effect {
				p.fail("a caption says that the failed swap takes effect, want none")
			}
		})
	}
}

// S1 leads in each case, before the steps.
func TestTheCaptionSaysWhyTheClusterIsStuck(t *testing.T) {
	const deaf = "cut s2 -> s1; cut s3 -> s1; cut s4 -> s1; cut s5 -> s1"
	for _, c := range []struct{ header, steps, want string }{
		{"", "loss 100%", "No server leads, and the network loses every message."},
		{figure2, "loss 100%", "S1 still leads term 1, but the network loses every message."},
		{"", "crash s1; loss 95%", "No server leads, and the network loses 95% of all messages."},
		{"", "crash s1; latency 400ms", "No server leads: a vote takes about 800 ms, and a timeout at most 300 ms. Press More to"},
		{figure2, "latency 400ms", "No server leads: a vote takes about 800 ms, and a timeout at most 300 ms. Press More to"},
		{figure2, deaf, "S1 cannot commit A, which is in 5 of 5 logs: it hears from only 1 of 5 servers. Press Heal."},
		{"", "pause s2 s3 s4", "No server leads, and none reaches a majority: 3 of 5 servers are paused. Resume a server."},
		{figure2, "crash s1 s2 s3", "With 2 of 5 servers up, no candidate gets a majority. Each timeout raises the term. Restart a server."},
		{"", "crash s1 s2 s3", "No server leads, and none reaches a majority: 3 of 5 servers are down. Restart a server."},
		{figure2, "fill s2 s3 s4", "S1 still leads term 1, but too many disks are full."},
		{figure2, "fill s2 s3 s4; cut c1 s2", "S1 still leads term 1, but too many disks are full. Press / and enter “free all”."},
		{"", "crash s1; fill s2 s3", "No server leads, and too many disks are full. Press / and enter “free all”."},
		{"", "crash all", "All servers are down."},
	} {
		t.Run(c.steps, func(t *testing.T) {
			p := newPlayer(t, c.header)
			p.do("timeout s1; 1s; " + c.steps + "; append c1 x A")
			if !p.expectStall() {
				p.fail("the run makes progress, want C1's Append to stay uncommitted")
			}
			p.expectSaid(c.want)
		})
	}
}

func TestASplitVoteWithEqualTimeoutsDoesNotCallThemRandom(t *testing.T) {
	const want = "Their timeouts aren't random."
	p := newPlayer(t, figure2+"election 200ms..200ms\n")
	for range 1000 {
		if p.said(want) {
			return
		}
		p.play(time.Millisecond, 0)
	}
	p.fail("no caption says %q, want one within 1 s", want)
}

// S4 leads term 1 in each case, before the steps. No sentence may propose Fire before the wanted one.
func TestTheCaptionSaysWhatDisturbsALeaderOrItsReads(t *testing.T) {
	const partition = "reads lease; get c2 y; 40ms; partition s4 c1 | s1 s2 s3 s5; "
	for _, c := range []struct{ header, steps, want string }{
		{figure2, "latency 400ms..500ms", "S4 still leads term 1, but its heartbeats take at least 400 ms to arrive. Press More to"},
		{figure2, "timeout s1 s2 s3 s5", "Four candidates split the votes of term 2, so none can win it. Random timeouts decide who tries next."},
		{figure2, "partition s4 s5 | s1 s2 s3", "S4 now reaches only S5. The others miss its heartbeats."},
		{figure2, "add s6 s7; 1s; partition s6 s7; 1s; promote s6 s7 joint", "S6 is not promoted yet: it is cut off from the leader, S4. Press Heal."},
		{"", partition + "get c1 x via s4", `C1's Get of x returns "".`},
		{"", partition + "140ms; get c1 x via s4", "C1 gets no result for its Get from S4, and does not retry."},
		{"", partition + "1s; get c1 x via s4", "C1 gets no result for its Get from S4, and does not retry."},
	} {
		t.Run(c.steps, func(t *testing.T) {
			p := newPlayer(t, "seed 42\n"+c.header)
			p.do("1010ms; " + c.steps)
			for range 1000 {
				if p.said(c.want) {
					return
				}
				if p.sentence.Next == voice.Fire && c.header == figure2 && !strings.Contains(c.steps, "timeout") {
					p.fail("the caption proposes Fire, want %q first", c.want)
				}
				p.play(time.Millisecond, 0)
			}
			p.fail("no caption says %q, want one within 1 s", c.want)
		})
	}
}

// After a jump, the voice does not know the entry that a slow disk is still replacing.
func TestAfterAJumpAnUnfinishedOverwriteIsCalledARemoval(t *testing.T) {
	p := newPlayer(t, figure2)
	p.do("timeout s1; 1s; partition s1 c1 | s2 s3 s4 s5; append c1 x A; 2s; disk s1 100ms; heal")
	for range 100 {
		p.play(5*time.Millisecond, 5*time.Millisecond)
		p.jump()
	}
	p.expectClaim("removal")
}

func TestWithoutTheSessionTableACaptionOnlyQuotesTheReply(t *testing.T) {
	p := newPlayer(t, "without session-table\n")
	p.do("1s; put c1 x 1")
	p.play(time.Second, 0)
	p.expectClaim("unconfirmed result")
}

func TestSlowDisksAreNoObstacleForAnIdleLeader(t *testing.T) {
	p := newPlayer(t, figure2)
	p.do("1s; disk 400ms; 1s; append c1 x A; 5s")
	if p.claim.obstacle {
		t.Errorf("the caption %q says that the cluster is stuck, want no obstacle, because no client is waiting", p.sentence.Text)
	}
	if p.sentence.Next != voice.Fire {
		t.Errorf("the caption %q proposes %q, want Fire", p.sentence.Text, proposals[p.sentence.Next].words)
	}
}

// Half of the servers are no majority, and one more are. S1 leads a side of each size.
func TestCaptionsCountAMajorityCorrectlyInEachClusterSize(t *testing.T) {
	for name, setting := range settings {
		for servers := 2; servers <= slow.Count(4, 6); servers++ {
			for side := 1; side < servers; side++ {
				t.Run(fmt.Sprintf("%s/%d of %d", name, side, servers), func(t *testing.T) {
					var others []string
					for id := side + 1; id <= servers; id++ {
						others = append(others, fmt.Sprint("s", id))
					}
					p := newPlayer(t, fmt.Sprintf("servers %d\n%s", servers, setting))
					p.do("timeout s1; 1s; append c1 x A")
					p.play(200*time.Millisecond, 0)
					p.do("crash " + strings.Join(others, " ") + "; append c1 x B")
					p.play(time.Second, 0)
					want := []string{fmt.Sprintf("when %d of %d servers, a majority,", servers/2+1, servers)}
					switch {
					case 2*side > servers:
						want = append(want, fmt.Sprintf("S1 committed B when %d of %d", servers/2+1, servers))
					case setting == figure2:
						want = append(want, fmt.Sprintf("S1 cannot commit B: it reaches only %d of %d servers", side, servers))
					default:
						p.expectStall()
						want = append(want, "S1 cannot commit B", fmt.Sprintf("a majority: %d of %d servers ", servers-side, servers), " down. Restart ")
					}
					for _, text := range want {
						p.expectSaid(text)
					}
				})
			}
		}
	}
}

func TestCandidateInAnEvenSplitIsInAMinority(t *testing.T) {
	p := newPlayer(t, "servers 4\n"+figure2)
	p.do("partition s1 s2 | s3 s4; 1ms; timeout s1; 1ms")
	p.play(20*time.Millisecond, 100*time.Microsecond)
	p.expectSaid("S1 tries to become leader, but it reaches only 2 of 4 servers.")
}
