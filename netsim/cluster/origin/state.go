package origin

import "raftarium/raft"

// state holds each server's possible logs partway through a run. Once the leaders and voters are fixed, the servers are
// independent, so one state represents every combination of these logs and the search needn't branch on which messages
// arrive.
//
// After the first of three servers wins term 1 and appends an entry, logs is:
//
//	{"1"}  {empty, "1"}  {empty, "1"}
//
// If the second then wins term 2 with an empty log, it needs the third's vote, so the third can't have held "1". After
// the new leader appends an entry, logs is:
//
//	{"1", "2"}  {"2"}  {empty, "2"}
type state struct {
	logs      []logSet // indexed by slot; see matcher.go
	created   logSet   // the overwritten logs that leaders have created
	committed bool     // Target.Committed has been committed
}

// election records who led a span, and with which log.
type election struct {
	term                    raft.Term
	leader                  int      // a slot
	electedWith, appendedTo logID    // the leader's log at its election, and after its last append
	before                  []logSet // each slot's possible logs at the election
}
