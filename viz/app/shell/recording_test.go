package shell

import (
	"fmt"
	"os"
	"testing"
	"time"

	"raftarium/internal/format/link"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/bar"
	"raftarium/viz/internal/frame/onscreen"
)

func recordedText() string {
	leader := &tape.State{Term: 4, Vote: tape.Unknown, Role: tape.Leader, Entries: []tape.Entry{{Term: 4, Command: "101"}}}
	return string(recording.Encode([]tape.Event{
		{Kind: tape.Unread, Server: tape.None, Text: "votedFor"},
		{Kind: tape.Boot, N: 3},
		{Kind: tape.Change, At: time.Second, State: leader},
		{Kind: tape.Found, At: 2 * time.Second, Text: "commit rule", Finding: &tape.Finding{Rule: "commit rule", Lines: []string{"raft.go:7"}}},
	}))
}

func TestARecordingOpensAndRefusesChanges(t *testing.T) {
	r := open(t, draw.Point{X: 1280, Y: 800})
	r.Apply(Open{"a.rec.txt", recordedText()})
	r.tick(1)
	r.find("recording/text/", "raft.go:7")
	r.find("recording/text/", "did not judge them: votedFor")
	r.click("recording/failure")
	r.settle()
	if !r.player.Alarm {
		t.Fatal("after jumping to the recorded failure: the violation alarm is off, want it on")
	}
	if r.leader() != 1 {
		t.Fatalf("after jumping to the recorded failure: the leader: got S%d, want S1", r.leader())
	}
	if r.view.Now.Duration() != 2*time.Second {
		t.Fatalf("after jumping to the recorded failure: the time: got %v, want %v", r.view.Now.Duration(), 2*time.Second)
	}
	r.find("cell/1/1", "101")
	run := r.travel
	r.Apply(newSeed{9})
	expect.Equal(t, "after a new seed: the recording is still the open run", r.travel == run, true)
	expect.Contains(t, "after a new seed: the toast", r.screen.Toast().Text, "recording")
	if text, _ := r.addressRun().Text(); text != recordedText() {
		t.Errorf("the run is saved as %q, want the recording unchanged, %q", text, recordedText())
	}
	r.Apply(Open{"b.txt", "servers 4\n"})
	expect.Equal(t, "after opening a scenario: the player has a recording", r.player.Recording != nil, false)
	expect.Equal(t, "after opening a scenario: the view has a recording", r.view.Playback != nil, false)
}

func TestARecordingFromAnAddressStopsAtItsEnd(t *testing.T) {
	r := open(t, draw.Point{X: 390, Y: 844})
	r.OpenAddress(link.Start{Scenario: recordedText(), At: 2 * time.Second}.Encode(), true)
	r.settle()
	r.player.Playing = true
	r.tick(5)
	expect.Equal(t, "after Play at the recording's end: playing", r.player.Playing, false)
	expect.Equal(t, "after Play at the recording's end: the time", r.view.Now.Duration(), 2*time.Second)
}

// A recording opens Details, except on a phone, where they would hide the logs.
func TestDetailsDescribeARecording(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		t.Run(fmt.Sprint("size ", size), func(t *testing.T) {
			r := open(t, size)
			r.Apply(Open{"a.rec.txt", recordedText()})
			if r.tick(1); size == handset {
				r.node("logs")
				r.click("button/details")
			}
			r.find("recording/text/", "raft.go:7")
			expect.Equal(t, "the read-only recording has a Fire button", r.Tree().Find("button/fire") != nil, false)
		})
	}
}

func TestJumpingToARecordingsFailureUsesCheckpoints(t *testing.T) {
	events := []tape.Event{{Kind: tape.Boot, N: 3}}
	for i := range time.Duration(4100) {
		events = append(events, tape.Event{Kind: tape.Print, At: i * time.Millisecond})
	}
	events = append(events, tape.Event{Kind: tape.Found, At: 5 * time.Second, Text: "panic", Finding: &tape.Finding{Rule: "panic"}})
	r := open(t, draw.Point{X: 1280, Y: 800})
	r.Apply(Open{"a.rec.txt", string(recording.Encode(events))})
	r.travel.Survey(2 * len(events))
	r.player.Budget = 20
	for _, from := range []string{"the start", "the failure"} {
		r.player.Alarm = false
		r.Apply(bar.GoToEnd{})
		if r.tick(3); !r.player.Alarm {
			t.Fatalf("three 20-event ticks after a jump from %s, there is no alarm at %v; want the failure at 5s reached", from, r.view.Now)
		}
	}
}

