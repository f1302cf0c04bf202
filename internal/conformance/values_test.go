package conformance_test

import (
	"encoding/json"
	"maps"
	"strings"
	"testing"

	"raftarium/internal/conformance"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// smallServer is enough of a server for a test without retries. Its snapshots use encoding/json, with strings converted
// to bytes as the guide advises. flaw selects a mistake.
type smallServer struct {
	kv.Server // nil; these tests only call Step
	flaw      string
	values    map[string]string
	compacts  bool
}

type pair struct{ Key, Value []byte }

func (s *smallServer) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	switch ev := ev.(type) {
	case *kv.ServerStart:
		s.values = map[string]string{}
		s.compacts = ev.LogLimit > 0 && s.flaw != "takes no snapshots"
	case *kv.ServerDeliver:
		isIgnored := s.flaw == "never answers" || (s.flaw == "ignores empty keys" && ev.Req.Op.Key == "")
		if !isIgnored {
			out.Proposals = append(out.Proposals, raft.Proposal{Handle: 1, Data: ev.Req.Command.AppendTo(nil)})
		}
	case *kv.Applied:
		for _, e := range ev.Entries {
			s.apply(e, out)
		}
	case *kv.Restored:
		s.restore(ev.State)
	}
}

func (s *smallServer) apply(e raft.Entry, out *kv.ServerEffects) {
	c, err := kv.DecodeCommand(e.Data)
	if err != nil {
		return
	}
	if s.flaw == "shortens keys" {
		c.Op.Key = c.Op.Key[:min(len(c.Op.Key), 255)]
	}

	isIgnored := s.flaw == "ignores empty Puts" && c.Op.Value == ""
	if c.Op.Kind == kv.Put && !isIgnored {
		s.values[c.Op.Key] = c.Op.Value
	} else if c.Op.Kind == kv.Append {
		s.values[c.Op.Key] += c.Op.Value
	}
	out.Reply(kv.Reply{Client: c.Client, Seq: c.Seq, Status: kv.OK, Index: e.Index, Value: []byte(s.values[c.Op.Key])})
	if s.compacts {
		out.Compacts = append(out.Compacts, raft.Compact{Index: e.Index, State: s.snapshot()})
	}
}

func (s *smallServer) snapshot() []byte {
	if s.flaw == "encodes strings as JSON" {
		state, _ := json.Marshal(s.values)
		return state
	}
	var pairs []pair
	for key, value := range s.values {
		if s.flaw == "stores lengths in 16 bits" {
			value = value[:uint16(len(value))]
		}
		if value != "" {
			pairs = append(pairs, pair{[]byte(key), []byte(value)})
		}
	}
	state, _ := json.Marshal(pairs)
	return state
}

func (s *smallServer) restore(state []byte) {
	values := map[string]string{}
	var pairs []pair
	if json.Unmarshal(state, &pairs) != nil {
		_ = json.Unmarshal(state, &values)
	}
	for _, p := range pairs {
		values[string(p.Key)] = string(p.Value)
	}

	if s.flaw != "merges snapshots" {
		clear(s.values)
	}
	maps.Copy(s.values, values)
}

func withServer(flaw string) cluster.Code {
	code := builtin.Code()
	code.Server = kv.ServerImplementation{Name: flaw, New: func() kv.Server { return &smallServer{flaw: flaw} }}
	return code
}

func TestAServerMustKeepUnusualKeysAndValues(t *testing.T) {
	const emptyAndLong, binary = "TestEmptyAndLongValues", "TestBinaryValues"
	for _, c := range []struct {
		flaw, test string
		want       conformance.Outcome
		parts      []string
	}{
		{"none", emptyAndLong, conformance.Passed, nil},
		{"none", binary, conformance.Passed, nil},
		{"ignores empty Puts", emptyAndLong, conformance.Failed, []string{`2. the client performs Put("x", "") 3. the client performs Get("x")`, `found: "a"`}},
		{"ignores empty keys", emptyAndLong, conformance.Failed, []string{"never got a result", `Put("", "a")`}},
		{"shortens keys", emptyAndLong, conformance.Failed, []string{"(300 bytes)", `found: "c"`}},
		{"stores lengths in 16 bits", emptyAndLong, conformance.Failed, []string{"restarted from its snapshot", "(70000 bytes)", "offset 4464"}},
		{"merges snapshots", emptyAndLong, conformance.Failed, []string{"had fallen behind", `found: "a"`}},
		{"encodes strings as JSON", emptyAndLong, conformance.Passed, nil},
		{"encodes strings as JSON", binary, conformance.Failed, []string{`the value "\xff"`, `found: "\ufffd"`, "encoding/json"}},
		{"takes no snapshots", binary, conformance.NotChecked, []string{"offered none"}},
		{"never answers", emptyAndLong, conformance.NotChecked, []string{"no result"}},
	} {
		t.Run(c.flaw+", "+c.test, func(t *testing.T) { expectResult(t, run(t, c.test, withServer(c.flaw)), c.want, c.parts...) })
	}
}

func TestAServerThatLacksSnapshotsPassesWithoutThem(t *testing.T) {
	code := withServer("takes no snapshots")
	code.Lacks = []raft.Feature{raft.NeedsSnapshots}
	expectResult(t, run(t, "TestBinaryValues", code), conformance.Passed)
}

func TestAnExercisesServerMayUseJSON(t *testing.T) {
	code := withServer("encodes strings as JSON")
	code.Exercise = true
	expectResult(t, run(t, "TestBinaryValues", code), conformance.NotChecked, "valid UTF-8")
}

// cleaningClient replaces invalid UTF-8 in its requests or in its results.
type cleaningClient struct {
	kv.Client
	inRequests bool
}

func (c cleaningClient) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	c.Client.Step(ev, out)
	if c.inRequests {
		for _, send := range out.Sends {
			send.Req.Op.Value = strings.ToValidUTF8(send.Req.Op.Value, "?")
		}
		return
	}
	for i, result := range out.Done {
		out.Done[i].Value = []byte(strings.ToValidUTF8(string(result.Value), "?"))
	}
}

func TestAClientThatChangesAValueIsBlamed(t *testing.T) {
	for inRequests, want := range map[bool]string{true: "a client changed the operation", false: "a client changed the value"} {
		code := builtin.Code()
		code.Client.New = func() kv.Client { return cleaningClient{builtin.Code().Client.New(), inRequests} }
		expectResult(t, run(t, "TestBinaryValues", code), conformance.Failed, want)
	}
}
