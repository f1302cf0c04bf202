package probe

import (
	"reflect"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// The student's packages import the probe, so the probe cannot import them. Instead, package build gives
// them init functions that pass their constructors to the hooks in this file.

// studentCode has the parts of the student's code that the probe needs by name. A function that the lab
// does not have is the zero Value.
type studentCode struct {
	makeRaft      reflect.Value // Make
	makePersister reflect.Value // MakePersister
	// roles maps the values of the student's constants for roles to tape.Follower, tape.Candidate
	// or tape.Leader.
	roles map[int]int

	startServer    reflect.Value // StartKVServer
	makeClerk      reflect.Value // MakeClerk
	servicePackage string        // the folder of these two functions, such as "kvraft"
	makeLock       reflect.Value // MakeLock
	keyToShard     reflect.Value // Key2Shard
}

// student needs no lock, because only init functions write it.
var student = studentCode{roles: map[int]int{}}

// MakeClient returns the tester's client object, which MakeClerk needs since 2025. An init function in
// the tester sets it.
var MakeClient func(*Network) any

// Register receives the functions Make and MakePersister, and the constants whose names denote roles,
// such as StateLeader.
func Register(raft, persister any, constants map[string]any) {
	student.makeRaft = reflect.ValueOf(raft)
	student.makePersister = reflect.ValueOf(persister)

	for name, constant := range constants {
		value := readInt(reflect.ValueOf(constant))
		if value == tape.Unknown { // readRole understands a string without help
			continue
		}
		role, _ := job.RoleOf(name)
		if earlier, taken := student.roles[value]; taken && earlier != role {
			role = tape.Unknown // two roles have this value
		}
		student.roles[value] = role
	}
}

// RegisterService receives the functions StartKVServer and MakeClerk, and the folder of their package.
func RegisterService(server, clerk any, pkg string) {
	student.startServer = reflect.ValueOf(server)
	student.makeClerk = reflect.ValueOf(clerk)
	student.servicePackage = pkg
}

// RegisterLock receives the function MakeLock.
func RegisterLock(f any) { student.makeLock = reflect.ValueOf(f) }

// RegisterShards receives the function Key2Shard.
func RegisterShards(f any) { student.keyToShard = reflect.ValueOf(f) }

// versioned reports whether the service has the interface of 2025: a Put with a version, and no Append.
// In that year, MakeClerk also got its second parameter.
func versioned() bool { return student.makeClerk.Type().NumIn() == 2 }

// callWith calls a function of the course's interface, and converts the arguments to the student's types.
// It ends the run if the function is missing or has other parameters. name is for that message.
func callWith(name string, f reflect.Value, args ...any) []reflect.Value {
	var converted []reflect.Value
	for i, arg := range args {
		v := reflect.ValueOf(arg)
		fits := f.IsValid() && f.Type().NumIn() == len(args) && v.CanConvert(f.Type().In(i))
		if !fits {
			Refuse(name + " is missing, or does not have the parameters of the course's skeleton.")
		}
		converted = append(converted, v.Convert(f.Type().In(i)))
	}
	return f.Call(converted)
}

// shardOf returns the shard of a key, or None without shards. It runs code of the lab, so it must be called
// without mu.
func shardOf(key string) int {
	if !thisJob.Sharded || !student.keyToShard.IsValid() {
		return tape.None
	}
	results := student.keyToShard.Call([]reflect.Value{reflect.ValueOf(key)})
	return readInt(results[0])
}
