package models

import (
	"bytes"
	"compress/gzip"
	"encoding/xml"
	"slices"
	"strings"
	"testing"
)

func TestOnlyTheWrongRuleLetsTheReaderWin(t *testing.T) {
	for name, m := range byName {
		hasSwitch := m.raftLabel != ""
		nearestWin := len(m.tour[0]) + 1 // in moves from the opening
		for _, p := range m.reachable() {
			if !p.won {
				continue
			}
			if !hasSwitch || p.at[ruleKnob] == raftRule {
				t.Errorf("%s: the reader beats Raft in %v", name, p.at)
			}
			moves := 0
			for knob, value := range m.tour[0] {
				moves += count(p.at[knob] != value)
			}
			nearestWin = min(nearestWin, moves)
		}
		if hasSwitch && (nearestWin < 1 || nearestWin > 2) {
			t.Errorf("%s opens %d moves before a win, want 1 or 2", name, nearestWin)
		}
	}
}

func TestATourGoesFromTheWrongRuleToRaft(t *testing.T) {
	for name, m := range byName {
		all := m.reachable()
		showsWin := false
		for _, at := range m.tour {
			i := slices.IndexFunc(all, func(p *picture) bool { return slices.Equal(p.at, at) })
			if i < 0 {
				t.Fatalf("%s: no reader can reach %v", name, at)
			}
			showsWin = showsWin || all[i].won
		}
		changesRule := m.tour[0][ruleKnob] == wrongRule && m.tour[len(m.tour)-1][ruleKnob] == raftRule
		if isComplete := showsWin && changesRule; m.raftLabel != "" && !isComplete {
			t.Errorf("%s has the tour %v, want the wrong rule, a win, and then Raft's rule", name, m.tour)
		}
	}
}

func TestEachPictureIsWellFormed(t *testing.T) {
	for name, m := range byName {
		for _, p := range m.reachable() {
			text := strings.Join(slices.Concat(p.pieces, p.controls), "")
			var svg struct {
				Pieces []struct {
					Key string `xml:"data-key,attr"`
				} `xml:"g"`
			}
			err := xml.Unmarshal([]byte("<svg>"+text+"</svg>"), &svg)
			if err != nil || p.sentence == "" || strings.Contains(text+p.sentence, "%!") {
				t.Fatalf("%s %v has the error %v, the sentence %q and the picture %s", name, p.at, err, p.sentence, text)
			}
			keys := map[string]bool{}
			for _, piece := range svg.Pieces {
				keys[piece.Key] = true
			}
			if len(keys) != len(svg.Pieces) {
				t.Errorf("%s %v has %d keys, want one for each of its %d pieces", name, p.at, len(keys), len(svg.Pieces))
			}
			if grips := strings.Count(text, `role="slider"`); grips > 3 {
				t.Errorf("%s %v has %d grips, want at most 3", name, p.at, grips)
			}
		}
	}
}

func TestEachTableIsSmall(t *testing.T) {
	const limit = 30_000
	for name, m := range byName {
		script, err := m.script()
		if err != nil {
			t.Fatal(err)
		}
		var compressed bytes.Buffer
		w := gzip.NewWriter(&compressed)
		_, _ = w.Write(script) // a buffer takes everything
		_ = w.Close()
		t.Logf("%s: %d positions, %d bytes, %d compressed", name, len(m.reachable()), len(script), compressed.Len())
		if compressed.Len() > limit {
			t.Errorf("the table of %s has %d bytes when compressed, want at most %d", name, compressed.Len(), limit)
		}
	}
}

func TestAnUnknownNameGetsTheListOfModels(t *testing.T) {
	if _, err := Find("vote"); err == nil || !strings.Contains(err.Error(), "restriction votes") {
		t.Errorf("got the error %v, want one with the names", err)
	}
}
