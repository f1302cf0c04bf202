package cluster

import "raftarium/raft"

// longLog is the number of entries from which the view of a cloned world holds its own copy of a
// log. Otherwise each clone would join the pieces of its logs again, in new memory.
const longLog = 256

// piecewise is a node whose log consists of pieces that are never written again. AppendLog
// appends them in order; together they equal Status.Log.
type piecewise interface {
	AppendLog(pieces [][]raft.Entry) [][]raft.Entry
}

// joinedLog is a log in one slice. Clones share most pieces, so a view that moves from one to
// another copies only the pieces that differ.
type joinedLog struct {
	entries       []raft.Entry
	pieces, spare [][]raft.Entry // the sources of entries, and memory for the next list
}

// join returns the entries of a log. They are valid until the next call.
func (j *joinedLog) join(log piecewise) []raft.Entry {
	pieces := log.AppendLog(j.spare[:0])
	n, same := 0, true
	for i, p := range pieces {
		known := 0
		if same = same && i < len(j.pieces) && len(p) > 0 && len(j.pieces[i]) > 0 && &p[0] == &j.pieces[i][0]; same {
			known, same = min(len(p), len(j.pieces[i])), len(p) == len(j.pieces[i])
		}
		if known < len(p) {
			j.entries = append(j.entries[:n+known], p[known:]...)
		}
		n += len(p)
	}
	clear(j.pieces)
	j.pieces, j.spare = pieces, j.pieces
	return j.entries[:n:n]
}

// AppendLog implements piecewise.
func (l *diskLog) AppendLog(pieces [][]raft.Entry) [][]raft.Entry {
	for n := 0; n < l.n; {
		from := int((l.base + raft.Index(n)) % chunkLength)
		p := l.chunks[l.place(n)].entries[from:min(chunkLength, from+l.n-n)]
		pieces, n = append(pieces, p), n+len(p)
	}
	return pieces
}

// piecesOf returns the log of a server if the view is to join it, or nil.
func (w *World) piecesOf(s *server) piecewise {
	if !w.cloned || s.disk.log.len() < longLog {
		return nil
	}
	if !s.up {
		return &s.disk.log
	}
	log, _ := s.raft.(piecewise)
	return log
}
