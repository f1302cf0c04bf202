package voice_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// This file checks the labels in the picture as the other files check the captions: each label needs a
// claim, which must be true of the server beside it.

// labelled is a label with its subject.
type labelled struct {
	match
	view    *cluster.View
	server  *cluster.ServerView // whose log has the label, or that has sent the message
	payload any                 // of the message, or nil
}

func (l labelled) namesLastEntry() bool { return l.index(1) == l.server.Raft.Last() }

// logLabels has the claim of each remark after a log, by its pattern.
var logLabels = map[string]func(labelled) bool{
	`entry # waits for a majority`: func(l labelled) bool {
		config := &l.server.Raft.Config
		return l.leadsWithOwnEntry() && l.namesLastEntry() && !l.majorityHasLastEntry(config.Outgoing) && !l.majorityHasLastEntry(config.Voters)
	},
	`entry # waits for a majority of the old voters`: func(l labelled) bool {
		config := &l.server.Raft.Config
		return l.leadsWithOwnEntry() && l.namesLastEntry() && !l.majorityHasLastEntry(config.Outgoing) && l.majorityHasLastEntry(config.Voters)
	},
	`entry # waits for a majority of the new voters`: func(l labelled) bool {
		config := &l.server.Raft.Config
		return l.leadsWithOwnEntry() && l.namesLastEntry() && l.majorityHasLastEntry(config.Outgoing) && !l.majorityHasLastEntry(config.Voters)
	},
	`entry # waits for confirmations`: func(l labelled) bool {
		confirmed := 1
		for _, peer := range l.server.Raft.Peers {
			if peer.Match >= l.server.Raft.Last() {
				confirmed++
			}
		}
		unconfirmed := confirmed < raft.Quorum(len(l.view.Servers)) || l.server.Writing > 0
		return l.leadsWithOwnEntry() && l.namesLastEntry() && l.server.Raft.Commit < l.server.Raft.Last() && unconfirmed
	},
	`entry # needs an entry of term # to commit`: func(l labelled) bool {
		return l.leads() && l.namesLastEntry() && l.server.Raft.Term == l.term(2) && l.lastEntry().Term < l.term(2)
	},
	`conflicts with a commit`:                    func(l labelled) bool { return l.firstConflict() != 0 },
	`will be overwritten|can never be committed`: func(l labelled) bool { return l.firstConflict() != 0 || l.firstSafeRival() != 0 },
	`learner`: func(l labelled) bool {
		own := &l.server.Raft.Config
		isMember := slices.Contains(own.Learners, l.server.ID) || l.server.Standing != cluster.Outside
		return isMember && !own.IsVoter(l.server.ID)
	},
	`entry # is applied, although it repeats entry #`: func(l labelled) bool { return l.effects(l.index(1)) > 1 },
	`entry # is skipped: a duplicate of entry #`:      func(l labelled) bool { return l.effects(l.index(1)) < l.tries(l.index(1)) },
}

// replyLabels has the claim of each label of a reply, by its pattern.
var replyLabels = map[string]func(labelled) bool{
	`yes|no`:  func(l labelled) bool { return l.payload.(*raft.RequestVoteReply).Granted == (l.match[0] == "yes") },
	`refused`: func(l labelled) bool { return !l.payload.(*raft.AppendEntriesReply).Success },
	`ok|saved ok`: func(l labelled) bool {
		reply := l.payload.(*kv.Reply)
		return reply.Status == kv.OK && l.view.Service.Find(reply.Client, reply.Seq) != nil
	},
	`ask S#`:          func(l labelled) bool { return l.payload.(*kv.Reply).Leader == l.match.server(1) },
	`no leader`:       func(l labelled) bool { return l.payload.(*kv.Reply).Status == kv.NotLeader },
	`outcome unknown`: func(l labelled) bool { return l.payload.(*kv.Reply).Status == kv.Lost },
}

func (l labelled) leads() bool { return l.server.Up && l.server.Raft.Role == raft.Leader }

func (l labelled) lastEntry() *raft.Entry { return l.server.Raft.Entry(l.server.Raft.Last()) }

// leadsWithOwnEntry reports whether a majority is enough to commit the server's last entry (section 5.4.2).
func (l labelled) leadsWithOwnEntry() bool {
	return l.leads() && l.lastEntry().Term == l.server.Raft.Term
}

func (l labelled) majorityHasLastEntry(voters []raft.ID) bool {
	last, copies := l.lastEntry(), 0
	for _, id := range voters {
		if e := l.view.Server(id).Raft.Entry(last.Index); e != nil && e.Term == last.Term {
			copies++
		}
	}
	return copies >= raft.Quorum(len(voters))
}

// firstConflict returns the first index at which the server has another entry than the committed one, or 0.
func (l labelled) firstConflict() raft.Index {
	for _, e := range l.server.Raft.Log {
		if committed := l.view.Ledger.CommittedTerm(e.Index); committed != 0 && committed != e.Term {
			return e.Index
		}
	}
	return 0
}

