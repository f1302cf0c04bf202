package hunt

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/hunt"
	"raftarium/raft"
)

// A hunt uses only the features that the code declares, or that its rules imply. Both can surprise the author of a
// Raft or a service, so a hunt that passes names the features that it left out, and a failure names the implied features
// that its run uses.

// untriedFeature is a feature that a hunt left out.
type untriedFeature struct {
	Feature string `json:"feature"`
	Remedy  string `json:"remedy"` // how to make the hunt try it
}

// optionalFeatures lists the features that a hunt can leave out, with their names in Go.
var optionalFeatures = []struct {
	feature  raft.Feature
	constant string
}{
	{raft.NeedsSnapshots, "raft.NeedsSnapshots"},
	{raft.NeedsReads, "raft.NeedsReads"},
	{raft.NeedsLeases, "raft.NeedsLeases"},
	{raft.NeedsMembership, "raft.NeedsMembership"},
	{raft.NeedsLimits, "raft.NeedsLimits"},
	{raft.NeedsSlowDisks, "raft.NeedsSlowDisks"},
	{raft.NeedsBandwidth, "raft.NeedsBandwidth"},
	{raft.NeedsSessions, "raft.NeedsSessions"},
	{raft.NeedsCompareAndSwap, "raft.NeedsCompareAndSwap"},
}

// untriedFeatures returns the features that a hunt on code leaves out, or nil for an exercise.
func untriedFeatures(code cluster.Code) (list []untriedFeature) {
	if code.Exercise {
		return nil
	}
	o := hunt.Default(code)
	if o.Upright {
		list = append(list, untriedFeature{"crashes", "add check.AckDurable to code.Judged"})
	}
	for _, f := range optionalFeatures {
		if remedy := remedyFor(code, &o, f.feature, f.constant); remedy != "" {
			list = append(list, untriedFeature{string(f.feature), remedy})
		}
	}
	return list
}

// remedyFor says how to make a hunt with the options o try feature f. It returns "" if the hunt already does.
func remedyFor(code cluster.Code, o *hunt.Options, f raft.Feature, constant string) string {
	isDeclared := slices.Contains(o.Features, f)
	if f == raft.NeedsLeases {
		isDeclared = !o.Leaseless
	}

	switch {
	case slices.Contains(code.Lacks, f):
		return "remove " + constant + " from code.Lacks"
	case !isDeclared && f == raft.NeedsCompareAndSwap:
		return "set CompareAndSwap in the server's and the client's Inspect"
	case !isDeclared:
		return "add " + constant + " to code.Features"
	case f == raft.NeedsLeases && !slices.Contains(o.Features, raft.NeedsReads):
		return "ask for reads, which leases need"
	case f == raft.NeedsBandwidth && !slices.Contains(o.Features, raft.NeedsSnapshots):
		return "ask for snapshots, which these runs need"
	}
	return ""
}
