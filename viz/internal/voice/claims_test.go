package voice_test

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// claim is a whole sentence with the tests of its statement and its reason.
type claim struct {
	name    string
	pattern string // see placeholders
	// happened checks the events when the sentence appears, and holds checks the state as long as it stays.
	happened, holds func(*player, match) bool
	obstacle        bool // it explains why an operation does not commit
}

// placeholders turns the pattern of a claim into a regular expression. Each placeholder is a submatch,
// but LINKS has three: a verb, a count and a total.
var placeholders = strings.NewReplacer(
	"#", `(\d+)`,
	"NOUN", `([A-Z][a-z]*|"[^"]*"|C\d+'s [\w-]+|its [\w-]+|[Aa] no-op)`,
	"LINKS", `(reaches|hears from|has two-way links to)(?: only)? (\d+) of (\d+) servers`,
	"LOSS", `the network loses (every message|\d+% of all messages)`,
	"DISKS", `too many disks (are full|take longer than an election timeout for a write)`,
	". ", `\. `,
)

var expressions = func() (list []*regexp.Regexp) {
	for _, c := range claims {
		list = append(list, regexp.MustCompile("^"+placeholders.Replace(c.pattern)+`\.$`))
	}
	return list
}()

// match has the submatches of a sentence, from 1 on.
type match []string

func (m match) number(i int) int {
	n, _ := strconv.Atoi(m[i])
	return n
}

func (m match) server(i int) raft.ID     { return raft.ID(m.number(i)) }
func (m match) client(i int) kv.ClientID { return kv.ClientID(m.number(i)) }
func (m match) term(i int) raft.Term     { return raft.Term(m.number(i)) }
func (m match) index(i int) raft.Index   { return raft.Index(m.number(i)) }

// quotedAction is the claim of a sentence that repeats the result of the last action.
var quotedAction = claim{name: "quoted action", holds: func(p *player, _ match) bool { return p.text == p.action.text+"." }}

// claimOf returns the claim of a sentence, or nil.
func claimOf(p *player, text string) (*claim, match) {
	for i, e := range expressions {
		if m := e.FindStringSubmatch(text); m != nil {
			return &claims[i], m
		}
	}
	if text == p.action.text+"." {
		return &quotedAction, nil
	}
	return nil, nil
}

// did returns the last action if it has a type.
func did[A script.Action](p *player) (A, bool) {
	a, ok := p.action.Action.(A)
	return a, ok
}

var claims = slices.Concat(actionClaims, electionClaims, logClaims, operationClaims, stateClaims, obstacleClaims)

