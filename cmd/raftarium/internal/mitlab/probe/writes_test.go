//go:build slow

package probe

import (
	"fmt"
	"reflect"
	"testing"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/recording/tape"
)

func TestAWriteToACopyDoesNotCountAsAChangeOfState(t *testing.T) {
	type entry struct{ Term int }
	type raftLog struct{ entries []entry }
	type server struct {
		currentTerm int
		ballot      struct{ votedFor *int }
		log         *raftLog
	}
	own := &server{log: &raftLog{entries: make([]entry, 2)}}
	copied := *own
	copiedLog := *own.log
	otherEntries := make([]entry, 2)

	for name, c := range map[string]struct {
		write write
		want  bool
	}{
		"the term":                    {write{meaning: job.Term, address: &own.currentTerm}, true},
		"the term of a copy":          {write{meaning: job.Term, address: &copied.currentTerm}, false},
		"a struct at the same place":  {write{meaning: job.Term, address: own}, false},
		"an unknown address":          {write{meaning: job.Term}, false},
		"a nested vote":               {write{meaning: job.Vote, address: &own.ballot.votedFor}, true},
		"the vote of a copy":          {write{meaning: job.Vote, address: &copied.ballot.votedFor}, false},
		"a role that the Raft lacks":  {write{meaning: job.Role, address: &own.currentTerm}, false},
		"the entries":                 {write{meaning: job.Log, address: &own.log.entries}, true},
		"the log's wrapper struct":    {write{meaning: job.Log, address: &own.log}, true},
		"a copy of the log's slice":   {write{meaning: job.Log, address: &copiedLog.entries}, false},
		"an entry via a copied slice": {write{meaning: job.Log, address: &copiedLog.entries, isPart: true}, true},
		"an entry of another slice":   {write{meaning: job.Log, address: &otherEntries, isPart: true}, false},
	} {
		if got := c.write.changes(reflect.ValueOf(own)); got != c.want {
			t.Errorf("a write to %v changes the server's state: got %v, want %v", name, got, c.want)
		}
	}

	if w := (write{meaning: job.Log, address: &copiedLog.entries}); w.changes(reflect.ValueOf(new(server))) {
		t.Error("a write to another slice counts as a change of a server without a log, want no change")
	}
}

func TestAnAnonymousStructHidesNoOtherField(t *testing.T) {
	type choice struct{ VotedFor int }
	type durable struct{ Term int }
	type server struct {
		Statistics struct{ Term int }
		Disk       durable
		Election   struct{ Last choice }
	}
	l := layoutOf(reflect.TypeFor[server]())
	expect.DeepEqual(t, "the term's field index path, which should lead to Disk.Term", l[job.Term], []int{1, 0})
	expect.DeepEqual(t, "the vote's field index path, which should lead to Election.Last.VotedFor", l[job.Vote], []int{2, 0, 0})
}

func TestPeersAreNotMistakenForTheLog(t *testing.T) {
	type entry struct{ Term int }
	type Raft struct {
		Peers []*ClientEnd
		Diary []entry
	}
	if got, want := layoutOf(reflect.TypeFor[Raft]())[job.Log], []int{1}; !reflect.DeepEqual(got, want) {
		t.Errorf("got the field index %v for the log, want %v (Diary)", got, want)
	}
}

func TestARequestThatCannotBeReadMayHaveAnyCommand(t *testing.T) {
	type entry struct {
		Term    int
		Command any
	}
	type plain struct {
		Term    int
		Entries []entry
	}
	type packed struct {
		Term  int
		Bytes []byte
	}
	const last = firstCommand + 5
	for name, c := range map[string]struct {
		rpc  tape.RPC
		args any
		want int
	}{
		"a vote":         {tape.RequestVote, packed{}, 0},
		"a heartbeat":    {tape.AppendEntries, plain{}, 0},
		"an old command": {tape.AppendEntries, plain{Entries: []entry{{1, firstCommand}}}, firstCommand},
		"a final no-op":  {tape.AppendEntries, plain{Entries: []entry{{1, last}, {2, 0}}}, last},
		"packed entries": {tape.AppendEntries, packed{}, last},
		"a snapshot":     {tape.InstallSnapshot, packed{}, last},
		"an unknown RPC": {tape.Other, plain{}, last},
	} {
		t.Run(name, func(t *testing.T) {
			args := reflect.ValueOf(c.args)
			m := tape.Message{RPC: c.rpc}
			readEntries(&m, layoutOf(args.Type()).get(args, job.Log))
			table := commandTable{last: last}
			table.noteRequest(&m, args)
			expect.Equal(t, fmt.Sprintf("the highest of the commands %d to %d that may have been sent (0 for none)", firstCommand, last), table.highestSent, c.want)
		})
	}
}