// firstSafeRival returns the first index at which another log has a different entry that is safe, or 0.
func (l labelled) firstSafeRival() raft.Index {
	for _, own := range l.server.Raft.Log {
		for i := range l.view.Servers {
			if e := l.view.Servers[i].Raft.Entry(own.Index); e != nil && e.Term != own.Term && l.view.IsSafe(e.Index, e.Term) {
				return own.Index
			}
		}
	}
	return 0
}

// appended returns the value of the Append at an index. Each one has its own.
func (l labelled) appended(index raft.Index) string {
	command, _ := kv.DecodeCommand(l.server.Raft.Entry(index).Data)
	return command.Op.Value
}

// effects counts how often the server's own value has the Append at an index.
func (l labelled) effects(index raft.Index) int {
	return strings.Count(string(l.server.KV.Keys[0].Value), l.appended(index))
}

// tries counts the entries with the Append at an index that the server has applied.
func (l labelled) tries(index raft.Index) (entries int) {
	for _, x := range l.view.Service.Executions {
		if x.Index <= l.server.KV.Applied && x.Op.Value == l.appended(index) {
			entries++
		}
	}
	return entries
}

// labelReader runs a session, and checks its labels.
type labelReader struct {
	t       *testing.T
	session *cluster.Session
	actions []string
	used    map[string]int // by pattern
}

func newLabelReader(t *testing.T, header string, used map[string]int) *labelReader {
	t.Helper()
	sc, err := script.Parse(strings.NewReader("workload none\nlatency 5ms\n"+figure2+header), "header")
	if err != nil {
		t.Fatalf("parsing the header %q: %v", header, err)
	}
	session, err := cluster.Open(builtin.Code(), sc, cluster.Options{Narrate: true, Trace: -1})
	if err != nil {
		t.Fatalf("opening a run with the header %q: %v", header, err)
	}
	return &labelReader{t: t, session: session, actions: []string{header}, used: used}
}

// play performs actions, and checks the labels for a time after them. It ignores an action that is not possible.
func (r *labelReader) play(d time.Duration, lines ...string) {
	for _, line := range lines {
		if _, err := r.session.Do(line); err == nil {
			r.actions = append(r.actions, fmt.Sprint("at ", r.session.Now().Duration(), " ", line))
		}
	}
	const step = 4 * time.Millisecond // less than the latency, so that it sees each message
	for range d / step {
		for end := r.session.Now().Add(step); !r.session.AdvanceTo(end); {
		}
		var v cluster.View
		r.session.View(&v)
		r.checkLogs(&v)
		r.checkReplies(&v)
	}
}

func (r *labelReader) check(claims map[string]func(labelled) bool, label string, l labelled) {
	for pattern, holds := range claims {
		if l.match = labelPatterns[pattern].FindStringSubmatch(label); l.match != nil && holds(l) {
			r.used[pattern]++
			return
		}
	}
	for pattern := range claims {
		if labelPatterns[pattern].MatchString(label) {
			r.t.Fatalf("at %v, S%d's label %q is false, want it to pass the check for %q, in this run:\n%s", l.view.Now.Duration(), l.server.ID, label, pattern, strings.Join(r.actions, "\n"))
		}
	}
	r.t.Fatalf("at %v, S%d's label %q is unknown, want a pattern for it in logLabels or replyLabels, in this run:\n%s", l.view.Now.Duration(), l.server.ID, label, strings.Join(r.actions, "\n"))
}

var labelPatterns = func() map[string]*regexp.Regexp {
	compiled := map[string]*regexp.Regexp{}
	for _, claims := range []map[string]func(labelled) bool{logLabels, replyLabels} {
		for pattern := range claims {
			compiled[pattern] = regexp.MustCompile("^(?:" + placeholders.Replace(pattern) + ")$")
		}
	}
	return compiled
}()

var rowRemark = regexp.MustCompile(`last index \d+(?:, voters [^,]+)?(?:, (.+))?$`)

// remarks returns the remark after each log that has one. framed is the index of the subject's column, or 0.
func remarks(v *cluster.View, framed raft.Index) map[raft.ID]string {
	options := scene.Options{Key: "unused", Subject: scene.Subject{Index: framed}}
	f := scene.Frame{View: v, List: new(draw.List), Tree: new(ui.Tree), Options: options}
	f.Logs(draw.Rect{W: 3000, H: 400}, scene.LogScroll{})
	found := map[raft.ID]string{}
	for i := range v.Servers {
		id := v.Servers[i].ID
		if m := rowRemark.FindStringSubmatch(f.Tree.Find(fmt.Sprint("log/", int(id))).Value); m != nil && m[1] != "" {
			found[id] = m[1]
		}
	}
	return found
}

func (r *labelReader) checkLogs(v *cluster.View) {
	for id, label := range remarks(v, 0) {
		l := labelled{view: v, server: v.Server(id)}
		r.check(logLabels, label, l)
		r.checkInFrame(label, l)
	}
}