var actionClaims = []claim{
	{name: "crash", pattern: `S# crashes. It keeps only its disk: its term, its vote and its log`,
		holds: func(p *player, m match) bool {
			_, ok := did[script.Crash](p)
			return ok && p.action.before[m.server(1)].Up && !p.server(m.server(1)).Up
		}},
	{name: "restart", pattern: `S# restarts as a follower, with the term, the vote and the log from its disk`,
		holds: func(p *player, m match) bool {
			was := p.action.before[m.server(1)]
			return !was.Up && was.Term > 0 && p.server(m.server(1)).Up
		}},
	{name: "empty restart", pattern: `S# restarts as a follower. Its disk is empty, so it has no term, no vote and no log`,
		holds: func(p *player, m match) bool {
			was := p.action.before[m.server(1)]
			return !was.Up && was.Term == 0 && was.Stored == 0 && p.server(m.server(1)).Up
		}},
	{name: "pause", pattern: `S# is paused`,
		holds: func(p *player, m match) bool { return p.server(m.server(1)).Paused }},
	{name: "partition", pattern: `A partition (?:divides the network|cuts .*)`,
		holds: func(p *player, _ match) bool {
			_, ok := did[script.Partition](p)
			return ok && len(p.view.Network.Cuts) > 0
		}},
	{name: "heal", pattern: `The network heals: no link is cut any more`,
		holds: func(p *player, _ match) bool {
			_, ok := did[script.Heal](p)
			return ok && len(p.view.Network.Cuts) == 0
		}},
	{name: "fire", pattern: `# clients? appends? ([A-Z].*) to (\w+)(?: at the same time)?`,
		holds: func(p *player, m match) bool {
			a, ok := did[script.Fire](p)
			letters := strings.Fields(strings.NewReplacer(",", "", " and", "").Replace(m[2]))
			for i, letter := range letters {
				ok = ok && letter == a.Token(i) && !p.action.busy[i]
			}
			return ok && a.N == m.number(1) && a.N == len(letters) && a.Key == m[3]
		}},
	{name: "fire while busy", pattern: `The clients get new Appends. A busy client finishes its present operation first`,
		holds: func(p *player, _ match) bool {
			a, ok := did[script.Fire](p)
			return ok && slices.Contains(p.action.busy[:a.N], true)
		}},
	{name: "operation begins", pattern: `C# (?:asks to append|begins) NOUN (?:to|on the key) (\w+)`,
		holds: func(p *player, m match) bool {
			a, ok := did[script.Do](p)
			return ok && a.Client == m.client(1) && a.Op.Key == m[3] && p.isWaiting(a.Client, m[2])
		}},
	{name: "operation waits", pattern: `C# is busy, so its new operation waits`,
		holds: func(p *player, m match) bool {
			a, ok := did[script.Do](p)
			return ok && a.Client == m.client(1) && p.view.Client(a.Client).Busy && p.view.Client(a.Client).Queued > 0
		}},
}

// isUnchallenged checks a winner and its term in the first two submatches.
func isUnchallenged(p *player, m match) bool {
	later := func(s *cluster.ServerView) bool { return s.Up && s.Raft.Term > m.term(2) }
	return p.leads(m.server(1), m.term(2)) && p.count(later) == 0
}

func doesNotLead(p *player, m match) bool { return !leading(p.server(m.server(1))) }

