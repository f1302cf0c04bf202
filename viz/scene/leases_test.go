package scene_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/ui"
)

// laptopLogs is the logs' area on a laptop.
var laptopLogs = draw.Rect{W: 656, H: 440}

// drawnLogs returns a frame with v's logs.
func drawnLogs(v *cluster.View, o scene.Options) *scene.Frame {
	f := &scene.Frame{View: v, List: new(draw.List), Tree: new(ui.Tree), Options: o}
	f.Logs(laptopLogs, scene.LogScroll{Follow: true})
	return f
}

// drawnStage returns a frame with v's cluster.
func drawnStage(v *cluster.View, o scene.Options) *scene.Frame {
	f := &scene.Frame{View: v, List: new(draw.List), Tree: new(ui.Tree), Options: o}
	f.Stage(scenetest.StageArea)
	return f
}

// viewAt returns the state of a run of play after some milliseconds.
func viewAt(t *testing.T, header, actions string, milliseconds time.Duration) *cluster.View {
	t.Helper()
	return play(t, header, actions, milliseconds*time.Millisecond).frame(scene.Thing{}).View
}

// nodeValue returns a node's value, or "" if f has no such node.
func nodeValue(f *scene.Frame, id string) string {
	if n := f.Tree.Find(id); n != nil {
		return n.Value
	}
	return ""
}

// sampleRun plays a scenario for three seconds, and visits it every few milliseconds. Semicolons separate its lines.
func sampleRun(t *testing.T, text string, visit func(name string, v *cluster.View)) {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(strings.ReplaceAll(text, "; ", "\n")+"\n"), "test")
	if err != nil {
		t.Fatalf("parsing %q: %v", text, err)
	}
	s, err := cluster.Open(builtin.Code(), sc, cluster.Options{Narrate: true})
	if err != nil {
		t.Fatalf("opening %q: %v", text, err)
	}
	var v cluster.View
	for at := time.Duration(0); at < 3*time.Second && !t.Failed(); at += 37 * time.Millisecond {
		s.AdvanceTo(netsim.Time(at))
		s.View(&v)
		visit(fmt.Sprintf("%q at %v", text, at), &v)
	}
}

// S1 sends heartbeats at 110 ms and 160 ms, which arrive 10 ms later. A promise lasts 150 ms, and a lease 135 ms.
const (
	leaseHeader = "servers 3; reads lease; without pre-vote check-quorum "
	firstRead   = "at 100ms get c1 x via s1; "
)

func TestLeaseBarsEndWhenTheirServersStopKeepingThem(t *testing.T) {
	const (
		isolated = "at 185ms isolate s1"
		restarts = "at 185ms isolate s1; at 190ms crash s2 s3; at 200ms restart s2 s3"
		transfer = "at 185ms transfer s2; at 196ms isolate s1"
	)
	for _, c := range []struct{ without, actions, lease, promise, unbacked string }{
		{"", isolated, "0.160 to 0.295", "0.170 to 0.320", ""},
		{"lease-shorter-than-timeout", isolated, "0.160 to 0.460", "0.170 to 0.320", "from 0.320 to 0.460 s"},
		{"", isolated + "; at 195ms clock s1 -50%", "0.160 to 0.395", "0.170 to 0.320", "from 0.320 to 0.395 s"},
		{"", "at 190ms crash s1", "0.160 to 0.190", "0.170 to 0.320", ""},
		{"", restarts, "0.160 to 0.295", "0.170 to 0.190", ""},
		{"abstain-after-restart", restarts, "0.160 to 0.295", "0.170 to 0.190", "from 0.200 to 0.295 s"},
		{"", transfer, "0.160 to 0.185", "0.170 to 0.195", ""},
		{"transfer-ends-lease", transfer, "0.160 to 0.295", "0.170 to 0.195", "from 0.205 to 0.295 s"},
	} {
		name := fmt.Sprintf("without %q, after %q: ", c.without, c.actions)
		v := viewAt(t, leaseHeader+c.without, firstRead+c.actions, 250)
		f := drawnLogs(v, scene.Options{Leases: true})
		expect.Contains(t, name+"S1's lane", nodeValue(f, "leases/1"), "lease: answers reads alone from "+c.lease)
		expect.Contains(t, name+"S2's lane", nodeValue(f, "leases/2"), "promise to S1 from "+c.promise)
		expect.Equal(t, name+"the bracket", nodeValue(f, "leases/unbacked"), c.unbacked)

		f = drawnLogs(v, scene.Options{Leases: true, Asking: true})
		expect.Equal(t, name+"the bracket during a question", nodeValue(f, "leases/unbacked"), "")
	}
}

func TestOnlyAPromiseThatWasStillRunningIsLostInACrash(t *testing.T) {
	for crash, want := range map[string]bool{"at 300ms crash s2": true, "at 325ms crash s2": false} {
		f := drawnLogs(viewAt(t, leaseHeader, firstRead+"at 185ms isolate s1; "+crash, 330), scene.Options{Leases: true})
		expect.Equal(t, "the bars blame the crash "+crash, strings.Contains(scenetest.JoinedText(f.List), "lost in a crash"), want)
	}
}

