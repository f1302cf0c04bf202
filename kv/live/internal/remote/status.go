package remote

import (
	"cmp"
	"slices"

	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// Report holds the status of the server at Address, or the error from querying it.
type Report struct {
	wire.Status
	Address string
	Lag     raft.Index // according to the leader
	Err     error
}

// byServer merges per-address reports into the result of Client.Status.
func byServer(reports []Report) []Report {
	newest, leader := BestInformed(reports)
	for i := range reports {
		reports[i].fillIn(&newest, &leader)
	}

	slices.SortFunc(reports, compareReports)
	if newest.ID == raft.None {
		return reports
	}

	// Keep one report per server. If S2 replies at only one of its addresses, that report sorts first and is kept.
	reports = slices.DeleteFunc(reports, func(r Report) bool { return r.ID == raft.None })
	reports = slices.CompactFunc(reports, isSameServer)
	for i := range reports {
		if r := &reports[i]; r.Err == nil && newest.Members[r.ID] == "" {
			r.Role = "removed" // a leader doesn't tell a server that it was removed
		}
	}
	return reports
}

// BestInformed returns the status with the highest commit index, and the status of the leader with the highest term.
// Either may be zero.
func BestInformed(reports []Report) (newest, leader wire.Status) {
	for _, r := range reports {
		if r.Err != nil {
			continue
		}
		if r.Commit >= newest.Commit {
			newest = r.Status
		}
		if r.Leader == r.ID && r.Term > leader.Term {
			leader = r.Status
		}
	}
	return newest, leader
}

// compareReports orders by ID. Disks compare in reverse, so that servers that didn't reply, whose Disk is empty, sort
// last.
func compareReports(a, b Report) int {
	return cmp.Or(cmp.Compare(a.ID, b.ID), cmp.Compare(b.Disk, a.Disk), cmp.Compare(a.Address, b.Address))
}

// fillIn adds what only other servers can report: the lag, and the ID if the server didn't reply.
func (r *Report) fillIn(newest, leader *wire.Status) {
	for id, address := range newest.Members {
		if r.ID == raft.None && r.Address == address {
			r.ID = id
		}
	}
	for _, lag := range leader.Lags {
		if lag.ID == r.ID {
			r.Lag = lag.Entries
		}
	}
}

// isSameServer reports whether two reports describe the same server. Disk is empty if it didn't reply.
func isSameServer(a, b Report) bool {
	return a.ID == b.ID && (a.Disk == b.Disk || a.Disk == "" || b.Disk == "")
}
