package mitlab

import (
	"cmp"
	"path"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/recording/tape"
)

// noLayer omits the row "layer" from a report, whereas judge.UnknownLayer says there that lab cannot tell.
const noLayer = ""

// layerFinder decides which layer a report blames for a failure. A layer is a part of the student's code: the Raft, the
// service, or the lock. In doubt, it blames none.
type layerFinder struct {
	target        target
	raft          string // the package of the Raft
	coursePackage string // see Options.CoursePackage
}

// failedLayer returns the layer in which a run has failed. o.Layer is the diagnosis of the judge, or "".
func (l layerFinder) failedLayer(o *outcome) string {
	switch {
	case resultOf(o) == NotJudged:
		return noLayer
	case l.target.withoutRaft():
		return cmp.Or(o.Layer, serverOrLock(l.target, o.test, o.Failure.Finding))
	case l.runsOnlyRaft(o.spec):
		return judge.RaftLayer
	case o.Layer == judge.ServiceLayer && o.Warned: // that diagnosis assumes a correct Raft, but --warn has hidden a finding
		return judge.UnknownLayer
	case o.Layer != "":
		return o.Layer
	}
	return l.raftOrService(o.Failure, o.events[:o.EventsUntilFailure])
}

// runsOnlyRaft reports whether a run has no code of the student above the Raft.
func (l layerFinder) runsOnlyRaft(s spec) bool {
	return !s.service && (!s.course || l.coursePackage == l.raft)
}

// serverOrLock selects the layer for a run without Raft. It blames the lock only if the first source line of the
// finding is in its package, as for a panic in kvsrv/lock/lock.go. A lock that hangs there may just wait for the server.
func serverOrLock(t target, test string, f *job.Finding) string {
	if f.Rule == job.CourseTest && t.runsLock(test) { // either layer can make that test fail
		return noLayer
	}

	named := positions(f.Lines)
	beginsInLock := t.kind == lockOnServer && len(named) > 0 && path.Dir(named[0].File) == t.pkg
	mayWaitForServer := f.Rule == job.Progress || f.Rule == job.Deadlock
	if beginsInLock && !mayWaitForServer {
		return judge.LockLayer
	}
	return judge.ServiceLayer
}

// raftOrService selects the layer for a service on Raft: by the broken rule, or else by the source lines. events
// end at the failure.
func (l layerFinder) raftOrService(failure *judge.Failure, events []tape.Event) string {
	f := failure.Finding
	if f.Rule == job.CourseTest {
		return judge.UnknownLayer
	}
	if f.Section != "" { // a rule of the Raft paper
		return judge.RaftLayer
	}

	layers := l.layersOfLines(f)
	if len(layers) != 1 {
		return judge.UnknownLayer
	}
	stoppedItself := f.Rule == job.Panic || f.Rule == job.Exit
	if stoppedItself && mayHaveGotBadInput(layers[0], failure, events) {
		return judge.UnknownLayer
	}
	return layers[0]
}

// layersOfLines returns the layers of the source lines in a stack or a deadlock, each once.
//
// In a deadlock, only held locks and the service's blocked sends count. For example, if the service never releases
// its lock, Raft blocks in its send on applyCh. That is only a consequence, so the result has just the service.
func (l layerFinder) layersOfLines(f *job.Finding) (layers []string) {
	for _, line := range decisiveLines(f) {
		blocksOthers := line.Kind == job.HeldLock || (line.Sending && !l.onlyInRaft(line))
		if f.Rule == job.Deadlock && !blocksOthers {
			continue
		}
		for _, p := range line.Positions() {
			layer := judge.ServiceLayer
			if path.Dir(p.File) == l.raft {
				layer = judge.RaftLayer
			}
			layers = union(layers, []string{layer})
		}
	}
	return layers
}

// mayHaveGotBadInput reports whether the other layer may have made a layer panic or exit. The process can end before
// the probe has recorded that input, so the possibility suffices.
func mayHaveGotBadInput(layer string, f *judge.Failure, events []tape.Event) bool {
	if layer == judge.ServiceLayer { // a server reads applyCh, and a restarted one also its snapshot
		isCrash := func(e tape.Event) bool { return e.Kind == tape.Crash }
		inServer := f.Server != tape.None
		return inServer || slices.ContainsFunc(events, isCrash)
	}
	// Raft encodes the commands of the service, and trusts the index of its snapshots.
	return f.Finding.AboutEncoding || slices.ContainsFunc(events, showsSnapshot)
}

func showsSnapshot(e tape.Event) bool {
	trimmedLog := e.State != nil && e.State.Base > 0
	return trimmedLog || (e.Message != nil && e.Message.RPC == tape.InstallSnapshot)
}

// onlyInRaft reports whether all source positions in a line belong to the Raft.
func (l layerFinder) onlyInRaft(line job.Line) bool {
	return !slices.ContainsFunc(line.Positions(), func(p job.Position) bool { return path.Dir(p.File) != l.raft })
}

// withoutIdleRaft removes the goroutines that wait in Raft from the failure of a service.
func (l layerFinder) withoutIdleRaft(lines []job.Line) []job.Line {
	return slices.DeleteFunc(slices.Clone(lines), func(line job.Line) bool {
		return line.Kind == job.Goroutines && !line.Sending && l.onlyInRaft(line)
	})
}
