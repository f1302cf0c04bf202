package models

import (
	"bytes"
	"encoding/json"
	"strconv"
	"strings"

	"raftarium/cmd/internal/article"
	"raftarium/cmd/internal/site/models/internal/sim"
)

// table is the precomputed form of a model, which model.js loads.
type table struct {
	Pool []string       `json:"pool"` // the distinct captions and SVG elements
	Rows map[string]row `json:"rows"` // keyed by positionKey
	Tour []string       `json:"tour"`

	texts article.Interner[string] // builds Pool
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
	t := &table{Rows: map[string]row{}}
	for _, at := range m.reachable() {
		wide := m.view(at, laptop)
		narrow := m.view(at, phone)
		r := row{
			Sentence: t.texts.Intern(wide.captionHTML()),
			Wide:     t.internAll(wide.elements(at)),
			Narrow:   t.internAll(narrow.elements(at)),
			Won:      wide.won,
		}
		if wide.then != nil {
			r.Then = positionKey(wide.then)
		}
		t.Rows[positionKey(at)] = r
	}
	t.Pool = t.texts.Values

	for _, at := range m.tour {
		t.Tour = append(t.Tour, positionKey(at))
	}
	return t
}

func (t *table) internAll(texts []string) []int {
	var indexes []int
	for _, text := range texts {
		indexes = append(indexes, t.texts.Intern(text))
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
