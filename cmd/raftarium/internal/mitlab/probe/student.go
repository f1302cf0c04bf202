package probe

import (
	"reflect"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// The student's packages import the probe, so the probe cannot import them. Instead, package build gives
// them init functions that pass their constructors to the hooks in this file.

// studentCode holds the student's functions and constants that the probe uses directly. A function missing from this
// lab is the zero Value.
type studentCode struct {
	makeRaft      reflect.Value // Make
	makePersister reflect.Value // MakePersister
	// roles maps the student's role constant values to tape.Follower, tape.Candidate or tape.Leader.
	roles map[int]int

	startServer    reflect.Value // StartKVServer
	makeClerk      reflect.Value // MakeClerk
	servicePackage string        // the folder that declares those two, such as "kvraft"
	makeLock       reflect.Value // MakeLock
	keyToShard     reflect.Value // Key2Shard
}

// student needs no lock, because only init functions write it.
var student = studentCode{roles: map[int]int{}}

// MakeClient returns the tester's client object, which MakeClerk needs from 2025 on. An init function in the tester
// sets it.
var MakeClient func(*Network) any

// Register registers the student's Make, MakePersister and role constants, such as StateLeader.
func Register(raft, persister any, constants map[string]any) {
	student.makeRaft = reflect.ValueOf(raft)
	student.makePersister = reflect.ValueOf(persister)

	for name, constant := range constants {
		value := readInt(reflect.ValueOf(constant))
		if value == tape.Unknown { // readRole handles strings directly
			continue
		}
		role, _ := job.RoleOf(name)
		if earlier, taken := student.roles[value]; taken && earlier != role {
			role = tape.Unknown // two roles share this value
		}
		student.roles[value] = role
	}
}

// RegisterService registers StartKVServer, MakeClerk and their package's folder.
func RegisterService(server, clerk any, pkg string) {
	student.startServer = reflect.ValueOf(server)
	student.makeClerk = reflect.ValueOf(clerk)
	student.servicePackage = pkg
}

// RegisterLock registers MakeLock.
func RegisterLock(f any) { student.makeLock = reflect.ValueOf(f) }

// RegisterShards registers Key2Shard.
func RegisterShards(f any) { student.keyToShard = reflect.ValueOf(f) }

// versioned reports whether the service has the 2025 API, with a versioned Put and no Append. It goes by MakeClerk's
// second parameter, which was added the same year.
func versioned() bool { return student.makeClerk.Type().NumIn() == 2 }

// callWith calls f, a course API function, converting args to the student's types. If f is missing or has different
// parameters, it ends the run with a message that uses name.
func callWith(name string, f reflect.Value, args ...any) []reflect.Value {
	var converted []reflect.Value
	for i, arg := range args {
		v := reflect.ValueOf(arg)
		fits := f.IsValid() && f.Type().NumIn() == len(args) && v.CanConvert(f.Type().In(i))
		if !fits {
			Refuse(name + " is missing, or its parameters differ from those in the lab's skeleton.")
		}
		converted = append(converted, v.Convert(f.Type().In(i)))
	}
	return f.Call(converted)
}

// shardOf returns key's shard, or None if the service isn't sharded. It runs lab code, so the caller must not hold mu.
func shardOf(key string) int {
	if !thisJob.Sharded || !student.keyToShard.IsValid() {
		return tape.None
	}
	results := student.keyToShard.Call([]reflect.Value{reflect.ValueOf(key)})
	return readInt(results[0])
}
