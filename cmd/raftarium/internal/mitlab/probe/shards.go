package probe

import (
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// This file has the observations that only a sharded service needs.

// shardOf returns the shard of a key, or None without shards. It runs code of the lab, so it must be called
// without mu.
func shardOf(key string) int {
	if !thisJob.Sharded || !student.keyToShard.IsValid() {
		return tape.None
	}
	results := student.keyToShard.Call([]reflect.Value{reflect.ValueOf(key)})
	return readInt(results[0])
}

// shardedReceiver returns the global ID of the server that an end leads to, or None if no server has ever run
// there. It also returns None if the request lacks the key of op, because such a request of a clerk asks for the
// configuration, and is no try of the operation. The caller holds mu.
func (e *ClientEnd) shardedReceiver(op *operation, args reflect.Value) int {
	if op == nil || !strings.Contains(fieldsText(args), job.Quote(op.call.Key)) {
		return tape.None
	}
	for _, inc := range slices.Backward(servers.incarnations) {
		if inc.fitsOnTape && inc.address == e.address() {
			return inc.globalID
		}
	}
	return tape.None
}

// shardMoveRPC matches the names of the RPCs that move a shard since 2025. Its first group is the method.
var shardMoveRPC = regexp.MustCompile(`\.((Freeze|Install|Delete)(Shard)?)$`)

// recordMove records the reply of a server if the call moves a shard. waited means that virtual time has
// passed in the handler. The caller holds mu.
func (c *call) recordMove(from *incarnation, reply reflect.Value, waited bool) {
	if !thisJob.Sharded || c.sender != nil || !from.isRecorded() {
		return
	}
	match := shardMoveRPC.FindStringSubmatch(c.method)
	args := deref(c.args)
	reply = deref(reply)
	if match == nil || args.Kind() != reflect.Struct || reply.Kind() != reflect.Struct {
		return
	}

	shard := readInt(args.FieldByName("Shard"))
	configNumber := readInt(args.FieldByName("Num"))
	err := reply.FieldByName("Err")
	if shard < 0 || configNumber < 0 || err.Kind() != reflect.String {
		return
	}
	if !waited && err.String() == "ErrWrongLeader" { // the controller is only looking for the leader
		return
	}
	text := fmt.Sprintf("%s%s with Num %d: %s", job.MoveRemark, match[1], configNumber, job.Quote(err.String()))
	emit(tape.Event{Kind: tape.Remark, Server: from.globalID, N: shard, Text: text})
}
