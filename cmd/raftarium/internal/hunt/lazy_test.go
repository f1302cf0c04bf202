package hunt

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// laziness says what a machine leaves out, compared with raftarium's own.
type laziness struct {
	nodeStatus    func(*raft.Status)
	nodeIgnores   func(raft.Event) bool
	serverStatus  func(*kv.ServerStatus)
	serverStart   func(*kv.ServerStart)
	serverEffects func(*kv.ServerEffects)
	shallowClone  bool
	bug           string // a rule that the machines secretly break
}

// code returns a user's Raft and server, which have no rules, with raftarium's client.
func (l laziness) code() cluster.Code {
	own := builtin.Code()
	code := own
	code.Raft = raft.Implementation{Name: "mine", New: func() raft.Machine { return lazyNode{own.Raft.New(), &l} }}
	code.Server = kv.ServerImplementation{Name: "mine", New: func() kv.Server { return lazyServer{own.Server.New(), &l} }}
	return code
}

type lazyNode struct {
	raft.Machine
	*laziness
}

func (n lazyNode) Step(ev raft.Event, out *raft.Effects) {
	if start, ok := ev.(*raft.Start); ok {
		start.Without = []string{n.bug}
	}
	if n.nodeIgnores == nil || !n.nodeIgnores(ev) {
		n.Machine.Step(ev, out)
	}
}

func (n lazyNode) Clone() raft.Machine { return lazyNode{n.Machine.Clone(), n.laziness} }

func (n lazyNode) Inspect(st *raft.Status) {
	n.Machine.Inspect(st)
	if n.nodeStatus != nil {
		n.nodeStatus(st)
	}
}

type lazyServer struct {
	kv.Server
	*laziness
}

func (s lazyServer) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	if start, ok := ev.(*kv.ServerStart); ok {
		start.Without = []string{s.bug}
		if s.serverStart != nil {
			s.serverStart(start)
		}
	}
	s.Server.Step(ev, out)
	if s.serverEffects != nil {
		s.serverEffects(out)
	}
}

func (s lazyServer) Clone() kv.Server {
	if s.shallowClone {
		return s
	}
	return lazyServer{s.Server.Clone(), s.laziness}
}

func (s lazyServer) Inspect(st *kv.ServerStatus) {
	s.Server.Inspect(st)
	if s.serverStatus != nil {
		s.serverStatus(st)
	}
}

func is[E raft.Event](ev raft.Event) bool {
	_, ok := ev.(E)
	return ok
}

func invokeCode(t *testing.T, code cluster.Code, stdin string, args ...string) clitest.Invocation {
	return clitest.InvokeWith(t.Context(), t, cli.Program{Code: code}, stdin, args...)
}

// eventfulRun has retries, snapshots, a restart, a transfer and a membership change.
const eventfulRun = `servers 3
clients 3
for 5s
workload append
snapshot 1000
at 500ms transfer s1
at 600ms transfer s2
at 900ms lose reply
at 1s crash s3
at 1200ms restart s3
at 1500ms add s4
at 2s load mixed
at 2500ms load none
`

