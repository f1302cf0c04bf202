package address

import (
	"encoding/json"

	"raftarium/web/link"
)

// RunKeeper is a host that keeps the user's latest work for the next launch. A page doesn't need to, because its URL
// holds the run.
type RunKeeper interface {
	// LoadRun returns the text last passed to StoreRun, or "".
	LoadRun() string
	// StoreRun stores the output of [EncodeLastRun]. An empty text removes it.
	StoreRun(text string)
}

// storedRun is the stored form of a Shelved run. Later versions must still read it, so only add fields.
type storedRun struct {
	Address string   `json:"address"` // a link's fragment, with the state for a reload
	Summary string   `json:"summary"`
	File    DiskFile `json:"file,omitzero"`
}

// EncodeLastRun returns r as JSON, for a [RunKeeper].
func EncodeLastRun(r Shelved) string {
	text, _ := json.Marshal(storedRun{Address: r.Encode(), Summary: r.Summary, File: r.OnDisk}) // strings can't fail
	return string(text)
}

// ParseLastRun decodes the output of [EncodeLastRun]. ok is false if text is empty or damaged.
func ParseLastRun(text string) (r Shelved, ok bool) {
	var stored storedRun
	if json.Unmarshal([]byte(text), &stored) != nil {
		return Shelved{}, false
	}
	start, err := link.Parse(stored.Address)
	if err != nil || start.Scenario == "" {
		return Shelved{}, false
	}
	return Shelved{Start: start, Summary: stored.Summary, OnDisk: stored.File}, true
}
