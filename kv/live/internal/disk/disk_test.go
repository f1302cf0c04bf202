//go:build !js

package disk

import (
	"bytes"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/bbolt"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/litter"
	"raftarium/internal/testutil/slow"
	"raftarium/kv/live/internal/identity"
	"raftarium/kv/live/internal/livetest"
	"raftarium/raft"
)

var (
	noError = livetest.NoError
)

func entries(from raft.Index, n int, term raft.Term) (list []raft.Entry) {
	for i := range raft.Index(n) {
		list = append(list, raft.Entry{Term: term, Index: from + i, Data: bytes.Repeat([]byte{byte(i)}, 200)})
	}
	return list
}

func snapshot(index raft.Index) *raft.Snapshot {
	return &raft.Snapshot{Index: index, Term: 1, Config: raft.Config{Voters: []raft.ID{1}}, Data: indexKey(index)}
}

// summary describes a disk's contents without their data.
func summary(c Contents) string {
	var index raft.Index
	if c.Snapshot != nil {
		index = c.Snapshot.Index
	}
	return fmt.Sprintf("state %+v, snapshot index %d, %d entries", c.State, index, len(c.Log))
}
func TestRandomSavesSurviveARestart(t *testing.T) {
	dir, random := t.TempDir(), rand.New(rand.NewPCG(1, 2))
	var want Contents
	var base raft.Index
	for round := range slow.Count(10, 60) {
		d, got, err := Open(dir)
		noError(t, fmt.Sprintf("round %d: opening the folder", round), err)
		if want.Log = append([]raft.Entry(nil), want.Log...); !reflect.DeepEqual(*got, want) {
			t.Fatalf("round %d: a restart changed the fields %v:\n got %s\nwant %s", round, litter.Differences(*got, want), summary(*got), summary(want))
		}
		saves := make([]raft.Save, 4)
		for i := range saves {
			s := &saves[i]
			want.State = raft.HardState{Term: want.State.Term + 1, Vote: raft.ID(i)}
			s.State = want.State
			if random.IntN(3) == 0 {
				covered := 1 + random.IntN(len(want.Log)+5)
				base += raft.Index(covered)
				s.Snapshot = snapshot(base)
				want.Snapshot, want.Log = s.Snapshot, want.Log[min(covered, len(want.Log)):]
				if random.IntN(2) == 0 {
					noError(t, fmt.Sprintf("round %d: preparing a snapshot", round), d.Prepare(s.Snapshot.Data))
				}
			}
			if random.IntN(4) > 0 {
				kept := random.IntN(len(want.Log) + 1)
				s.From = base + raft.Index(kept) + 1
				s.Entries = entries(s.From, random.IntN(4)*20, s.State.Term)
				want.Log = slices.Concat(want.Log[:kept], s.Entries)
			}
		}
		noError(t, fmt.Sprintf("round %d: writing one save", round), d.Write(saves[:1]))
		noError(t, fmt.Sprintf("round %d: writing a batch of saves", round), d.Write(saves[1:]))
		d.Close()
	}
}

func TestSnapshotsBoundTheFolder(t *testing.T) {
	d, _, err := Open(t.TempDir())
	noError(t, "opening an empty folder", err)
	for i := raft.Index(1); i < 20000; i += 2000 {
		noError(t, fmt.Sprintf("writing the snapshot at index %d", i), d.Write([]raft.Save{{Snapshot: snapshot(i), From: i + 1, Entries: entries(i+1, 2000, 1)}}))
	}
	d.Close()
	files, err := os.ReadDir(d.dir)
	noError(t, "listing the folder", err)
	info, err := os.Stat(filepath.Join(d.dir, dbName))
	noError(t, "reading the database's size", err)
	if info.Size() > 2<<20 {
		t.Errorf("after 20,000 entries and ten snapshots, the database has %d KiB, want at most 2048 KiB", info.Size()>>10)
	}
	expect.Len(t, "files (the database, the lock and the last snapshot)", files, 3)
}

