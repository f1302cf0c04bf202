package check

import (
	"encoding/binary"

	"raftarium/kv"
	"raftarium/raft"
)

// This file finds out which operation a committed command stands for, and passes that operation to the model, the
// judge's own key-value store.
//
// A command may stand for no operation: it cannot be decoded, or no client has sent it. The judge then cannot know
// what the servers do with it. It sets model.unknownEffect, and no longer trusts the model's values.

// commit executes an entry at its first application, by server id. dataHash is the hash of the entry's Data. If the
// entry is a registration, the result is its client, and otherwise 0.
func (svc *service) commit(id raft.ID, e *raft.Entry, dataHash uint64) (registered kv.ClientID) {
	if e.Kind == raft.EntryCommand {
		registered = svc.perform(id, e, dataHash)
	}
	tableAdd(&svc.storeDigests, svc.model.digest)
	return registered
}

// perform implements commit for a command.
func (svc *service) perform(id raft.ID, e *raft.Entry, dataHash uint64) (registered kv.ClientID) {
	if svc.anyAbandoned {
		if skipped := svc.skipIfObsolete(e); skipped { // its client has given it up, and gone on
			return 0
		}
	}
	svc.tick++

	// Most commands are recognised by their hash, and need no decoding.
	if c, o := svc.latestRequest(e, dataHash); o != nil {
		if alive := svc.useSession(o.session, e.Index); alive {
			svc.execute(c, o, e.Index)
		}
		return 0
	}

	cmd, err := kv.DecodeCommand(e.Data)
	switch {
	case err != nil:
		svc.model.unknownEffect = true
	case cmd.Op.Kind == kv.Register:
		svc.sessions.open(svc.sessionLimit, &cmd, e.Index)
		return cmd.Client
	case cmd.Op.Kind == kv.Expire:
		svc.sessions.end(cmd.Session)
	case svc.givenClient != 0 && cmd.Client == svc.givenClient: // it was on the disks before the run
		svc.performGiven(&cmd, e.Index)
	case svc.hasInvoked(cmd.Client):
		svc.performEarlier(id, e, &cmd)
	default: // the run has no such client
		svc.model.unknownEffect = true
	}
	return 0
}

// performEarlier executes a command of a known client that is not the latest request of a recent operation. It is an
// old duplicate, or a command that the client has never sent.
func (svc *service) performEarlier(id raft.ID, e *raft.Entry, cmd *kv.Command) {
	c := &svc.clients[cmd.Client-1]
	number := c.seqs.numberOf(cmd.Seq)
	if number == 0 {
		svc.model.unknownEffect = true
		svc.findings.fail(ExactlyOnce, id, "index %d holds a command of %v with sequence number %d, which it never sent",
			e.Index, cmd.Client, cmd.Seq).locate(e.Index)
		return
	}
	o := c.operationByNumber(number)
	if o != nil && !svc.equalsOp(o, &cmd.Op) {
		svc.model.unknownEffect = true
		svc.findings.fail(ExactlyOnce, id, "index %d holds %q under sequence number %d of %v, which asked for %q",
			e.Index, cmd.Op, cmd.Seq, cmd.Client, svc.opOf(o)).locate(e.Index)
		return
	}
	if alive := svc.useSession(cmd.Session, e.Index); !alive {
		return
	}

	if o == nil { // the operation is over, and the client's record no longer has it
		o = &operation{number: number, kind: cmd.Op.Kind, key: svc.model.key(cmd.Op.Key), value: cmd.Op.Value, old: cmd.Op.Old}
	}
	svc.execute(c, o, e.Index)
}

// latestRequest returns the client and the operation of a command, if the command equals
// the latest request of an operation in client.ops.
func (svc *service) latestRequest(e *raft.Entry, dataHash uint64) (*client, *operation) {
	// An encoded command begins with its client.
	clientID, n := binary.Uvarint(e.Data)
	if n <= 0 || clientID < 1 || clientID > uint64(len(svc.clients)) {
		return nil, nil
	}
	c := &svc.clients[clientID-1]
	for k := range c.ops {
		if o := &c.ops[k]; o.requested && o.command == dataHash {
			return c, o
		}
	}
	return c, nil
}
