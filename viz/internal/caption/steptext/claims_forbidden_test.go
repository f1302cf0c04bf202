package steptext_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/rulelesson"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/rule"
)

// breaches maps each requirement that a card can state to the claim that the step breaks it.
var breaches = map[string]claim{
	`a refusal here`:  func(w *witness, _ []string) bool { return w.mustRefuse() && (w.saysYes() || w.reply() == nil) },
	`a deletion here`: func(w *witness, _ []string) bool { return w.keepsConflict() && !w.mustRefuse() },
	`(?:a majority|both majorities)`: func(w *witness, _ []string) bool {
		if w.was.Raft.Role == raft.Leader {
			return w.now.Raft.Commit > w.was.Raft.Commit && !w.isMajority(w.confirmers(w.now.Raft.Commit))
		}
		votes := []raft.ID{w.me.Server}
		if is[*raft.RequestVoteReply](w, nil) {
			votes = w.withSender(w.was.Raft.Votes)
		}
		return w.now.Raft.Role == raft.Leader && !w.isMajority(votes)
	},
	`a (?:vote|reply) from the current term`: func(w *witness, _ []string) bool { return w.term() < w.was.Raft.Term },
	`an entry from the current term`: func(w *witness, _ []string) bool {
		return w.now.Raft.Commit > w.was.Raft.Commit && termAt(w.now, w.now.Raft.Commit) < w.now.Raft.Term
	},
	`a commitIndex of at most #`: func(w *witness, m []string) bool {
		limit := max(lastIndexOf(w.event.Payload.(*raft.AppendEntries)), w.was.Raft.Commit)
		return index(m[0]) == limit && w.now.Raft.Commit > limit
	},
	`a matchIndex of at most #`: func(w *witness, m []string) bool {
		was, now := w.follower()
		limit := max(w.event.Payload.(*raft.AppendEntriesReply).Index, was.Match)
		return index(m[0]) == limit && now.Match > limit
	},
	`ME to step down`: func(w *witness, _ []string) bool {
		return w.term() > w.was.Raft.Term && w.now.Raft.Role != raft.Follower
	},
	`ME to keep its vote`: func(w *witness, _ []string) bool { return w.forgetsVote() },
	`ME to keep its entries`: func(w *witness, _ []string) bool {
		conflicts := func(e raft.Entry) bool { return termAt(w.was, e.Index) != 0 && termAt(w.was, e.Index) != e.Term }
		hasConflict := is(w, func(r *raft.AppendEntries) bool { return slices.ContainsFunc(r.Entries, conflicts) }) ||
			is(w, func(r *raft.InstallSnapshot) bool { return termAt(w.was, r.LastIndex) != r.LastTerm })
		return !hasConflict && w.firstChange() <= w.was.Raft.Last()
	},
	`ME to ignore an outdated snapshot`: func(w *witness, _ []string) bool {
		return is(w, func(r *raft.InstallSnapshot) bool {
			return r.LastIndex <= w.was.Raft.Commit && w.now.KV.Applied == r.LastIndex
		})
	},
	`ME to save its vote first`: func(w *witness, _ []string) bool {
		return slices.ContainsFunc(w.sent, func(m *cluster.MessageView) bool {
			reply, ok := m.Payload.(*raft.RequestVoteReply)
			return ok && reply.Granted && w.onDisk(w.run).Raft.Vote != m.To.Server
		})
	},
	`ME to save its term first`: func(w *witness, _ []string) bool {
		asks := w.sends(that(func(r *raft.RequestVote) bool { return w.onDisk(w.run).Raft.Term < r.Term }))
		return asks || w.votesInUnsavedTerm()
	},
	`ME to leave its timer alone`:  func(w *witness, _ []string) bool { return w.restartsTimerOnRefusal() },
	`ME to start another election`: func(w *witness, _ []string) bool { return w.abandonsElection() },
	`ME to save the entries first`: func(w *witness, _ []string) bool {
		return w.sends(that(func(r *raft.AppendEntriesReply) bool { return r.Success && w.onDisk(w.run).Raft.Last() < r.Index }))
	},
	`ME to commit the entry first`: func(w *witness, _ []string) bool {
		return w.now.Raft.Commit < w.now.Raft.Last() && w.answersWith(func(r *kv.Reply) bool { return r.Status == kv.OK })
	},
	`ME to hear from a majority first`: func(w *witness, _ []string) bool {
		answers := w.answersWith(func(r *kv.Reply) bool { return r.Status == kv.OK && r.By != kv.ReadsByLease })
		return w.request().Op.Kind == kv.Get && answers && !w.isMajority([]raft.ID{w.me.Server})
	},
	`ME to check whose entry it has applied`: func(w *witness, _ []string) bool {
		return w.sends(that(func(r *kv.Reply) bool {
			isReplaced := func(x kv.Waiter) bool { return x.Client == r.Client && termAt(w.now, x.Index) != x.Term }
			return r.Status == kv.OK && slices.ContainsFunc(w.was.KV.Waiting, isReplaced)
		}))
	},
	`ME to skip a duplicate`: func(w *witness, _ []string) bool { return len(w.appliedWhere((*cluster.Execution).Doubled)) > 0 },
}

