package pointing

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/widget/widgettest"
	"raftarium/viz/scene"
)

func TestOnlyTheFirstMentionOfAServerCounts(t *testing.T) {
	const text = "S2's log, (S12) and S2; not s3, S0, S04, S99, S100, AS5 or S6x."
	var found []string
	for _, m := range Mentions(text) {
		found = append(found, fmt.Sprintf("%s at byte %d is server %d", text[m.From:m.To], m.From, m.Server))
	}
	expect.DeepEqual(t, fmt.Sprintf("Mentions(%q)", text), found, []string{"S2 at byte 0 is server 2", "S12 at byte 11 is server 12"})
}

func TestANoteHighlightsOnlyRunningServersAndExistingEntries(t *testing.T) {
	_, v := widgettest.Run(t, builtin.Code(), widgettest.LeaderScenario+"at 300ms crash s4 s5\nat 310ms append c1 x B\n", 500*time.Millisecond)
	for text, want := range map[string]scene.Subject{
		"S9 and S4 are gone, but S2 and S1 run.":     {Server: 2},
		"Entry 2 precedes entry 3.":                  {Index: 2},
		"At index 3, two logs end too early.":        {Index: 3, Copies: 3, Voters: 5},
		"There is no entry 7, but there is entry 1.": {Index: 1},
		"nextIndex 2, entries 1 to 3, index 0":       {},
		"entry 1,000, entry 2.5 and entry 3rd":       {},
		"entry 99999999999999999999999":              {},
	} {
		if got := AtNote(text, v, nil); got != want {
			t.Errorf("with S4 and S5 down, the note %q highlights:\n got %+v\nwant %+v", text, got, want)
		}
	}
}

// checkBadge compares a badge with the rows of its column.
func checkBadge(t *testing.T, run string, v *cluster.View, subject scene.Subject) {
	t.Helper()
	if subject.Voters == 0 {
		return
	}
	entries, stored := map[string]bool{}, 0
	for i := range v.Servers {
		s := &v.Servers[i]
		if !v.Config.IsVoter(s.ID) {
			t.Errorf("%s at %v: index %d has a copy-count badge, want none, because S%d is not a voter", run, v.Now, subject.Index, s.ID)
		}
		if e := s.Raft.Entry(subject.Index); e != nil {
			entries[fmt.Sprint(*e)] = true
		}
		if s.Raft.Last() >= subject.Index && s.Durable >= subject.Index {
			stored++
		}
	}
	if len(entries) != 1 {
		t.Errorf("%s at %v: index %d has a copy-count badge, and the logs hold %v there, want exactly one distinct entry", run, v.Now, subject.Index, entries)
	}
	if stored != subject.Copies || subject.Voters != len(v.Config.Voters) {
		t.Errorf("%s at %v: the badge at index %d counts copies on %d of %d voters, want %d of %d", run, v.Now, subject.Index, subject.Copies, subject.Voters, stored, len(v.Config.Voters))
	}
	if stored == subject.Voters {
		t.Errorf("%s at %v: index %d has a copy-count badge, want none when all voters store the entry", run, v.Now, subject.Index)
	}
}

func TestTheLibrarysNotesPointAtTheRightServersAndCounts(t *testing.T) {
	badges := 0
	for _, file := range slow.OneIn(2, scenarios.Library()) {
		sc := widgettest.Parse(t, file.Text)
		stops, err := lecture.Stops(builtin.Code(), sc)
		if err != nil {
			t.Fatalf("finding the stops of %s: %v", file.Name, err)
		}
		run, err := travel.Open(builtin.Code(), sc, travel.Options{})
		if err != nil {
			t.Fatalf("opening %s: %v", file.Name, err)
		}
		var v cluster.View
		for _, stop := range stops {
			run.Switch(run.Futures()[stop.Future])
			for run.SeekEvent(stop.Event); !run.Work(1 << 20); {
			}
			run.Session().View(&v)
			subject := AtNote(stop.Text, &v, run.Session().Stops())
			checkBadge(t, file.Name, &v, subject)
			badges += min(subject.Voters, 1)
			id := subject.Server
			if id != raft.None && !v.Server(id).Up {
				t.Errorf("%s: the note %q highlights S%d, which is down, want a running server", file.Name, stop.Text, id)
			}
			if id != raft.None && !strings.Contains(stop.Text, fmt.Sprintf("S%d", id)) {
				t.Errorf("%s: the note %q highlights S%d, want a server that it names", file.Name, stop.Text, id)
			}
		}
	}
	if badges == 0 {
		t.Error("no note in the library has a copy-count badge, want at least one to check")
	}
}

// In runs with random faults, each badge counts its column, and a frame without words stands where a disk
// has lost an entry since the last look.
func TestCopyCountsAndOverwriteHighlightsAreCorrectInRandomRuns(t *testing.T) {
	badges, overwrites := 0, 0
	for seed := range slow.Count(4, 50) {
		faults := []string{"crash,partition", "partition,disk"}[seed%2]
		text := fmt.Sprintf("servers 5\nclients 3\nseed %d\nworkload append\nfaults %s\nfor 8s\n", seed+1, faults)
		run, v := widgettest.Run(t, builtin.Code(), text, 0)
		name := fmt.Sprint("seed ", seed+1)
		lost := map[string]bool{}
		for now := time.Duration(0); now < 8*time.Second; now += 40 * time.Millisecond {
			stops := []cluster.Stop{{Event: v.Events}, {}}
			run.Advance(netsim.Time(now), 1_000_000)
			run.Session().View(v)
			newlyLost := map[raft.Index]bool{}
			for i := range v.Servers {
				s := &v.Servers[i]
				for _, e := range s.Overwritten {
					key := fmt.Sprint(s.ID, e)
					newlyLost[e.Index] = newlyLost[e.Index] || !lost[key]
					lost[key] = true
				}
				subject := AtNote(fmt.Sprint("entry ", s.Raft.Last()), v, stops)
				checkBadge(t, name, v, subject)
				badges += min(subject.Voters, 1)
			}
			if index := overwrittenSince(v, stops[0].Event); index > 0 {
				overwrites++
				if !newlyLost[index] {
					t.Errorf("seed %d, at %v: overwrittenSince = %d, want an index overwritten in the last 40 ms (true in %v)", seed+1, v.Now, index, newlyLost)
				}
			}
		}
	}
	if badges == 0 {
		t.Error("no run has a copy-count badge, want at least one to check")
	}
	if overwrites == 0 {
		t.Error("no run highlights an overwritten entry, want at least one to check")
	}
}