func TestAPhoneTagsTheLeaderOnlyWhileItHoldsALease(t *testing.T) {
	for at, want := range map[time.Duration]bool{90: false, 250: true, 300: false} {
		f := drawnLogs(viewAt(t, leaseHeader, firstRead+"at 185ms isolate s1", at), scene.Options{Leases: true, Narrow: true})
		f.Stage(scenetest.StageArea)
		expect.Equal(t, fmt.Sprintf("the tag at %d ms", at), slices.Contains(scenetest.Written(f), "lease"), want)
		expect.Equal(t, fmt.Sprintf("S1's lane at %d ms", at), nodeValue(f, "leases/1"), "")
	}
}

// timeLeft returns how much longer a server's period of one kind lasts.
func timeLeft(v *cluster.View, id raft.ID, kind cluster.PeriodKind) (left time.Duration) {
	for _, p := range v.Leases {
		if p.Server == id && p.Kind == kind {
			left += max(p.Until.Sub(v.Now), 0)
		}
	}
	return left
}

func TestCorrectLeasesMatchTheTimersAndAlwaysHaveAMajority(t *testing.T) {
	held := 0
	for seed := range 12 {
		text := fmt.Sprintf("servers %d; clients 2; seed %d; reads lease; loss 5%%; faults crash partition pause", 1+seed%9, seed)
		sampleRun(t, text, func(name string, v *cluster.View) {
			for _, s := range v.Servers {
				expect.Equal(t, fmt.Sprintf("%s: the rest of %v's lease", name, s.ID), timeLeft(v, s.ID, cluster.PeriodLease), s.Lease.Left)
				if s.Raft.Role == raft.Follower {
					expect.Equal(t, fmt.Sprintf("%s: the rest of %v's promise", name, s.ID), timeLeft(v, s.ID, cluster.PeriodPromise), s.Sticky.Left)
				}
				if s.Lease.Running {
					held++
				}
			}
			f := drawnLogs(v, scene.Options{Leases: true})
			expect.Equal(t, name+": the bracket", nodeValue(f, "leases/unbacked"), "")
			scenetest.CheckTexts(t, name, f, laptopLogs)
		})
	}
	expect.Equal(t, "some sample has a lease", held > 0, true)
}

func TestALeaseBesideALaterLeaderHasABracket(t *testing.T) {
	rivals := 0
	for seed := range 12 {
		text := fmt.Sprintf("servers %d; clients 2; seed %d; reads lease; at 0s timeout s1; at 1s isolate s1; at 1s clock s1 -80%%", 3+seed%5, seed)
		sampleRun(t, text, func(name string, v *cluster.View) {
			if old := v.Server(1); old.Lease.Running && v.Leader() != old {
				rivals++
				f := drawnLogs(v, scene.Options{Leases: true})
				expect.Contains(t, name+": the bracket", nodeValue(f, "leases/unbacked"), "from 1.")
				scenetest.CheckTexts(t, name, f, laptopLogs)
			}
		})
	}
	expect.Equal(t, "some sample has a lease beside a later leader", rivals > 0, true)
}

func TestALeaderWithoutALeaseSaysIfItHasHadNoGet(t *testing.T) {
	for actions, want := range map[string]bool{
		"at 100ms put c1 x A via s1":                    true,
		"at 90ms crash s2 s3; at 380ms get c1 x via s1": false,
		firstRead + "at 185ms crash s2 s3":              false,
		firstRead + "at 185ms transfer s2":              true,
	} {
		text := scenetest.JoinedText(drawnLogs(viewAt(t, leaseHeader, actions, 400), scene.Options{Leases: true}).List)
		expect.Contains(t, "the bars after "+actions, text, "no lease")
		expect.Equal(t, "the bars mention a Get after "+actions, strings.Contains(text, " Get"), want)
	}
}

func TestADriftingClockIsTaggedInScenariosAboutLeases(t *testing.T) {
	v := viewAt(t, leaseHeader, firstRead+"at 190ms clock s1 -50%; at 190ms clock s2 +20%", 200)
	for _, c := range []struct {
		name    string
		options scene.Options
		want    []string
	}{
		{"on a laptop", scene.Options{Leases: true}, []string{"slow clock", "fast clock"}},
		{"on a phone", scene.Options{Leases: true, Narrow: true}, []string{"lease, slow clock", "fast clock"}},
		{"in other scenarios", scene.Options{}, []string{}},
	} {
		tags := slices.DeleteFunc(scenetest.Written(drawnStage(v, c.options)), func(s string) bool { return !strings.Contains(s, "clock") })
		expect.DeepEqual(t, "the tags "+c.name, tags, c.want)
	}
}