var electionClaims = []claim{
	{name: "pre-vote", pattern: `S#'s timer runs out. To lead term #, it must win a pre-vote, and then the election`,
		happened: func(p *player, m match) bool { return p.isRecent(p.electionTimeout(m.server(1))) },
		holds: func(p *player, m match) bool {
			s := p.server(m.server(1))
			return running(s) && !leading(s) && s.Raft.Term <= m.term(2) && !slices.Contains(p.view.Without, "pre-vote")
		}},
	{name: "candidacy", pattern: `S# asks the other servers for their votes in term #`,
		holds: func(p *player, m match) bool {
			s := p.server(m.server(1))
			return running(s) && s.Raft.Role == raft.Candidate && s.Raft.Term == m.term(2)
		}},
	{name: "failed election", pattern: `S# got no majority of the votes in term #, so it tries again after its random timeout`,
		happened: func(p *player, m match) bool {
			id, timeout := m.server(1), p.electionTimeout(m.server(1))
			_, forcing := did[script.Timeout](p)
			forced := forcing && p.action.at == timeout.At && strings.Contains(p.action.text, "S"+m[1])
			return p.isRecent(timeout) && !forced && p.lastLeadership(id).term != m.term(2)
		},
		holds: func(p *player, m match) bool { return p.server(m.server(1)).Up }},
	{name: "minority candidate", pattern: `S# tries to become leader, but it LINKS`, obstacle: true,
		happened: func(p *player, m match) bool { return !leading(p.server(m.server(1))) },
		holds: func(p *player, m match) bool {
			return running(p.server(m.server(1))) && p.isMinority(m.server(1), m, 2)
		}},
	{name: "win", pattern: `S# wins term #(?: with its own vote(?: and th(?:at|ose) of (.*))?)?`, holds: isUnchallenged,
		happened: func(p *player, m match) bool {
			voters := regexp.MustCompile(`\d+`).FindAllString(m[3], -1)
			for i := range voters {
				if !p.hasVote(m.server(1), match(voters).server(i), m.term(2)) {
					return false
				}
			}
			return p.hasJustWon(m.server(1), m.term(2)) && (m[3] == "" || p.isMajority(len(voters)+1))
		}},
	{name: "win beside an old leader", pattern: `Two leaders: S# wins term #, but S# (has not heard of it and )?still leads term #`,
		happened: func(p *player, m match) bool { return p.hasJustWon(m.server(1), m.term(2)) },
		holds: func(p *player, m match) bool {
			heard := delivered(p, m.server(1), m.server(3), func(a *raft.AppendEntries) bool { return a.Term == m.term(2) })
			return isUnchallenged(p, m) && p.leads(m.server(3), m.term(5)) && (m[4] == "" || heard.ID < p.lastLeadership(m.server(3)).won.ID)
		}},
	{name: "win just before a step-down", pattern: `Two leaders for a moment: S# wins term #, just before S# gives up term #`, holds: isUnchallenged,
		happened: func(p *player, m match) bool {
			winner, old := p.lastLeadership(m.server(1)), p.lastLeadership(m.server(3))
			return p.hasJustWon(m.server(1), m.term(2)) && old.term == m.term(4) && old.ended.ID > winner.won.ID
		}},
	{name: "win after a step-down", pattern: `S# wins term #. The leaders did not overlap: S# heard from no majority, and stepped down first`, holds: isUnchallenged,
		happened: func(p *player, m match) bool {
			i := slices.Index(p.leaderships, p.lastLeadership(m.server(1)))
			if i < 1 || !p.hasJustWon(m.server(1), m.term(2)) {
				return false
			}
			previous := p.leaderships[i-1]
			return previous.server == m.server(3) && previous.lostQuorum() && previous.ended.ID < p.leaderships[i].won.ID
		}},
	{name: "step-down without a quorum", pattern: `S# has not heard from a majority(?: in the last # ms)? and steps down`, holds: doesNotLead, obstacle: true,
		happened: func(p *player, m match) bool {
			l := p.lastLeadership(m.server(1))
			return p.isRecent(l.ended) && l.lostQuorum() && !p.isMajority(p.heardFrom(l, time.Duration(m.number(2))*time.Millisecond))
		}},
	{name: "step-down for a later term", pattern: `S# steps down as leader of term #: it has seen term #`, holds: doesNotLead,
		happened: func(p *player, m match) bool {
			l := p.lastLeadership(m.server(1))
			message, ok := l.ended.Payload.(raft.Message)
			return ok && p.isRecent(l.ended) && l.term == m.term(2) && message.MessageTerm() == m.term(3)
		}},
	{name: "ignored vote request", pattern: `S# (?:leads term # and|recently got a message from S# as leader, and|may have heard from a leader recently and) ignores the vote request of S#`,
		happened: func(p *player, m match) bool {
			id, from := m.server(1), m.server(4)
			vote := delivered(p, from, id, func(*raft.RequestVote) bool { return true })
			preVote := delivered(p, from, id, func(*raft.PreVote) bool { return true })
			heard := m[3] == "" || delivered(p, m.server(3), id, func(*raft.AppendEntries) bool { return true }).ID != 0
			return (p.isRecent(vote) || p.isRecent(preVote)) && heard && !slices.Contains(p.view.Without, "leader-stickiness")
		},
		holds: func(p *player, m match) bool { return m[2] == "" || p.leads(m.server(1), m.term(2)) }},
}

