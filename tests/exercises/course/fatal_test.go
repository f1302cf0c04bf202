package course

import (
	"log"
	"strings"
	"testing"
	"time"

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

func TestFatalFailsATestLikeAPanic(t *testing.T) {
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
	for _, method := range []func(...any){logger.Fatal, logger.Fatalln, fatalf} {
		const want = "panic: log.Fatal: timeout (fatal_test.go:"
		if res := run(method); !strings.Contains(res.Reason, want) || res.Scenario == "" {
			t.Errorf("got the reason %q, want %q and a scenario", res.Reason, want)
		}
	}
	if res := run(logger.Print); !res.Passed || !strings.HasPrefix(output.String(), "timeout\n") {
		t.Errorf("Print gives the reason %q and the output %.40q, want no failure and its line", res.Reason, &output)
	}
}