// deeds maps the predicates that only a forbidden step has to the requirements that they break.
var deeds = map[string]string{
	`keeps its role`:           `ME to step down`,
	`forgets its vote`:         `ME to keep its vote`,
	`wins alone`:               `(?:a majority|both majorities)`,
	`counts an outdated vote`:  `a (?:vote|reply) from the current term`,
	`counts an outdated reply`: `a (?:vote|reply) from the current term`,
	`deletes too much`:         `ME to keep its entries`,
	`sends an unsaved vote`:    `ME to save its vote first`,
	`confirms unsaved entries`: `ME to save the entries first`,
	`uses an unsaved term`:     `ME to save its term first`,
	`votes in an unsaved term`: `ME to save its term first`,
	`doesn't try again`:        `ME to start another election`,
	`answers too early`:        `ME to commit the entry first`,
	`answers on its own`:       `ME to hear from a majority first`,
	`confirms a lost command`:  `ME to check whose entry it has applied`,
	`repeats a write`:          `ME to skip a duplicate`,
}

// forbiddenClaims returns the claims about forbidden steps. A rule that such a sentence names must be off.
func forbiddenClaims() map[string]claim {
	all := map[string]claim{
		`The request only reaches index #`: func(w *witness, m []string) bool {
			return is(w, func(r *raft.AppendEntries) bool { return lastIndexOf(r) == index(m[0]) })
		},
		`commits too far`: func(w *witness, _ []string) bool {
			return is(w, func(r *raft.AppendEntries) bool { return w.now.Raft.Commit > max(lastIndexOf(r), w.was.Raft.Commit) })
		},
		`counts too much`: func(w *witness, _ []string) bool {
			_, now := w.follower()
			return is(w, func(r *raft.AppendEntriesReply) bool { return now.Match > r.Index })
		},
		`No entry conflicts`: breaches[`ME to keep its entries`],
		`The reply only confirms entry #`: func(w *witness, m []string) bool {
			return is(w, func(r *raft.AppendEntriesReply) bool { return r.Index == index(m[0]) })
		},
		`counts PEER up to entry #`: func(w *witness, m []string) bool {
			_, now := w.follower()
			return now.Match == index(m[0])
		},
	}
	for deed, requirement := range deeds {
		all[deed] = breaches[requirement]
	}
	for requirement, isBroken := range breaches {
		all[`Raft requires `+requirement+`(?:, but ([a-z-]+) is off)?`] = func(w *witness, m []string) bool {
			off := m[len(m)-1]
			return isBroken(w, m) && (off == "" || rule.IsOff(&w.after, off))
		}
	}
	return all
}

// checkForbiddenMark checks that a card's words, its flag and its comparison agree on whether the step is forbidden, and
// that a correct Raft is never accused. isMarked means that the bold line says so.
func (w *witness) checkForbiddenMark(isMarked bool) {
	w.t.Helper()
	objects := strings.Contains(w.card.Reason, "Raft requires")
	if isMarked != objects || w.card.Forbidden != objects {
		w.fail("the card's flag is %v, want it to agree with both lines", w.card.Forbidden)
	}
	isNeeded := func(name string) bool { return !rule.IsHarmless(name) }
	if objects && w.isCorrect && !slices.ContainsFunc(w.after.Without, isNeeded) {
		w.fail("the card accuses a correct Raft, want no objection")
	}

	releasesUnsaved := w.event.Kind == netsim.Written && strings.Contains(w.card.Verdict, "unsaved")
	if releasesUnsaved && strings.Contains(w.card.Reason, ", so "+names.Endpoint(w.me)+" sends") {
		w.fail("the card gives the write as the reason for a forbidden message, want no reason")
	}

	c := w.card.Comparison
	if c == nil {
		return
	}
	wrongAnswer := c.Answer == entrytext.Yes && c.Name != "Count" && w.mustRefuse()
	if (wrongAnswer && !c.Forbidden) || (c.Forbidden && !objects) {
		w.fail("the comparison is %q, want it marked exactly if its answer is forbidden", c)
	}
}

// nextPredicate matches the words between two predicates of a bold line, but not the "and" in "entries 4 and 5".
var nextPredicate = regexp.MustCompile(`(?:,? and|, yet it|,) ([a-z]+s )`)