var logClaims = []claim{
	{name: "commit", pattern: `S# commits NOUN at index #(: a majority(?: \(at least # of #\))? has stored it, and it is from (?:S\d+'s|this) term)?`,
		happened: func(p *player, m match) bool {
			leader, index := p.server(m.server(1)), m.index(3)
			if e := leader.Raft.Entry(index); !namesEntry(m[2], e) || leader.Raft.Commit < index || m[4] != "" && e.Term != leader.Raft.Term {
				return false
			}
			stored := p.count(func(s *cluster.ServerView) bool {
				acknowledges := func(r *raft.AppendEntriesReply) bool {
					return r.Success && r.Term == leader.Raft.Term && r.Index >= index
				}
				return s == leader || delivered(p, s.ID, leader.ID, acknowledges).ID != 0
			})
			smallestMajority := m[5] == "" || m.number(6) == p.size() && p.isMajority(m.number(5)) && !p.isMajority(m.number(5)-1)
			return p.isMajority(stored) && smallestMajority
		},
		holds: func(p *player, m match) bool { return leading(p.server(m.server(1))) }},
	{name: "refused append", pattern: `S# refuses an append of S#(?:: (?:it has no entry #|its entry # is of term #, which conflicts with the leader's); S\d+ goes back to \d+)?`,
		happened: func(p *player, m match) bool {
			return p.isRecent(delivered(p, m.server(1), m.server(2), func(r *raft.AppendEntriesReply) bool {
				lacks := r.Index == m.index(3) && r.ConflictTerm == 0
				conflicts := r.Index == m.index(4) && r.ConflictTerm == m.term(5)
				return !r.Success && (lacks || conflicts || m[3]+m[4] == "")
			}))
		}},
	{name: "overwrite", pattern: `S# overwrites NOUN at index # with the leader's entry(. .* was never committed there)?`,
		happened: func(p *player, m match) bool {
			index := m.index(3)
			carries := func(a *raft.AppendEntries) bool {
				return a.PrevIndex < index && index <= a.PrevIndex+raft.Index(len(a.Entries))
			}
			// The disk may not have the new entry yet, so the old one may be in neither list.
			old := p.server(m.server(1)).Overwritten
			i := slices.IndexFunc(old, func(e raft.Entry) bool { return e.Index == index })
			if i >= 0 && p.server(m.server(1)).Writing == 0 && (!namesEntry(m[2], &old[i]) || m[4] != "" && !p.isSuperseded(&old[i])) {
				return false
			}
			return p.isRecent(delivered(p, 0, m.server(1), carries))
		}},
	{name: "removal", pattern: `S# removes entr(?:y|ies) #(?:-\d+)? from its log and stores the leader's .* instead`,
		happened: func(p *player, m match) bool {
			return p.isRecent(delivered(p, 0, m.server(1), func(a *raft.AppendEntries) bool { return a.PrevIndex < m.index(2) && len(a.Entries) > 0 }))
		}},
	{name: "conflict", pattern: `S# has NOUN at index #, but the cluster has committed another entry there`, obstacle: true,
		holds: func(p *player, m match) bool {
			e := p.server(m.server(1)).Raft.Entry(m.index(3))
			return namesEntry(m[2], e) && p.isSuperseded(e)
		}},
	{name: "never commits", pattern: `NOUN can never commit at index #: the majority has committed another entry there(?:. Press Heal)?`, obstacle: true,
		holds: func(p *player, m match) bool {
			has := func(s *cluster.ServerView) bool {
				e := s.Raft.Entry(m.index(2))
				return namesEntry(m[1], e) && p.isSuperseded(e)
			}
			return p.count(has) > 0 && len(p.view.Network.Cuts) > 0
		}},
	{name: "append", pattern: `S# appends NOUN to its log at index #. To commit it, a majority must store it`,
		holds: func(p *player, m match) bool {
			s := p.server(m.server(1))
			e := s.Raft.Entry(m.index(3))
			return namesEntry(m[2], e) && p.leads(s.ID, e.Term)
		}},
}

