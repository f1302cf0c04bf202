package hunt

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// namedHunt returns the options of a hunt that names its kinds and subjects, as the exams do.
func namedHunt() Options {
	o := Default(builtin.Code())
	o.Kinds = strings.Fields(`timeouts crashes torn-writes partitions isolations cuts bridges pauses late-messages
		lost-messages slow-disks full-disks clocks bursts transfers late-votes short-terms figure-8 late-replies
		membership expired-sessions lock lasting-faults bad-disks bandwidth`)
	o.Subjects = strings.Fields("leaders logs leases elections snapshots membership sessions mixed")
	return o
}

// marker is the action of the kind and the subject that the tests add.
var marker = script.Fire{N: 1, Key: "marker"}

func markerFault(d *dice, cfg *setup) (t timeline) {
	t.addAt(cfg.faultDuration(d), marker)
	return t
}

func markerMove(d *driver, _ raft.ID) { d.act(marker) }

// insert adds a row to a table until the test ends.
func insert[T any](t *testing.T, table *[]T, at int, row T) {
	old := *table
	*table = slices.Insert(slices.Clone(old), at, row)
	t.Cleanup(func() { *table = old })
}

func markerSubject() subject {
	return subject{name: "marker", share: 2, configure: threeOrFiveServers, moves: []move{markerMove}}
}

// idleRaft ignores all events but its start.
type idleRaft struct{ raft.Machine }

func (m idleRaft) Step(ev raft.Event, out *raft.Effects) {
	if _, start := ev.(*raft.Start); start {
		m.Machine.Step(ev, out)
	}
}

// idleCode makes short runs cheap, and independent of the algorithm to which the driver would react.
func idleCode() cluster.Code {
	code := builtin.Code()
	correct := code.Raft.New
	code.Raft.New = func() raft.Machine { return idleRaft{correct()} }
	return code
}

// describe returns the settings that a hunt draws, and the steps.
func describe(sc *script.Scenario) string {
	var b strings.Builder
	c := sc.Config
	fmt.Fprintln(&b, c.Seed, c.Servers, c.Keys, c.Workload, c.Reads, c.Snapshot, c.Window, c.Sessions)
	fmt.Fprintln(&b, c.Latency, c.Duplicate, c.Reorder, c.Disk, c.Timing.ElectionMax)
	for _, step := range sc.Steps {
		fmt.Fprintln(&b, int64(step.At), step.Action)
	}
	return b.String()
}

func longRunsOf(o Options) []string {
	var runs []string
	for seed := range uint64(100) {
		runs = append(runs, describe(Scenario(o, seed)))
	}
	return runs
}

func shortRunsOf(t *testing.T, o Options) []string {
	t.Helper()
	var runs []string
	for seed := range uint64(6) {
		for run := range o.shortRuns() {
			s, err := driveShortRun(idleCode(), &o, shortSeed(seed, run))
			if err != nil {
				t.Fatalf("seed %d, short run %d: %v", seed, run, err)
			}
			runs = append(runs, describe(s.Scenario()))
		}
	}
	return runs
}

func hasMarker(run string) bool { return strings.Contains(run, marker.Key) }

func TestAdditionsLeaveTheRunsOfANamedHuntUnchanged(t *testing.T) {
	slow.Test(t, "draws all runs of a hunt several times")
	full := namedHunt()
	featureless := namedHunt()
	featureless.Features = nil // other subjects take some turns
	allRuns := func(t *testing.T) []string {
		return slices.Concat(longRunsOf(full), shortRunsOf(t, full), longRunsOf(featureless), shortRunsOf(t, featureless))
	}
	want := allRuns(t)

	for halves, place := range []string{"first", "in the middle", "last"} {
		t.Run("inserted "+place, func(t *testing.T) {
			insert(t, &faultKinds, len(faultKinds)*halves/2, faultKind{name: "marker", fault: markerFault, sequence: markerFault, moves: []move{markerMove}})
			unnamed := Default(builtin.Code())
			expect.Equal(t, "an unrestricted hunt's long runs use the new kind", slices.ContainsFunc(longRunsOf(unnamed), hasMarker), true)
			expect.Equal(t, "an unrestricted hunt's short runs use the new kind", slices.ContainsFunc(shortRunsOf(t, unnamed), hasMarker), true)
			insert(t, &subjects, len(subjects)*halves/2, markerSubject())

			got := allRuns(t)
			if len(got) != len(want) {
				t.Fatalf("got %d runs after adding a kind and a subject, want %d as before", len(got), len(want))
			}
			for i := range want {
				if got[i] != want[i] {
					t.Fatalf("after adding a kind and a subject, run %d (settings, then steps with times in ns) is\n%swant it unchanged:\n%s", i, got[i], want[i])
				}
			}
		})
	}
}

