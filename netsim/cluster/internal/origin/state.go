package origin

import "raftarium/raft"

// state has the logs that each server can have after some spans. Once the leaders and their voters
// are chosen, the servers are independent of each other. So one state stands for every combination of
// these logs, and the search need not branch on the messages that arrive.
//
// After the first of three servers has won term 1 and appended one entry, logs is:
//
//	{"1"}  {empty, "1"}  {empty, "1"}
//
// If the second then wins term 2 with an empty log, it needs the vote of the third. So the third cannot
// have had "1". After the new leader has appended one entry, logs is:
//
//	{"1", "2"}  {"2"}  {empty, "2"}
type state struct {
	logs      []logSet // by slot, which is a server that gets its name only at the end
	created   logSet   // the overwritten logs that leaders have created
	committed bool     // Picture.Committed is committed
}

// election is a span of a run that has a leader.
type election struct {
	term                    raft.Term
	leader                  int      // a slot
	electedWith, appendedTo logID    // the leader's log at its election, and after its last append
	before                  []logSet // the logs that the servers can have at the election
}