func TestLazyMachines(t *testing.T) {
	const safety, once = "  safety  ", "  exactly once  "
	for _, c := range []struct {
		name   string
		lazy   laziness
		more   string // another line of the scenario
		row    string // the verdict's row that must not say "kept"
		words  string // names the omission
		status int    // without a bug
	}{
		{"Role", laziness{nodeStatus: func(st *raft.Status) { st.Role = 0 }}, "", safety, "Inspect never sets Role", cli.StatusOK},
		{"Term", laziness{nodeStatus: func(st *raft.Status) { st.Term = 0 }}, "", safety, "Inspect never sets Term", cli.StatusOK},
		{"Commit", laziness{nodeStatus: func(st *raft.Status) { st.Commit = 0 }}, "", safety, "Inspect never sets Commit", cli.StatusUnsafe},
		{"Peers", laziness{nodeStatus: func(st *raft.Status) { st.Peers = nil }}, "", safety, "Match in Peers", cli.StatusOK},
		{"Config", laziness{nodeStatus: func(st *raft.Status) { st.Config = raft.Config{} }}, "", safety, "Inspect never sets Config", cli.StatusOK},
		{"Performed", laziness{serverEffects: func(out *kv.ServerEffects) { out.Performed = nil }}, "", once, "out.Performed", cli.StatusOK},
		{"Performed.Client", laziness{serverEffects: withoutClients}, "", once, "out.Performed", cli.StatusOK},
		{"Applied", laziness{serverStatus: func(st *kv.ServerStatus) { st.Applied = 0 }}, "", once, "Inspect doesn't set Applied", cli.StatusOK},
		{"Keys", laziness{serverStatus: func(st *kv.ServerStatus) { st.Keys = nil }}, "", once, "in Keys", cli.StatusUnsafe},
		{"LogLimit", laziness{serverStart: func(ev *kv.ServerStart) { ev.LogLimit = 0 }}, "", "", "never added a snapshot to out.Compacts", cli.StatusOK},
		{"Reads", laziness{serverStart: func(ev *kv.ServerStart) { ev.Reads = kv.ReadsByLog }}, "reads index", "", "never added to out.Reads", cli.StatusOK},
		{"Compact", laziness{nodeIgnores: is[*raft.Compact]}, "", "", "never saved a snapshot after a Compact", cli.StatusOK},
		{"Read", laziness{nodeIgnores: is[*raft.Read]}, "reads index", "", "never answered a Read", cli.StatusNoProgress},
		{"TransferLeadership", laziness{nodeIgnores: is[*raft.TransferLeadership]}, "", "", "never answered a TransferLeadership", cli.StatusOK},
		{"ChangeMembership", laziness{nodeIgnores: is[*raft.ChangeMembership]}, "", "", "never answered a ChangeMembership", cli.StatusOK},
	} {
		for _, bug := range []string{"", "session-table"} {
			t.Run(c.name+"/"+bug, func(t *testing.T) {
				c.lazy.bug = bug
				r := invokeCode(t, c.lazy.code(), c.more+"\n"+eventfulRun, "run", "-")

				r.WantInStdout(c.words)
				if bug == "" {
					r.WantStatus(c.status)
				} else if r.Status == cli.StatusOK {
					t.Errorf("the planted bug passes, want a failure\n%v", r)
				}
				for line := range strings.Lines(r.Stdout) {
					if c.row != "" && strings.HasPrefix(line, c.row) && strings.Contains(line, "kept") {
						t.Errorf("the verdict says %q, want no claim about an unchecked property", line)
					}
				}
			})
		}
	}
}

func TestViolationCausedByAnEmptyFieldNamesIt(t *testing.T) {
	noKeys := laziness{serverStatus: func(st *kv.ServerStatus) { st.Keys = nil }}.code()
	invokeCode(t, noKeys, eventfulRun, "run", "-").WantInStdout("but the server's Inspect lists nothing in Keys")
	invokeCode(t, noKeys, "", "run", "--for", "1s").WantInStdout("but the server's Inspect lists nothing in Keys")

	noCommit := laziness{nodeStatus: func(st *raft.Status) { st.Commit = 0 }}.code()
	invokeCode(t, noCommit, eventfulRun, "run", "-").WantInStdout("as done, but the Raft's Inspect doesn't set Commit")
}

func withoutClients(out *kv.ServerEffects) {
	for i := range out.Performed {
		out.Performed[i].Client = 0
	}
}

func wantNoCaveats(r clitest.Invocation) {
	r.T.Helper()
	for _, word := range []string{"not checked", "ignored", "assumed", "not tried", "Clone"} {
		if strings.Contains(r.Stdout, word) {
			r.T.Errorf("the output has %q, want no caveat\n%v", word, r)
		}
	}
}

func TestCompleteCodeGetsNoCaveats(t *testing.T) {
	code := laziness{}.code()
	for _, f := range optionalFeatures {
		code.Features = append(code.Features, f.feature)
	}
	for _, r := range []clitest.Invocation{
		invokeCode(t, code, "reads index\n"+eventfulRun, "run", "-"),
		invokeCode(t, code, "", "hunt", "--seeds", "1", "--for", "4s"),
	} {
		r.WantStatus(cli.StatusOK)
		wantNoCaveats(r)
	}
}

func TestAnUnnoticedBugIsNotCalledKept(t *testing.T) {
	lazy := laziness{
		serverEffects: func(out *kv.ServerEffects) { out.Performed = nil },
		serverStatus:  func(st *kv.ServerStatus) { st.Applied = 0 },
		bug:           "session-table",
	}
	r := invokeCode(t, lazy.code(), "", "run", "--for", "4s", "--loss", "5%", "--workload", "append", "--json")
	r.WantStatus(cli.StatusOK)

	var got struct {
		Verdict struct {
			ExactlyOnce bool `json:"exactly_once"`
			Unchecked   []check.Omission
		}
	}
	if err := json.Unmarshal([]byte(r.Stdout), &got); err != nil {
		t.Fatalf("decoding the report: %v\n%v", err, r)
	}
	var fields []string
	for _, o := range got.Verdict.Unchecked {
		fields = append(fields, o.Field)
	}
	expect.Equal(t, "verdict.exactly_once", got.Verdict.ExactlyOnce, true)
	expect.DeepEqual(t, "the fields in verdict.unchecked", fields, []string{"kv.ServerEffects.Performed", "kv.ServerStatus.Applied"})
}

