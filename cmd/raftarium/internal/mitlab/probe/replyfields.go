package probe

import (
	"reflect"
	"regexp"
	"strconv"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// In Figure 2, a successful AppendEntries reply acknowledges the whole request. But a follower may name a lower index in
// a field of its own, as in etcd. Such a field can have any name and convention, so we can only rule fields out.

// otherMeaning matches the names of reply fields that hold a term, a server, a hint for backing up, or the progress of
// committing.
var otherMeaning = regexp.MustCompile(`(Term|Epoch|Id|ID)$|^(To|From|Server|Peer|XIndex|XLen)$|Conflict|Commit|Applied`)

// replyField follows one field of one server's success replies. The field doesn't name a lower index if it's constant,
// keeps a fixed distance from the request's last index, or is always above that index, as a log's length is.
type replyField struct {
	firstValue    string
	firstDistance int

	valueChanged    bool
	distanceChanged bool
	wasLow          bool
	reported        bool
}

// add handles the field's value in a reply to a request that ends at index last. It reports whether the field has just
// turned out to be one that may name a lower index.
func (f *replyField) add(value string, last int) bool {
	distance := distanceFrom(last, value)
	f.valueChanged = f.valueChanged || value != f.firstValue
	f.distanceChanged = f.distanceChanged || distance != f.firstDistance
	f.wasLow = f.wasLow || distance <= 0
	if f.reported || !f.valueChanged || !f.distanceChanged || !f.wasLow {
		return false
	}
	f.reported = true
	return true
}

// distanceFrom returns how far a field's value is above index. It reads a boolean or a string as the number 0.
func distanceFrom(index int, value string) int {
	n, _ := strconv.Atoi(value)
	return n - index
}

type replyFieldKey struct {
	server int
	name   string
}

// replyFields is guarded by mu.
var replyFields = map[replyFieldKey]*replyField{}

// noteSuccessReply records a job.PartialRemark for each field of a success reply that may name a lower index. server is
// the sender's global ID. The caller holds mu.
func noteSuccessReply(server int, request *tape.Message, reply reflect.Value) {
	last := request.Index + request.Count()
	for _, field := range scalars(reply) {
		key := replyFieldKey{server, field.Name}
		if replyFields[key] == nil {
			replyFields[key] = &replyField{firstValue: field.Value, firstDistance: distanceFrom(last, field.Value)}
		}
		if replyFields[key].add(field.Value, last) && !otherMeaning.MatchString(field.Name) {
			emit(tape.Event{Kind: tape.Remark, Server: server, Text: job.PartialRemark + field.Name})
		}
	}
}
