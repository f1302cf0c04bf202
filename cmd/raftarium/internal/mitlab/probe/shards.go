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

// keyToShard is the course's Key2Shard, if the lab has one.
var keyToShard reflect.Value

// RegisterShards names the function Key2Shard.
func RegisterShards(f any) { keyToShard = reflect.ValueOf(f) }

// shardOf returns the shard of a key, or None. It runs code of the lab, so the caller must not hold mu.
func shardOf(key string) int {
	if !thisJob.Sharded || !keyToShard.IsValid() {
		return tape.None
	}
	return readInt(keyToShard.Call([]reflect.Value{reflect.ValueOf(key)})[0])
}

// shardedReceiver returns the member that gets a request with the key of an operation, or None. The
// other requests of a clerk ask for the configuration. The caller holds mu.
func (e *ClientEnd) shardedReceiver(op *operation, args reflect.Value) int {
	if op == nil || !strings.Contains(fieldsText(args), job.Quote(op.call.Key)) {
		return tape.None
	}
	for _, l := range slices.Backward(incarnations) {
		if l.fitsOnTape && l.address == e.address() {
			return l.globalID
		}
	}
	return tape.None
}

// shardMoveRPC matches the RPCs that move a shard since 2025.
var shardMoveRPC = regexp.MustCompile(`\.((Freeze|Install|Delete)(Shard)?)$`)

// recordMove records the reply of l to such an RPC. It omits the immediate refusal of a server that
// does not lead. The caller holds mu.
func (c *call) recordMove(l *incarnation, reply reflect.Value, waited bool) {
	if !thisJob.Sharded || c.sender != nil || !l.isRecorded() {
		return
	}
	m, args, result := shardMoveRPC.FindStringSubmatch(c.method), deref(c.args), deref(reply)
	if m == nil || args.Kind() != reflect.Struct || result.Kind() != reflect.Struct {
		return
	}
	shard, num, err := readInt(args.FieldByName("Shard")), readInt(args.FieldByName("Num")), result.FieldByName("Err")
	if shard >= 0 && num >= 0 && err.Kind() == reflect.String && (waited || err.String() != "ErrWrongLeader") {
		emit(tape.Event{Kind: tape.Remark, Server: l.globalID, N: shard, Text: fmt.Sprintf("%s%s with Num %d: %s", job.MoveRemark, m[1], num, job.Quote(err.String()))})
	}
}
