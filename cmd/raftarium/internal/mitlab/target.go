package mitlab

import (
	"path"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/build"
)

// target is the part of the student's code that one command tests. In the 2025 labs, for example:
//
//	command                      kind           pkg           service.Package
//	lab raft1                    raftAlone      raft1         kvraft1
//	lab raft1 --test basic       raftAlone      kvraft1       kvraft1
//	lab kvraft1                  kvService      kvraft1       kvraft1
//	lab kvsrv1/lock              lockOnServer   kvsrv1/lock   kvsrv1
type target struct {
	// kind determines what the random test and the course tests run. Our named tests choose for themselves.
	kind    targetKind
	pkg     string        // the package whose test program is built
	service build.Service // set even if untested; Package is "" if the student has none
}

type targetKind int

const (
	raftAlone      targetKind = iota
	kvService                 // the key-value service on one Raft group
	shardedService            // the service on several Raft groups
	singleServer              // the key-value server without Raft
	lockOnServer              // the lock on that server
)

func (t target) withoutRaft() bool { return t.kind == singleServer || t.kind == lockOnServer }

// testedByUs returns the package that our tests can check in place of a course test: the target itself or, if we have
// no tests for it, the Raft under it.
func (t target) testedByUs(tree *build.Tree) string {
	if t.kind == raftAlone || t.kind == shardedService {
		return tree.Raft
	}
	return t.pkg
}

// runsService reports whether a test runs a key-value service, and observes its clerks.
func (t target) runsService(test string) bool {
	if t.withoutRaft() || isServiceTest(test) {
		return true
	}
	return t.kind != raftAlone && !isRaftTest(test) // the random test and course tests follow the target
}

// runsLock reports whether a test uses the lock on the single server.
func (t target) runsLock(test string) bool {
	return isLockTest(test) || (t.kind == lockOnServer && !isSingleTest(test))
}

// skips reports whether a test needs snapshots that the student has not written, or measures memory.
func (t target) skips(tree *build.Tree, test string) bool {
	switch {
	case needsRaftSnapshots(test):
		return !tree.Snapshots()
	case test == restoreTest:
		return !t.service.Snapshots
	}
	return t.withoutRaft() && strings.HasPrefix(test, memoryTestPrefix)
}

// findTarget returns the code that the selected tests need. Course tests and our single-server tests are tied to one
// package. Our other tests can share a program, because the service's program includes the Raft.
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

// packageTarget classifies one of the student's packages.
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

// packageWithoutRaft returns the single-server or lock package if our selected tests need it, or "".
func (o *Options) packageWithoutRaft() string {
	tests := o.Tests
	if slices.Contains(tests, randomTest) { // it runs whatever is in the user's folder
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

// inServiceFolder reports whether the user chose the service's folder. A subfolder, such as kvraft1/rsm, counts once
// the student has written the clerk.
func (o *Options) inServiceFolder() bool {
	service := o.Tree.Service()
	inSubfolder := path.Dir(o.Tree.Given) == service.Package && service.Written
	return o.Tree.Given != o.Tree.Raft && (o.Tree.Given == service.Package || inSubfolder)
}

// defaultTests returns our tests for the user's folder.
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

// memoryTestPrefix identifies the course tests that measure the single server's memory use.
const memoryTestPrefix = "TestMem"

// SkipReason explains why the named test was skipped.
func SkipReason(test string) string {
	switch {
	case test == restoreTest:
		return "`lab` found no snapshot code in your service"
	case strings.HasPrefix(test, memoryTestPrefix):
		return "this test would also measure raftarium's own memory, so run it with go test"
	}
	return "your Snapshot method is empty, or your Raft lacks the lab's snapshot interface: " +
		"the method Snapshot(int, []byte), and the fields SnapshotValid, Snapshot and SnapshotIndex in ApplyMsg"
}
