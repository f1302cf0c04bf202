package steptext_test

import (
	"maps"
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// A pattern covers one phrase: a sentence, a reason, or a predicate about the card's subject. ME is that subject, and
// PEER is the sender of the event's message. Each placeholder captures its text.
var placeholders = strings.NewReplacer(
	"#", `(\d+)`,
	"<s>", `(ME|PEER|itself|[SC]\d+)`,
	"<list>", `(the others|\d+ (?:servers|clients)|(?:PEER|[SC]\d+)(?:(?:, (?:PEER|[SC]\d+))* and (?:PEER|[SC]\d+))?)`,
	"<op>", `([A-Z]|“[^”]*”|the registration)`,
	"<entries>", `([A-Z]|“[^”]*”|the no-op|entry \d+|entries \d+ (?:and|to) \d+)`,
	"<share>", `(\d+ of \d+(?: old and \d+ of \d+ new)?)`,
	"<message>", `(request|heartbeat|AppendEntries|RequestVote|pre-vote request|InstallSnapshot|TimeoutNow|reply)`,
)

// claim reports whether a phrase is true. m holds the parts that its pattern captures.
type claim func(w *witness, m []string) bool

// claims holds the claim of each phrase, by its pattern.
var claims = func() map[string]claim {
	all := map[string]claim{}
	for _, group := range []map[string]claim{
		eventClaims, effectClaims, sendClaims, answerClaims, voteClaims, appendClaims, leaderClaims, snapshotClaims,
		timerClaims, diskClaims, requestClaims, clientClaims, forbiddenClaims(),
	} {
		maps.Copy(all, group)
	}
	return all
}()

// is reports whether the event's message is a T that fits.
func is[T any](w *witness, fits func(T) bool) bool { return that(fits)(w.event.Payload) }

// that turns a test for one type of message into a test for any.
func that[T any](fits func(T) bool) func(any) bool {
	return func(payload any) bool {
		m, ok := payload.(T)
		return ok && (fits == nil || fits(m))
	}
}

// hasType reports whether noun is right for a message.
func hasType(payload any, noun string) bool {
	switch m := payload.(type) {
	case *kv.Request:
		return noun == "request"
	case *kv.Reply:
		return noun == "reply"
	case *raft.PreVote:
		return noun == "pre-vote request"
	case *raft.AppendEntries:
		return (noun == "heartbeat" && len(m.Entries) == 0) || (noun == "AppendEntries" && len(m.Entries) > 0)
	}
	return noun == payload.(raft.Message).Kind().String() || (noun == "reply" && isReply(payload))
}

var eventClaims = map[string]claim{
	`ME gets PEER's <message>`: func(w *witness, m []string) bool {
		return w.event.Kind == netsim.Delivery && hasType(w.event.Payload, m[0])
	},
	`PEER's <message> to ME is lost`: func(w *witness, m []string) bool {
		return w.event.Kind == netsim.Lost && hasType(w.event.Payload, m[0])
	},
	`ME is down`: func(w *witness, _ []string) bool { return w.now == nil || !w.now.Up },
	`The link from PEER to ME (is|was) cut`: func(w *witness, m []string) bool {
		return w.event.Why == netsim.LostCut && (m[0] == "is") == w.after.IsCut(w.peer, w.me)
	},
	`An action has dropped it`:                  func(w *witness, _ []string) bool { return w.event.Why == netsim.LostDropped },
	`The network drops some messages at random`: func(w *witness, _ []string) bool { return w.event.Why == netsim.LostRandomly },
	`ME still waits for the result of <op>`: func(w *witness, m []string) bool {
		awaited := awaitedBy(w.after.Client(w.me.Client), w.event.Payload.(*kv.Reply).Seq)
		return awaited != nil && namesOperation(m[0], &awaited.Op)
	},

	`raftarium only checks that the run is going as planned`: func(w *witness, _ []string) bool { return is[script.Expect](w, nil) },
	`raftarium only starts to watch for a later event`:       func(w *witness, _ []string) bool { return is[script.When](w, nil) },
	`This event only changes the text or the controls on the screen`: func(w *witness, _ []string) bool {
		return story.Commentary(&w.event) && !is[script.Expect](w, nil) && !is[script.When](w, nil)
	},
	`Nothing happens in the cluster`: func(w *witness, _ []string) bool {
		sameRaft := func(a, b cluster.ServerView) bool {
			return a.Raft.Term == b.Raft.Term && a.Raft.Last() == b.Raft.Last()
		}
		return slices.EqualFunc(w.before.Servers, w.after.Servers, sameRaft) && w.before.Stats.Messages == w.after.Stats.Messages
	},
	`The operator checks a membership change`: func(w *witness, _ []string) bool {
		return w.event.Kind == netsim.Timer && w.event.Node > script.MaxServers+script.MaxClients
	},
	`# requests are on their way to <list>`: func(w *witness, m []string) bool {
		w.sent = nil
		for i := range w.after.InFlight {
			if request := &w.after.InFlight[i]; request.Cause == w.event.ID && request.From.Client != 0 && !request.Copy {
				w.sent = append(w.sent, request)
			}
		}
		return len(w.sent) == number(m[0]) && w.sentTo(m[1], that[*kv.Request](nil))
	},
	`(ME's disk keeps|starts with) term #(?:, its vote for <s>)? and (?:an empty log|its log up to entry #)`: func(w *witness, m []string) bool {
		state := &w.now.Raft // a crashed server shows its disk
		hasVote := (m[2] == "" && state.Vote == raft.None) || (m[2] != "" && state.Vote == w.endpoint(m[2]).Server)
		return w.now.Up == (m[0] == "starts with") && state.Term == term(m[1]) && hasVote && state.Last() == index(m[3])
	},
	`The rest of its state is lost`: func(w *witness, _ []string) bool { return w.was.Up && !w.now.Up },
	`It loses the rest, including <entries>, which (?:wasn't|weren't) on its disk yet`: func(w *witness, m []string) bool {
		first := max(w.was.Durable, w.now.Raft.Last()) + 1
		return w.was.Up && !w.now.Up && namesEntries(m[0], first, w.was.Raft.Last(), w.was.Raft.Entry(first))
	},
	`is a (\w+), and its commitIndex is #`: func(w *witness, m []string) bool {
		return w.now.Up && w.now.Raft.Role.String() == m[0] && w.now.Raft.Commit == index(m[1])
	},

	`Figure 2 has no pre-votes`: func(w *witness, _ []string) bool {
		return is[*raft.PreVote](w, nil) || is[*raft.PreVoteReply](w, nil) || len(w.now.Raft.PreVotes) > 0
	},
	`Figure 2 has no snapshots`: func(w *witness, _ []string) bool {
		isTransfer := is[*raft.InstallSnapshot](w, nil) || is[*raft.InstallSnapshotReply](w, nil)
		return isTransfer || w.event.Kind == netsim.Written || w.sentTo("PEER", that[*raft.InstallSnapshot](nil))
	},
	`Figure 2 has no leadership transfers`: func(w *witness, _ []string) bool {
		return is[*raft.TimeoutNow](w, nil) || w.isTimer(raft.TimerTransfer)
	},
	`Figure 2 has no leases`:     func(w *witness, _ []string) bool { return w.isTimer(raft.TimerLeaseA) || w.isTimer(raft.TimerLeaseB) },
	`Figure 2 has no such timer`: func(w *witness, _ []string) bool { return w.isTimer(raft.TimerStickiness) },
	`Figure 2 has no such check`: func(w *witness, _ []string) bool { return w.isTimer(raft.TimerQuorum) },
	`Figure 2 has no such rule( \(leader stickiness\))?`: func(w *witness, m []string) bool {
		return (m[0] != "" && w.was.Raft.Sticky) || (m[0] == "" && w.now.Raft.Yielding)
	},
	`Figure 2 has no such reply`: func(w *witness, _ []string) bool {
		return is(w, func(r *raft.AppendEntriesReply) bool { return r.Success && r.ConflictIndex != 0 })
	},
	`Figure 2 has no such reads`: func(w *witness, _ []string) bool { // they bypass the log
		return w.now.Raft.Last() == w.was.Raft.Last()
	},
	`Figure 2 has no (?:sessions|session table)`: func(w *witness, _ []string) bool {
		return is[*kv.Request](w, nil) || is[*kv.Reply](w, nil)
	},
}

var effectClaims = map[string]claim{
	`moves to term #`: func(w *witness, m []string) bool {
		return w.was.Raft.Term != term(m[0]) && w.now.Raft.Term == term(m[0])
	},
	`sees a newer term`: func(w *witness, _ []string) bool {
		followsSender := w.now.Raft.Role != w.was.Raft.Role && slices.Contains(w.after.Without, "step-down-on-higher-term")
		return w.term() > w.was.Raft.Term && !followsSender
	},
	`stays in term #, although the message is from term #`: func(w *witness, m []string) bool {
		return w.now.Raft.Term == term(m[0]) && w.term() == term(m[1]) && w.term() > w.now.Raft.Term
	},
	`(?:becomes a follower|steps down)`: func(w *witness, _ []string) bool {
		return w.was.Raft.Role != raft.Follower && w.now.Raft.Role == raft.Follower
	},
	`becomes a follower, which starts its election timer`: func(w *witness, _ []string) bool {
		stepsDown := w.was.Raft.Role == raft.Leader && w.now.Raft.Role == raft.Follower
		return stepsDown && !w.was.Election.Running && w.now.Election.Running
	},
	`is no longer a voter`: func(w *witness, _ []string) bool { return !w.now.Raft.Config.IsVoter(w.me.Server) },
	`remains (?:the|a) (leader|candidate)`: func(w *witness, m []string) bool {
		return w.was.Raft.Role.String() == m[0] && w.now.Raft.Role.String() == m[0]
	},
	`(becomes a candidate|starts another election) in term #`: func(w *witness, m []string) bool {
		again := w.was.Raft.Role == raft.Candidate
		return w.now.Raft.Role == raft.Candidate && w.now.Raft.Term == term(m[1]) && again == (m[0] == "starts another election")
	},
	`votes for itself`: func(w *witness, _ []string) bool { return w.now.Raft.Vote == w.me.Server },
	`(?:becomes the leader of|wins) term #`: func(w *witness, m []string) bool {
		return w.was.Raft.Role != raft.Leader && w.now.Raft.Role == raft.Leader && w.now.Raft.Term == term(m[0])
	},
	`deletes <entries>`: func(w *witness, m []string) bool { return namesEntries(m[0], w.firstChange(), w.was.Raft.Last(), nil) },
	`appends <entries>`: func(w *witness, m []string) bool { return w.namesOwn(m[0], w.firstChange(), w.now.Raft.Last()) },
	`appends a no-op \(not in Figure 2\)`: func(w *witness, _ []string) bool {
		return w.namesOwn("no-op", w.firstChange(), w.now.Raft.Last())
	},
	`adopts the (joint|new|earlier) configuration in entry #`: func(w *witness, m []string) bool {
		entry := w.now.Raft.Entry(index(m[1]))
		isJoint := len(w.now.Raft.Config.Outgoing) > 0
		goesBack := index(m[1]) < w.firstChange() && w.firstChange() <= w.was.Raft.Last()
		fitsKind := isJoint == (m[0] == "joint") && (isJoint || goesBack == (m[0] == "earlier"))
		return fitsKind && entry != nil && entry.Kind == raft.EntryConfig && w.now.Raft.ConfigIndex == entry.Index
	},
	`(raises|lowers) its commitIndex to #`: func(w *witness, m []string) bool {
		return w.now.Raft.Commit == index(m[1]) && (m[0] == "raises") == (w.now.Raft.Commit > w.was.Raft.Commit)
	},
	`applies <entries>( again)?`: func(w *witness, m []string) bool {
		first, last := w.was.KV.Applied+1, w.now.KV.Applied
		return w.namesOwn(m[0], first, last) && (m[1] == "" || w.outcome(first).Doubled())
	},
	`ME's session table skips (?:entry #|# entries)`: func(w *witness, m []string) bool {
		return namesSome(m[0], m[1], w.appliedWhere(isSkipped))
	},
	`executes the commands? in (?:entry #|# entries) again`: func(w *witness, m []string) bool {
		return namesSome(m[0], m[1], w.appliedWhere((*cluster.Execution).Doubled))
	},
	`forgets its vote for <s>`: func(w *witness, m []string) bool {
		return w.was.Raft.Vote == w.endpoint(m[0]).Server && w.forgetsVote()
	},
	`skips <entries> (as a duplicate|for lack of a session)`: func(w *witness, m []string) bool {
		i := w.now.KV.Applied
		outcome := w.outcome(i)
		return w.namesOwn(m[0], w.was.KV.Applied+1, i) && outcome.Skipped && outcome.Expired == (m[1] != "as a duplicate")
	},
	`ends (?:<s>'s session|# sessions)`: func(w *witness, m []string) bool {
		ended := slices.DeleteFunc(slices.Clone(w.was.KV.Sessions), func(old kv.Session) bool {
			return slices.ContainsFunc(w.now.KV.Sessions, func(s kv.Session) bool { return s.ID == old.ID })
		})
		if m[0] == "" {
			return len(ended) == number(m[1])
		}
		return len(ended) == 1 && ended[0].Client == w.endpoint(m[0]).Client
	},
	`takes a snapshot up to entry # \(not in Figure 2\)`: func(w *witness, m []string) bool {
		i := index(m[0])
		return w.now.Raft.Snapshot.Index == i && w.was.Raft.Snapshot.Index < i && !is[*raft.InstallSnapshot](w, nil)
	},
	`restarts its election timer`: func(w *witness, _ []string) bool {
		hadNone := w.was.Raft.Role == raft.Leader && !w.was.Election.Running
		return !hadNone && w.now.Election.Running && w.now.Election.Left == w.now.Election.Total
	},
	`ME's term, log and commitIndex stay as they are`: func(w *witness, _ []string) bool { return w.keepsState() },
	`ignores (?:it|the reply|the request)`:            func(w *witness, _ []string) bool { return w.isIdle() },
	`Term # is over`:                                  func(w *witness, m []string) bool { return w.term() == term(m[0]) && w.term() < w.was.Raft.Term },
}

// carries returns a test for an AppendEntries with the entries that noun names.
func carries(noun string) func(any) bool {
	return that(func(r *raft.AppendEntries) bool {
		return len(r.Entries) > 0 && namesEntries(noun, r.PrevIndex+1, r.PrevIndex+raft.Index(len(r.Entries)), &r.Entries[0])
	})
}

var sendClaims = map[string]claim{
	`sends <entries> to <list>`: func(w *witness, m []string) bool {
		if w.me.Client != 0 {
			return w.sentTo(m[1], that(func(r *kv.Request) bool { return namesOperation(m[0], &r.Op) }))
		}
		return w.sentTo(m[1], carries(m[0]))
	},
	`sends the registration to <list>`: func(w *witness, m []string) bool {
		return w.sentTo(m[0], that(func(r *kv.Request) bool { return r.Op.Kind == kv.Register }))
	},
	`sends <list> <entries>`: func(w *witness, m []string) bool { return w.sentTo(m[0], carries(m[1])) },
	`sends entries to <list>`: func(w *witness, m []string) bool {
		return w.sentTo(m[0], that(func(r *raft.AppendEntries) bool { return len(r.Entries) > 0 }))
	},
	`sends (?:it|them) to <list>`: func(w *witness, m []string) bool {
		return w.sentTo(m[0], that(func(r *raft.AppendEntries) bool {
			return r.PrevIndex == w.was.Raft.Last() && r.PrevIndex+raft.Index(len(r.Entries)) == w.now.Raft.Last()
		}))
	},
	`sends a heartbeat to <list>(?:, to prevent an election)?`: func(w *witness, m []string) bool {
		return w.sentTo(m[0], that(func(r *raft.AppendEntries) bool { return len(r.Entries) == 0 }))
	},
	`sends RequestVote to <list>`: func(w *witness, m []string) bool { return w.sentTo(m[0], that[*raft.RequestVote](nil)) },
	`sends its vote to <list>`: func(w *witness, m []string) bool {
		return w.sentTo(m[0], that(func(r *raft.RequestVoteReply) bool { return r.Granted }))
	},
	`sends its confirmation to <list>`: func(w *witness, m []string) bool {
		return w.sentTo(m[0], that(func(r *raft.AppendEntriesReply) bool { return r.Success }))
	},
	`sends its refusal to <list>`: func(w *witness, m []string) bool {
		refusesVote := that(func(r *raft.RequestVoteReply) bool { return !r.Granted })
		refusesEntries := that(func(r *raft.AppendEntriesReply) bool { return !r.Success })
		return w.sentTo(m[0], func(payload any) bool { return refusesVote(payload) || refusesEntries(payload) })
	},
	`sends its reply to <list>`: func(w *witness, m []string) bool {
		return w.sentTo(m[0], func(payload any) bool {
			return that[*raft.PreVoteReply](nil)(payload) || that[*raft.InstallSnapshotReply](nil)(payload)
		})
	},
	`asks <list> for a pre-vote for term #`: func(w *witness, m []string) bool {
		return w.sentTo(m[0], that(func(r *raft.PreVote) bool { return r.Term+1 == term(m[1]) }))
	},
	`sends (part of )?its snapshot to <list>`: func(w *witness, m []string) bool {
		return w.sentTo(m[1], that(func(r *raft.InstallSnapshot) bool { return (len(r.Data) < int(r.Size)) == (m[0] != "") }))
	},
	`tells <list> to start an election`: func(w *witness, m []string) bool { return w.sentTo(m[0], that[*raft.TimeoutNow](nil)) },
	`answers <list>`: func(w *witness, m []string) bool {
		return w.sentTo(m[0], that(func(r *kv.Reply) bool { return r.Status == kv.OK }))
	},
	`tells <list> to ask <s>`: func(w *witness, m []string) bool {
		return w.sentTo(m[0], that(func(r *kv.Reply) bool { return r.Status == kv.NotLeader && r.Leader == w.endpoint(m[1]).Server }))
	},
	`tells <list> that the session has expired`: func(w *witness, m []string) bool {
		return w.sentTo(m[0], that(func(r *kv.Reply) bool { return r.Status == kv.Expired }))
	},
	`tells <list> to try again`: func(w *witness, m []string) bool {
		return w.sentTo(m[0], that(func(r *kv.Reply) bool {
			return r.Status == kv.Lost || r.Status == kv.Busy || (r.Status == kv.NotLeader && r.Leader == raft.None)
		}))
	},
}

// The claims about any request's answer.
var answerClaims = map[string]claim{
	`(grants|accepts|refuses) PEER's <message>`: func(w *witness, m []string) bool {
		waitsLong := w.reply() == nil && w.now.Writing > 0 // for example, because its disk is full
		return hasType(w.event.Payload, m[1]) && (waitsLong || w.saysYes() == (m[0] != "refuses"))
	},
	`ignores PEER's <message>`: func(w *witness, m []string) bool {
		return hasType(w.event.Payload, m[0]) && w.isIdle() && w.reply() == nil
	},
	`replies`: func(w *witness, _ []string) bool { return w.sentTo("PEER", isReply) },
	`waits for its disk before replying`: func(w *witness, _ []string) bool {
		return w.now.Writing > 0 && !slices.ContainsFunc(w.sent, func(m *cluster.MessageView) bool { return isReply(m.Payload) })
	},
	`Term # is old: ME is in term #`: func(w *witness, m []string) bool {
		return w.term() == term(m[0]) && w.was.Raft.Term == term(m[1]) && w.term() < w.was.Raft.Term
	},
}

var voteClaims = map[string]claim{
	`has already voted for <s>(?: in term #)?`: func(w *witness, m []string) bool {
		sameTerm := w.was.Raft.Term == w.term() && (m[1] == "" || w.term() == term(m[1]))
		return sameTerm && w.was.Raft.Vote == w.endpoint(m[0]).Server
	},
	`hasn't voted in this term yet`: func(w *witness, _ []string) bool { return !w.ballots[ballot{w.me.Server, w.term()}] },
	`knows of no vote in this term`: func(w *witness, _ []string) bool {
		return w.was.Raft.Term < w.term() || w.was.Raft.Vote == raft.None
	},
	`PEER's log is at least as up-to-date as (?:its own|ME's)`: func(w *witness, _ []string) bool { return w.candidateIsUpToDate() },
	`ME's log is more up-to-date: PEER's is empty`: func(w *witness, _ []string) bool {
		last, _ := w.candidateEnd()
		return last == 0 && !w.candidateIsUpToDate()
	},
	`ME's log is more up-to-date: it ends in term #, and PEER's in term #`: func(w *witness, m []string) bool {
		_, lastTerm := w.candidateEnd()
		return w.was.Raft.LastTerm() == term(m[0]) && lastTerm == term(m[1]) && !w.candidateIsUpToDate()
	},
	`ME's log is more up-to-date: both end in term #, but PEER's is shorter`: func(w *witness, m []string) bool {
		_, lastTerm := w.candidateEnd()
		return w.was.Raft.LastTerm() == term(m[0]) && lastTerm == term(m[0]) && !w.candidateIsUpToDate()
	},
	`is the leader`:                       func(w *witness, _ []string) bool { return w.was.Raft.Role == raft.Leader },
	`believes that a leader may be alive`: func(w *witness, _ []string) bool { return w.was.Raft.Sticky },
	`still believes that it leads`: func(w *witness, _ []string) bool {
		return w.was.Raft.Role == raft.Leader && w.before.Leader().Raft.Term > w.was.Raft.Term
	},

	`ME gets PEER's vote`: func(w *witness, _ []string) bool {
		return is(w, func(r *raft.RequestVoteReply) bool { return r.Granted })
	},
	`ME hears that PEER refuses to vote for it`: func(w *witness, _ []string) bool {
		return is(w, func(r *raft.RequestVoteReply) bool { return !r.Granted })
	},
	`ME hears that PEER (would|wouldn't) vote for it`: func(w *witness, m []string) bool {
		return is(w, func(r *raft.PreVoteReply) bool { return r.Granted == (m[0] == "would") })
	},
	`The reply gives no reason`: func(w *witness, _ []string) bool { // a newer term would be one
		return is[*raft.RequestVoteReply](w, nil) && w.term() == w.was.Raft.Term
	},
	`The vote is from the old term #, yet ME counts it`: func(w *witness, m []string) bool {
		counts := w.now.Raft.Role == raft.Leader || slices.Contains(w.now.Raft.Votes, w.peer.Server)
		return w.term() == term(m[0]) && w.term() < w.now.Raft.Term && counts
	},
	`(now|still) has <share> (votes|pre-votes)(, not yet a majority)?`: func(w *witness, m []string) bool {
		was, now := w.was.Raft.Votes, w.now.Raft.Votes
		if m[2] == "pre-votes" {
			was, now = w.was.Raft.PreVotes, w.now.Raft.PreVotes
		}
		return w.hasShare(m[1], now) && (m[0] == "now") == (len(now) > len(was)) && w.isMajority(now) == (m[3] == "")
	},
	`has (only )?<share> votes(, a majority)?`: func(w *witness, m []string) bool {
		votes := w.withSender(w.was.Raft.Votes)
		return w.hasShare(m[1], votes) && w.isMajority(votes) == (m[0] == "") && w.isMajority(votes) == (m[2] != "")
	},
	`has <share> pre-votes`: func(w *witness, m []string) bool {
		votes := w.withSender(w.was.Raft.PreVotes)
		return w.hasShare(m[0], votes) && w.isMajority(votes)
	},
	`sets each nextIndex to # and each matchIndex to 0`: func(w *witness, m []string) bool {
		return !slices.ContainsFunc(w.now.Raft.Peers, func(p raft.PeerStatus) bool { return p.Next != index(m[0]) || p.Match != 0 })
	},
	`has already won`: func(w *witness, _ []string) bool {
		return w.was.Raft.Role == raft.Leader && w.was.Raft.Term == w.term()
	},
	`is no longer a candidate`:      func(w *witness, _ []string) bool { return w.was.Raft.Role == raft.Follower },
	`has already counted this vote`: func(w *witness, _ []string) bool { return slices.Contains(w.was.Raft.Votes, w.peer.Server) },
	`That pre-vote is over`: func(w *witness, _ []string) bool {
		return len(w.was.Raft.PreVotes) == 0 || w.event.Payload.(*raft.PreVoteReply).Asked != w.was.Raft.Term
	},
	`ME hears that PEER wants it to take over`: func(w *witness, _ []string) bool { return is[*raft.TimeoutNow](w, nil) },
}

var appendClaims = map[string]claim{
	`PEER is a leader of term #`: func(w *witness, m []string) bool {
		isFromLeader := is[*raft.AppendEntries](w, nil) || is[*raft.InstallSnapshot](w, nil)
		return isFromLeader && w.term() == term(m[0])
	},
	`The request's prevLogIndex is 0, which always matches`: func(w *witness, _ []string) bool {
		return is(w, func(r *raft.AppendEntries) bool { return r.PrevIndex == 0 })
	},
	`Entry #'s term matches prevLogTerm`: func(w *witness, m []string) bool {
		return is(w, func(r *raft.AppendEntries) bool {
			return r.PrevIndex == index(m[0]) && r.PrevTerm == termAt(w.was, r.PrevIndex)
		})
	},
	`Entry # is in ME's snapshot`: func(w *witness, m []string) bool { return index(m[0]) <= w.was.Raft.Snapshot.Index },
	`The request's prevLogIndex is #, but ME has no entry #`: func(w *witness, m []string) bool {
		return m[0] == m[1] && is(w, func(r *raft.AppendEntries) bool { return r.PrevIndex == index(m[0]) && r.PrevIndex > w.was.Raft.Last() })
	},
	`The request's prevLogIndex is #, but ME's entry # is from term #, not #`: func(w *witness, m []string) bool {
		namesRequest := is(w, func(r *raft.AppendEntries) bool { return r.PrevIndex == index(m[0]) && r.PrevTerm == term(m[3]) })
		return namesRequest && m[0] == m[1] && termAt(w.was, index(m[0])) == term(m[2]) && m[2] != m[3]
	},
	`ME's entry # \(term #\) conflicts with PEER's \(term #\)`: func(w *witness, m []string) bool {
		i := index(m[0])
		request := w.event.Payload.(*raft.AppendEntries)
		conflicts := termAt(w.was, i) == term(m[1]) && request.Entries[i-request.PrevIndex-1].Term == term(m[2]) && m[1] != m[2]
		if strings.Contains(w.card.Verdict, "keeps") {
			return conflicts && termAt(w.now, i) == term(m[1])
		}
		return conflicts && w.firstChange() == i
	},
	`keeps a conflicting entry`: func(w *witness, _ []string) bool { return w.keepsConflict() },
	`(?:deletes a committed entry|That breaks Raft's safety)`: func(w *witness, _ []string) bool {
		return w.firstChange() <= w.was.Raft.Commit
	},
	`The request has leaderCommit #, but only reaches index #`: func(w *witness, m []string) bool {
		return w.now.Raft.Commit == index(m[1]) && is(w, func(r *raft.AppendEntries) bool {
			return r.Commit == index(m[0]) && int(r.PrevIndex)+len(r.Entries) == number(m[1]) && r.Commit > index(m[1])
		})
	},
	`Nothing conflicts with <entries>, so ME keeps (?:it|them)`: func(w *witness, m []string) bool {
		request := w.event.Payload.(*raft.AppendEntries)
		first := request.PrevIndex + raft.Index(len(request.Entries)) + 1
		return w.firstChange() > w.now.Raft.Last() && w.now.Raft.Last() == w.was.Raft.Last() && namesEntries(m[0], first, w.now.Raft.Last(), nil)
	},
	`keeps its commitIndex at #`: func(w *witness, m []string) bool {
		return w.was.Raft.Commit == index(m[0]) && w.now.Raft.Commit == index(m[0])
	},
	`already has <entries>`: func(w *witness, m []string) bool {
		lacks := func(e raft.Entry) bool { return termAt(w.was, e.Index) != e.Term }
		return carries(m[0])(w.event.Payload) && !slices.ContainsFunc(w.event.Payload.(*raft.AppendEntries).Entries, lacks)
	},
	`The request's leaderCommit is #`: func(w *witness, m []string) bool {
		explainsCommit := func(r *raft.AppendEntries) bool { return w.now.Raft.Commit == min(r.Commit, lastIndexOf(r)) }
		return is(w, func(r *raft.AppendEntries) bool { return r.Commit == index(m[0]) && explainsCommit(r) })
	},
}

var leaderClaims = map[string]claim{
	`ME gets a refusal from PEER`: func(w *witness, _ []string) bool {
		return is(w, func(r *raft.AppendEntriesReply) bool { return !r.Success }) || is(w, (*raft.InstallSnapshotReply).RefusesTerm)
	},
	`ME hears again that PEER has entry #`: func(w *witness, m []string) bool {
		was, _ := w.follower()
		return was.Match >= index(m[0]) && is(w, func(r *raft.AppendEntriesReply) bool { return r.Success && r.Index == index(m[0]) })
	},
	`ME hears that PEER has stored <entries>`: func(w *witness, m []string) bool {
		was, _ := w.follower()
		return is(w, func(r *raft.AppendEntriesReply) bool { return r.Success && w.namesOwn(m[0], was.Match+1, r.Index) })
	},
	`Unlike Figure 2, ME raises nextIndex (?:for <list> )?(?:to # )?as it sends`: func(w *witness, m []string) bool {
		hasEntries := that(func(r *raft.AppendEntries) bool { return len(r.Entries) > 0 })
		raising := w.raisingRequests()
		for _, request := range raising {
			if m[1] != "" && facts.Peer(w.now, request.To.Server).Next != index(m[1]) {
				return false
			}
		}
		if m[0] == "" { // it's true of every receiver
			isLeftOut := func(r *cluster.MessageView) bool { return hasEntries(r.Payload) && !slices.Contains(raising, r) }
			return len(raising) > 0 && !slices.ContainsFunc(w.sent, isLeftOut)
		}
		w.sent = raising
		defer w.focus(w.me)
		return w.sentTo(m[0], hasEntries)
	},
	`ME hears that PEER is still writing to its disk`: func(w *witness, _ []string) bool {
		return is(w, func(r *raft.AppendEntriesReply) bool { return r.Success && r.ConflictIndex != 0 })
	},
	`is no longer the leader`: func(w *witness, _ []string) bool { return w.was.Raft.Role != raft.Leader },
	`ME's (matchIndex|nextIndex) for PEER stays at #`: func(w *witness, m []string) bool {
		was, now := w.follower()
		if m[0] == "nextIndex" {
			return was.Next == index(m[1]) && now.Next == was.Next
		}
		return was.Match == index(m[1]) && now.Match == was.Match
	},
	`sets its matchIndex for PEER to #(?: and its nextIndex to #)?`: func(w *witness, m []string) bool {
		was, now := w.follower()
		setsNext := now.Next == index(m[1]) && now.Next != was.Next
		return now.Match == index(m[0]) && now.Match != was.Match && (m[1] == "" || setsNext)
	},
	`The reply is from the old term #, yet ME counts it`: func(w *witness, m []string) bool {
		was, now := w.follower()
		return w.term() == term(m[0]) && w.term() < w.was.Raft.Term && now.Match != was.Match
	},
	`The check at entry # failed`: func(w *witness, m []string) bool {
		return is(w, func(r *raft.AppendEntriesReply) bool { return !r.Success && r.Index == index(m[0]) })
	},
	`lowers its nextIndex for PEER from # to #`: func(w *witness, m []string) bool {
		was, now := w.follower()
		return was.Next == index(m[0]) && now.Next == index(m[1]) && now.Next < was.Next
	},
	`The reply's hint lets it go back several entries at once \(not in Figure 2\)`: func(w *witness, _ []string) bool {
		_, now := w.follower()
		return is(w, func(r *raft.AppendEntriesReply) bool {
			return r.ConflictIndex != 0 && r.ConflictIndex <= now.Next && now.Next < r.Index
		})
	},
	`keeps that matchIndex`: func(w *witness, _ []string) bool {
		was, now := w.follower()
		return was.Match == now.Match
	},
	`has compacted entries that PEER needs`: func(w *witness, _ []string) bool {
		_, now := w.follower()
		return now.Match < w.now.Raft.Snapshot.Index
	},
	`Earlier entries commit with it`:               func(w *witness, _ []string) bool { return w.now.Raft.Commit > w.was.Raft.Commit+1 },
	`The refused request was from an earlier term`: func(w *witness, _ []string) bool { return is(w, (*raft.AppendEntriesReply).RefusesTerm) },
	`has (?:since|already) heard that PEER has entry #`: func(w *witness, m []string) bool {
		was, _ := w.follower()
		return was.Match >= index(m[0])
	},
	`has already lowered its nextIndex for PEER to #`: func(w *witness, m []string) bool {
		was, _ := w.follower()
		return was.Next == index(m[0]) && was.Next <= w.event.Payload.(*raft.AppendEntriesReply).Index
	},
	`now considers its leadership confirmed`: func(w *witness, _ []string) bool {
		return w.now.Raft.Role == raft.Leader && w.now.Raft.Reads < w.was.Raft.Reads
	},

	`sets its nextIndex for PEER to #`: func(w *witness, m []string) bool {
		was, now := w.follower()
		return now.Next == index(m[0]) && now.Next != was.Next
	},
	`Unlike Figure 2, ME raised nextIndex when it sent entry #`: func(w *witness, m []string) bool {
		was, _ := w.follower()
		return was.Next == index(m[0])+1 && w.raises[w.progress()].highest >= was.Next
	},
	`Entry # is from an earlier term, so counting can't tell ME that it's already committed`: func(w *witness, m []string) bool {
		i := index(m[0])
		knows := func(other cluster.ServerView) bool {
			return other.Raft.Commit >= i && termAt(&other, i) == termAt(w.now, i)
		}
		return w.waitsForOwnTerm(i) && slices.ContainsFunc(w.after.Servers, knows)
	},
	`That count includes <list>, which (lacks|lack) the entry`: func(w *witness, m []string) bool {
		lacking := w.lacking(w.countedIndex())
		named := strings.Split(strings.ReplaceAll(m[0], " and ", ", "), ", ")
		isNamed := func(name string, id raft.ID) bool { return w.endpoint(name).Server == id }
		return slices.EqualFunc(named, lacking, isNamed) && (m[1] == "lacks") == (len(lacking) == 1)
	},
	`Entry # is already committed`: func(w *witness, m []string) bool { return w.was.Raft.Commit >= index(m[0]) },
	`Entry # is confirmed on <share> servers, not yet a majority`: func(w *witness, m []string) bool {
		ids := w.confirmers(index(m[0]))
		return w.hasShare(m[1], ids) && !w.isMajority(ids) && !w.waitsForOwnTerm(index(m[0]))
	},
	`Entry # is confirmed on (?:a majority|<share> servers), but it's from an earlier term, so counting doesn't commit it`: func(w *witness, m []string) bool {
		ids := w.confirmers(index(m[0]))
		hasCopies := w.isMajority(ids) == (m[1] == "") && (m[1] == "" || w.hasShare(m[1], ids))
		return hasCopies && w.waitsForOwnTerm(index(m[0]))
	},
	`commits (?:it|them|<entries>)( on a false count)?`: func(w *witness, m []string) bool {
		if (m[1] != "") != w.commitsOnFalseCount() {
			return false
		}
		first, last := w.was.Raft.Commit+1, w.now.Raft.Commit
		if m[0] == "" {
			stored, _, _ := strings.Cut(w.card.Verdict, ", and commits")
			stored, _, _ = strings.Cut(stored, ". Forbidden: ")
			return slices.ContainsFunc([]string{"has stored ", "stores "}, func(verb string) bool {
				_, noun, found := strings.Cut(stored, verb)
				return found && w.namesOwn(noun, first, last)
			})
		}
		return w.namesOwn(m[0], first, last)
	},
	`ME counts (a majority|both majorities) for entry #, from the current term, so commitIndex becomes #`: func(w *witness, m []string) bool {
		i := index(m[1])
		// The commit can end the configuration or the leadership that it was counted in.
		if w.now.Raft.ConfigIndex != w.was.Raft.ConfigIndex || w.now.Raft.Role != raft.Leader {
			w.now = w.withEarlierFollowers()
			defer w.focus(w.me)
		}
		isOwn := termAt(w.now, i) == w.was.Raft.Term || termAt(w.was, i) == w.was.Raft.Term
		return w.isMajority(w.confirmers(i)) && isOwn && w.now.Raft.Commit == i && m[1] == m[2]
	},
	`Entry # is confirmed on only <share> servers, yet commitIndex becomes #`: func(w *witness, m []string) bool {
		ids := w.confirmers(index(m[0]))
		return w.hasShare(m[1], ids) && !w.isMajority(ids) && w.now.Raft.Commit == index(m[2]) && m[0] == m[2]
	},
	`Entry # is from an earlier term, yet commitIndex becomes #`: func(w *witness, m []string) bool {
		return termAt(w.now, index(m[0])) < w.now.Raft.Term && w.now.Raft.Commit == index(m[1]) && m[0] == m[1]
	},
}

var snapshotClaims = map[string]claim{
	`ME gets (part of )?PEER's snapshot`: func(w *witness, m []string) bool {
		return is(w, func(r *raft.InstallSnapshot) bool { return (len(r.Data) < int(r.Size)) == (m[0] != "") })
	},
	`installs PEER's snapshot`: func(w *witness, _ []string) bool {
		return is(w, func(r *raft.InstallSnapshot) bool { return w.now.Raft.Snapshot.Index == r.LastIndex })
	},
	`takes its state up to entry # from the snapshot`: func(w *witness, m []string) bool { return w.now.KV.Applied == index(m[0]) },
	`has already committed entry #`:                   func(w *witness, m []string) bool { return w.was.Raft.Commit >= index(m[0]) },
	`doesn't need the snapshot`: func(w *witness, _ []string) bool {
		return w.now.Raft.Snapshot == w.was.Raft.Snapshot && w.now.KV.Applied == w.was.KV.Applied
	},
	`has the first # of # bytes`: func(w *witness, m []string) bool {
		return w.now.Raft.Have == number(m[0]) && is(w, func(r *raft.InstallSnapshot) bool { return int(r.Size) == number(m[1]) })
	},
	`ME hears that PEER has the first # bytes of the snapshot`: func(w *witness, m []string) bool {
		return is(w, func(r *raft.InstallSnapshotReply) bool { return int(r.Have) == number(m[0]) })
	},
	`still needs a confirmation for # of its # bytes`: func(w *witness, m []string) bool {
		_, now := w.follower()
		return now.Snapshot.Size == number(m[1]) && now.Sent == number(m[1])-number(m[0])
	},
}

var timerClaims = map[string]claim{
	`ME's ([a-z -]+) runs out`: func(w *witness, m []string) bool {
		keys := map[string][]raft.TimerKey{
			"election timer":                   {raft.TimerElection},
			"heartbeat timer":                  {raft.TimerHeartbeat},
			"timer for counting replies":       {raft.TimerQuorum},
			"leader-stickiness timer":          {raft.TimerStickiness},
			"time for the leadership transfer": {raft.TimerTransfer},
			"lease timer":                      {raft.TimerLeaseA, raft.TimerLeaseB},
		}
		return slices.ContainsFunc(keys[m[0]], w.isTimer)
	},
	`hasn't heard from a leader in time`: func(w *witness, _ []string) bool {
		for id := w.event.Cause + 1; id < w.event.ID; id++ { // the events since the timer was set
			r, _ := w.run.Trace(id)
			if r != nil && r.Kind == netsim.Delivery && r.Node == w.event.Node {
				if m, ok := r.Payload.(*raft.AppendEntries); ok && m.Term >= w.was.Raft.Term {
					return false
				}
			}
		}
		return true
	},
	`hasn't won term #`: func(w *witness, m []string) bool {
		return w.was.Raft.Role == raft.Candidate && w.was.Raft.Term == term(m[0])
	},
	`hasn't won its pre-vote`:                      func(w *witness, _ []string) bool { return len(w.was.Raft.PreVotes) > 0 },
	`isn't a voter`:                                func(w *witness, _ []string) bool { return !w.now.Raft.Config.IsVoter(w.me.Server) },
	`starts no election`:                           func(w *witness, _ []string) bool { return w.isIdle() },
	`(?:sends no heartbeats|has nothing to check)`: func(w *witness, _ []string) bool { return len(w.sent) == 0 },
	`is held up by stalled disks`:                  func(w *witness, _ []string) bool { return w.now.Raft.Yielding },
	`(has|hasn't) heard from a majority lately`: func(w *witness, m []string) bool {
		heard := []raft.ID{w.me.Server}
		for _, p := range w.was.Raft.Peers {
			if p.Active {
				heard = append(heard, p.ID)
			}
		}
		return w.isMajority(heard) == (m[0] == "has")
	},
	`The rule check-quorum is off`:   func(w *witness, _ []string) bool { return slices.Contains(w.after.Without, "check-quorum") },
	`remains the leader in any case`: func(w *witness, _ []string) bool { return w.now.Raft.Role == raft.Leader },
	`This matters only for the rule leader-stickiness, which is off`: func(w *witness, _ []string) bool {
		return slices.Contains(w.after.Without, "leader-stickiness") && w.isIdle()
	},
	`(stops|keeps) ignoring vote requests`: func(w *witness, m []string) bool { return w.was.Raft.Sticky && w.now.Raft.Sticky == (m[0] == "keeps") },
	`still holds a later lease`:            func(w *witness, _ []string) bool { return w.now.Raft.Lease && w.now.Lease.Left > 0 },
	`no longer holds a lease`:              func(w *witness, _ []string) bool { return w.was.Raft.Lease && !w.now.Raft.Lease },
	`holds no lease anyway`:                func(w *witness, _ []string) bool { return !w.was.Raft.Lease && !w.now.Raft.Lease },
}

var diskClaims = map[string]claim{
	`(?:ME's disk completes a write|ME completes a write|The write is complete)`: func(w *witness, _ []string) bool {
		return w.event.Kind == netsim.Written
	},
	`(?:ME's disk|ME) stores (?:term #)?(?:(?:, | and )?its vote for <s>)?(?:(?:, | and )?(?:<entries>|everything up to entry #))?`: func(w *witness, m []string) bool {
		was, now := w.onDisk(w.earlier), w.onDisk(w.run)
		if wasRemoved := was == nil || now == nil; wasRemoved { // it leaves the network when it crashes
			return w.now.Durable != w.was.Durable || w.now.Saved != w.was.Saved
		}
		storesTerm := (m[0] == "" && now.Raft.Term == was.Raft.Term) || now.Raft.Term == term(m[0])
		storesVote := m[1] == "" || now.Raft.Vote == w.endpoint(m[1]).Server
		first := raft.Index(1)
		for first <= was.Raft.Last() && (termAt(was, first) == termAt(now, first) || first < max(was.Raft.FirstIndex(), now.Raft.FirstIndex())) {
			first++
		}
		storesEntries := m[2] == "" || namesEntries(m[2], first, now.Raft.Last(), now.Raft.Entry(first))
		return storesTerm && storesVote && storesEntries && (m[3] == "" || now.Raft.Last() == index(m[3]))
	},
	`ME's disk stores a snapshot`: func(w *witness, _ []string) bool {
		return w.onDisk(w.run).Raft.Snapshot.Index > w.onDisk(w.earlier).Raft.Snapshot.Index
	},
	`(?:They now survive|That now survives) a crash`: func(w *witness, _ []string) bool {
		restarted := w.run.Checkpoint()
		restarted.Do("crash " + w.me.String())
		restarted.Do("restart " + w.me.String())
		var v cluster.View
		restarted.View(&v)
		s := v.Server(w.me.Server)
		wasRemoved := s == nil
		return wasRemoved || (s.Raft.Term == w.now.Saved.Term && s.Raft.Vote == w.now.Saved.Vote && s.Raft.Last() == w.now.Durable)
	},
	`ME's own copy now counts towards a majority`: func(w *witness, _ []string) bool {
		return w.now.Raft.Role == raft.Leader && w.now.Durable > w.was.Durable
	},
}

var requestClaims = map[string]claim{
	`ME gets <op> from PEER`: func(w *witness, m []string) bool { return namesOperation(m[0], &w.request().Op) },
	`refuses it`: func(w *witness, _ []string) bool {
		return w.answersWith(func(r *kv.Reply) bool { return r.Status != kv.OK })
	},
	`recognizes a duplicate`: func(w *witness, _ []string) bool { return w.answersWith(func(r *kv.Reply) bool { return r.Duplicate }) },
	`Its session table has this request`: func(w *witness, _ []string) bool {
		return slices.ContainsFunc(w.was.KV.Sessions, func(s kv.Session) bool {
			isRegistration := w.request().Op.Kind == kv.Register
			return s.Client == w.peer.Client && (s.Seq >= w.request().Seq || isRegistration)
		})
	},
	`repeats the reply without a new entry`: func(w *witness, _ []string) bool {
		return w.keepsState() && w.answersWith(func(r *kv.Reply) bool { return r.Status == kv.OK })
	},
	`appends the command as entry #`: func(w *witness, m []string) bool {
		i := index(m[0])
		entry := w.now.Raft.Entry(i)
		isCompacted := entry == nil
		return i == w.was.Raft.Last()+1 && i == w.now.Raft.Last() && (isCompacted || facts.CommandOf(entry).Op == w.request().Op)
	},
	`(?:<s> doesn't get|(No follower) gets|The rest don't get) the entry yet, because ME first waits for earlier replies \(not in Figure 2\)`: func(w *witness, m []string) bool {
		leftOut := slices.DeleteFunc(slices.Clone(w.now.Raft.Peers), func(p raft.PeerStatus) bool {
			return slices.ContainsFunc(w.sent, func(m *cluster.MessageView) bool { return m.To.Server == p.ID })
		})
		isUpToDate := func(p raft.PeerStatus) bool { return p.Match >= w.was.Raft.Last() }
		namesOne := m[0] == "" || (len(leftOut) == 1 && leftOut[0].ID == w.endpoint(m[0]).Server)
		return len(leftOut) > 0 && namesOne && (m[1] == "" || len(w.sent) == 0) && !slices.ContainsFunc(leftOut, isUpToDate)
	},
	`isn't the leader( and knows of none)?`: func(w *witness, m []string) bool {
		return w.was.Raft.Role != raft.Leader && (m[0] == "" || w.was.Raft.Leader == raft.None)
	},
	`is handing over its leadership`:   func(w *witness, _ []string) bool { return w.was.Raft.Transferee != raft.None },
	`has too many uncommitted entries`: func(w *witness, _ []string) bool { return w.was.Raft.Uncommitted >= w.was.Raft.UncommittedLimit },
	`holds a lease`:                    func(w *witness, _ []string) bool { return w.was.Raft.Lease },
	`answers PEER from its own store(?: without asking another server)?`: func(w *witness, _ []string) bool {
		value, _ := facts.ValueAt(w.was, w.request().Op.Key)
		return w.keepsState() && w.answersWith(func(r *kv.Reply) bool { return string(r.Value) == string(value) })
	},
	`must first confirm that it's still the leader`: func(w *witness, _ []string) bool { return w.now.Raft.Reads > w.was.Raft.Reads },
	`holds the read`: func(w *witness, _ []string) bool {
		return w.request().Op.Kind == kv.Get && len(w.now.KV.Reading) > 0 && !w.answersWith(func(*kv.Reply) bool { return true })
	},
	`is already waiting for this command's entry to commit`: func(w *witness, _ []string) bool {
		return slices.ContainsFunc(w.was.KV.Waiting, func(waiter kv.Waiter) bool {
			return waiter.Client == w.peer.Client && waiter.Seq == w.request().Seq && waiter.Index > w.was.Raft.Commit
		})
	},
	`has already seen a later request from PEER`: func(w *witness, _ []string) bool {
		client := w.after.Client(w.peer.Client)
		return client.Seq > w.request().Seq || client.Registration.Seq > w.request().Seq
	},
}

var clientClaims = map[string]claim{
	`(?:ME gets a late reply from PEER|isn't waiting for this reply)`: func(w *witness, _ []string) bool {
		return w.awaited(w.clientReply().Seq) == nil
	},
	`ME (gets the result of|hears that PEER has lost track of|hears that PEER has refused) <op>(?: from PEER)?`: func(w *witness, m []string) bool {
		reply := w.clientReply()
		fitsStatus := (reply.Status == kv.OK) == strings.Contains(m[0], "result") && (reply.Status == kv.Lost) == strings.Contains(m[0], "lost")
		return fitsStatus && namesOperation(m[1], &w.awaited(reply.Seq).Op)
	},
	`has already decided to retry`: func(w *witness, _ []string) bool { return w.awaited(w.clientReply().Seq).Resting },
	`has already moved on to <s>`: func(w *witness, m []string) bool {
		return w.awaited(w.clientReply().Seq).Server == w.endpoint(m[0]).Server && m[0] != "PEER"
	},
	`pauses before it retries`: func(w *witness, _ []string) bool {
		return awaitedBy(w.after.Client(w.me.Client), w.clientReply().Seq).Resting
	},
	`now has a session`: func(w *witness, _ []string) bool { return w.after.Client(w.me.Client).Session != 0 },
	`The reply names (?:<s> as the|no) leader`: func(w *witness, m []string) bool {
		return (m[0] == "" && w.clientReply().Leader == raft.None) || (m[0] != "" && w.clientReply().Leader == w.endpoint(m[0]).Server)
	},
	`The operation may or may not take effect`:    func(w *witness, _ []string) bool { return w.clientReply().Status == kv.Lost },
	`The reply says that the server is busy`:      func(w *witness, _ []string) bool { return w.clientReply().Status == kv.Busy },
	`The reply says that the session has expired`: func(w *witness, _ []string) bool { return w.clientReply().Status == kv.Expired },
	`ME's (request times out|pause before a retry ends)`: func(w *witness, m []string) bool {
		was := w.before.Client(w.me.Client)
		isResting := func(o kv.Outstanding) bool { return o.Resting }
		mayRest := was.Registration.Resting || slices.ContainsFunc(was.Outstanding, isResting)
		return w.event.Kind == netsim.Timer && (m[0] == "request times out" || mayRest)
	},
	`can't tell whether the request arrived`: func(w *witness, _ []string) bool { return w.event.Kind == netsim.Timer },
	`retries <op> at <list>(?: with (a new|the same) sequence number)?`: func(w *witness, m []string) bool {
		return w.sentTo(m[1], that(func(r *kv.Request) bool {
			return r.Try > 1 && namesOperation(m[0], &r.Op) && (w.awaited(r.Seq) == nil) == (m[2] == "a new")
		}))
	},
	`is done with <op>`: func(w *witness, m []string) bool {
		return w.finishes(kv.Put, kv.Append) && namesOperation(m[0], &w.after.Client(w.me.Client).LastOp)
	},
	`reads “…?([^”]*)”`: func(w *witness, m []string) bool {
		return w.finishes(kv.Get) && strings.HasSuffix(strings.TrimSpace(string(w.after.Client(w.me.Client).Last.Value)), strings.TrimSpace(m[0]))
	},
	`learns that the swap (succeeded|failed)`: func(w *witness, m []string) bool {
		return w.finishes(kv.CompareAndSwap) && w.after.Client(w.me.Client).Last.Swapped == (m[0] == "succeeded")
	},
	`gives up on <op>`: func(w *witness, _ []string) bool {
		now := w.after.Client(w.me.Client)
		return now.GaveUp || now.Last.Expired
	},
}
