package entrytext

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/known"
	"raftarium/viz/internal/names"
)

// This file has the sentences about the contents of an entry, and about the request in it.

// command returns the command of the entry. ok is false if it has none of our service.
func (d *describer) command() (c kv.Command, ok bool) {
	if d.entry.Kind != raft.EntryCommand || !known.Service(d.View) {
		return c, false
	}
	c, err := kv.DecodeCommand(d.entry.Data)
	return c, err == nil && c.Client != 0
}

// request is like command, for a command that a client has sent.
func (d *describer) request() (c kv.Command, ok bool) {
	c, ok = d.command()
	return c, ok && c.Client != cluster.GivenClient && c.Op.Kind != kv.Expire && c.Op.Kind != kv.Register
}

// creator returns the words for the leader that has created the entry, such as "S3, the leader of term 2".
func (d *describer) creator() string {
	term := number(d.entry.Term)
	switch id := d.leaderOf(d.entry.Term); {
	case d.HidesTerms:
		return "a leader"
	case !d.View.Verdict.Safety: // the term may have had two
		return "a leader of term " + term
	case id == raft.None:
		return "the leader of term " + term
	default:
		return names.Server(id) + ", the leader of term " + term
	}
}

// origin returns the sentence that says what the entry holds, and who has created it.
func (d *describer) origin() string {
	if !known.ExactState(d.View) {
		return d.recordedCommand()
	}
	from := d.creator()
	c, hasCommand := d.command()
	switch {
	case d.entry.Kind == raft.EntryNoOp:
		return "It is a no-op, an empty entry added after the election of " + from + "."
	case d.entry.Kind == raft.EntryConfig:
		return "It is a configuration" + members(d.entry.Data) + ", added by " + from + "."
	case !hasCommand:
		return "It was added by " + from + "."
	case c.Client == cluster.GivenClient:
		return "It comes from the given logs."
	case c.Op.Kind == kv.Expire:
		return "It ends a session of " + names.Client(c.Client) + ", and was added by " + from + "."
	case d.Foreign: // another server may have passed the request on
		return fmt.Sprintf("It holds %s from %s, and was added by %s.", operation(&c.Op), names.Client(c.Client), from)
	}
	request := operation(&c.Op)
	if c.Op.Kind.Writes() { // "C4 sent I" is hard to read
		request = "the write " + request
	}
	return fmt.Sprintf("%s sent %s to %s.", names.Client(c.Client), request, from)
}

// recordedCommand returns the sentence with a lab's own text for the command, or "" if there is none.
func (d *describer) recordedCommand() string {
	if len(d.entry.Data) == 0 {
		return ""
	}
	text, ok := cluster.Label(d.entry.Data)
	if !ok {
		text = known.OwnText(d.View, &d.entry.Data[0])
	}
	if text == "" {
		return ""
	}
	return "Its command is " + names.Quoted(text) + "."
}

// repeat returns the sentence about an entry whose write is committed at an earlier index, or "".
func (d *describer) repeat() string {
	c, ok := d.request()
	if !ok || !c.Op.Kind.Writes() {
		return ""
	}
	first := d.committedAt(&c)
	if first == 0 || first >= d.entry.Index {
		return ""
	}
	return fmt.Sprintf("It repeats %s from %s, which is already committed as entry %d.", operation(&c.Op), names.Client(c.Client), first)
}

// repeatOutcome returns the sentence about the effect of a committed entry that repeats a write, or "".
func (d *describer) repeatOutcome() string {
	repeats := d.View.Service.Repeats
	i := slices.IndexFunc(repeats, func(x *cluster.Execution) bool { return x.Index == d.entry.Index })
	applied := d.server.Up && !d.overwritten && d.server.KV.Applied >= d.entry.Index
	switch {
	case i < 0:
		return ""
	case d.promises && repeats[i].Skipped:
		return "The servers find the request in their session tables and skip this entry, so the write takes effect only once."
	case !applied:
		return ""
	case d.server.Outcome(repeats[i]).Skipped:
		return d.name() + " has skipped this entry."
	}
	return d.name() + " has applied the write again."
}

