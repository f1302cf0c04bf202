package cluster

import (
	"fmt"
	"testing"

	"raftarium/netsim"
)

// TestRecordsAgreeWithNetsimTrace compares the records of worlds and their clones with netsim.Trace,
// which shares nothing.
func TestRecordsAgreeWithNetsimTrace(t *testing.T) {
	type pair struct {
		got  records
		want netsim.Trace
	}
	for _, limit := range []int{1, 3, 128, 256, 1000} {
		t.Run(fmt.Sprint("limit ", limit), func(t *testing.T) {
			all := []*pair{{newRecords(limit), netsim.NewTrace(limit)}}
			for round := range 40 {
				for i, p := range all {
					for range netsim.Draw(uint64(limit), netsim.DomainUser, uint64(round), uint64(i), 0) % 400 {
						r := netsim.Record{ID: p.want.Last() + 1, Key: uint64(i)}
						*p.got.next() = r
						p.want.Add(&r)
					}
				}
				if from := all[round%len(all)]; len(all) < 12 {
					all = append(all, &pair{from.got.clone(), from.want.Clone()})
				}
				for i, p := range all {
					for id := range p.want.Last() + 2 {
						got, ok := p.got.get(id)
						want, wantOK := p.want.Get(id)
						if ok != wantOK {
							t.Fatalf("round %d, clone %d: get(%d) finds a record: got %t, want %t as in netsim.Trace", round, i, id, ok, wantOK)
						}
						if ok && *got != *want {
							t.Fatalf("round %d, clone %d: get(%d) = %+v, want netsim.Trace's %+v", round, i, id, *got, *want)
						}
					}
				}
			}
		})
	}
}

func TestKeptRecordsAreTheNewest(t *testing.T) {
	for _, n := range []int{0, 1, 255, 256, 257, 700, 5000} {
		for _, last := range []int{1, 256, 1000, 3000} {
			t.Run(fmt.Sprint("keep ", n, " of ", last), func(t *testing.T) {
				l := newRecords(1024)
				add := func() {
					r := l.next()
					r.ID = l.last
				}
				for range last {
					add()
				}
				l = l.clone()
				l.keep(n)
				kept := min(n, last, 1024)
				for more := range 300 {
					for id := range l.last + 1 {
						r, ok := l.get(id)
						if want := id > 0 && int(l.last-id) < min(kept+more, 1024); ok != want {
							t.Fatalf("after %d more records (limit 1024): get(%d) finds a record: got %t, want %t", more, id, ok, want)
						}
						if ok && r.ID != id {
							t.Fatalf("after %d more records: get(%d) returns record %d, want %[2]d", more, id, r.ID)
						}
					}
					add()
				}
			})
		}
	}
}
