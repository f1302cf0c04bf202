package mitlab

import (
	"testing"

	"raftarium/netsim/cluster/recording/tape"
)

func TestPathsAndTheAccountNameAreScrubbedFromOutput(t *testing.T) {
	s := newScrubber("/Users/Ann Lee/src", "/Users/Ann Lee", "ann")
	for text, want := range map[string]string{
		"at /Users/Ann Lee/src/raft/raft.go:7":    "at raft/raft.go:7",
		"read /Users/Ann Lee/notes and /etc/x":    "read <path> and <path>",
		`log=C:\Users\ann\x.txt`:                  "log=<path>",
		"\x1b[31mann\x1b[0m cannot get 2/3 or /5": "<user> cannot get 2/3 or /5",
		"ann,ann Ann":            "<user>,<user> <user>",
		"in/users/ann lee/notes": "in<path>",
		"file->/etc/x":           "file-><path>",
	} {
		if got := s.text(text); got != want {
			t.Errorf("scrubbing %q for the user ann, whose lab is /Users/Ann Lee/src, gives %q, want %q", text, got, want)
		}
	}
}

func TestWindowsPathsAreScrubbedInEverySpelling(t *testing.T) {
	s := newScrubber(`D:\Zoë's labs (2)\src`, `C:\Users\Zoë Lee`, "Zoë Lee", "", "user")
	for text, want := range map[string]string{
		`d:/zoë's labs (2)/SRC/raft/raft.go:7`:    "raft/raft.go:7",
		`in D:\Zoë's labs (2)\src now`:            "in <path> now",
		`log="C:\\Users\\Zoë Lee\\x.txt"`:         `log="<path>"`,
		`\\server\ZOË LEE\x and C:\Users\ZOLEE~1`: "<path> and <path>",
		`PC\User is Zoë Lee`:                      `PC\<user> is <user>`,
		"raft/raft.go:7 has 2/3 votes":            "raft/raft.go:7 has 2/3 votes",
	} {
		if got := s.text(text); got != want {
			t.Errorf("scrubbing %#q for the user Zoë Lee gives %#q, want %#q", text, got, want)
		}
	}
}

func TestPathsAreScrubbedFromRecordedEvidence(t *testing.T) {
	run := []tape.Event{{Kind: tape.Remark}}
	facts := map[*tape.Event][]tape.Event{&run[0]: {{Kind: tape.Evidence, Text: `C1 puts "/home/ann/notes"`}}}
	events := recordRun(run, 0, facts, newScrubber("/home/ann/src", "/home/ann", "ann"))
	if got, want := events[len(events)-1].Text, `C1 puts "<path>"`; got != want {
		t.Errorf("evidence that quotes /home/ann/notes is recorded as %q, want %q", got, want)
	}
}