var operationClaims = []claim{
	{name: "redirect", pattern: `S# is not the leader, so it redirects C# with NOUN to S#`, holds: doesNotLead,
		happened: func(p *player, m match) bool {
			return p.isRecent(delivered(p, m.server(1), 0, func(r *kv.Reply) bool {
				return r.Client == m.client(2) && r.Status == kv.NotLeader && r.Leader == m.server(4)
			}))
		}},
	{name: "timeout", pattern: `C# gets no reply from S# in time, so it sends NOUN again, to S#`,
		happened: func(p *player, m match) bool {
			timer := p.find(func(r *netsim.Record) bool {
				return r.Kind == netsim.Timer && cluster.Describe(r) == "C"+m[1]+"'s request times out"
			})
			// The request that has timed out was sent in the event that set the timer.
			replied := p.find(func(r *netsim.Record) bool {
				reply, ok := r.Payload.(*kv.Reply)
				inTime := r.ID > timer.Cause && r.ID < timer.ID
				return ok && inTime && r.Kind == netsim.Delivery && r.Node == timer.Node && r.Peer == netsim.NodeID(m.server(2)) && reply.Seq == p.view.Client(m.client(1)).Seq
			})
			return p.isRecent(timer) && replied.ID == 0
		}},
	{name: "lost reply", pattern: `S#'s reply for NOUN is lost, so C# does not know the outcome`,
		happened: func(p *player, m match) bool {
			return p.isRecent(p.find(func(r *netsim.Record) bool {
				reply, ok := r.Payload.(*kv.Reply)
				return ok && r.Kind == netsim.Lost && r.Peer == netsim.NodeID(m.server(1)) && reply.Client == m.client(3) && reply.Status == kv.OK
			}))
		},
		holds: func(p *player, m match) bool { return p.isWaiting(m.client(3), m[2]) }},
	{name: "skipped copy", pattern: `The session table skips the second copy of NOUN, at index #(: .* takes effect once)?`,
		happened: func(p *player, m match) bool {
			i := slices.IndexFunc(p.view.Service.Executions, func(e *cluster.Execution) bool { return e.Index == m.index(2) })
			if i < 0 {
				return false
			}
			e := p.view.Service.Executions[i]
			return e.Skipped && names(m[1], e.Client, e.Op) && (m[3] == "" || p.wroteOnce(e))
		}},
	{name: "answered retry", pattern: `S# answers (the retry|a late copy) of NOUN from its session table, without a new entry(: .* takes effect once)?`,
		happened: func(p *player, m match) bool {
			request := delivered(p, 0, m.server(1), func(r *kv.Request) bool {
				return r.Try > 1 == (m[2] == "the retry") && names(m[3], r.Client, r.Op)
			})
			return p.isRecent(request) && (m[4] == "" || p.wroteOnce(p.lastExecution(m[3])))
		}},
	{name: "successful retry", pattern: `After C#'s retry, NOUN is at index #. The copy (?:at index #|from term #) never committed, so .* takes effect once`,
		happened: func(p *player, m match) bool {
			hasLostCopy := func(s *cluster.ServerView) bool {
				return slices.ContainsFunc(slices.Concat(s.Overwritten, s.Raft.Log), func(e raft.Entry) bool {
					return (e.Index == m.index(4) || e.Term == m.term(5)) && namesEntry(m[2], &e) && p.isSuperseded(&e)
				})
			}
			i := slices.IndexFunc(p.view.Service.Executions, func(e *cluster.Execution) bool { return e.Index == m.index(3) })
			return i >= 0 && p.wroteOnce(p.view.Service.Executions[i]) && p.count(hasLostCopy) > 0
		}},
	{name: "brief successful retry", pattern: `C# has retried, and NOUN takes effect once, at index #`,
		happened: func(p *player, m match) bool { return p.wroteOnce(p.lastExecution(m[2])) }},
	{name: "swap", pattern: `C# is told that its compare-and-swap has (succeeded|failed)`,
		happened: func(p *player, m match) bool {
			return p.isRecent(delivered(p, 0, 0, func(r *kv.Reply) bool {
				return r.Client == m.client(1) && r.Status == kv.OK && r.Swapped == (m[2] == "succeeded")
			}))
		}},
}

func leadsItsTerm(p *player, m match) bool { return p.leads(m.server(1), m.term(2)) }

func isIdle(p *player) bool {
	return !slices.ContainsFunc(p.view.Clients, func(c cluster.ClientView) bool { return c.Busy })
}

