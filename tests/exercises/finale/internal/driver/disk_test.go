package driver

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
)

// model is the state of a disk as package raft describes it, with a map in place of the log.
type model struct {
	state    raft.HardState
	snapshot raft.Index
	last     raft.Index
	terms    map[raft.Index]raft.Term
}

// randomSave returns a valid Save, and applies it to the model.
func (m *model) randomSave(r *rand.Rand) raft.Save {
	m.state = raft.HardState{Term: m.state.Term + 1, Vote: raft.ID(r.IntN(4))}
	save := raft.Save{State: m.state}
	if r.IntN(5) == 0 {
		m.snapshot += 1 + raft.Index(r.Uint64N(uint64(m.last-m.snapshot+2))) // it may be beyond the end of the log
		m.last = max(m.last, m.snapshot)
		save.Snapshot = &raft.Snapshot{Index: m.snapshot, Data: []byte{0xff, '\n'}}
	}
	if r.IntN(4) > 0 {
		save.From = m.snapshot + 1 + raft.Index(r.Uint64N(uint64(m.last-m.snapshot+1)))
		m.last = save.From - 1
		for range r.IntN(4) {
			m.last++
			m.terms[m.last] = m.state.Term
			save.Entries = append(save.Entries, raft.Entry{Index: m.last, Term: m.state.Term, Data: []byte("\xff\n")})
		}
	}
	return save
}

func (m *model) String() string {
	var saved raft.Save
	saved.State = m.state
	if m.snapshot > 0 {
		saved.Snapshot = &raft.Snapshot{Index: m.snapshot, Data: []byte{0xff, '\n'}}
	}
	for i := m.snapshot + 1; i <= m.last; i++ {
		saved.Entries = append(saved.Entries, raft.Entry{Index: i, Term: m.terms[i], Data: []byte("\xff\n")})
	}
	return contents(saved)
}

func contents(saved raft.Save) string {
	return fmt.Sprintf("state %+v, snapshot %+v, entries %+v", saved.State, saved.Snapshot, saved.Entries)
}

func mustOpen(t *testing.T, folder string) *Disk {
	t.Helper()
	d, err := OpenDisk(folder)
	if err != nil {
		t.Fatalf("opening the disk: %v", err)
	}
	return d
}

func mustWrite(t *testing.T, d *Disk, saves ...raft.Save) {
	t.Helper()
	if err := d.write(saves); err != nil {
		t.Fatalf("writing the saves %+v: %v", saves, err)
	}
}

func TestADiskReturnsTheResultOfAllSaves(t *testing.T) {
	for seed := range uint64(5) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 0))
			folder := t.TempDir()
			m := &model{terms: map[raft.Index]raft.Term{}}
			d := mustOpen(t, folder)
			for round := range 6 {
				for range 1 + r.IntN(3) {
					mustWrite(t, d, m.randomSave(r), m.randomSave(r))
				}
				d = mustOpen(t, folder)
				if got := contents(d.Saved); got != m.String() {
					t.Fatalf("round %d: contents of the reopened disk:\n got %s\nwant %s", round, got, m)
				}
				if d.CutOff {
					t.Fatalf("round %d: the reopened disk has CutOff true, want false, because all writes completed", round)
				}
			}
		})
	}
}

// fileOfTerms returns a disk whose file has a line for each of the terms 0, 1 and 2, and the text of that file.
func fileOfTerms(t *testing.T, folder string) (*Disk, []byte) {
	d := mustOpen(t, folder)
	mustWrite(t, d, raft.Save{State: raft.HardState{Term: 1}})
	mustWrite(t, d, raft.Save{State: raft.HardState{Term: 2}})
	text, err := os.ReadFile(d.path)
	if err != nil {
		t.Fatalf("reading the disk's file: %v", err)
	}
	return d, text
}

// readText lets a new disk read a text in place of the file of d.
func readText(t *testing.T, d *Disk, text []byte) (*Disk, error) {
	if err := os.WriteFile(d.path, text, 0o666); err != nil {
		t.Fatalf("replacing the disk's file: %v", err)
	}
	other := &Disk{path: d.path}
	return other, other.read()
}

func TestADiskDropsOnlyALastWriteThatWasCutOff(t *testing.T) {
	folder := t.TempDir()
	d, text := fileOfTerms(t, folder)
	lastLine := bytes.LastIndexByte(text[:len(text)-1], '\n') + 1

	for length := lastLine + 1; length < len(text)-1; length++ {
		zeros := make([]byte, len(text)-length) // some file systems extend the file before they write
		for _, cut := range [][]byte{text[:length], append(text[:length:length], zeros...)} {
			got, err := readText(t, d, cut)
			if err != nil {
				t.Fatalf("reading the truncated file %q: %v", cut, err)
			}
			if !got.CutOff {
				t.Fatalf("reading the truncated file %q: CutOff is false, want true", cut)
			}
			if term := got.Saved.State.Term; term != 1 {
				t.Fatalf("reading the truncated file %q: got term %d, want 1, from the last complete write", cut, term)
			}
		}
	}

	mustWrite(t, mustOpen(t, folder), raft.Save{State: raft.HardState{Term: 3}})
	reopened := mustOpen(t, folder)
	expect.Equal(t, "CutOff after another write", reopened.CutOff, false)
	expect.Equal(t, "the term after another write", reopened.Saved.State.Term, 3)
}

func TestADiskRefusesDamageBeforeItsLastWrite(t *testing.T) {
	d, text := fileOfTerms(t, t.TempDir())
	lines := bytes.SplitAfter(text, []byte("\n"))

	// Without the line break of the second line, the last two lines look like one write that was cut off.
	for i := range len(lines[0]) + len(lines[1]) - 1 {
		damaged := bytes.Clone(text)
		damaged[i] ^= 1
		if _, err := readText(t, d, damaged); err == nil || !strings.Contains(err.Error(), "is damaged") {
			t.Fatalf("with %q changed to %q after %q: got the error %v, want \"is damaged\" in it", text[i], damaged[i], text[:i], err)
		}
	}
	for _, short := range [][]byte{nil, lines[0][:20]} {
		if _, err := readText(t, d, short); err == nil {
			t.Errorf("the file %q opens, want an error, because its first line is incomplete", short)
		}
	}
}
