package run

import (
	"encoding/json"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
)

const oneAppend = "servers 3\nclients 1\nseed 3\nworkload none\nfor 3s\nat 1s append c1 x a\n"

func TestAboutExplainsAnEntryOrAnOperation(t *testing.T) {
	r := clitest.Invoke(t, oneAppend, "run", "-", "--explain", "--about", "entry:2")
	r.WantStatus(cli.StatusOK)
	r.WantInStdout("C1 asks S", "committed when S")
	r.WantNotInStdout("timer")

	r = clitest.Invoke(t, oneAppend, "run", "-", "--explain", "--about", "operation:c1:1", "--json")
	r.WantStatus(cli.StatusOK)
	var rep struct {
		Story []struct {
			AtSeconds float64 `json:"at_seconds"`
			Event     uint64
			Text      string
		}
	}
	if err := json.Unmarshal([]byte(r.Stdout), &rep); err != nil {
		t.Fatalf("decoding the report: %v\n%v", err, r)
	}
	if len(rep.Story) < 5 {
		t.Fatalf("--about operation:c1:1 gives the story %+v, want at least 5 lines", rep.Story)
	}
	first, last := rep.Story[0], rep.Story[len(rep.Story)-1]
	if last.Event <= first.Event {
		t.Errorf("the story of operation:c1:1 ends with event %d, want one after its first, %d", last.Event, first.Event)
	}
	if first.AtSeconds < 1 {
		t.Errorf("the story of operation:c1:1 begins at %vs, want nothing before the append at 1s", first.AtSeconds)
	}
}

func TestAboutSaysWhyItHasNoStory(t *testing.T) {
	for _, c := range []struct {
		flags, want string
		status      int
	}{
		{"--about entry:2", "needs --explain", cli.StatusMisuse},
		{"--explain --about leader", `"leader" is not something`, cli.StatusMisuse},
		{"--explain --about entry:99", "nothing happened to entry:99", cli.StatusOK},
	} {
		t.Run(c.flags, func(t *testing.T) {
			r := clitest.Invoke(t, oneAppend, strings.Fields("run - "+c.flags)...)
			r.WantStatus(c.status)
			r.WantInOutput(c.want)
		})
	}
}
