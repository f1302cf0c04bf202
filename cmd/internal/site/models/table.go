package models

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
)

// table is all that model.js knows of a model.
type table struct {
	Pool []string       `json:"pool"` // each distinct sentence and piece of a picture
	Rows map[string]row `json:"rows"` // by the key of their position
	Tour []string       `json:"tour"`
}

// row describes one position. Its numbers are indexes of the pool.
type row struct {
	Sentence int    `json:"sentence"`
	Wide     []int  `json:"wide"`
	Narrow   []int  `json:"narrow"`
	Won      bool   `json:"won,omitempty"`
	Then     string `json:"then,omitempty"`
}

// reachable returns a laptop's picture of every position to which the reader's moves can lead from the opening.
func (m model) reachable() (all []*picture) {
	visited := map[string]bool{}
	for queue := []position{m.tour[0]}; len(queue) > 0; queue = queue[1:] {
		at := queue[0]
		if visited[at.key()] {
			continue
		}
		visited[at.key()] = true

		p := m.pictureOf(at, laptop)
		all = append(all, p)
		queue = append(queue, p.moves...)
		if p.then != nil {
			queue = append(queue, p.then)
		}
		if m.raftLabel != "" {
			queue = append(queue, at.with(ruleKnob, wrongRule), at.with(ruleKnob, raftRule))
		}
	}
	return all
}

// script returns the table as a script, because a page that was opened from a disk may load no other data.
func (m model) script() ([]byte, error) {
	t := table{Rows: map[string]row{}}
	indexes := map[string]int{}
	pool := func(texts ...string) (list []int) {
		for _, text := range texts {
			if _, known := indexes[text]; !known {
				indexes[text] = len(t.Pool)
				t.Pool = append(t.Pool, text)
			}
			list = append(list, indexes[text])
		}
		return list
	}

	for _, wide := range m.reachable() {
		narrow := m.pictureOf(wide.at, phone)
		t.Rows[wide.at.key()] = row{
			Sentence: pool(wide.sentence)[0], Won: wide.won, Then: wide.then.key(),
			Wide:   pool(slices.Concat(wide.pieces, wide.controls)...),
			Narrow: pool(slices.Concat(narrow.pieces, narrow.controls)...),
		}
	}
	for _, at := range m.tour {
		t.Tour = append(t.Tour, at.key())
	}

	var data strings.Builder
	encoder := json.NewEncoder(&data)
	encoder.SetEscapeHTML(false)
	err := encoder.Encode(t)
	return fmt.Appendf(nil, "document.currentScript.table = %s", data.String()), err
}