// checkAccusations checks that Raft forbids each act that the bold line names after "Forbidden:".
func (w *witness) checkAccusations() {
	w.t.Helper()
	_, sentence, isMarked := strings.Cut(w.card.Verdict, "Forbidden: ")
	if !isMarked {
		return
	}
	predicates := strings.TrimPrefix(strings.TrimSuffix(sentence, "."), names.Endpoint(w.me)+" ")
	for act := range strings.SplitSeq(nextPredicate.ReplaceAllString(predicates, "\n$1"), "\n") {
		if !w.isForbidden(act) {
			w.fail("%q follows “Forbidden:”, want only acts that Raft forbids there", act)
		}
	}
}

// isForbidden reports whether Raft forbids an act of the subject. The act's own claim checks that it happened.
func (w *witness) isForbidden(act string) bool {
	if deeds[act] != "" || act == "commits too far" || act == "counts too much" {
		return true
	}
	lacksMajority := breaches[`(?:a majority|both majorities)`]
	switch verb, _, _ := strings.Cut(act, " "); verb {
	case "grants", "accepts", "deletes":
		return w.mustRefuse()
	case "installs":
		return breaches[`ME to ignore an outdated snapshot`](w, nil)
	case "restarts":
		return w.restartsTimerOnRefusal()
	case "keeps":
		return breaches[`a deletion here`](w, nil)
	case "wins":
		return lacksMajority(w, nil)
	case "commits":
		return lacksMajority(w, nil) || breaches[`an entry from the current term`](w, nil)
	}
	return false
}

// mustRefuse reports whether Raft requires a refusal of the event's request.
func (w *witness) mustRefuse() bool {
	was := &w.was.Raft
	isOld := w.term() < was.Term
	switch m := w.event.Payload.(type) {
	case *raft.RequestVote:
		hasVoted := m.Term == was.Term && was.Vote != raft.None && was.Vote != w.peer.Server
		return isOld || hasVoted || !w.candidateIsUpToDate()
	case *raft.PreVote:
		return isOld || !w.candidateIsUpToDate()
	case *raft.AppendEntries:
		return isOld || (m.PrevIndex >= was.FirstIndex() && termAt(w.was, m.PrevIndex) != m.PrevTerm)
	}
	return isOld
}

func (w *witness) forgetsVote() bool {
	return w.was.Raft.Vote != raft.None && w.now.Raft.Vote == raft.None && w.now.Raft.Term == w.was.Raft.Term
}

func (w *witness) votesInUnsavedTerm() bool {
	return w.sends(that(func(r *raft.RequestVoteReply) bool { return r.Granted && w.onDisk(w.run).Raft.Term < r.Term }))
}

// restartsTimerOnRefusal reports whether the subject restarts its election timer for a request that gives it no reason
// to. A leader that steps down has one.
func (w *witness) restartsTimerOnRefusal() bool {
	isOldAppend := is[*raft.AppendEntries](w, nil) && w.term() < w.was.Raft.Term
	if !isOldAppend && !is[*raft.RequestVote](w, nil) {
		return false
	}
	was, now := w.was.Election, w.now.Election
	restarts := now.Running && now.Left == now.Total && w.after.Now.Add(now.Left) != w.before.Now.Add(was.Left)
	return restarts && w.was.Raft.Role != raft.Leader && !w.saysYes()
}

// abandonsElection reports whether the subject is a candidate that times out, and does nothing although it's a voter.
func (w *witness) abandonsElection() bool {
	isCandidate := w.was.Raft.Role == raft.Candidate && w.was.Raft.Config.IsVoter(w.me.Server)
	startsPreVote := len(w.now.Raft.PreVotes) > 0 && !slices.Equal(w.now.Raft.PreVotes, w.was.Raft.PreVotes)
	return w.isTimer(raft.TimerElection) && isCandidate && w.isIdle() && !startsPreVote
}

// sends reports whether any of the subject's new messages fits.
func (w *witness) sends(fits func(payload any) bool) bool {
	return slices.ContainsFunc(w.sent, func(m *cluster.MessageView) bool { return fits(m.Payload) })
}

