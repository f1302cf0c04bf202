package probe

import (
	"reflect"
	"strconv"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// In Figure 2, a successful AppendEntries reply acknowledges the whole request. But a follower may name a lower index in
// a field of its own, as in etcd. Such a field can have any name and convention, so we rule fields out by their values.

// replyField follows one field of one server's success replies. The field can't name a lower index if it's constant, or
// if it keeps a fixed distance from the request's term or last index.
type replyField struct {
	first    [3]string // its value and those two distances, in the first reply
	changed  [3]bool
	reported bool
}

type replyFieldKey struct {
	server int
	name   string
}

// replyFields is guarded by mu.
var replyFields = map[replyFieldKey]*replyField{}

// noteSuccessReply records a job.PartialRemark for each field of a success reply that has turned out to vary on its own.
// server is the sender's global ID. The caller holds mu.
func noteSuccessReply(server int, request *tape.Message, reply reflect.Value) {
	for _, field := range scalars(reply) {
		readings := [3]string{field.Value, field.Value, field.Value}
		if n, err := strconv.Atoi(field.Value); err == nil {
			readings[1] = strconv.Itoa(n - request.Term)
			readings[2] = strconv.Itoa(n - request.Index - request.Count())
		}

		key := replyFieldKey{server, field.Name}
		if replyFields[key] == nil {
			replyFields[key] = &replyField{first: readings}
		}
		f := replyFields[key]
		for i, reading := range readings {
			f.changed[i] = f.changed[i] || reading != f.first[i]
		}
		if f.changed == [3]bool{true, true, true} && !f.reported {
			f.reported = true
			emit(tape.Event{Kind: tape.Remark, Server: server, Text: job.PartialRemark + field.Name})
		}
	}
}