var stateClaims = []claim{
	{name: "start", pattern: `All servers start as followers. Each waits for a leader until its election timer runs out`,
		holds: func(p *player, _ match) bool {
			return p.count(func(s *cluster.ServerView) bool { return s.Raft.Term > 0 }) == 0
		}},
	{name: "no leader", pattern: `No server leads. A server that hears no heartbeat until its timer runs out starts an election`,
		holds: func(p *player, _ match) bool { return p.hasNoLeader() && p.count(p.hasQuorum) > 0 }},
	{name: "leader", pattern: `S# leads term #(?:. Fire Appends, and follow their letters into the logs and back)?`, holds: leadsItsTerm},
	{name: "heartbeats", pattern: `S# leads term #. Each of its heartbeats restarts the election timer of a follower`,
		holds: func(p *player, m match) bool {
			return leadsItsTerm(p, m) && p.links(m.server(1), "reaches") == p.size() && p.view.Network.Loss == 0
		}},
	{name: "leader of a majority", pattern: `S# leads term #. It LINKS, which is a majority`,
		holds: func(p *player, m match) bool {
			return leadsItsTerm(p, m) && p.linksAre(m.server(1), m, 3) && p.isMajority(m.number(4))
		}},
	{name: "two leaders", pattern: `S# leads term #, and S# still leads term #`,
		holds: func(p *player, m match) bool { return leadsItsTerm(p, m) && p.leads(m.server(3), m.term(4)) }},
	{name: "done", pattern: `The clients are done: (\w+) is "(.*)", in the order of the log(?:. Now try Partition)?`,
		holds: func(p *player, m match) bool {
			value, applied := "", map[kv.Command]bool{}
			for _, e := range p.view.Leader().Raft.Log {
				if c, err := kv.DecodeCommand(e.Data); err == nil && c.Op.Key == m[1] && !applied[c] {
					value, applied[c] = value+c.Op.Value, true
				}
			}
			return isIdle(p) && value == m[2]
		}},
	// A wipe breaks Raft's assumptions. No sentence is as important as the violation that can follow.
	{name: "violation", pattern: `This run violates the property .(.*?).(?:: .*)?`, obstacle: true,
		holds: func(p *player, m match) bool {
			for _, v := range p.view.Verdict.Violations {
				if string(v.Property) == m[1] {
					return true
				}
			}
			return false
		}},
}

// isStuck checks the first five submatches of a leader that cannot commit. The player verifies the
// prediction.
func isStuck(p *player, m match) bool {
	id := m.server(1)
	e := p.uncommitted(id, m[2])
	if e == nil {
		return false
	}
	p.stuck[id] = *e
	return leading(p.server(id)) && p.isMinority(id, m, 3)
}

