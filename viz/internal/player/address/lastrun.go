package address

import (
	"encoding/json"
	"hash/crc32"
	"slices"

	"raftarium/internal/format/link"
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

func encodeRun(r Shelved) storedRun {
	return storedRun{Address: r.Encode(), Summary: r.Summary, File: r.OnDisk, ID: r.ID()}
}

// decode returns the run. ok is false if it's damaged.
func (r storedRun) decode() (_ Shelved, ok bool) {
	start, err := link.Parse(r.Address)
	if err != nil || (start.Scenario == "" && start.Open == "") {
		return Shelved{}, false
	}
	return newShelved(start, r.Summary, r.File), true
}

// storedRuns is the layout of a [RunKeeper]'s text: the newest run, if there is one, followed by the others.
type storedRuns struct {
	storedRun
	Earlier []storedRun `json:"earlier,omitempty"`
	Lesson  storedRun   `json:"lesson,omitzero"`
}

// KeptRuns is the contents of a [RunKeeper]. The runs stay encoded, so that saving one of them doesn't compress all the
// others again.
type KeptRuns struct {
	runs []storedRun // newest first
	// lesson is the lesson that the user has followed since they last acted in a run, or zero. It has its own place, so
	// that reading lessons evicts no work.
	lesson storedRun
}

// LoadKeptRuns returns the runs in keeper. It returns none if the text is damaged.
func LoadKeptRuns(keeper RunKeeper) KeptRuns {
	var stored storedRuns
	if json.Unmarshal([]byte(keeper.LoadRun()), &stored) != nil {
		return KeptRuns{}
	}
	k := KeptRuns{lesson: stored.Lesson}
	if stored.Address != "" {
		k.runs = append([]storedRun{stored.storedRun}, stored.Earlier...)
	}
	return k
}

// Store replaces the contents of keeper.
func (k *KeptRuns) Store(keeper RunKeeper) {
	stored := storedRuns{Lesson: k.lesson}
	if len(k.runs) > 0 {
		stored.storedRun = k.runs[0]
		stored.Earlier = k.runs[1:]
	} else if k.lesson.Address == "" {
		keeper.StoreRun("")
		return
	}
	text, _ := json.Marshal(stored) // strings and numbers can't fail
	keeper.StoreRun(string(text))
}

// Add makes r the newest run. If there are more runs than fit on a [Shelf], it evicts one by the same rule.
func (k *KeptRuns) Add(r Shelved) {
	k.Remove(r.ID())
	k.lesson = storedRun{}
	k.runs = evict(slices.Insert(k.runs, 0, encodeRun(r)), func(stored storedRun) int {
		run, _ := stored.decode() // a damaged run has no actions
		return run.actions
	})
}

// SetLesson records a [Run.Bookmark], which is then newer than all runs.
func (k *KeptRuns) SetLesson(bookmark Shelved) { k.lesson = encodeRun(bookmark) }

// Has reports whether there is a run with the given ID.
func (k *KeptRuns) Has(id RunID) bool {
	return slices.ContainsFunc(k.runs, func(r storedRun) bool { return r.ID == id })
}

// Remove removes the run with the given ID. The zero ID removes nothing.
func (k *KeptRuns) Remove(id RunID) {
	k.runs = slices.DeleteFunc(k.runs, func(r storedRun) bool { return id != 0 && r.ID == id })
}

// Shelf decodes the runs, and skips any that are damaged.
func (k *KeptRuns) Shelf() (shelf Shelf) {
	for _, r := range k.runs[:min(len(k.runs), maxShelved)] {
		if run, ok := r.decode(); ok {
			shelf = append(shelf, run)
		}
	}
	return shelf
}

// Lesson returns the bookmark from SetLesson. ok is false if a run has been added since.
func (k *KeptRuns) Lesson() (bookmark Shelved, ok bool) { return k.lesson.decode() }
