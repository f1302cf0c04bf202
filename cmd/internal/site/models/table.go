package models

import (
	"bytes"
	"encoding/json"
	"strconv"
	"strings"

	"raftarium/cmd/internal/site/models/internal/sim"
)

// table is the precomputed form of a model, which model.js loads.
type table struct {
	Pool []string       `json:"pool"` // the distinct captions and SVG elements
	Rows map[string]row `json:"rows"` // keyed by positionKey
	Tour []string       `json:"tour"`

	poolIndex map[string]int
}

// row is the view of one position, as indexes into the pool.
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
			Sentence: t.intern(wide.captionHTML()),
			Wide:     t.internAll(wide.elements(at)),
			Narrow:   t.internAll(narrow.elements(at)),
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

// intern returns text's index in the pool, adding it if necessary.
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

// script encodes the table as JavaScript, because a page opened from disk can't load other data.
func (t *table) script() ([]byte, error) {
	script := bytes.NewBufferString("document.currentScript.table = ")
	encoder := json.NewEncoder(script)
	encoder.SetEscapeHTML(false)
	err := encoder.Encode(t)
	return script.Bytes(), err
}

// positionKey returns a position's table key, such as "1 3 2".
func positionKey(at sim.Position) string {
	var numbers []string
	for _, value := range at.Knobs() {
		numbers = append(numbers, strconv.Itoa(value))
	}
	return strings.Join(numbers, " ")
}
