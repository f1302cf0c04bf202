package mitlab

import (
	"path"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/build"
)

// target is the part of the student's code that one command tests. In the labs of 2025, for example:
//
//	command                      kind           pkg           service.Package
//	lab raft1                    raftAlone      raft1         kvraft1
//	lab raft1 --test basic       raftAlone      kvraft1       kvraft1
//	lab kvraft1                  kvService      kvraft1       kvraft1
//	lab kvsrv1/lock              lockOnServer   kvsrv1/lock   kvsrv1
type target struct {
	// kind selects the code that the random test and the course's tests run. Our named tests each select their own.
	kind    targetKind
	pkg     string        // the package whose test program is built
	service build.Service // even if no test runs it; its Package is "" if the student has none
}

type targetKind int

const (
	raftAlone      targetKind = iota
	kvService                 // the key-value service on one Raft group
	shardedService            // on several Raft groups
	singleServer              // the key-value server without Raft
	lockOnServer              // the lock on that server
)

func (t target) withoutRaft() bool { return t.kind == singleServer || t.kind == lockOnServer }

// runsService reports whether a test runs a key-value service, and observes its clerks.
func (t target) runsService(test string) bool {
	if t.withoutRaft() || isServiceTest(test) {
		return true
	}
	isRaftTest := slices.Contains(Names(), test)
	return t.kind != raftAlone && !isRaftTest // the random test and those of the course follow the target
}

// runsLock reports whether a test uses the lock on the single server.
func (t target) runsLock(test string) bool {
	return isLockTest(test) || (t.kind == lockOnServer && !isSingleTest(test))
}

// skips reports whether a test needs snapshots that the student has not written, or measures memory.
func (t target) skips(tree *build.Tree, test string) bool {
	switch test {
	case snapshotTest:
		return !tree.Snapshots()
	case restoreTest:
		return !t.service.Snapshots
	}
	return t.withoutRaft() && strings.HasPrefix(test, memoryTests)
}

// findTarget returns the code that the selected tests need. The course's tests, and ours without Raft, belong to one
// package. Our other tests can share a program, because that of the service contains the Raft.
func (o *Options) findTarget() target {
	if o.CoursePackage != "" {
		return packageTarget(o.Tree, o.CoursePackage)
	}
	if pkg := o.packageWithoutRaft(); pkg != "" {
		return packageTarget(o.Tree, pkg)
	}

	t := target{raftAlone, o.Tree.Raft, o.Tree.Service()}
	if o.inServiceFolder() {
		t.kind = kvService
	}
	if slices.ContainsFunc(o.Tests, t.runsService) {
		t.pkg = t.service.Package
	}
	return t
}

// packageTarget classifies a package of the student.
func packageTarget(tree *build.Tree, pkg string) target {
	switch server, lock := tree.Single(); {
	case pkg == server:
		return target{singleServer, pkg, build.Service{Package: server}}
	case pkg == lock:
		return target{lockOnServer, pkg, build.Service{Package: server}}
	case tree.IsSharded(pkg):
		return target{shardedService, pkg, build.Service{Package: pkg}}
	case tree.IsService(pkg):
		return target{kvService, pkg, tree.Service()}
	}
	return target{raftAlone, pkg, tree.Service()}
}

// packageWithoutRaft returns the package of the single server or of its lock if our selected tests need it, or "".
func (o *Options) packageWithoutRaft() string {
	tests := o.Tests
	if slices.Contains(tests, randomTest) { // it runs the code of the named folder
		tests = o.defaultTests()
	}
	switch server, lock := o.Tree.Single(); {
	case slices.ContainsFunc(tests, isLockTest):
		return lock
	case slices.ContainsFunc(tests, isSingleTest):
		return server
	}
	return ""
}

// inServiceFolder reports whether the user has named the folder of the service. A folder within it, such as
// kvraft1/rsm, counts once the student has written the clerk.
func (o *Options) inServiceFolder() bool {
	service := o.Tree.Service()
	inSubfolder := path.Dir(o.Tree.Given) == service.Package && service.Written
	return o.Tree.Given != o.Tree.Raft && (o.Tree.Given == service.Package || inSubfolder)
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

// memoryTests begins the names of the course's tests that measure the memory of the single server.
const memoryTests = "TestMem"

// SkipReason explains the result Skipped of a test.
func SkipReason(test string) string {
	switch {
	case test == restoreTest:
		return "the service has no code for snapshots"
	case strings.HasPrefix(test, memoryTests):
		return "it would also measure the memory of our checks: use go test"
	}
	return "the method Snapshot is empty, or the Raft lacks the course's interface for snapshots: " +
		"Snapshot(int, []byte), and SnapshotValid, Snapshot and SnapshotIndex in ApplyMsg"
}