func TestRecordingsWithClientsHaveAllViews(t *testing.T) {
	for kind, first := range map[string]onscreen.Tab{"lab": onscreen.TabHistories, "real": onscreen.TabCluster} {
		t.Run(kind+" recording", func(t *testing.T) {
			text, err := os.ReadFile("../../../netsim/cluster/recording/testdata/version2-" + kind + ".rec.txt")
			if err != nil {
				t.Fatalf("reading the recording: %v", err)
			}
			r := open(t, draw.Point{X: 1280, Y: 800})
			r.Apply(Open{"a.rec.txt", string(text)})
			expect.Equal(t, "the view that opens first", nameOf(r.screen.Tab()), nameOf(first))
			end := r.player.Recording.End.At
			for _, at := range []netsim.Time{end, 0, end / 2, end * 7 / 8} {
				r.Apply(GoTo{At: at, Hold: true})
				for view := range onscreen.Tab(len(views)) {
					r.Apply(showTab{view})
					r.settle()
				}
			}
			r.Apply(showTab{onscreen.TabHistories})
			r.tick(10)
			r.find("history/finding", map[string]string{"lab": "is not linearizable", "real": "is linearizable"}[kind])
		})
	}
}

func TestARealRunOpensAtItsFirstLeader(t *testing.T) {
	text, err := os.ReadFile("../../../netsim/cluster/recording/testdata/version2-real.rec.txt")
	if err != nil {
		t.Fatalf("reading the recording: %v", err)
	}
	for from, openRun := range map[string]func(*rig){
		"a file":     func(r *rig) { r.openUserFile(File{Name: "a.rec.txt", Text: string(text)}) },
		"an address": func(r *rig) { r.OpenAddress(link.Start{Scenario: string(text)}.Encode(), true) },
	} {
		r := open(t, laptop)
		openRun(r)
		r.settle()
		r.tick(2)
		expect.Equal(t, "from "+from+": a server leads", r.leader() != 0, true)
		expect.Equal(t, "from "+from+": the caveats are shown", r.tree.Find("recording") != nil, false)
		r.goTo(r.view.Now - 1)
		expect.Equal(t, "from "+from+": the leader just before", r.leader(), 0)
	}
}

func TestARealRunHasAVerdictOnlyIfItsRecordingSupportsOne(t *testing.T) {
	note := func(kind tape.Kind, text string) tape.Event {
		return tape.Event{Kind: kind, Server: tape.None, Text: text}
	}
	judged := note(tape.Judged, "linearizability")
	cut := note(tape.Remark, "The recording ends at 9.000 s: it reaches the size limit of the visualizer.")
	found := note(tape.Found, "log matching")
	found.Finding = &tape.Finding{Rule: "log matching"}
	for _, c := range []struct {
		name           string
		events         []tape.Event
		topBar, dialog string
	}{
		{"complete", []tape.Event{judged}, "safe · linearizable", "held for the whole run: linearizability."},
		{"with a gap", nil, "not judged", "raftarium replay"},
		{"search at its limit", []tape.Event{note(tape.Judged, "log matching")}, "no violation so far", "raftarium replay"},
		{"cut short", []tape.Event{judged, cut}, "no violation so far", "raftarium replay"},
		{"failed", []tape.Event{judged, found}, "this run fails", "Failed at"},
	} {
		events := append([]tape.Event{note(tape.Remark, "Real run"), {Kind: tape.Founders, N: 1}}, c.events...)
		r := open(t, laptop)
		r.must(r.openRecording(string(recording.Encode(events)), "a.rec.txt"))
		r.dirty = true
		r.tick(1)
		expect.Equal(t, c.name+": the top bar", r.node("verdict").Value, c.topBar)
		r.click("verdict")
		expect.Contains(t, c.name+": the dialog", fmt.Sprint(r.message.Findings, r.message.Text), c.dialog)
	}
}
