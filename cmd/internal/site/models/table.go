package models

import (
	"bytes"
	"encoding/json"
	"strconv"
	"strings"

	"raftarium/cmd/internal/site/models/internal/sim"
)

// table is all that model.js knows of a model.
type table struct {
	Pool []string       `json:"pool"` // each distinct sentence and piece of a picture
	Rows map[string]row `json:"rows"` // by the key of their position
	Tour []string       `json:"tour"`

	poolIndex map[string]int
}

// row describes one position. Its numbers are indexes of the pool.
type row struct {
	Sentence int    `json:"sentence"`
	Wide     []int  `json:"wide"`
	Narrow   []int  `json:"narrow"`
	Won      bool   `json:"won,omitempty"`
	Then     string `json:"then,omitempty"`
}

func newTable(m model) *table {
	t := &table{Rows: map[string]row{}, poolIndex: map[string]int{}}
	for _, at := range m.reachable() {
		wide := m.view(at, laptop)
		narrow := m.view(at, phone)
		r := row{
			Sentence: t.intern(wide.sentenceHTML()),
			Wide:     t.internAll(wide.pieces(at)),
			Narrow:   t.internAll(narrow.pieces(at)),
			Won:      wide.won,
		}
		if wide.then != nil {
			r.Then = positionKey(wide.then)
		}
		t.Rows[positionKey(at)] = r
	}

	for _, at := range m.tour {
		t.Tour = append(t.Tour, positionKey(at))
	}
	return t
}

// intern returns the index of a text in the pool, and adds the text if it is new.
func (t *table) intern(text string) int {
	index, found := t.poolIndex[text]
	if !found {
		index = len(t.Pool)
		t.poolIndex[text] = index
		t.Pool = append(t.Pool, text)
	}
	return index
}

func (t *table) internAll(texts []string) []int {
	var indexes []int
	for _, text := range texts {
		indexes = append(indexes, t.intern(text))
	}
	return indexes
}

// script returns the table as a script, because a page that was opened from a disk may load no other data.
func (t *table) script() ([]byte, error) {
	script := bytes.NewBufferString("document.currentScript.table = ")
	encoder := json.NewEncoder(script)
	encoder.SetEscapeHTML(false)
	err := encoder.Encode(t)
	return script.Bytes(), err
}

// positionKey returns the name of a position in a table, such as "1 3 2".
func positionKey(at sim.Position) string {
	var numbers []string
	for _, value := range at.Knobs() {
		numbers = append(numbers, strconv.Itoa(value))
	}
	return strings.Join(numbers, " ")
}
