package program

import (
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/exercises/finale/internal/driver"
	"raftarium/tests/exercises/reference/node"
	"raftarium/tests/exercises/reference/service"
)

// flawVariable makes the test program run as the finale. Its value names a flaw for [codeWith].
const flawVariable = "RAFTARIUM_TEST_FLAW"

func TestMain(m *testing.M) {
	if flaw, ok := os.LookupEnv(flawVariable); ok {
		Main(codeWith(flaw))
	}
	os.Exit(m.Run())
}

// codeWith returns the reference solution, with a flaw in its Raft or its client.
func codeWith(flaw string) cluster.Code {
	code := cluster.Code{Server: service.Server(), Client: service.Client()}
	code.Raft.New = func() raft.Machine { return flawedNode{Machine: node.Node().New(), flaw: flaw} }
	if flaw == "numbers each try anew" {
		code.Client.New = func() kv.Client { return &renumberingClient{Client: service.Client().New()} }
	}
	return code
}

// renumberingClient starts its operation again after a timeout, so the session table cannot recognise the retry.
type renumberingClient struct {
	kv.Client
	op kv.Op
}

func (c *renumberingClient) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	c.Client.Step(ev, out)
	switch ev := ev.(type) {
	case *kv.Invoke:
		c.op = ev.Op
	case *kv.ClientTimerFired:
		out.Reset()
		c.Client.Step(&kv.Invoke{Op: c.op}, out)
	}
}

type flawedNode struct {
	raft.Machine
	flaw string
}

func (n flawedNode) Step(ev raft.Event, out *raft.Effects) {
	if start, ok := ev.(*raft.Start); ok {
		switch n.flaw {
		case "panics":
			_ = start.Log[0]
		case "ignores its disk":
			ev = &raft.Start{ID: start.ID, Servers: start.Servers, Timing: start.Timing}
		}
	}
	n.Machine.Step(ev, out)
}

func temporaryCluster(t *testing.T) driver.Cluster {
	ports, err := freePorts()
	if err != nil {
		t.Fatalf("finding free ports: %v", err)
	}
	return driver.Cluster{Folder: t.TempDir(), Ports: ports}
}

func wantError(t *testing.T, what string, err error, pattern string) {
	t.Helper()
	if err == nil || !regexp.MustCompile(pattern).MatchString(err.Error()) {
		t.Errorf("%s: got the error %v, want one that matches the regexp %#q", what, err, pattern)
	}
}

func TestBadArgumentsAreRefused(t *testing.T) {
	t.Chdir(t.TempDir())
	for line, want := range map[string]string{
		"server":                "expected server N, as in: finale server 1",
		"server 4":              `found "4", but the servers are 1, 2 and 3`,
		"server 1 --port 65533": "from 0 to 65532",
		"put x":                 "expected put KEY VALUE, as in: finale put x hello",
		"append x \xff":         "must be valid UTF-8",
		"get \xff":              "must be valid UTF-8",
		"get x":                 "there is no cluster in .*finale-data",
		"status now":            "status takes no arguments",
	} {
		t.Run(line, func(t *testing.T) {
			root := &cobra.Command{Use: "finale", SilenceErrors: true, SilenceUsage: true}
			root.AddCommand(commands(codeWith(""))...)
			root.SetArgs(strings.Split(line, " "))
			wantError(t, fmt.Sprintf("running finale with the arguments %q", line), root.Execute(), want)
		})
	}
	if files, err := os.ReadDir("."); err != nil || len(files) > 0 {
		t.Errorf("the refused commands have left the files %v (error %v), want none", files, err)
	}
}

func TestAServerRefusesAFolderOrAPortInUse(t *testing.T) {
	c := temporaryCluster(t)
	lock, err := lockServer(filepath.Join(c.Folder, "s1"), 1)
	if err != nil {
		t.Fatalf("locking s1's folder: %v", err)
	}
	defer lock.Close()
	wantError(t, "serving s1 from a locked folder", serve(t.Context(), codeWith(""), c, 1, io.Discard), "s1 is already running")

	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatalf("occupying a port for s2: %v", err)
	}
	defer listener.Close()
	c.Ports[1] = listener.Addr().(*net.TCPAddr).Port
	wantError(t, "serving s2 on a port in use", serve(t.Context(), codeWith(""), c, 2, io.Discard), "(?s)s2 cannot use its port.*--port")
}

