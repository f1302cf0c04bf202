package recording

import (
	"encoding/binary"

	"raftarium/kv"
	"raftarium/netsim/cluster"
)

// clientPlayer repeats the steps of a client.
type clientPlayer struct {
	all   [][]*clientStep // by ID-1
	id    kv.ClientID
	steps []*clientStep // from the current one on
}

func (p *clientPlayer) Step(ev kv.ClientEvent, _ *kv.ClientEffects) {
	if start, ok := ev.(*kv.ClientStart); ok {
		p.id, p.steps = start.ID, p.all[start.ID-1]
		return
	}
	p.steps = p.steps[1:]
}

func (p *clientPlayer) Played() *cluster.ClientStep { return &p.steps[0].ClientStep }

func (p *clientPlayer) Clone() kv.Client { return new(*p) }

func (p *clientPlayer) AppendState(b []byte) []byte {
	return binary.AppendVarint(b, int64(len(p.steps)))
}

func (p *clientPlayer) Inspect(st *kv.ClientStatus) {
	s := p.steps[0]
	*st = kv.ClientStatus{ID: p.id, Window: max(len(s.open), 1), Outstanding: st.Outstanding[:0]}
	if o := s.latest; o != nil {
		st.Op = o.Op
		st.Seq = o.Seq
		st.Session = o.Session
	}
	for _, o := range s.open {
		if o.Op.Kind == kv.Register {
			st.Registration = o
		} else {
			st.Outstanding = append(st.Outstanding, o)
			if !st.Busy {
				st.Busy = true
				st.Op = o.Op
				st.Seq = o.Seq
				st.Try = o.Try
				st.Server = o.Server
				st.Resting = o.Resting
			}
		}
	}
}
