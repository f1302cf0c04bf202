package conformance

import (
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/raft"
)

// oddText is a string to use as a key and as a value.
type oddText struct {
	text string
	rule string // says why a service must keep it
}

const (
	ordinaryRule = "A Get must return what the earlier Puts and Appends wrote."
	emptyRule    = "The empty string is a key and a value like any other, so a Put of it must replace the old value."
	longRule     = "Keys and values can have any length, so an encoding needs more than one or two bytes for a length."
	binaryRule   = "Keys and values can hold any bytes. encoding/json replaces invalid UTF-8 in a string, so convert each string to []byte first, or write its length and then its bytes."
)

func testEmptyAndLongValues(s *subject) Result {
	return testTexts(s, oddText{"b", ordinaryRule}, oddText{"", emptyRule},
		oddText{strings.Repeat("b", 300), longRule}, oddText{strings.Repeat("b", 70_000), longRule})
}

func testBinaryValues(s *subject) Result {
	if s.code.Exercise {
		return notChecked("the exercises only require keys and values that are valid UTF-8")
	}
	if testTexts(s, oddText{"b", ordinaryRule}).Outcome == Failed {
		return notChecked("the service doesn't keep ordinary values either; see TestEmptyAndLongValues")
	}
	everyByte := make([]byte, 256)
	for i := range everyByte {
		everyByte[i] = byte(i)
	}
	// The ordinary text comes first, because a service that can't finish the first case is only "not checked".
	return testTexts(s, oddText{"b", ordinaryRule}, oddText{"\xff", binaryRule}, oddText{"b\xc3", binaryRule}, oddText{string(everyByte), binaryRule})
}

// writesOf returns short series of writes with text. The test then reads the first write's key.
func writesOf(text string) [][]kv.Op {
	return [][]kv.Op{
		{{Kind: kv.Put, Key: "x", Value: text}},
		{{Kind: kv.Put, Key: "x", Value: "a"}, {Kind: kv.Put, Key: "x", Value: text}},
		{{Kind: kv.Append, Key: "x", Value: text}, {Kind: kv.Append, Key: "x", Value: text}},
		{{Kind: kv.Put, Key: text, Value: "a"}},
		{{Kind: kv.Put, Key: text, Value: "a"}, {Kind: kv.Put, Key: text + "2", Value: "c"}}, // a shortened key would collide
	}
}

// testTexts writes each text in several ways, and reads it back after each kind of interlude. Simple cases come first.
func testTexts(s *subject, texts ...oddText) Result {
	cases := 0
	offersSnapshots := !slices.Contains(s.code.Lacks, raft.NeedsSnapshots)
	for _, odd := range texts {
		for _, between := range interludes {
			for _, writes := range writesOf(odd.text) {
				if between.needsSnapshot && !offersSnapshots {
					continue
				}
				b := &bench{code: s.code, rule: odd.rule, isFirst: cases == 0}
				switch r := b.play(writes, between); {
				case r.Outcome != Passed:
					return r
				case between.needsSnapshot && b.snapshot == nil:
					offersSnapshots = false
				default:
					cases++
				}
			}
		}
	}

	if !offersSnapshots && s.has(raft.NeedsSnapshots) {
		return notChecked("snapshots, because the server offered none in out.Compacts, although its LogLimit was 1")
	}
	return passed("%s", words.Count(cases, "situation"))
}

// interlude is something that happens between the writes and the read.
type interlude struct {
	needsSnapshot bool
	summary       string // the mistake, if the read then returns a wrong value
	play          func(*bench)
}

var interludes = []interlude{
	{summary: "a server returned a wrong value", play: func(*bench) {}},
	{summary: "a server returned a wrong value after a restart", play: (*bench).restartFromLog},
	{needsSnapshot: true, summary: "a server lost or changed a value when it restarted from its snapshot", play: (*bench).restartFromSnapshot},
	{needsSnapshot: true, summary: "a server that had fallen behind had a wrong value after installing a snapshot", play: (*bench).installOnFollower},
}