func TestAPanicNamesTheLineOfTheMachine(t *testing.T) {
	err := serve(t.Context(), codeWith("panics"), temporaryCluster(t), 1, io.Discard)
	wantError(t, "serving a node that panics", err, `^s1 has stopped: panic: .*index out of range.*\n  at program/program_test.go:\d+, in flawedNode.Step$`)
}

func TestAWriteWithoutAResultMayTakeEffect(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, err := perform(ctx, codeWith(""), temporaryCluster(t), kv.Op{Kind: kv.Append, Key: "x"}, io.Discard)
	wantError(t, "a cancelled Append", err, "may still take effect")
}

func TestAServerDescribesItsDisk(t *testing.T) {
	term := raft.HardState{Term: 2}
	for want, disk := range map[string]*driver.Disk{
		"s3 starts with an empty disk\n":                        {},
		"s3 starts from its disk: term 2, 1 entry\n":            {Saved: raft.Save{State: term, Entries: make([]raft.Entry, 1)}},
		"a snapshot up to index 9, and then 0":                  {Saved: raft.Save{State: term, Snapshot: &raft.Snapshot{Index: 9}}},
		"the last write on its disk, because it was incomplete": {CutOff: true},
	} {
		if got := describeDisk(3, disk); !strings.Contains(got, want) {
			t.Errorf("s3's disk (term %d, %d entries, snapshot %+v, CutOff %t) is described as %q, want %q in it",
				disk.Saved.State.Term, len(disk.Saved.Entries), disk.Saved.Snapshot, disk.CutOff, got, want)
		}
	}
}

func TestAServerReportsEachRoleButNotEachElection(t *testing.T) {
	var got string
	var before driver.Status
	for _, now := range []driver.Status{
		{Role: raft.Follower}, {Role: raft.Candidate, Term: 1}, {Role: raft.Candidate, Term: 2},
		{Role: raft.Leader, Term: 2}, {Role: raft.Leader, Term: 2, Commit: 1}, {Term: 3}, {Term: 4},
	} {
		now.ID = 1
		got += describeChange(before, now)
		before = now
	}
	const want = "s1 is a candidate in term 1\ns1 is the leader of term 2\ns1 is a follower in term 3\ns1 is a follower in term 4\n"
	if got != want {
		t.Errorf("over two elections, a win, a commit and two later terms, the server reports\n%swant\n%s", got, want)
	}
}

func TestBlockerExplainsWhyAClusterGivesNoResult(t *testing.T) {
	down := statusReply{err: io.EOF}
	foreign := statusReply{err: driver.ErrWrongServer}
	follower := statusReply{id: 2}
	leader := func(id raft.ID, term raft.Term) statusReply {
		return statusReply{id: id, status: driver.Status{ID: id, Role: raft.Leader, Term: term}}
	}
	for _, c := range []struct {
		name    string
		answers survey
		want    string
	}{
		{"all down", survey{down, down, down}, "no server answers"},
		{"two down", survey{down, follower, down}, "only s2 answers, but a majority needs 2"},
		{"one from another cluster and one down", survey{foreign, follower, down}, "set --data to their folder"},
		{"a majority of followers", survey{foreign, follower, follower}, "there is no leader"},
		{"s1 leads a later term than s3", survey{leader(1, 5), follower, leader(3, 4)}, "s1 leads"},
	} {
		t.Run(c.name, func(t *testing.T) { expect.Contains(t, "the explanation", c.answers.blocker(), c.want) })
	}
}

func TestLostRepeatedAndReorderedAppendsAreReported(t *testing.T) {
	appended := strings.Fields("1 2 3")
	for found, want := range map[string]string{
		"":        "3 confirmed Appends are lost. For example, the number 1 is missing from key a0",
		"1 3":     "1 confirmed Append is lost. For example, the number 2 is missing from key a0",
		"1 2 2 3": "1 Append has taken effect more than once. For example, the number 2 is repeated in key a0",
		"1 1 3":   "(?s)lost.*more than once",
		"1 3 2":   "the wrong order",
		"1 2 3 4": "text that no client appended",
	} {
		var d discrepancies
		d.add("a0", appended, strings.Fields(found))
		wantError(t, "appending [1 2 3] and reading ["+found+"]", d.err(), want)
	}

	var d discrepancies
	d.add("a0", appended, appended)
	if err := d.err(); err != nil {
		t.Errorf("appending [1 2 3] and reading [1 2 3]: got the error %v, want none", err)
	}
}
