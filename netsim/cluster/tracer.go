package cluster

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/mark"
)

const defaultTrace = 1 << 12 // see Options.Trace

// tracer builds each event's record, for the trace and for Options.Observe.
type tracer struct {
	records    records
	keepsTrace bool
	observe    func(*netsim.Record) // may be nil
	active     bool                 // keepsTrace or observe is set
	untraced   netsim.Record        // scratch record for runs without a trace
}

func newTracer(trace records, keeps bool, observe func(*netsim.Record)) tracer {
	return tracer{records: trace, keepsTrace: keeps, observe: observe, active: keeps || observe != nil}
}

// clone returns the tracer for a cloned world, which doesn't inherit Options.Observe.
func (t *tracer) clone() tracer { return newTracer(t.records.clone(), t.keepsTrace, nil) }

// record adds an event to the trace, and passes it to Options.Observe.
func (t *tracer) record(sys *system, ev *netsim.Event) {
	r := &t.untraced
	if t.keepsTrace {
		r = t.records.next()
	}
	// Assign each field, because the compiler would build and then copy a literal.
	r.ID = sys.event
	r.Cause = ev.Cause
	r.At = sys.sim.Now()
	r.Kind = ev.Kind
	r.Why = ev.Why()
	r.Node = ev.Node
	r.Peer = ev.Peer
	r.Key = ev.Key
	r.Payload = ev.Payload
	r.Sent = ev.Sent
	r.Number = ev.Number

	isClientTimer := ev.Kind == netsim.Timer && !isServerNode(ev.Node) && ev.Node != operatorNode
	if isClientTimer && sys.clients.at(ev.Node).backoffTimers.has(int(ev.Key)) {
		r.Payload = mark.Pause{}
	}
	if t.observe != nil {
		t.observe(r)
	}
}