// committedAt returns the index of a committed entry with a request, or 0 if none is known.
func (d *describer) committedAt(c *kv.Command) raft.Index {
	if !known.Actions(d.View) {
		return 0
	}
	if first := d.Run.Judge().FirstEntry(c.Client, c.Seq); first != 0 {
		return first
	}
	if x := d.View.Service.Find(c.Client, c.Seq); x != nil {
		return x.Index
	}
	return 0
}

// requestFate returns the sentence about the request of an entry that is never committed, or "".
func (d *describer) requestFate() string {
	c, ok := d.request()
	if !ok {
		return ""
	}
	name, op := names.Client(c.Client), operation(&c.Op)
	if at := d.committedAt(&c); at != 0 {
		return fmt.Sprintf("But %s from %s is committed all the same, as entry %d.", op, name, at)
	}

	client := d.View.Client(c.Client)
	waits := client != nil && client.Busy && client.Seq == c.Seq
	switch {
	case !waits:
		return ""
	case d.promises && !d.maySendOnce(c.Client):
		return fmt.Sprintf("%s has no result yet, so it keeps retrying %s.", name, op)
	}
	return fmt.Sprintf("%s has no result for %s yet.", name, op)
}

// maySendOnce reports whether a client has had an operation with "via", which it does not retry.
func (d *describer) maySendOnce(client kv.ClientID) bool {
	for _, step := range d.Run.Performed() {
		if do, ok := script.Final(step.Action).(script.Do); ok && do.Client == client && do.Via != raft.None {
			return true
		}
	}
	return false
}

// operation names an operation as its cell does: "F" for the Append of a letter, and otherwise "x=a".
func operation(op *kv.Op) string {
	isLetter := len(op.Value) == 1 && op.Value >= "A" && op.Value <= "Z"
	switch {
	case op.Kind == kv.Append && isLetter:
		return op.Value
	case op.Kind == kv.Register:
		return "its request for a session"
	}
	short, _ := cluster.AppendShortOperation(nil, op)
	if op.Kind == kv.Get {
		return "the request " + names.Quote(string(short))
	}
	return script.Visible(string(short))
}

// members returns the words for the servers of a configuration, with a leading space, or "".
func members(data []byte) string {
	c, err := raft.DecodeConfig(data)
	switch {
	case err != nil:
		return ""
	case len(c.Outgoing) > 0:
		return " that needs majorities of both " + group(c.Outgoing, "old voter") + " and " + group(c.Voters, "new voter")
	case len(c.Learners) > 0:
		return " with " + group(c.Voters, "voter") + " and " + group(c.Learners, "learner")
	}
	return " with " + group(c.Voters, "voter")
}

// group returns "the learner S4" or "the voters S1, S2 and S3", or only their number if they are many.
func group(ids []raft.ID, noun string) string {
	switch {
	case len(ids) > longestList:
		return plural(len(ids), noun)
	case len(ids) == 1:
		return "the " + noun + " " + serverList(ids)
	}
	return "the " + noun + "s " + serverList(ids)
}

// longestList is the largest number of servers that a sentence names.
const longestList = 7

// serverList returns "S1, S2 and S3", or "13 servers".
func serverList(ids []raft.ID) string {
	if len(ids) > longestList {
		return plural(len(ids), "server")
	}
	if len(ids) < 2 {
		return names.Servers(ids)
	}
	last := len(ids) - 1
	return strings.ReplaceAll(names.Servers(ids[:last]), " ", ", ") + " and " + names.Server(ids[last])
}

func plural(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return strconv.Itoa(n) + " " + noun + "s"
}

func number[N raft.Index | raft.Term](n N) string { return strconv.FormatUint(uint64(n), 10) }