func TestOwnEncodingOfCommandsIsNamed(t *testing.T) {
	addByte := func(out *kv.ServerEffects) {
		for i := range out.Proposals {
			out.Proposals[i].Data = append(slices.Clip(out.Proposals[i].Data), 0)
		}
	}
	r := invokeCode(t, laziness{serverEffects: addByte}.code(), "", "run", "--for", "1s")
	r.WantInStdout("isn't a client's kv.Command")
}

func TestHuntEndsWithWhatItLeftOut(t *testing.T) {
	code := laziness{nodeStatus: func(st *raft.Status) { st.Peers = nil }, nodeIgnores: is[*raft.TransferLeadership]}.code()
	code.Features = []raft.Feature{raft.NeedsReads}
	code.Lacks = []raft.Feature{raft.NeedsSessions}
	args := []string{"hunt", "--seeds", "1", "--for", "4s"}

	direct := invokeCode(t, code, "", args...)
	shard := invokeCode(t, code, "", append(args, "--json")...)
	merged := clitest.Invoke(t, shard.Stdout, "hunt", "--merge", "-")

	for _, r := range []clitest.Invocation{direct, shard, merged} {
		r.WantStatus(cli.StatusOK)
		r.WantInStdout("Match in Peers")
		r.WantInStdout("never answered a TransferLeadership")
		r.WantInStdout("add raft.NeedsSnapshots to code.Features")
		r.WantInStdout("add raft.NeedsLeases to code.Features")
		r.WantInStdout("remove raft.NeedsSessions from code.Lacks")
		if strings.Contains(r.Stdout, "raft.NeedsReads") {
			t.Errorf("the hunt asks for raft.NeedsReads, which the code declares\n%v", r)
		}
	}
}

func TestExerciseHearsOnlyOfItsFeatures(t *testing.T) {
	code := laziness{nodeIgnores: func(ev raft.Event) bool { return is[*raft.TransferLeadership](ev) || is[*raft.Compact](ev) }}.code()
	code.Exercise = true
	wantNoCaveats(invokeCode(t, code, eventfulRun, "run", "-"))
	wantNoCaveats(invokeCode(t, code, "", "hunt", "--seeds", "1", "--for", "4s"))

	code.Features = []raft.Feature{raft.NeedsSnapshots}
	invokeCode(t, code, eventfulRun, "run", "-").WantInStdout("never saved a snapshot")
}

func TestFailureNamesAnAssumedFeatureFirst(t *testing.T) {
	code := laziness{bug: "keep-answers"}.code() // correct for one outstanding operation
	file := filepath.Join(t.TempDir(), "failure.raft")
	args := []string{"hunt", "--seeds", "3", "--for", "4s", "--minimise=false", "--out", file}

	r := invokeCode(t, code, "", args...)
	r.WantStatus(cli.StatusUnsafe)
	if want := "assumed: your server can handle several outstanding operations"; !strings.HasPrefix(r.Stdout, want) {
		t.Errorf("the report doesn't begin with %q\n%v", want, r)
	}
	r.WantInStdout("add raft.NeedsSessions to code.Lacks")

	saved, err := os.ReadFile(file)
	if err != nil {
		t.Fatalf("reading the failing run: %v", err)
	}
	invokeCode(t, code, string(saved), "run", "-").WantInStdout("add raft.NeedsSessions to code.Lacks")

	code.Lacks = []raft.Feature{raft.NeedsSessions}
	invokeCode(t, code, "", args...).WantStatus(cli.StatusOK)
}

func TestExplanationNamesAShallowClone(t *testing.T) {
	args := []string{"run", "-", "--explain", "--about", "violation:1"}
	deep := invokeCode(t, laziness{bug: "session-table"}.code(), eventfulRun, args...)
	deep.WantStatus(cli.StatusUnsafe)
	wantNoCaveats(deep)

	shallow := invokeCode(t, laziness{bug: "session-table", shallowClone: true}.code(), eventfulRun, args...)
	shallow.WantStatus(cli.StatusUnsafe)
	shallow.WantInStdout("a machine's Clone is wrong")
	if !strings.HasPrefix(shallow.Stdout, "3 servers") {
		t.Errorf("an explanation precedes the report, want none with a shallow Clone\n%v", shallow)
	}
}

func TestDeclaringLeasesFindsALeaseBug(t *testing.T) {
	code := laziness{bug: "transfer-ends-lease"}.code()
	code.Features = []raft.Feature{raft.NeedsLeases}
	file := filepath.Join(t.TempDir(), "failure.raft")
	invokeCode(t, code, "", "hunt", "--seeds", "15", "--for", "4s", "--minimise=false", "--out", file).WantStatus(cli.StatusNotLinear)
}
