package course

import (
	"log"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/prints"
	"raftarium/tests/exercises/lab"
)

// logging is a node that logs a text when a timer fires.
type logging struct {
	raft.Machine
	log func(...any)
}

func (l logging) Step(ev raft.Event, out *raft.Effects) {
	if _, ok := ev.(*raft.TimerFired); ok {
		l.log("timeout")
	}
	l.Machine.Step(ev, out)
}

func TestLogFatalFailsATestLikeAPanicButLogPrintDoesNot(t *testing.T) {
	var output strings.Builder
	logger := log.New(&output, "", log.LstdFlags)
	prints.PanicOnFatal(logger)
	wait := func(r *lab.Run) error { return r.Wait(time.Second) }
	e := lab.Exercise{Tests: []lab.Test{{Name: "wait", Points: 1, Seeds: 1, Play: wait}}}
	run := func(method func(...any)) lab.Result {
		code := Complete(cluster.Code{})
		code.Raft.New = func() raft.Machine { return logging{Raft().New(), method} }
		return e.Run(code, lab.Options{Whole: true}, nil, nil)[0]
	}

	fatalf := func(args ...any) { logger.Fatalf("%v", args...) }
	for name, method := range map[string]func(...any){"Fatal": logger.Fatal, "Fatalln": logger.Fatalln, "Fatalf": fatalf} {
		const want = "panic: log.Fatal: timeout (fatal_test.go:"
		res := run(method)
		expect.Contains(t, "the failure's reason after a node calls log."+name, res.Reason, want)
		expect.Equal(t, "the failure after log."+name+" has a scenario to replay", res.Scenario != "", true)
	}
	if res := run(logger.Print); !res.Passed {
		t.Errorf("a node that calls log.Print fails with %q, want a pass", res.Reason)
	}
	if want := "timeout\n"; !strings.HasPrefix(output.String(), want) {
		t.Errorf("log.Print wrote %.40q, want %q at the start, without a timestamp", &output, want)
	}
}
