package shell

import "time"

// election returns the shortest election timeout and the width of its range, in nanoseconds.
func (m *model) election() (least, spread int64) {
	t := m.player.Base.Config.Timing
	return int64(t.ElectionMin), int64(t.ElectionMax - t.ElectionMin)
}

// setElection starts a new run with other election timeouts: see election.
type setElection struct{ least, spread int64 }

func (i setElection) apply(m *model) {
	if least, spread := m.election(); i == (setElection{least, spread}) {
		return
	}
	sc := clone(m.player.Base)
	if len(sc.Steps) == 0 { // free play keeps its preset and its network
		sc.Config = m.configuration()
	}
	sc.Config.Timing.ElectionMin = time.Duration(i.least)
	sc.Config.Timing.ElectionMax = time.Duration(i.least + i.spread)
	mark(sc, "election")
	line := "election " + sc.Config.Value("election")
	m.restart(sc, m.name, "A new run: "+line+".", line)
}

// timeoutText formats an election timeout, which may be hours long in a lesson.
func timeoutText(v int64) string {
	if d := time.Duration(v); d >= time.Second {
		return d.Round(10 * time.Millisecond).String()
	}
	return milliseconds(v)
}