var obstacleClaims = []claim{
	{name: "cannot commit", pattern: `S# cannot commit NOUN: it LINKS(?:, which is no majority)?`, obstacle: true, holds: isStuck},
	{name: "old leader cannot commit", pattern: `S# cannot commit NOUN: it LINKS. S# leads the majority in term #`, obstacle: true,
		holds: func(p *player, m match) bool {
			return isStuck(p, m) && p.leads(m.server(6), m.term(7)) && p.hasQuorum(p.server(m.server(6)))
		}},
	{name: "minority entry", pattern: `S# has NOUN in its log, but it LINKS`, obstacle: true,
		holds: func(p *player, m match) bool {
			return p.uncommitted(m.server(1), m[2]) != nil && p.isMinority(m.server(1), m, 3)
		}},
	{name: "minority leader", pattern: `S# still leads term #, but it LINKS`, obstacle: true,
		holds: func(p *player, m match) bool { return leadsItsTerm(p, m) && p.isMinority(m.server(1), m, 3) }},
	{name: "paused leader", pattern: `S# leads term #, but it is paused and sends no heartbeats`, obstacle: true,
		holds: func(p *player, m match) bool { return leadsItsTerm(p, m) && p.server(m.server(1)).Paused }},
	{name: "leader under loss", pattern: `S# still leads term #, but LOSS`, obstacle: true,
		holds: func(p *player, m match) bool { return leadsItsTerm(p, m) && p.lossIs(m[3]) }},
	{name: "leader without disks", pattern: `S# still leads term #, but DISKS`, obstacle: true,
		holds: func(p *player, m match) bool { return leadsItsTerm(p, m) && p.lacksWorkingDisks(m.server(1), m[3]) }},
	{name: "wiped follower", pattern: `S# still leads term #, but it needs a follower that has lost acknowledged entries`, obstacle: true,
		holds: func(p *player, m match) bool {
			intact := p.count(func(s *cluster.ServerView) bool {
				beyondItsLog := func(r *raft.AppendEntriesReply) bool {
					return r.Success && r.Term == m.term(2) && r.Index > s.Raft.Last()
				}
				return p.connected(m.server(1), s) && delivered(p, s.ID, m.server(1), beyondItsLog).ID == 0
			})
			return leadsItsTerm(p, m) && !p.isMajority(intact)
		}},
	{name: "cut-off client", pattern: `C# still waits for the result of NOUN: it is cut off from the leader, S#(?:. Press Heal)?`, obstacle: true,
		holds: func(p *player, m match) bool {
			cut := p.view.IsCut(script.Endpoint{Client: m.client(1)}, script.Endpoint{Server: m.server(3)})
			return cut && p.isWaiting(m.client(1), m[2]) && leading(p.server(m.server(3)))
		}},
	{name: "all down", pattern: `All servers are down`, obstacle: true,
		holds: func(p *player, _ match) bool { return p.count(up) == 0 }},
	{name: "no quorum", obstacle: true,
		pattern: `No server leads, and none (reaches|has two-way links to) a majority. Servers that are (up|paused): # of #(?:. (Restart a server|Resume a server|Press Heal))?`,
		holds: func(p *player, m match) bool {
			reaches := func(s *cluster.ServerView) bool { return running(s) && p.isMajority(p.links(s.ID, m[1])) }
			counts := map[string]int{"up": p.count(up), "paused": p.count(up) - p.count(running)}
			needed := map[string]bool{
				"":                 !p.invite,
				"Restart a server": !p.isMajority(p.count(up)),
				"Resume a server":  p.isMajority(p.count(up)) && !p.isMajority(p.count(running)),
				"Press Heal":       p.isMajority(p.count(running)),
			}
			return p.hasNoLeader() && p.count(reaches) == 0 && counts[m[2]] == m.number(3) && m.number(4) == p.size() && needed[m[5]]
		}},
	{name: "loss", pattern: `No server leads, and LOSS`, obstacle: true,
		holds: func(p *player, m match) bool { return p.hasNoLeader() && p.lossIs(m[1]) }},
	{name: "latency", pattern: `No server leads. A vote needs a round trip of about # ms, but an election times out within # ms`, obstacle: true,
		holds: func(p *player, m match) bool {
			roundTrip, timeout := time.Duration(m.number(1))*time.Millisecond, time.Duration(m.number(2))*time.Millisecond
			latency := p.view.Network.Latency
			typical := 2*latency.Min <= roundTrip && roundTrip <= 2*latency.Max
			return p.hasNoLeader() && typical && timeout == script.DefaultConfig().Timing.ElectionMax && roundTrip > timeout
		}},
	{name: "no disks", pattern: `No server leads, and DISKS`, obstacle: true,
		holds: func(p *player, m match) bool {
			return p.hasNoLeader() && p.count(func(s *cluster.ServerView) bool { return running(s) && !p.lacksWorkingDisks(s.ID, m[1]) }) == 0
		}},
	{name: "logs behind", pattern: `No server leads. Each server that reaches a majority has a log that is too far behind to win`, obstacle: true,
		holds: func(p *player, _ match) bool {
			canWin := func(s *cluster.ServerView) bool {
				return running(s) && p.isMajority(p.count(func(voter *cluster.ServerView) bool { return p.connected(s.ID, voter) && !isBehind(s, voter) }))
			}
			return p.hasNoLeader() && p.count(p.hasQuorum) > 0 && p.count(canWin) == 0
		}},
}