func TestReservedZerosOverwriteNoEntry(t *testing.T) {
	d, _, err := Open(t.TempDir())
	noError(t, "opening an empty folder", err)
	var want []raft.Entry
	for _, n := range []int{300, 1, 40, 2000, 1, 1, 700, 1} { // some outgrow the zeros, and the buffer
		s := raft.Save{From: raft.Index(len(want) + 1)}
		s.Entries = entries(s.From, n, 1)
		noError(t, fmt.Sprintf("writing %d entries from index %d", n, s.From), d.Write([]raft.Save{s}))
		want = append(want, s.Entries...)
	}
	d.Close()
	got, err := (&loader{dir: d.dir}).load()
	if err != nil {
		t.Fatalf("loading the written entries: %v", err)
	}
	if expect.Equal(t, "number of loaded entries", len(got.Log), len(want)) {
		for i := range want {
			if !reflect.DeepEqual(got.Log[i], want[i]) {
				t.Fatalf("loaded entry %d:\n got %+v\nwant %+v", i+1, got.Log[i], want[i])
			}
		}
	}
	if d.reserved == 0 {
		t.Error("the disk reserved no space, want some")
	}
}

var everyBit = flag.Bool("everybit", false, "let TestFlippedBitIsReportedOrHarmless try all bits")

// Each flipped bit is either reported or in an unused place.
func TestFlippedBitIsReportedOrHarmless(t *testing.T) {
	d, _, err := Open(t.TempDir())
	noError(t, "opening an empty folder", err)
	noError(t, "saving the identity", d.SetIdentity(identity.New(identity.Settings{})))
	noError(t, "writing a snapshot and entries", d.Write([]raft.Save{{Snapshot: snapshot(1), From: 2, Entries: entries(2, 40, 1)}}))
	noError(t, "overwriting the entries from index 10", d.Write([]raft.Save{{State: raft.HardState{Term: 2, Vote: 1}, From: 10, Entries: entries(10, 35, 2)}}))
	d.Close()
	want, err := (&loader{dir: d.dir}).load()
	noError(t, "loading the undamaged folder", err)
	for _, name := range []string{dbName, d.head.Snapshot.Name} {
		original, err := os.ReadFile(filepath.Join(d.dir, name))
		noError(t, "reading the undamaged file", err)
		file, err := os.OpenFile(filepath.Join(d.dir, name), os.O_WRONLY, 0)
		noError(t, "opening the file to damage it", err)
		defer file.Close()
		tried, reported := 0, 0
		for bit := range 8 * len(original) {
			at := bit / 8
			// The structure is at the beginning of each page.
			if structure := at%pageSize < 80 && bit%slow.Count(13, 1) == 0; !structure && bit%1009 != 0 && !*everyBit {
				continue
			}
			_, err := file.WriteAt([]byte{original[at] ^ 1<<(bit%8)}, int64(at))
			noError(t, "flipping a bit", err)
			tried++
			if got, err := (&loader{dir: d.dir}).load(); err != nil {
				if !strings.Contains(err.Error(), "is damaged") {
					t.Fatalf("flipping bit %d of byte %d of %s: got the error %q, want \"is damaged\" in it", bit%8, at, name, err)
				}
				reported++
			} else if !reflect.DeepEqual(got, want) {
				t.Errorf("bit %d of byte %d of %s silently changes the contents when flipped, want an error or no change", bit%8, at, name)
			}
			_, err = file.WriteAt(original[at:at+1], int64(at))
			noError(t, "restoring the flipped bit", err)
		}
		if t.Logf("%s: %d of %d bits reported", name, reported, tried); reported == 0 {
			t.Errorf("%s: no flipped bit was reported as damage, want at least one", name)
		}
	}
}

func TestOpenExplainsWhyAFolderIsUnusable(t *testing.T) {
	for message, spoil := range map[string]func(d *Disk) error{
		`has format "3"`: func(d *Disk) error {
			return d.update(func(log *bbolt.Bucket) error { return put(log.Tx().Bucket(metaBucket), formatKey, []byte("3")) })
		},
		"but no raft.db": func(d *Disk) error { d.Close(); return os.Remove(filepath.Join(d.dir, dbName)) },
		"meta page 0":    func(d *Disk) error { d.Close(); return os.Truncate(filepath.Join(d.dir, dbName), 0) },
		"is damaged":     func(d *Disk) error { d.Close(); return os.Truncate(filepath.Join(d.dir, dbName), 2*pageSize) },
		snapshotPrefix:   func(d *Disk) error { return os.Remove(filepath.Join(d.dir, d.head.Snapshot.Name)) },
	} {
		d, _, err := Open(t.TempDir())
		noError(t, "opening an empty folder", err)
		noError(t, "writing a snapshot", d.Write([]raft.Save{{Snapshot: snapshot(1)}}))
		noError(t, fmt.Sprintf("damaging the folder to cause %q", message), spoil(d))
		d.Close()
		_, _, err = Open(d.dir)
		expect.Contains(t, "error from opening the damaged folder", fmt.Sprint(err), message)
	}
}
