package cluster

import (
	"raftarium/netsim/cluster/internal/liveness"
	"raftarium/netsim/cluster/internal/narration"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Disturbance returns the kind of fault that the table of verbs gives an action, or 0 if it is harmless.
func Disturbance(a script.Action) liveness.Fault { return verbOf(a).disturbance }

// Node returns the Raft node of a server, or nil while it is down. Each start makes a new one.
func Node(w *World, id raft.ID) raft.Machine { return w.servers[id-1].raft }

// Size is the estimate of a run's memory.
func Size(w *World) int { return estimateMemory(&w.system, w.memory.hasViews) }

// Work returns the cost of restarts: the number of entries that services applied one by one, and
// the number that were copied into the servers' shared log.
func Work(w *World) (applied uint64, copied int) {
	return w.checkpoints.appliedEntries, w.chunkPool.sharedLog.copied
}

// Copied returns the number of records and notes that a world copied, of those that it had or
// shares with another world.
func Copied(w *World) (records, notes int) { return w.obs.tracer.records.copied, w.obs.notebook.copied }

// FactsBook passes notes on to a world's notebook, and keeps the facts that this one drops.
type FactsBook struct {
	narration.Notebook
	Facts map[int]narration.Note // by the number that a note had when it was written
}

// KeepFacts returns the book that gets a world's further notes.
func KeepFacts(w *World) *FactsBook {
	b := &FactsBook{&w.obs.notebook, map[int]narration.Note{}}
	w.obs.narrator = w.obs.narrator.Clone(w.obs.forNarrator(), b)
	return b
}

func (b *FactsBook) Write(n *narration.Note) {
	b.Facts[b.Next()] = *n
	b.Notebook.Write(n)
}

func (b *FactsBook) DropLast() {
	b.Notebook.DropLast()
	delete(b.Facts, b.Next())
}

func (b *FactsBook) Replace(number int, n *narration.Note) {
	b.Facts[number] = *n
	b.Notebook.Replace(number, n)
}

// PublicNote words the facts of a note.
var PublicNote = publicNote
