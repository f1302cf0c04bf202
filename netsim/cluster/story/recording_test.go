package story_test

import (
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/story"
)

func TestTheStoryOfAnEntryTellsCommandsOfOneTermApart(t *testing.T) {
	has := func(server int, command string) tape.Event {
		s := &tape.State{Term: 1, Entries: []tape.Entry{{Term: 1, Command: command}}}
		if server == 0 {
			s.Role = tape.Leader
		}
		return tape.Event{Kind: tape.Change, Server: server, State: s}
	}
	applies := func(server int, command string) tape.Event {
		return tape.Event{Kind: tape.Apply, Server: server, N: 1, Text: command}
	}
	for _, c := range []struct {
		name         string
		events       []tape.Event
		want, untrue string
	}{
		{"S2 overwrites its copy", []tape.Event{has(0, "a"), has(1, "a"), has(1, "b")}, "S2 replaces it with another entry of the same term. Its command is b, not a.", "committed"},
		{"S2 holds another command", []tape.Event{has(0, "a"), has(1, "b")}, "S2 has another entry with the same index and term", "stored on S2"},
		{"S2 applies another command", []tape.Event{has(0, "a"), has(1, "b"), applies(1, "b")}, "Raft can never commit it, because S2 commits the other entry", "applied"},
		{"S2 gets the command late", []tape.Event{has(0, "a"), has(1, "b"), has(1, "a")}, "stored on S2 (2 of 2)", "replaces"},
		{"S2 overwrites an applied copy", []tape.Event{has(0, "a"), has(1, "a"), applies(0, "a"), applies(1, "a"), has(1, "b")}, "The entry was committed.", "lost"},
		{"only a follower holds the entry", []tape.Event{has(1, "a")}, "first appears on S2", "proposes"},
		{"the leader compacts the entry", []tape.Event{has(0, "a"), {Kind: tape.Change, State: &tape.State{Term: 1, Base: 1, Commit: 1}}}, "committed", "removes"},
	} {
		t.Run(c.name, func(t *testing.T) {
			events := append([]tape.Event{{Kind: tape.Boot, N: 2}}, c.events...)
			for i := range events {
				events[i].At = time.Duration(i) * time.Second
			}
			rec, err := recording.Read(string(recording.Encode(events)), "test")
			if err != nil {
				t.Fatalf("reading the recording: %v", err)
			}
			s, err := cluster.Open(rec.Code, rec.Scenario, cluster.Options{})
			if err != nil {
				t.Fatalf("opening the recording: %v", err)
			}
			got := ""
			for _, l := range told(s, story.Subject{Index: 1}, 100).Lines() {
				got += l.Text + ". " + l.Detail + "\n"
			}
			expect.Contains(t, "the story of entry 1", got, c.want)
			if strings.Contains(got, c.untrue) {
				t.Errorf("the story of entry 1 says %q, which is untrue here:\n%s", c.untrue, got)
			}
		})
	}
}