// checkInFrame checks that a remark names its entry if it stands in the frame of a later column.
func (r *labelReader) checkInFrame(label string, l labelled) {
	want := label
	if label != "learner" && !strings.HasPrefix(label, "entry ") {
		want = fmt.Sprint("entry ", cmp.Or(l.firstConflict(), l.firstSafeRival(), l.server.Raft.Last()), " ", label)
	}
	if got := remarks(l.view, l.server.Raft.Last()+1)[l.server.ID]; got != want {
		r.t.Fatalf("at %v, the label after S%d's log is %q, want %q, because it lies in the highlighted column of a later index", l.view.Now.Duration(), l.server.ID, got, want)
	}
}

// checkReplies checks the texts that each reply adds to the picture of the cluster.
func (r *labelReader) checkReplies(v *cluster.View) {
	for _, m := range v.InFlight {
		switch reply := m.Payload.(type) {
		case *kv.Reply, *raft.RequestVoteReply:
		case *raft.AppendEntriesReply:
			if reply.Success {
				continue
			}
		default:
			continue
		}
		without := stageTexts(*v, nil)
		for _, text := range stageTexts(*v, []cluster.MessageView{m}) {
			if !slices.Contains(without, text) {
				label := text[strings.LastIndex(text, ": ")+1:] // a reply to a client begins with its operation
				r.check(replyLabels, strings.TrimSpace(label), labelled{view: v, server: v.Server(m.From.Server), payload: m.Payload})
			}
		}
	}
}

// stageTexts returns the texts in the picture of the cluster, with only some messages.
func stageTexts(v cluster.View, messages []cluster.MessageView) (texts []string) {
	v.InFlight = messages
	v.Lost = nil
	f := scene.Frame{View: &v, List: new(draw.List), Tree: new(ui.Tree), Options: scene.Options{Labels: true}}
	f.Stage(draw.Rect{W: 1200, H: 800})
	for _, c := range f.List.Cmds {
		if c.Op == draw.OpText && c.Text != "" {
			texts = append(texts, c.Text)
		}
	}
	return texts
}

func TestLabelsAreTrueUnderRandomActions(t *testing.T) {
	used := map[string]int{}
	for seed := range uint64(slow.Count(1, 18)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 4))
			servers := 3 + 2*random.IntN(2)
			flaw := []string{"with leader-noop", "without leader-noop", "without sessions-in-snapshot"}[seed%3]
			r := newLabelReader(t, fmt.Sprintf("seed %d\nservers %d\nclients 3\nsnapshot 200\n", seed, servers), used)
			r.play(0, flaw)
			for step := range slow.Count(10, 20) {
				server := fmt.Sprint("s", 1+random.IntN(servers))
				write := fmt.Sprintf("append c%d x <%d>", 1+random.IntN(3), step)
				var deafen []string
				for id := range servers {
					deafen = append(deafen, fmt.Sprintf("cut s%d -> %s", id+1, server))
				}
				choices := [][]string{
					{write}, {"lose reply", write}, {"isolate leader", write}, append(deafen, write),
					{"timeout " + server}, {"crash " + server}, {"restart all", "heal"}, {"heal"},
				}
				r.play(time.Duration(random.IntN(300))*time.Millisecond, choices[random.IntN(len(choices))]...)
			}
		})
	}
	t.Logf("labels by claim: %v", used)
}

func TestRareStatesGetTheirOwnTrueLabels(t *testing.T) {
	const turn, header = 300 * time.Millisecond, "servers 3\nclients 2\nelection 1h..2h\nsnapshot 100\n"
	for claim, turns := range map[string][]string{
		`entry # waits for confirmations`: {"timeout s1", "cut s2 -> s1; cut s3 -> s1; append c1 x <1>"},
		`entry # needs an entry of term # to commit`: { // also without a majority
			"without leader-noop; timeout s1", "isolate s1; append c1 x <1> via s1", "crash s1; restart s1; heal",
			"timeout s1; when s1 leads isolate s1",
		},
		`entry # waits for a majority of the new voters`: {"timeout s1", "isolate s2; remove s3 joint"},
		`entry # waits for a majority of the old voters`: {"timeout s1", "add s4 s5", "partition s1 s4 s5 | s2 s3; promote s4 s5"},
		`outcome unknown`: {"without leader-noop; timeout s1", "isolate s1; timeout s2", "append c1 x <1> via s1; heal"},
		`entry # is applied, although it repeats entry #`: { // only S2 has lost its session table
			"without sessions-in-snapshot; timeout s1", "append c1 x <1>; cut s1 -> c1; cut s2 -> c1; cut s3 -> c1",
			"append c2 x " + strings.Repeat("long", 30), "crash s2", "restart s2", "timeout s2", "heal", "heal",
		},
	} {
		t.Run(claim, func(t *testing.T) {
			r := newLabelReader(t, header, map[string]int{})
			for _, lines := range turns {
				r.play(turn, strings.Split(lines, "; ")...)
			}
			if r.used[claim] == 0 {
				t.Errorf("after the actions %q, no label matches %q, want one; labels seen, with counts: %v", turns, claim, r.used)
			}
		})
	}
}
