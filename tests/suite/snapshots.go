package suite

// expectShortLogs checks that the log of each running server is at most twice as long as the limit,
// after some time for compaction.
func (r *run) expectShortLogs() {
	if r.test.Snapshot == 0 {
		return
	}
	v := r.look()
	for i := range v.Servers {
		s := &v.Servers[i]
		bytes := 0
		for k := range s.Raft.Log {
			bytes += s.Raft.Log[k].Size()
		}
		if most := 2 * r.test.Snapshot; s.Up && bytes > most {
			failf("the log of %s takes %d bytes, more than %d: twice the limit at which it is compacted", s.ID, bytes, most)
		}
	}
}
