package judge

import (
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// The probe numbers a log's entries from the field that it believes is lastIncludedIndex. That field can be a stale
// copy that isn't updated on a restart or an InstallSnapshot. With a snapshot up to 40 and a copy of 0, entries 41 and
// 42 look like 1 and 2, and the server appears to have lost entries. Only a leader's requests would reveal that
// directly, so this file compares every server's log with the indexes seen in requests and on applyCh. An
// index in the log's first entry, which the probe prefers, can be just as wrong if it exists only for prints.
//
// A Raft that has really lost its offset goes on to send or apply these commands at indexes 1 and 2. The run then
// confirms the probe's reading, and the checks see the loss.

// OffsetReason is the job.NotJudged warning for a log whose offset is doubtful.
const OffsetReason = "some checks of your log, because `lab` computes each entry's index from lastIncludedIndex or from an index field of the log's first entry, and the results don't match the indexes in your messages or on applyCh."

// findDoubtfulOffsets returns the states whose logs may be misnumbered, plus a warning if there are any.
func findDoubtfulOffsets(events []tape.Event) (doubtful map[*tape.State]bool, warnings []tape.Finding) {
	remark := slices.IndexFunc(events, func(e tape.Event) bool {
		return e.Kind == tape.Remark && strings.HasPrefix(e.Text, job.OffsetRemark)
	})
	if remark < 0 { // there is no snapshot
		return nil, nil
	}
	doubtful = misplacedLogs(events)
	if len(doubtful) > 0 {
		mappings := strings.Fields(strings.TrimPrefix(events[remark].Text, job.OffsetRemark))
		warnings = append(warnings, notJudged(OffsetReason, mappings...))
	}
	return doubtful, warnings
}

func misplacedLogs(events []tape.Event) map[*tape.State]bool {
	indexes := indexesOfCommands(events)
	doubtful := map[*tape.State]bool{}
	var servers [tape.MaxServers]logReading
	var sent []*tape.Message
	for i := range events {
		switch e := &events[i]; {
		case e.Kind == tape.Send:
			sent = append(sent, e.Message)
		case e.Kind == tape.Boot:
			servers[e.Server].snapshotEnd = servers[e.Server].log.Base
		case e.Kind == tape.Deliver && sent[e.N].RPC == tape.InstallSnapshot && IsRequest(sent[e.N]):
			servers[e.Server].snapshotEnd = sent[e.N].Index
		case e.Kind == tape.Change:
			servers[e.Server].follow(e.State, indexes)
			if servers[e.Server].doubtful {
				doubtful[e.State] = true
			}
		}
	}
	return doubtful
}

// commandIndexes maps each command to the indexes at which it was proposed, sent or applied.
type commandIndexes map[string][]int

func indexesOfCommands(events []tape.Event) commandIndexes {
	indexes := commandIndexes{}
	add := func(command string, index int) {
		identifiesEntry := command != "" && command != "?" // neither a no-op nor unreadable
		if identifiesEntry && !slices.Contains(indexes[command], index) {
			indexes[command] = append(indexes[command], index)
		}
	}
	for i := range events {
		switch e := &events[i]; {
		case e.Kind == tape.Apply:
			add(e.Text, e.N)
		case e.Kind == tape.Propose: // a clerk's retry gets a new index, and that entry may never be sent
			add(e.Text, e.Op.Index)
		case carriesEntries(e.Message) && hasIndex(e.Message):
			add(e.Message.Last, lastIndex(e.Message))
		}
	}
	return indexes
}

// logReading is the probe's view of one server's log, across restarts.
type logReading struct {
	log      tape.Log
	doubtful bool
	// snapshotEnd is the last index of the snapshot that the server most recently received or crashed with.
	snapshotEnd int
}

// follow advances to the server's next state. One command at a known index confirms the offset. A log with no known
// commands becomes doubtful if it shrinks and starts before snapshotEnd, and stays doubtful until its offset changes.
func (r *logReading) follow(s *tape.State, indexes commandIndexes) {
	before := r.log
	r.log.Follow(s)
	misplaced := false
	for i, entry := range r.log.Entries {
		known := indexes[entry.Command]
		if slices.Contains(known, s.Base+1+i) {
			r.doubtful = false
			return
		}
		misplaced = misplaced || len(known) > 0
	}

	missesSnapshot := hasLog(s) && r.log.Last() < before.Last() && s.Base < r.snapshotEnd
	r.doubtful = misplaced || missesSnapshot || (r.doubtful && s.Base == before.Base)
}
