package cluster

// Size is the estimate of a run's memory.
func Size(w *World) int { return w.size() }

// Work returns the cost of restarts: the number of entries that services applied one by one, and
// the number that were copied into the servers' shared log.
func Work(w *World) (applied uint64, copied int) {
	return w.checkpoints.appliedEntries, w.chunkPool.sharedLog.copied
}

// Copied returns the number of records and notes that a world copied, of those that it had or
// shares with another world.
func Copied(w *World) (records, notes int) { return w.obs.trace.copied, w.obs.notebook.copied }
