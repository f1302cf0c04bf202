package tape

import (
	"reflect"
	"testing"
)

func TestClientEventsSurviveEncoding(t *testing.T) {
	try := &Operation{Client: 2, Seq: 7, Try: 3}
	events := []Event{
		{Kind: Call, Server: None, Op: &Operation{Client: 2, Seq: 7, Method: PutIf, Key: "k", Value: "x", Version: 4}},
		{Kind: Request, Server: 1, Op: try, Text: "Seq: 7", Site: "client.go:1"},
		{Kind: RequestArrives, Server: 1, Op: try},
		{Kind: Propose, Server: 1, Op: &Operation{Client: None, Index: 9, Term: 2}, Text: "k,x"},
		{Kind: Reply, Server: 1, Op: &Operation{Client: 2, Seq: 7, Try: 3, Status: OK, Index: 9}},
		{Kind: ReplyArrives, Server: 1, Op: try},
		{Kind: Return, Server: None, Op: &Operation{Client: 2, Seq: 7, Status: Maybe, Value: "y", Version: 5}, Text: "ErrMaybe"},
		{Kind: Call, Server: None, Op: &Operation{Client: 2, Seq: 8, Method: CompareAndSwap, Key: "k", Old: "x", Value: "y"}},
		{Kind: Execute, Server: 1, Op: &Operation{Client: 2, Seq: 8, Method: CompareAndSwap, Key: "k", Old: "x", Value: "y", Status: Mismatch, Index: 10}},
		{Kind: Return, Server: None, Op: &Operation{Client: 2, Seq: 8, Status: Mismatch}},
	}
	var data []byte
	var encoder Encoder
	for i := range events {
		data = encoder.Append(data, &events[i])
	}
	if got, err := Decode(data); err != nil || !reflect.DeepEqual(got, events) {
		t.Errorf("decoded %+v, %v", got, err)
	}
	if _, err := Decode(encoder.Append(data, &Event{Kind: Request, Server: None, Op: try})); err == nil {
		t.Error("a request to no server is accepted")
	}
}
