package address

import (
	"encoding/json"
	"hash/crc32"
	"slices"

	"raftarium/web/link"
)

// RunKeeper is a host that keeps the user's latest runs for the next launch. A page doesn't need to, because its URL
// holds the run.
type RunKeeper interface {
	// LoadRun returns the text last passed to StoreRun by any window, or "".
	LoadRun() string
	// StoreRun stores a text that encodes the runs. An empty text removes it.
	StoreRun(text string)
}

// RunID identifies a version of a shelved run. It's a checksum of the run's scenario.
type RunID uint32

// ID returns the RunID of r.
func (r Shelved) ID() RunID { return RunID(crc32.ChecksumIEEE([]byte(r.Scenario))) }

// storedRun is the stored form of a Shelved run. Later versions must still read it, so only add fields.
type storedRun struct {
	Address string   `json:"address"` // a link's fragment, with the state for a reload
	Summary string   `json:"summary"`
	File    DiskFile `json:"file,omitzero"`
	ID      RunID    `json:"id,omitzero"`
}

// storedRuns is the layout of a [RunKeeper]'s text: the newest run, followed by the others.
type storedRuns struct {
	storedRun
	Earlier []storedRun `json:"earlier,omitempty"`
}

// KeptRuns is the contents of a [RunKeeper], newest run first. The runs stay encoded, so that saving one of them doesn't
// compress all the others again.
type KeptRuns struct{ runs []storedRun }

// LoadKeptRuns returns the runs in keeper. It returns none if the text is damaged.
func LoadKeptRuns(keeper RunKeeper) KeptRuns {
	var stored storedRuns
	if json.Unmarshal([]byte(keeper.LoadRun()), &stored) != nil {
		return KeptRuns{}
	}
	return KeptRuns{append([]storedRun{stored.storedRun}, stored.Earlier...)}
}

// Store replaces the contents of keeper.
func (k *KeptRuns) Store(keeper RunKeeper) {
	if len(k.runs) == 0 {
		keeper.StoreRun("")
		return
	}
	text, _ := json.Marshal(storedRuns{k.runs[0], k.runs[1:]}) // strings and numbers can't fail
	keeper.StoreRun(string(text))
}

// Add makes r the newest run. If there are more runs than fit on a [Shelf], the oldest is evicted.
func (k *KeptRuns) Add(r Shelved) {
	k.Remove(r.ID())
	k.runs = slices.Insert(k.runs, 0, storedRun{Address: r.Encode(), Summary: r.Summary, File: r.OnDisk, ID: r.ID()})
	k.runs = k.runs[:min(len(k.runs), maxShelved)]
}

// Remove removes the run with the given ID. The zero ID removes nothing.
func (k *KeptRuns) Remove(id RunID) {
	k.runs = slices.DeleteFunc(k.runs, func(r storedRun) bool { return id != 0 && r.ID == id })
}

// Shelf decodes the runs, and skips any that are damaged.
func (k *KeptRuns) Shelf() (shelf Shelf) {
	for _, r := range k.runs[:min(len(k.runs), maxShelved)] {
		if start, err := link.Parse(r.Address); err == nil && start.Scenario != "" {
			shelf = append(shelf, Shelved{Start: start, Summary: r.Summary, OnDisk: r.File})
		}
	}
	return shelf
}
