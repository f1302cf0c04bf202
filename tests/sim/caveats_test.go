package sim_test

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/kv"
	"raftarium/tests/builtin"
	"raftarium/tests/sim"
)

// unreportingServer is a correct server that leaves out.Performed empty.
type unreportingServer struct{ kv.Server }

func (s unreportingServer) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	s.Server.Step(ev, out)
	out.Performed = nil
}

// caveatLog collects a test's log.
type caveatLog struct {
	*testing.T
	text *strings.Builder
}

func (l caveatLog) Logf(format string, args ...any) { fmt.Fprintf(l.text, format+"\n", args...) }

func TestLogNamesWhatWasNotChecked(t *testing.T) {
	own := builtin.Code()
	server := kv.ServerImplementation{Name: "mine", New: func() kv.Server { return unreportingServer{own.Server.New()} }}
	var log strings.Builder

	t.Run("one write", func(t *testing.T) {
		c := sim.Test(caveatLog{t, &log}, sim.Service(server, own.Client))
		c.Client().Append("x", "a")
	})

	if want := "out.Performed"; !strings.Contains(log.String(), want) {
		t.Errorf("the test's log is %q, want it to name %s", log.String(), want)
	}
}