// appliedWhere returns the entries that the subject has applied in this event with an outcome that matches.
func (w *witness) appliedWhere(matches func(*cluster.Execution) bool) (indexes []raft.Index) {
	for i := w.was.KV.Applied + 1; i <= w.now.KV.Applied; i++ {
		if outcome := w.outcome(i); outcome != nil && w.now.Raft.Entry(i) != nil && matches(outcome) {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

func isSkipped(x *cluster.Execution) bool { return x.Skipped }

// namesSome reports whether one is the only index in the list or, if one is "", whether count is the list's length.
func namesSome(one, count string, indexes []raft.Index) bool {
	if one != "" {
		return slices.Equal(indexes, []raft.Index{index(one)})
	}
	return len(indexes) == number(count)
}

func lastIndexOf(r *raft.AppendEntries) raft.Index { return r.PrevIndex + raft.Index(len(r.Entries)) }

// firstForbiddenCard returns the first card in a rule's demonstration that marks its step as forbidden.
func firstForbiddenCard(t *testing.T, code cluster.Code, scenario string) string {
	t.Helper()
	w := newWitness(t, code, scenario, map[string]int{})
	for len(w.run.Ahead()) > 0 && w.watch(w.run.Step) {
		if w.card.Forbidden {
			return w.card.String()
		}
	}
	return ""
}

func TestADemonstrationsDecisiveStepIsMarkedAndNamesItsRule(t *testing.T) {
	for _, name := range []string{
		"election-restriction", "compare-last-terms", "one-vote-per-term", "keep-vote-within-term", "votes-count-for-their-term",
		"majority-to-win", "step-down-on-higher-term", "refuse-stale-appends", "append-consistency-check", "truncate-on-conflict",
		"truncate-only-on-conflict", "ignore-stale-replies", "match-only-what-was-sent", "majority-to-commit", "current-term-commit",
		"leader-counts-own-disk", "commit-up-to-last-new-entry", "persistent-term", "persistent-vote", "persistent-log",
		"save-before-send", "confirm-before-read", "refuse-older-snapshot", "snapshot-keeps-later-entries", "compacted-prefix-matches",
		"both-majorities", "session-table", "dedup-at-apply", "answer-after-commit", "reads-through-log", "check-applied-entry",
		"sessions-in-snapshot", "reset-timer-only-on-grant", "stale-appends-keep-timer", "retry-election",
	} {
		t.Run(name, func(t *testing.T) {
			scenario, _ := rulelesson.For(name)
			expect.Contains(t, "the first forbidden card", firstForbiddenCard(t, builtin.Code(), scenario), "but "+name+" is off")
		})
	}
}

func TestACardDoesNotJustifyACommitBeyondTheRequest(t *testing.T) {
	const name = "commit-up-to-last-new-entry"
	scenario, _ := rulelesson.For(name)
	card := firstForbiddenCard(t, faulty{lacks: name}.code(), strings.ReplaceAll(scenario, " "+name, " batching"))
	expect.Contains(t, "the card", card, "The request only reaches index 1, yet S1 raises its commitIndex to 2", "at most 1.")
	expect.Equal(t, "the card gives leaderCommit as the reason", strings.Contains(card, "leaderCommit"), false)
}

// The witness checks that each accusation is true. This test adds the converse: no such step goes without its mark.
func TestEachStepThatBreaksARuleOfTimersOrTermsIsMarked(t *testing.T) {
	lateAppends := []string{"isolate leader; timeout s%d", "resend s1 -> s%d", "resend s2 -> s%d"}
	splitVotes := []string{"timeout all", "isolate s%d; timeout s%d"}
	for _, c := range []struct {
		rule    string
		actions []string
		breaks  func(*witness) bool
		want    string
	}{
		{"reset-timer-only-on-grant", splitVotes, (*witness).restartsTimerOnRefusal, "restarts its election timer"},
		{"stale-appends-keep-timer", lateAppends, (*witness).restartsTimerOnRefusal, "restarts its election timer"},
		{"retry-election", splitVotes, (*witness).abandonsElection, "doesn't try again"},
		{"persistent-term", splitVotes, (*witness).votesInUnsavedTerm, "votes in an unsaved term"},
	} {
		t.Run(c.rule, func(t *testing.T) {
			found := 0
			for seed := range uint64(slow.Count(2, 4)) {
				others := []string{" pre-vote leader-stickiness check-quorum", ""}[seed%2]
				w := newWitness(t, builtin.Code(), randomHeader(seed)+"without "+c.rule+others+"\n", map[string]int{})
				w.onCard = func() {
					if w.now == nil || !w.now.Up || w.event.Kind == netsim.Lost || !c.breaks(w) {
						return
					}
					found++
					_, accusation, _ := strings.Cut(w.card.Verdict, "Forbidden: ")
					if !strings.Contains(accusation, c.want) || !strings.Contains(w.card.Reason, "but "+c.rule+" is off") {
						w.fail("want %q after “Forbidden:”, and the rule's name", c.want)
					}
					if strings.Count(w.card.String(), c.want) > 1 {
						w.fail("the card repeats %q, want it once", c.want)
					}
				}
				actRandomly(w, c.actions, seed)
			}
			if found == 0 {
				t.Error("no step breaks the rule, want at least one to check")
			}
		})
	}
}
