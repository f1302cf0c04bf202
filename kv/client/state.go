package client

import (
	"cmp"
	"encoding/binary"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

func (c *machine) start(ev *kv.ClientStart) {
	*c = machine{
		id:      ev.ID,
		timing:  ev.Timing,
		rules:   table.Without(ev.Without),
		servers: newServerList(ev.Servers, ev.ID),
		calls:   newWindow(ev.Window),
		session: session{required: ev.Sessions, nonce: ev.Nonce},
	}
}

// Clone returns an independent copy of the client. See [kv.Client].
func (c *machine) Clone() kv.Client {
	d := *c
	d.calls = slices.Clone(c.calls)
	return &d
}

// AppendState appends a canonical encoding of the state, using varints and length-prefixed
// lists and strings.
func (c *machine) AppendState(b []byte) []byte {
	b = binary.AppendUvarint(b, uint64(c.id))
	b = appendIDs(b, c.servers.ids)
	b = binary.AppendVarint(b, int64(c.timing.Timeout))
	b = binary.AppendVarint(b, int64(c.timing.Backoff))
	b = append(c.rules.AppendState(b), boolByte(c.session.required))
	b = binary.AppendUvarint(b, c.seq)
	b = binary.AppendUvarint(b, uint64(c.servers.leaderPos))
	b = binary.AppendUvarint(b, uint64(len(c.calls)))
	for i := range c.calls {
		b = c.calls[i].appendState(b)
	}
	if c.session.required {
		b = appendString(b, c.session.nonce)
		b = binary.AppendUvarint(b, uint64(c.session.id))
		b = c.session.registration.appendState(b)
	}
	return b
}

func (k *call) appendState(b []byte) []byte {
	b = append(b, boolByte(k.outstanding), boolByte(k.backoff.active), boolByte(k.backoff.leaderBusy), byte(k.op.Kind))
	b = appendString(b, k.op.Key)
	b = appendString(b, k.op.Value)
	if k.op.Kind == kv.CompareAndSwap {
		b = appendString(b, k.op.Old)
	}
	b = binary.AppendUvarint(b, k.seq)
	b = binary.AppendUvarint(b, uint64(k.session))
	b = binary.AppendUvarint(b, uint64(k.attempts))
	b = binary.AppendUvarint(b, uint64(k.receiver))
	b = binary.AppendUvarint(b, uint64(k.redirects))
	b = binary.AppendUvarint(b, uint64(k.backoff.busyRefusals))
	return appendIDs(b, k.failedServers)
}

func appendIDs(b []byte, ids []raft.ID) []byte {
	b = binary.AppendUvarint(b, uint64(len(ids)))
	for _, id := range ids {
		b = binary.AppendUvarint(b, uint64(id))
	}
	return b
}

func appendString(b []byte, s string) []byte {
	b = binary.AppendUvarint(b, uint64(len(s)))
	return append(b, s...)
}

func boolByte(v bool) byte {
	if v {
		return 1
	}
	return 0
}

// Inspect overwrites *st. See [kv.Client].
func (c *machine) Inspect(st *kv.ClientStatus) {
	list := st.Outstanding[:0]
	for i := range c.calls {
		if k := &c.calls[i]; k.outstanding {
			list = append(list, k.status())
		}
	}
	slices.SortFunc(list, func(a, b kv.Outstanding) int { return cmp.Compare(a.Seq, b.Seq) })
	*st = kv.ClientStatus{ID: c.id, Session: c.session.id, Window: len(c.calls), Outstanding: list, CompareAndSwap: true}
	if c.session.registration.outstanding {
		st.Registration = c.session.registration.status()
	}
	current := c.calls[0].status() // an idle client shows its first call's last operation
	if len(list) > 0 {
		current = list[0]
	}
	st.Busy = len(list) > 0
	st.Op = current.Op
	st.Seq = current.Seq
	st.Try = current.Try
	st.Server = current.Server
	st.Resting = current.Resting
	st.Refused = current.Refused
}

func (k *call) status() kv.Outstanding {
	st := kv.Outstanding{
		Op: k.op, Seq: k.seq, Try: k.attempts, Server: k.receiver, Session: k.session, Resting: k.backoff.active, Refused: k.backoff.leaderBusy,
	}
	if k.outstanding && k.attempts == 0 {
		st.Server = raft.None
	}
	return st
}
