package mitlab

import (
	"cmp"
	"path"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/recording/tape"
)

// noLayer omits the report's "layer" row, whereas judge.UnknownLayer prints that lab can't tell.
const noLayer = ""

// layerFinder decides which layer of the student's code to blame for a failure: the Raft, the service or the lock. If
// it can't tell Raft from the service, it blames neither. Between the server and the lock, it defaults to the server.
type layerFinder struct {
	target        target
	raft          string // the Raft package
	coursePackage string // see Options.CoursePackage
}

// failedLayer returns the layer to blame for o. o.Layer is the checkers' diagnosis, or "".
func (l layerFinder) failedLayer(o *outcome) string {
	switch {
	case resultOf(o) == NotJudged:
		return noLayer
	case l.target.withoutRaft():
		return cmp.Or(o.Layer, serverOrLock(l.target, o.test, o.Failure.Finding))
	case l.runsOnlyRaft(o.runSpec):
		return judge.RaftLayer
	case o.Layer == judge.ServiceLayer && o.Warned: // that diagnosis assumes a correct Raft, but --warn has hidden a finding
		return judge.UnknownLayer
	case o.Layer != "":
		return o.Layer
	}
	return l.raftOrService(o.Failure, o.events[:o.EventsUntilFailure])
}

// runsOnlyRaft reports whether s runs no student code above Raft.
func (l layerFinder) runsOnlyRaft(s runSpec) bool {
	return !s.service && (!s.course || l.coursePackage == l.raft)
}

// serverOrLock picks the layer for a run without Raft. It blames the lock only if the finding's first source line is in
// the lock's package, as for a panic in kvsrv/lock/lock.go. Hangs don't count, because the lock may just be waiting for
// the server.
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

// raftOrService picks the layer for a service on Raft, going by the broken rule or, failing that, the source lines.
// events must end at the failure.
func (l layerFinder) raftOrService(failure *judge.Failure, events []tape.Event) string {
	f := failure.Finding
	if f.Rule == job.CourseTest {
		return judge.UnknownLayer
	}
	if f.Section != "" { // a rule from the Raft paper
		return judge.RaftLayer
	}

	layers := l.layersOfLines(f)
	if len(layers) != 1 {
		return judge.UnknownLayer
	}
	stoppedItself := f.Rule == job.Panic || f.Rule == job.Exit
	if stoppedItself && mayHaveBadInput(layers[0], failure, events) {
		return judge.UnknownLayer
	}
	return layers[0]
}

// layersOfLines returns the distinct layers that a stack's or deadlock's source lines belong to.
//
// In a deadlock, only held locks and the service's blocked sends count. For example, if the service never releases its
// lock, Raft blocks sending on applyCh. That is only a consequence, so just the service is returned.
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

// mayHaveBadInput reports whether input from the other layer could have made layer panic or exit. The process can die
// before the probe records that input, so the possibility is enough.
func mayHaveBadInput(layer string, f *judge.Failure, events []tape.Event) bool {
	if layer == judge.ServiceLayer { // a server reads applyCh and, after a restart, its snapshot
		isCrash := func(e tape.Event) bool { return e.Kind == tape.Crash }
		inServer := f.Server != tape.None
		return inServer || slices.ContainsFunc(events, isCrash)
	}
	// Raft encodes the service's commands and trusts its snapshot indexes.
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

// withoutIdleRaft drops the goroutines that are just waiting inside Raft from a service failure's evidence.
func (l layerFinder) withoutIdleRaft(lines []job.Line) []job.Line {
	return slices.DeleteFunc(slices.Clone(lines), func(line job.Line) bool {
		return line.Kind == job.Goroutines && !line.Sending && l.onlyInRaft(line)
	})
}
