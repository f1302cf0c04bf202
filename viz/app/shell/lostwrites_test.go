package shell

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/player/playback"
)

// These tests leave the recipes, and compare the violation's card with the writes that are really gone.

// typeAction types a line into the action box.
func (r *rig) typeAction(line string) {
	r.key("/")
	r.typeText(line)
	r.key("Enter")
}

// playFor plays for d of virtual time, or until a violation stops the run, and then pauses.
func (r *rig) playFor(d time.Duration) {
	r.t.Helper()
	end := r.view.Now.Add(d)
	if !r.player.Playing {
		r.key("Space")
	}
	r.playUntil("a pause", func() bool { return r.view.Now >= end || (!r.player.Playing && r.decisionSearch == nil) })
	if r.player.Playing {
		r.key("Space")
	}
	r.settle()
}

// withoutRule returns free play in real time, with a leader and with the rule off.
func withoutRule(t *testing.T, rule string, seed uint64) *rig {
	const realTime playback.Speed = 9
	r := open(t, laptop)
	r.Apply(newSeed{seed})
	r.Apply(setSpeed{realTime})
	r.lead().typeAction("without " + rule)
	return r
}

// loseWrites lets a follower miss what the user does in between, and then makes it the leader.
func (r *rig) loseWrites(between func()) {
	r.t.Helper()
	behind := serverWord(r.follower(0))
	r.typeAction("isolate " + behind)
	between()
	r.key("H")
	r.typeAction("timeout " + behind)
	r.playFor(2 * time.Second)
}

func TestTheCardCountsLostWritesAfterLaterOperations(t *testing.T) {
	const want = "5 clients lost confirmed writes."
	r := withoutRule(t, "election-restriction", 1)
	r.loseWrites(func() {
		r.click("button/fire")
		r.playFor(200 * time.Millisecond)
		r.typeAction("get c2 x")
		r.typeAction("get c3 x")
		r.playFor(200 * time.Millisecond)
	})
	r.find("violation/text", want)
	expect.Equal(t, "the clients that are marked", r.markedWriters(), 5)
	expect.Contains(t, "the text on C2, which has read since", strings.Join(r.textsIn(r.node("client/2").Rect), " "), "lost a write")

	for range 12 { // more than a view lists for each client
		r.click("button/fire")
		r.playFor(100 * time.Millisecond)
	}
	r.key("ArrowLeft") // a jump forgets the harm that playback has passed
	r.settle()
	expect.Contains(t, "the account after twelve more bursts", r.account().Headline, want)
}

func TestTheCardCountsALostWriteThatTheSessionTableConfirmed(t *testing.T) {
	r := withoutRule(t, "election-restriction", 1)
	r.loseWrites(func() {
		r.click("button/lose")
		r.click("button/fire")
		r.playFor(2 * time.Second)
	})
	expect.Equal(t, "the retries answered from the session table", r.view.Stats.AnsweredFromSession > 0, true)
	r.find("violation/text", "5 clients lost confirmed writes.")
}

func TestTheCardSaysThatOneClientLostSeveralWrites(t *testing.T) {
	r := withoutRule(t, "election-restriction", 1)
	r.loseWrites(func() {
		r.typeAction("append c2 x A")
		r.typeAction("append c2 x B")
		r.playFor(400 * time.Millisecond)
	})
	r.find("violation/text", "C2 lost confirmed writes.")
}

