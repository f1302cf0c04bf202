package bare

import (
	"errors"
	"strings"
	"testing"

	"raftarium/netsim/cluster/script"
)

func TestWithoutADisplayTheAdviceIsRunOrWebForARecording(t *testing.T) {
	for _, c := range []struct {
		opening Opening
		want    string
	}{
		{Opening{}, "raftarium run"},
		{Opening{Argument: "a.raft", Scenario: new(script.Scenario)}, "raftarium run a.raft"},
		{Opening{Argument: "a.rec.txt"}, "raftarium web a.rec.txt"},
	} {
		if got := Elsewhere(errors.New("no display"), "raftarium", c.opening).Error(); !strings.HasSuffix(got, c.want) {
			t.Errorf("the advice for the argument %q is %q, want it to end with %q", c.opening.Argument, got, c.want)
		}
	}
}
