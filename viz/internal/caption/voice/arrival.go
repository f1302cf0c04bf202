package voice

import (
	"time"

	"raftarium/netsim"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
)

// An arrival is an instant that playing did not lead to: after an action, a single step or a jump. It gets one
// caption, so all recent news competes for that, with each other and with the state.

// relevantUntil ranks news at an arrival: the latest result wins. It is the time of the event plus a bonus, so
// importance outweighs some age. At 1000 ms, with the query.NewsLifetime of 150 ms:
//
//	minor news of 1000 ms   1150 ms, because a single step must show its own event
//	major news of  950 ms   1025 ms
//	an action  of  990 ms    999 ms, because its effects now matter more
//	minor news of  990 ms    990 ms
func relevantUntil(f *fact, now netsim.Time) netsim.Time {
	bonus := bonusOfRank[f.rank]
	isAction := f.topic == actionTopic
	switch {
	case f.at == now && isAction: // it wins a tie with its own effects
		bonus += query.NewsLifetime + time.Nanosecond
	case f.at == now:
		bonus += query.NewsLifetime
	case isAction:
		bonus = query.NewsLifetime / 16
	}
	return f.at.Add(bonus)
}

// bonusOfRank is 0 for the ranks below rankRoutine.
var bonusOfRank = [...]time.Duration{rankRoutine: query.NewsLifetime / 4, rankMajor: query.NewsLifetime / 2, rankUrgent: query.NewsLifetime}

// factAtArrival chooses among the news, the state and a running election, which is the zero fact if there is none.
func factAtArrival(run *diagnosis.Run, news []fact, state, election fact) fact {
	var best *fact
	for i := range news {
		if best == nil || relevantUntil(&news[i], run.Now) >= relevantUntil(best, run.Now) {
			best = &news[i]
		}
	}

	chosen := state
	if best != nil && prefersNews(run, best, &chosen) {
		chosen = *best
	}

	// A running election matters more than the earlier progress of an operation.
	if election.Text != "" && chosen.yieldsToElection() && chosen.at != run.Now {
		return election
	}
	return chosen
}

// prefersNews reports whether news wins against the state. It does while it is relevant. Later it wins against a mere
// fallback, such as "S1 leads term 2" in a busy cluster, or if it is important and the state is no warning.
func prefersNews(run *diagnosis.Run, news, state *fact) bool {
	outranksState := state.display == displayAsFallback || (state.Tone != Warning && news.rank > rankMinor)
	hidesStall := run.IsStalled() && news.recursInAStall() // such as yet another election
	return relevantUntil(news, run.Now) >= run.Now || (outranksState && !hidesStall)
}