// erasedWriters replays the run up to the playhead. It returns the number of clients with a confirmed write that no log
// has, and the most that ever had one that no leader's log had.
func (r *rig) erasedWriters() (now, most int) {
	type write struct {
		client kv.ClientID
		seq    uint64
	}
	confirmed := map[write]bool{}
	var v cluster.View
	lacking := func(counts func(*cluster.ServerView) bool) int {
		stored := map[write]bool{}
		for _, s := range v.Servers {
			for i := 0; counts(&s) && i < len(s.Raft.Log); i++ {
				command := facts.CommandOf(&s.Raft.Log[i])
				stored[write{command.Client, command.Seq}] = true
			}
		}
		clients := map[kv.ClientID]bool{}
		for w := range confirmed {
			if !stored[w] {
				clients[w.client] = true
			}
		}
		return len(clients)
	}
	anyServer := func(*cluster.ServerView) bool { return true }

	s := r.travel.Replay(nil, r.travel.Current(), func(s *cluster.Session) bool { return s.Events() <= 1 }).Session
	for s.Events() < r.view.Events && s.Step() {
		s.View(&v)
		for _, c := range v.Clients {
			if c.Completed > 0 && c.LastOp.Kind != kv.Get {
				confirmed[write{c.ID, c.Last.Seq}] = true
			}
		}
		if len(v.Verdict.Violations) == 0 {
			continue
		}
		most = max(most, lacking(anyServer))
		if v.Leader() != nil {
			most = max(most, lacking((*cluster.ServerView).Leads))
		}
	}
	return lacking(anyServer), most
}

var lossOnScreen = regexp.MustCompile(`(?:(\d+) clients|C\d) lost (?:a )?confirmed write`)

// lostWritersIn returns the number of clients that a text says have lost writes.
func lostWritersIn(text string) int {
	match := lossOnScreen.FindStringSubmatch(text)
	if match == nil {
		return 0
	}
	n, _ := strconv.Atoi(match[1]) // 0 if it names one client
	return max(n, 1)
}

// markedWriters returns the number of clients whose cards say that a write is lost.
func (r *rig) markedWriters() (n int) {
	for _, node := range r.tree.Nodes {
		if strings.HasPrefix(node.ID, "client/") && strings.HasSuffix(node.Value, "write is lost") {
			n++
		}
	}
	return n
}

// moveAtRandom does one thing that a user might do in an experiment, and plays on for a while.
func (r *rig) moveAtRandom(dice *rand.Rand) {
	server := strconv.Itoa(1 + dice.IntN(5))
	moves := []string{
		"A", "A", "A", "Y", "Y", "L", "U", "-", "|", "H", "R", "Escape", "V", "#", "Shift+ArrowRight", "ArrowRight",
		server + " I", server + " I", server + " C", "H " + server + " T", "H " + server + " T",
	}
	for _, key := range strings.Fields(moves[dice.IntN(len(moves))]) {
		r.key(key)
		r.settle()
	}
	r.playFor(time.Duration(10+dice.IntN(200)) * time.Millisecond)
}

func TestTheScreenCountsLostWritesInRandomPlay(t *testing.T) {
	rules := []string{"election-restriction", "majority-to-commit", "append-consistency-check", "answer-after-commit", "persistent-log"}
	losses := 0
	for seed := range uint64(slow.Count(2, 4)) {
		rule := rules[int(seed)%len(rules)]
		t.Run(fmt.Sprint("without ", rule, ", seed ", seed), func(t *testing.T) {
			dice := rand.New(rand.NewPCG(seed, 0))
			r := withoutRule(t, rule, seed+1)
			if rule == rules[0] {
				r.loseWrites(func() {
					for _, key := range []string{"A", "Y", "L", "Y"}[:1+dice.IntN(4)] {
						r.key(key)
						r.playFor(100 * time.Millisecond)
					}
				})
			}

			for move := range 25 {
				r.moveAtRandom(dice)
				if r.account().Headline == "" || move%slow.Count(6, 2) != 0 { // the check replays the whole run
					continue
				}
				least, most := r.erasedWriters()
				losses += least
				if got := lostWritersIn(r.account().Headline); got < least || got > most {
					t.Fatalf("after %q, the account is %q, want %d to %d clients with lost writes", r.lines(), r.account().Headline, least, most)
				}
				if counted := lostWritersIn(r.account().Headline); r.screen.Tab() == onscreen.TabCluster {
					expect.Equal(t, "the marked clients, compared with the account's count", r.markedWriters(), counted)
				}
				shown := r.wordsOf("violation/text") + r.wordsOf("sentence")
				if got := lostWritersIn(shown); got != 0 && (got < least || got > most) {
					t.Fatalf("after %q, the screen says %q, want %d to %d clients with lost writes", r.lines(), shown, least, most)
				}
			}
		})
	}
	if losses == 0 {
		t.Error("no run loses a write, want some to check")
	}
}
