package voice

import (
	"time"

	"raftarium/netsim"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
)

// The playhead "arrives" at a position through an action, a single step or a jump, as opposed to playback. An arrival
// gets just one caption, so all the recent news competes with the state fact for it.

// relevantUntil scores news on arrival, and the highest score wins. The score is the event's time plus a bonus, so
// important news can beat slightly newer news. For example, at 1000 ms with a query.NewsLifetime of 150 ms:
//
//	minor news at 1000 ms   1150 ms, because a single step must show its own event
//	major news at  950 ms   1025 ms
//	an action  at  990 ms    999 ms, because its effects now matter more
//	minor news at  990 ms    990 ms
func relevantUntil(f *fact, now netsim.Time) netsim.Time {
	bonus := rankBonus[f.rank]
	isAction := f.topic == actionTopic
	switch {
	case f.at == now && isAction: // an action wins a tie with its own effects
		bonus += query.NewsLifetime + time.Nanosecond
	case f.at == now:
		bonus += query.NewsLifetime
	case isAction:
		bonus = query.NewsLifetime / 16
	}
	return f.at.Add(bonus)
}

// rankBonus is 0 for ranks below rankRoutine.
var rankBonus = [...]time.Duration{rankRoutine: query.NewsLifetime / 4, rankMajor: query.NewsLifetime / 2, rankUrgent: query.NewsLifetime}

// factAtArrival picks the caption for an arrival. election describes an election in progress, or is the zero fact.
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

	// An election in progress matters more than an operation's earlier progress.
	if election.Text != "" && chosen.yieldsToElection() && chosen.at != run.Now {
		return election
	}
	return chosen
}

// prefersNews reports whether news beats state. It always does while it's still relevant. After that, it wins if state
// is just a fallback (such as "S1 leads term 2" in a busy cluster), or if the news is important and state isn't a
// warning. During a stall, though, recurring news loses once it's no longer relevant.
func prefersNews(run *diagnosis.Run, news, state *fact) bool {
	outranksState := state.display == displayAsFallback || (state.Tone != Warning && news.rank > rankMinor)
	hidesStall := run.IsStalled() && news.recursInAStall() // such as yet another election
	return relevantUntil(news, run.Now) >= run.Now || (outranksState && !hidesStall)
}
