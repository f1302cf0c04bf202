package mitlab

import (
	"path"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/build"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/recording/tape"
)

// inServiceFolder reports whether the user has named the folder of the service, or that of its
// rsm after the clerk is written.
func (o *Options) inServiceFolder() bool {
	s := o.Tree.Service()
	return o.Tree.Given != o.Tree.Raft && (o.Tree.Given == s.Package || path.Dir(o.Tree.Given) == s.Package && s.Written)
}

// defaultTests returns our tests for the folder that the user has named.
func (o *Options) defaultTests() []string {
	switch server, lock := o.Tree.Single(); {
	case o.Tree.Given == lock:
		return NamesOf(lockSuite())
	case o.Tree.Given == server || path.Dir(o.Tree.Given) == server:
		return NamesOf(singleSuite())
	case o.inServiceFolder():
		return NamesOf(ServiceSuite())
	}
	return Names()
}

// singlePackage returns the package of the single server or of its lock if the tests need it, and otherwise "".
func (o *Options) singlePackage() string {
	server, lock := o.Tree.Single()
	tests := o.Tests
	if slices.Contains(tests, randomTest) {
		tests = o.defaultTests()
	}
	switch {
	case o.CoursePackage != "" && o.CoursePackage != server && o.CoursePackage != lock:
	case o.CoursePackage != "":
		return o.CoursePackage
	case slices.ContainsFunc(tests, isLockTest):
		return lock
	case slices.ContainsFunc(tests, isSingleTest):
		return server
	}
	return ""
}

// testsService reports whether a test runs the key-value service, and observes its clerks.
func (r *runner) testsService(test string) bool {
	return r.single != "" || isServiceTest(test) || r.serviceSelected && !slices.Contains(Names(), test)
}

// testsLock reports whether a test uses the lock on the single server.
func (r *runner) testsLock(test string) bool {
	return isLockTest(test) || !isSingleTest(test) && r.single != "" && r.single != r.service.Package
}

// selectPackage returns the package that the tests need.
func (r *runner) selectPackage() string {
	if r.single = r.singlePackage(); r.single != "" {
		r.service.Package, _ = r.Tree.Single()
		r.Config.Servers = 1
		return r.single
	}
	r.service = r.Tree.Service()
	if r.CoursePackage != "" {
		if r.sharded = r.Tree.IsSharded(r.CoursePackage); r.sharded {
			r.service = build.Service{Package: r.CoursePackage}
		}
		r.serviceSelected = r.sharded || r.Tree.IsService(r.CoursePackage)
		return r.CoursePackage
	}
	r.serviceSelected = r.inServiceFolder()
	if slices.ContainsFunc(r.Tests, r.testsService) {
		return r.service.Package
	}
	return r.Tree.Raft
}

// memoryTests begins the names of the course's tests that measure the memory of the single server.
const memoryTests = "TestMem"

// skips reports whether a test needs snapshots that the student has not written, or measures memory.
func (r *runner) skips(test string) bool {
	return test == snapshotTest && !r.Tree.Snapshots() || test == restoreTest && !r.service.Snapshots ||
		r.single != "" && strings.HasPrefix(test, memoryTests)
}

// SkipReason explains the result Skipped of a test.
func SkipReason(test string) string {
	switch {
	case test == restoreTest:
		return "the service has no code for snapshots"
	case strings.HasPrefix(test, memoryTests):
		return "it would also measure the memory of our checks: use go test"
	}
	return "the method Snapshot is empty, or the Raft lacks the course's interface for snapshots"
}

// singleLayer returns the layer in which a run of the single server has failed, or "" if that is unknown.
func (r *runner) singleLayer(o *outcome) string {
	f := o.Failure.Finding
	named := positions(f.Lines)
	beginsInLock := r.single != r.service.Package && len(named) > 0 && path.Dir(named[0].File) == r.single
	switch {
	case o.Layer != "":
		return o.Layer
	case f.Rule == job.CourseTest && r.testsLock(o.test):
		return ""
	case f.Rule != job.Progress && f.Rule != job.Deadlock && beginsInLock:
		return judge.LockLayer
	}
	return judge.ServiceLayer
}

