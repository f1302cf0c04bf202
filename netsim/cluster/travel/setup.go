package travel

import (
	"cmp"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// setup holds the immutable inputs that all of a run's futures share.
type setup struct {
	code      cluster.Code
	base      script.Scenario // without steps
	premises  script.Premises // from the text, which base lacks
	options   cluster.Options
	recording Moment // see Options.Recording
}

func newSetup(code cluster.Code, sc *script.Scenario, o Options) *setup {
	options := o.Cluster
	options.Narrate = true
	options.Observe = nil
	options.Memory = cmp.Or(options.Memory, Memory())
	base := script.Scenario{Config: sc.Config, Set: sc.Set}
	return &setup{code: code, base: base, premises: sc.Premises(), options: options, recording: o.Recording}
}

// newSession returns a session at the start of the run. Its only steps are the random faults.
func (s *setup) newSession() (*cluster.Session, error) {
	session, err := cluster.Open(s.code, &s.base, s.options)
	if err == nil {
		session.Premises = s.premises
	}
	return session, err
}

func (s *setup) isRecording() bool { return s.recording != Moment{} }

// clampToRun clamps m to the last position that the machines can compute.
func (s *setup) clampToRun(m Moment) Moment {
	m.At = min(m.At, lastTime)
	if s.isRecording() {
		return m.atMost(s.recording)
	}
	return m
}

// initialGoal returns the goal for a loaded future, or nil if the file doesn't state its end.
func (s *setup) initialGoal(saved script.Future) *Moment {
	end := Moment{saved.Events, saved.Until}
	if s.isRecording() {
		end = s.recording
	}
	switch {
	case end.Events != 0: // "until 3s event 900"
		return &end
	case end.At != 0: // "until 3s"
		return new(afterAllEventsAt(end.At))
	}
	return nil
}
