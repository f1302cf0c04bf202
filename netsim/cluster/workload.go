package cluster

import (
	"strconv"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// The workload is the stream of random operations that clients start without any action.

// domainWorkload keeps the workload's random numbers independent of all others.
const domainWorkload = netsim.DomainUser

// valuesPerBatch is the number of values that share one allocation.
const valuesPerBatch = 64

// workloadSource counts a client's workload operations and generates their values. Client 3's seventh operation has the
// value "3.7 ". Values are unique, so a Get's result identifies the writes it saw.
type workloadSource struct {
	count uint64 // number of operations so far

	// One string holds the values of valuesPerBatch operations, which saves an allocation for each.
	batch     string
	batchEnd  uint64                     // number of the first operation after the batch
	valueEnds [valuesPerBatch + 1]uint16 // offsets of the values in batch
}

// value returns the value for the client's latest operation.
func (s *workloadSource) value(id kv.ClientID) string {
	if s.count >= s.batchEnd {
		s.makeBatch(id)
	}
	k := valuesPerBatch - (s.batchEnd - s.count)
	return s.batch[s.valueEnds[k]:s.valueEnds[k+1]]
}

// makeBatch generates a batch of values, starting with the latest operation's.
func (s *workloadSource) makeBatch(id kv.ClientID) {
	b := make([]byte, 0, valuesPerBatch*16)
	for i := range uint64(valuesPerBatch) {
		b = strconv.AppendUint(b, uint64(id), 10)
		b = append(b, '.')
		b = strconv.AppendUint(b, s.count+i, 10)
		b = append(b, ' ')
		s.valueEnds[i+1] = uint16(len(b))
	}
	s.batch = string(b)
	s.batchEnd = s.count + valuesPerBatch
}

// hasWorkloadFor reports whether a client starts operations by itself.
func hasWorkloadFor(sys *system, c *client) bool {
	switchedOff := sys.load.Workload == script.NoWorkload || sys.load.Workload == ""
	return !switchedOff && int(c.id) <= sys.activeClients
}

// drawOperation fills in op with c's next random operation.
func drawOperation(sys *system, c *client, op *kv.Op) {
	const (
		forKey  = 1
		forKind = 2
		kinds   = 3 // Get, Put and Append
	)
	c.workload.count++
	random := netsim.Draw(sys.cfg.Seed, domainWorkload, uint64(c.id), c.workload.count, 0)

	keys := uint64(max(sys.load.Keys, 1))
	op.Key = KeyName(int(netsim.Below(netsim.Mix(random, forKey), keys)))
	op.Kind = kv.Append
	if sys.load.Workload == script.Mixed {
		op.Kind = kv.Get + kv.Kind(netsim.Below(netsim.Mix(random, forKind), kinds))
	}
	if op.Kind != kv.Get {
		op.Value = c.workload.value(c.id)
	}
}

// KeyName returns the workload's i-th key, counting from 0: x, y, z, a to w, then k26, k27 and so on.
func KeyName(i int) string {
	const letters = "xyzabcdefghijklmnopqrstuvw"
	if i < len(letters) {
		return letters[i : i+1]
	}
	return "k" + strconv.Itoa(i)
}