// runsOnlyRaft reports whether a run has no code of the student above the Raft.
func (r *runner) runsOnlyRaft(s spec) bool {
	return !s.service && (!s.course || r.CoursePackage == r.Tree.Raft)
}

// failedLayer returns the layer in which a run has failed, or "" if it was not judged.
func (r *runner) failedLayer(o *outcome) string {
	f := o.Failure.Finding
	switch {
	case status(f.Rule) == statusNotJudged:
		return ""
	case r.single != "":
		return r.singleLayer(o)
	case r.runsOnlyRaft(o.spec):
		return judge.RaftLayer
	case o.Warned && o.Layer == judge.ServiceLayer: // that diagnosis assumes a correct Raft
		return judge.UnknownLayer
	case o.Layer != "":
		return o.Layer
	case f.Rule == job.CourseTest:
		return judge.UnknownLayer
	case f.Section != "":
		return judge.RaftLayer
	}
	// The lines of a deadlock or of a stack decide, if they are all in one layer.
	var layers []string
	for _, line := range decisiveLines(f) {
		// Raft's own sends wait for any stuck service.
		blocks := line.Kind == job.HeldLock || line.Sending && !r.onlyInRaft(line)
		if f.Rule == job.Deadlock && !blocks {
			continue
		}
		for _, p := range line.Positions() {
			layer := judge.ServiceLayer
			if path.Dir(p.File) == r.Tree.Raft {
				layer = judge.RaftLayer
			}
			layers = union(layers, []string{layer})
		}
	}
	if len(layers) != 1 || (f.Rule == job.Panic || f.Rule == job.Exit) && o.mayBeMisled(layers[0]) {
		return judge.UnknownLayer
	}
	return layers[0]
}

// mayBeMisled reports whether the layer that has stopped a run may have got bad input from the other.
// A panic can precede the record of that input, so the tape cannot rule it out.
func (o *outcome) mayBeMisled(layer string) bool {
	if layer == judge.ServiceLayer { // a server reads applyCh, and a restarted one also its snapshot
		return o.Failure.Server != tape.None || slices.ContainsFunc(o.events[:o.EventsUntilFailure], func(e tape.Event) bool { return e.Kind == tape.Crash })
	}
	// Raft encodes the commands of the service, and trusts the index of its snapshots.
	return o.Failure.Finding.AboutEncoding || slices.ContainsFunc(o.events[:o.EventsUntilFailure], func(e tape.Event) bool {
		return e.State != nil && e.State.Base > 0 || e.Message != nil && e.Message.RPC == tape.InstallSnapshot
	})
}

// onlyInRaft reports whether all source positions in a line belong to the Raft.
func (r *runner) onlyInRaft(line job.Line) bool {
	return !slices.ContainsFunc(line.Positions(), func(p job.Position) bool { return path.Dir(p.File) != r.Tree.Raft })
}

// withoutIdleRaft removes the goroutines that wait in Raft from the failure of a service.
func (r *runner) withoutIdleRaft(lines []job.Line) []job.Line {
	return slices.DeleteFunc(slices.Clone(lines), func(line job.Line) bool {
		return line.Kind == job.Goroutines && !line.Sending && r.onlyInRaft(line)
	})
}

// single reports whether the runs have tested the single server.
func (r *Report) single() bool { return !slices.Contains(r.Layers, judge.RaftLayer) }

// layersText describes the tested layers, and names an untested service.
func (r *Report) layersText() string {
	switch {
	case slices.Contains(r.Layers, judge.LockLayer):
		return "tested layers: the lock in " + r.lock + ", and the single server under it"
	case r.single() && r.lock != "":
		return "tested layers: only the single server; for the lock, run lab in " + r.lock
	case r.single():
		return "tested layers: only the single server"
	case slices.Contains(r.Layers, judge.ServiceLayer):
		return "tested layers: the service in " + r.Service + ", and Raft under it"
	case r.rsm != "":
		return "tested layers: " + r.rsm + ", which only the lab's tests judge, and Raft under it"
	case r.Service != "":
		return "tested layers: only Raft; for the service, run lab in " + r.Service
	}
	return "tested layers: only Raft"
}
