package tape_test

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/recording/tape"
)

func TestClientEventsSurviveEncodingAndRequestsNeedAServer(t *testing.T) {
	try := &tape.Operation{Client: 2, Seq: 7, Attempt: 3}
	events := []tape.Event{
		{Kind: tape.Call, Server: tape.None, Op: &tape.Operation{Client: 2, Seq: 7, Method: tape.PutIf, Key: "k", Value: "x", Version: 4}},
		{Kind: tape.Request, Server: 1, Op: try, Text: "Seq: 7", Site: "client.go:1"},
		{Kind: tape.RequestArrives, Server: 1, Op: try},
		{Kind: tape.Propose, Server: 1, Op: &tape.Operation{Client: tape.None, Index: 9, Term: 2}, Text: "k,x"},
		{Kind: tape.Reply, Server: 1, Op: &tape.Operation{Client: 2, Seq: 7, Attempt: 3, Status: tape.OK, Index: 9}},
		{Kind: tape.ReplyArrives, Server: 1, Op: try},
		{Kind: tape.Return, Server: tape.None, Op: &tape.Operation{Client: 2, Seq: 7, Status: tape.Maybe, Value: "y", Version: 5}, Text: "ErrMaybe"},
		{Kind: tape.Call, Server: tape.None, Op: &tape.Operation{Client: 2, Seq: 8, Method: tape.CompareAndSwap, Key: "k", Old: "x", Value: "y"}},
		{Kind: tape.Execute, Server: 1, Op: &tape.Operation{Client: 2, Seq: 8, Method: tape.CompareAndSwap, Key: "k", Old: "x", Value: "y", Status: tape.Mismatch, Index: 10}},
		{Kind: tape.Return, Server: tape.None, Op: &tape.Operation{Client: 2, Seq: 8, Status: tape.Mismatch}},
	}
	var data []byte
	var encoder tape.Encoder
	for i := range events {
		data = encoder.Append(data, &events[i])
	}
	got, err := tape.Decode(data)
	if err != nil {
		t.Fatalf("decoding the encoded events: %v", err)
	}
	if len(got) != len(events) {
		t.Fatalf("decoded %d events, want the %d encoded ones", len(got), len(events))
	}
	for i, want := range events {
		if expect.DeepEqual(t, fmt.Sprintf("operation of decoded event %d", i), got[i].Op, want.Op) {
			expect.DeepEqual(t, fmt.Sprintf("decoded event %d", i), got[i], want)
		}
	}
	if _, err := tape.Decode(encoder.Append(data, &tape.Event{Kind: tape.Request, Server: tape.None, Op: try})); err == nil {
		t.Error("Decode accepts a request without a server, want an error")
	}
}
