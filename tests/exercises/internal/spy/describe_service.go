package spy

// This file describes the events and effects of key-value servers and clients.

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"raftarium/internal/conformance/describe"
	"raftarium/kv"
	"raftarium/raft"
)

func describeServerEvent(ev kv.ServerEvent) string {
	switch ev := ev.(type) {
	case *kv.ServerStart:
		return fmt.Sprintf("ServerStart with LogLimit %d", ev.LogLimit)
	case *kv.ServerDeliver:
		return "ServerDeliver: " + describeCommand(ev.Req.Command)
	case *kv.Answered:
		return "Answered: " + describe.Answer(ev.Answer, fmt.Sprintf("Handle %d", ev.Answer.Handle))
	case *kv.Restored:
		return fmt.Sprintf("Restored with Index %d", ev.Index)
	case *kv.Applied:
		text := "an Applied event with " + describe.Entries(ev.Entries)
		if len(ev.Entries) == 1 && ev.Entries[0].Kind == raft.EntryCommand {
			text += ": " + describeData(ev.Entries[0].Data)
		}
		return text
	}
	return describe.TypeName(ev)
}

// describeNewValues returns one phrase for each key whose value has changed.
func describeNewValues(before, after map[string]string) (did []string) {
	for _, key := range slices.Sorted(maps.Keys(before)) {
		if _, exists := after[key]; !exists {
			did = append(did, "remove the key "+quoted(key))
		}
	}
	for _, key := range slices.Sorted(maps.Keys(after)) {
		if old, existed := before[key]; !existed || old != after[key] {
			did = append(did, fmt.Sprintf("store %s at %s", quoted(after[key]), quoted(key)))
		}
	}
	return did
}

func describeServerEffects(out *kv.ServerEffects) (did []string) {
	for _, p := range out.Proposals {
		did = append(did, fmt.Sprintf("propose with Handle %d: %s", p.Handle, describeData(p.Data)))
	}
	for _, r := range out.Reads {
		did = append(did, fmt.Sprintf("request a Read with Handle %d", r.Handle))
	}
	for _, p := range out.Performed {
		text := fmt.Sprintf("report Performed: Index %d, Client %d, Seq %d, Kind %s", p.Index, p.Client, p.Seq, describe.GoName(p.Kind))
		if p.Duplicate {
			text += ", Duplicate"
		}
		did = append(did, text)
	}
	for _, reply := range out.Replies {
		did = append(did, "reply: "+describeReply(reply))
	}
	for _, c := range out.Compacts {
		did = append(did, fmt.Sprintf("offer a Compact: Index %d, %d bytes of State", c.Index, len(c.State)))
	}
	if out.Refused != "" {
		did = append(did, "set Refused to "+quoted(out.Refused))
	}
	return did
}

func describeClientEvent(ev kv.ClientEvent) string {
	switch ev := ev.(type) {
	case *kv.Invoke:
		return "Invoke: " + describeOp(ev.Op)
	case *kv.ClientDeliver:
		return fmt.Sprintf("a reply from %s: %s", describe.Server(ev.From), describeReply(ev.Reply))
	}
	return describe.TypeName(ev)
}

func describeClientEffects(out *kv.ClientEffects) (did []string) {
	for _, t := range out.Timers {
		name := "its timer"
		if t.Key != 0 {
			name = fmt.Sprintf("the timer with the Key %d", t.Key)
		}
		did = append(did, describe.Timer(name, t.Cancel, t.Min, t.Max))
	}
	for _, s := range out.Sends {
		request := "nil"
		if s.Req != nil {
			request = describeCommand(s.Req.Command)
			if s.Req.Try != 0 {
				request += fmt.Sprintf(", Try %d", s.Req.Try)
			}
		}
		did = append(did, fmt.Sprintf("send a request to %s: %s", describe.Server(s.To), request))
	}
	for _, result := range out.Done {
		did = append(did, fmt.Sprintf("report Done: Seq %d, Value %s", result.Seq, quoted(string(result.Value))))
	}
	return did
}

func describeData(data []byte) string {
	command, err := kv.DecodeCommand(data)
	if err != nil {
		return "the Data " + quoted(string(data))
	}
	return describeCommand(command)
}

func describeCommand(c kv.Command) string {
	return fmt.Sprintf("Client %d, Seq %d, %s", c.Client, c.Seq, describeOp(c.Op))
}

func describeOp(op kv.Op) string {
	if op.Kind == kv.Get {
		return "Get " + quoted(op.Key)
	}
	return fmt.Sprintf("%s %s at %s", describe.GoName(op.Kind), quoted(op.Value), quoted(op.Key))
}

func describeReply(r *kv.Reply) string {
	if r == nil {
		return "nil"
	}
	status := describe.GoName(r.Status)
	if r.Status == kv.OK {
		status = "OK"
	}
	fields := []string{fmt.Sprintf("Client %d, Seq %d, Status %s", r.Client, r.Seq, status)}
	if r.Status == kv.NotLeader || r.Leader != raft.None {
		fields = append(fields, fmt.Sprintf("Leader %d", r.Leader))
	}
	if r.Status == kv.OK || len(r.Value) > 0 {
		fields = append(fields, "Value "+quoted(string(r.Value)))
	}
	if r.Index != 0 {
		fields = append(fields, fmt.Sprintf("Index %d", r.Index))
	}
	if r.Duplicate {
		fields = append(fields, "Duplicate")
	}
	return strings.Join(fields, ", ")
}

// quoted quotes value, truncating it if it's long.
func quoted(value string) string {
	const maxBytes = 24
	if len(value) > maxBytes {
		return fmt.Sprintf("%q...", value[:maxBytes])
	}
	return fmt.Sprintf("%q", value)
}