func TestNewKindOnlyReplacesSomeFaults(t *testing.T) {
	o := Default(builtin.Code())
	before := longRunsOf(o)
	insert(t, &faultKinds, 0, faultKind{name: "marker", fault: markerFault})

	changed := 0
	for seed, old := range before {
		sc := Scenario(o, uint64(seed))
		if describe(sc) != old {
			changed++
		}
		// The recovery depends on whether a change of membership remains.
		recovery := netsim.Time(o.For - Recovery(o.For))
		for _, step := range sc.Steps {
			line := fmt.Sprintln(int64(step.At), step.Action)
			if step.At < recovery && !hasMarker(line) && !strings.Contains(old, "\n"+line) {
				t.Fatalf("seed %d gains the step `%v` at %v, want new steps only of the new kind", seed, step.Action, step.At)
			}
		}
	}
	if changed == 0 || changed > len(before)/2 {
		t.Errorf("%d of %d runs change when a fault kind is added, want some, and at most half", changed, len(before))
	}
}

func TestNewSubjectOnlyAddsRuns(t *testing.T) {
	o := Default(builtin.Code())
	want := shortRunsOf(t, o)
	insert(t, &subjects, len(subjects), markerSubject())

	got := shortRunsOf(t, o)
	if len(got) <= len(want) {
		t.Errorf("got %d runs after adding a subject, want more than the previous %d", len(got), len(want))
	}
	got = slices.DeleteFunc(got, hasMarker)
	if len(got) != len(want) {
		t.Fatalf("the other subjects have %d runs, want %d as before", len(got), len(want))
	}
	for i := range want {
		if got[i] != want[i] {
			t.Fatalf("run %d of the other subjects (settings, then steps with times in ns) is\n%swant it unchanged:\n%s", i, got[i], want[i])
		}
	}
}

// The tests above cover additions. This one notices a change of an existing kind, subject or move.
func TestNamedHuntKeepsItsRuns(t *testing.T) {
	for name, c := range map[string]struct {
		runs []string
		want uint64
	}{
		"long":  {longRunsOf(namedHunt()), 0xc11efb3f9aceabf0},
		"short": {shortRunsOf(t, namedHunt()), 0x988f7bfc7ebc4fa6},
	} {
		if got := netsim.Digest([]byte(strings.Join(c.runs, ""))); got != c.want {
			t.Errorf("the %s runs have the digest %#x, want %#x. This changes the grades of the exercises, so add a kind "+
				"or a subject instead. If the change is necessary, say so in the changelog, and correct the digest.", name, got, c.want)
		}
	}
}

func TestHuntDrawsOnlyItsKindsAndSubjects(t *testing.T) {
	o := Default(builtin.Code())
	o.Kinds = []string{"full-disks"}
	o.Subjects = []string{"mixed"}
	long := strings.Join(longRunsOf(o), "")
	if !strings.Contains(long, " fill ") {
		t.Error("no long run has a `fill` action, want some in a hunt for full disks")
	}
	all := long + strings.Join(shortRunsOf(t, o), "")
	for _, verb := range []string{"bridge", "cut", "cas", "expire", "add", "fire"} {
		if strings.Contains(all, " "+verb+" ") {
			t.Errorf("a hunt restricted to full disks has the action %q, want none", verb)
		}
	}
}

func TestTryMakesTheShortRunsOfItsSubjects(t *testing.T) {
	for _, c := range []struct {
		subjects []string
		want     int
	}{
		{[]string{}, 0},
		{[]string{"snapshots"}, 0}, // the code has none
		{[]string{"logs", "snapshots"}, 6},
	} {
		o := Options{Servers: 3, For: time.Second, Kinds: []string{}, Subjects: c.subjects}
		trial, err := Try(builtin.Code(), o, 1)
		if err != nil || trial.ShortRuns != c.want {
			t.Errorf("Try with the subjects %q and no optional features: got %d short runs and the error %v, want %d", c.subjects, trial.ShortRuns, err, c.want)
		}
	}
}

func TestUnknownNameIsRefusedWithTheKnownOnes(t *testing.T) {
	for want, o := range map[string]Options{
		`Kinds: found "crash", but expected one of timeouts, crashes,`: {Kinds: []string{"pauses", "crash"}},
		`Subjects: found "log", but expected one of leaders, logs,`:    {Subjects: []string{"log"}},
	} {
		if _, err := Try(builtin.Code(), o, 1); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Try with the kinds %q and the subjects %q: got the error %v, want one containing `%s`", o.Kinds, o.Subjects, err, want)
		}
	}
}
