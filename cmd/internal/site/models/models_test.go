package models

import (
	"bytes"
	"compress/gzip"
	"encoding/xml"
	"slices"
	"strings"
	"testing"

	"raftarium/cmd/internal/site/models/internal/sim"
	"raftarium/internal/testutil/expect"
)

// followsRaft reports whether the servers follow Raft's rule in a position. They always do in a model without a switch.
func followsRaft(at sim.Position) bool {
	switchable, hasSwitch := at.(sim.Switchable)
	return !hasSwitch || switchable.WithRule(sim.RaftRule) == at
}

// movesFromOpening returns the least number of moves that lead to each position.
func movesFromOpening(m model) map[sim.Position]int {
	distances := map[sim.Position]int{m.tour[0]: 0}
	for _, at := range m.reachable() { // the nearest positions come first
		for _, next := range m.successors(at) {
			if _, found := distances[next]; !found {
				distances[next] = distances[at] + 1
			}
		}
	}
	return distances
}

func TestOnlyTheWrongRuleLetsTheReaderWin(t *testing.T) {
	for name, m := range byName {
		t.Run(name, func(t *testing.T) {
			var winsAfter []int
			for at, moves := range movesFromOpening(m) {
				if !m.view(at, laptop).won {
					continue
				}
				if followsRaft(at) {
					t.Errorf("the reader beats Raft in %+v, want a win only with the wrong rule", at)
				}
				winsAfter = append(winsAfter, moves)
			}
			if m.raftLabel == "" {
				return
			}
			if len(winsAfter) == 0 {
				t.Error("the model cannot be won, want a win with the wrong rule")
			} else if nearest := slices.Min(winsAfter); nearest < 1 || nearest > 2 {
				t.Errorf("the model opens %d moves before a win, want 1 or 2", nearest)
			}
		})
	}
}

func TestATourGoesFromTheWrongRuleToRaft(t *testing.T) {
	for name, m := range byName {
		t.Run(name, func(t *testing.T) {
			all := m.reachable()
			showsWin := false
			for _, at := range m.tour {
				if !slices.Contains(all, at) {
					t.Fatalf("the tour has the unreachable position %+v, want only reachable ones", at)
				}
				showsWin = showsWin || m.view(at, laptop).won
			}
			if m.raftLabel != "" {
				expect.Equal(t, "the tour begins with the wrong rule", !followsRaft(m.tour[0]), true)
				expect.Equal(t, "the tour shows a win", showsWin, true)
				expect.Equal(t, "the tour ends with Raft's rule", followsRaft(m.tour[len(m.tour)-1]), true)
			}
		})
	}
}

func TestEachPositionHasItsOwnKey(t *testing.T) {
	for name, m := range byName {
		byKey := map[string]sim.Position{}
		for _, at := range m.reachable() {
			key := positionKey(at)
			if other, isTaken := byKey[key]; isTaken {
				t.Errorf("%s: %+v and %+v share the key %q, want distinct keys: check that Knobs lists every field", name, at, other, key)
			}
			byKey[key] = at
		}
	}
}

func TestEachPictureIsWellFormed(t *testing.T) {
	for name, m := range byName {
		t.Run(name, func(t *testing.T) {
			for _, at := range m.reachable() {
				v := m.view(at, laptop)
				text := strings.Join(v.elements(at), "")
				var svg struct {
					Pieces []struct {
						Key string `xml:"data-key,attr"`
					} `xml:"g"`
				}
				err := xml.Unmarshal([]byte("<svg>"+text+"</svg>"), &svg)
				if err != nil {
					t.Fatalf("position %+v: got the error %v, want valid XML in %v", at, err, text)
				}
				if v.caption == "" {
					t.Fatalf("position %+v has no caption, want one", at)
				}
				if strings.Contains(text+v.caption, "%!") {
					t.Fatalf("position %+v: want no formatting error in the caption %q or the picture %v", at, v.caption, text)
				}

				keys := map[string]bool{}
				for _, piece := range svg.Pieces {
					if keys[piece.Key] {
						t.Errorf("position %+v has two pieces with the data-key %q, want unique keys", at, piece.Key)
					}
					keys[piece.Key] = true
				}
				if len(v.sliders) > 3 {
					t.Errorf("position %+v has %d sliders, want at most 3", at, len(v.sliders))
				}
			}
		})
	}
}

func TestEachTableIsSmall(t *testing.T) {
	const limit = 30_000
	for name, m := range byName {
		table := newTable(m)
		script, err := table.script()
		if err != nil {
			t.Fatalf("encoding the table of %s: %v", name, err)
		}
		var compressed bytes.Buffer
		w := gzip.NewWriter(&compressed)
		_, _ = w.Write(script) // a buffer takes everything
		_ = w.Close()
		t.Logf("%s: %d positions, %d bytes, %d compressed", name, len(table.Rows), len(script), compressed.Len())
		if compressed.Len() > limit {
			t.Errorf("the table of %s has %d bytes when compressed, want at most %d", name, compressed.Len(), limit)
		}
	}
}

func TestAnUnknownNameGetsTheListOfModels(t *testing.T) {
	if _, err := Find("vote"); err == nil || !strings.Contains(err.Error(), "restriction votes") {
		t.Errorf(`Find("vote"): got the error %v, want one that lists "restriction votes"`, err)
	}
}
