package remote

import (
	"cmp"
	"slices"

	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// Report is the status of the server at an address, or the reason why there is none.
type Report struct {
	wire.Status
	Address string
	Lag     raft.Index // by the leader's report
	Err     error
}

// byServer turns the reports of all addresses into the result of Client.Status.
func byServer(reports []Report) []Report {
	newest, leader := BestInformed(reports)
	for i := range reports {
		reports[i].complete(&newest, &leader)
	}

	slices.SortFunc(reports, compareReports)
	if newest.ID == raft.None {
		return reports
	}

	// Keep one report for each server. If S2 replies at one address and not at another, the reply sorts first and stays.
	reports = slices.DeleteFunc(reports, func(r Report) bool { return r.ID == raft.None })
	reports = slices.CompactFunc(reports, isSameServer)
	for i := range reports {
		if r := &reports[i]; r.Err == nil && newest.Members[r.ID] == "" {
			r.Role = "removed" // a leader does not tell the server that it removes
		}
	}
	return reports
}

// BestInformed returns the status with the highest commit index, and that of the leader with the highest term. Each may be empty.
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

// compareReports orders by ID. The order of disks is reversed, so that a report without one, and so without a reply, comes last.
func compareReports(a, b Report) int {
	return cmp.Or(cmp.Compare(a.ID, b.ID), cmp.Compare(b.Disk, a.Disk), cmp.Compare(a.Address, b.Address))
}

// complete adds facts that only other servers know: the ID of a server that did not reply, and its lag.
func (r *Report) complete(newest, leader *wire.Status) {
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

// isSameServer reports whether two reports describe one server. The disk of a server that did not reply is unknown.
func isSameServer(a, b Report) bool {
	return a.ID == b.ID && (a.Disk == b.Disk || a.Disk == "" || b.Disk == "")
}
