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
	quoted          bool // it has the words of the simulation, and so no marks
	// count is the submatch with the number of copies, which the column must show; 0 if there is none.
	count int
}

// placeholders turns the pattern of a claim into a regular expression. Each placeholder is a submatch,
// but LINKS has three: a verb, a count and a total.
var placeholders = strings.NewReplacer(
	"#", `(\d+)`,
	"COUNT", `(`+strings.Join(numberWords[1:], "|")+`|1[3-9]|[2-9]\d)`,
	"NOUN", `([A-Z][a-z]?|"[^"]*"|C\d+'s [\w-]+|its [\w-]+|[Aa] no-op|[Aa] configuration)`,
	"KEY", `([\pL\pN]+|"(?:[^"\\]|\\.)*")`,
	"VALUE", `([A-Z][a-z]?|"(?:[^"\\]|\\.)*")`,
	"LINKS", `(reaches|hears from|has two-way links to)(?: only)? (\d+) of (\d+) servers`,
	"LOSS", `the network loses (every message|\d+% of all messages)`,
	"DISKS", `too many disks (are full|take longer than an election timeout for a write|are too slow for an election)`,
	". ", `\. `,
)

var numberWords = strings.Fields("Zero One Two Three Four Five Six Seven Eight Nine Ten Eleven Twelve")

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
	return max(n, slices.Index(numberWords, m[i]))
}

func (m match) server(i int) raft.ID     { return raft.ID(m.number(i)) }
func (m match) client(i int) kv.ClientID { return kv.ClientID(m.number(i)) }
func (m match) term(i int) raft.Term     { return raft.Term(m.number(i)) }
func (m match) index(i int) raft.Index   { return raft.Index(m.number(i)) }

var serverPattern = regexp.MustCompile(`S(\d+)`)

// serversIn returns the servers that a text names.
func serversIn(text string) (ids []raft.ID) {
	for _, name := range serverPattern.FindAllStringSubmatch(text, -1) {
		ids = append(ids, match(name).server(1))
	}
	return ids
}

// quotedAction is the claim of a sentence that repeats the result of the last action.
var quotedAction = claim{name: "quoted action", quoted: true, holds: func(p *player, _ match) bool { return p.statement == p.action.text+"." }}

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

var claims = slices.Concat(actionClaims, electionClaims, logClaims, operationClaims, resultClaims, stateClaims, obstacleClaims, snapshotClaims, membershipClaims)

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
	{name: "cut-off leader", pattern: `S# now LINKS(. The others will miss its heartbeats)?`, obstacle: true,
		holds: func(p *player, m match) bool {
			id := m.server(1)
			othersMissIt := m[5] == "" || p.links(id, "reaches") == m.number(3)
			return leading(p.server(id)) && running(p.server(id)) && p.isMinority(id, m, 2) && othersMissIt
		}},
	{name: "cut-off leader with names", obstacle: true,
		pattern: `S# now (reaches|hears from|has two-way links to) (no other server|only S\d[S\d, and]*)(. The others will miss its heartbeats)?`,
		holds: func(p *player, m match) bool {
			id, named := m.server(1), append(serversIn(m[3]), m.server(1))
			isRight := func(s *cluster.ServerView) bool { return p.connected(id, s) == slices.Contains(named, s.ID) }
			othersMissIt := m[4] == "" || p.links(id, "reaches") == len(named)
			counts := match{m[2], strconv.Itoa(len(named)), strconv.Itoa(len(p.view.Servers))}
			return leading(p.server(id)) && p.count(isRight) == p.size() && p.isMinority(id, counts, 0) && othersMissIt
		}},
	{name: "pause", pattern: `S# is paused`,
		holds: func(p *player, m match) bool { return p.server(m.server(1)).Paused }},
	{name: "partition", pattern: `A partition (?:divides the network|cuts .*)`, quoted: true,
		holds: func(p *player, _ match) bool {
			_, ok := did[script.Partition](p)
			return ok && len(p.view.Network.Cuts) > 0
		}},
	{name: "heal", pattern: `The network heals`,
		holds: func(p *player, _ match) bool {
			_, ok := did[script.Heal](p)
			return ok && len(p.view.Network.Cuts) == 0
		}},
	{name: "fire", pattern: `COUNT clients? appends? ([A-Z].*) to (\w+)`,
		holds: func(p *player, m match) bool {
			a, ok := did[script.Fire](p)
			letters := strings.Fields(strings.NewReplacer(",", "", " and", "").Replace(m[2]))
			for i, letter := range letters {
				ok = ok && letter == a.Token(i) && !p.action.busy[i]
			}
			return ok && a.N == m.number(1) && a.N == len(letters) && a.Key == m[3]
		}},
	{name: "fire of many", pattern: `COUNT clients each append a letter to (\w+)`,
		holds: func(p *player, m match) bool {
			a, ok := did[script.Fire](p)
			return ok && a.N == m.number(1) && a.Key == m[2] && !slices.Contains(p.action.busy, true)
		}},
	{name: "fire of numbers", pattern: `COUNT clients? appends? to (\w+)(?: at once)?`,
		holds: func(p *player, m match) bool {
			a, ok := did[script.Fire](p)
			return ok && a.N == m.number(1) && a.Key == m[2]
		}},
	{name: "fire while busy", pattern: `The clients get new Appends. A busy client finishes its present operation first`,
		holds: func(p *player, _ match) bool {
			a, ok := did[script.Fire](p)
			return ok && slices.Contains(p.action.busy[:a.N], true)
		}},
	{name: "operation begins", pattern: `C# (?:asks to append|begins) NOUN (?:to|on the key) KEY`,
		holds: func(p *player, m match) bool {
			a, ok := did[script.Do](p)
			return ok && a.Client == m.client(1) && spells(m[3], a.Op.Key) && p.isWaiting(a.Client, m[2])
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
	{name: "timeout and candidacy", pattern: `S#'s timer runs out, so it asks the others for votes in term #`,
		happened: func(p *player, m match) bool { return p.isRecent(p.electionTimeout(m.server(1))) },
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
	{name: "split vote", pattern: `COUNT candidates split the votes of term #, so none can win it. Random timeouts make ties rare`,
		happened: func(p *player, m match) bool {
			p.splitTerm = m.term(2) // the player verifies the prediction
			return m.number(1) > 1 && m.number(1) <= len(p.candidates[m.term(2)])
		},
		holds: func(p *player, m match) bool {
			return !slices.ContainsFunc(p.leaderships, func(l *leadership) bool { return l.term == m.term(2) })
		}},
	{name: "minority candidate", pattern: `S# tries to become leader, but it LINKS`, obstacle: true,
		happened: func(p *player, m match) bool { return !leading(p.server(m.server(1))) },
		holds: func(p *player, m match) bool {
			return running(p.server(m.server(1))) && p.isMinority(m.server(1), m, 2)
		}},
	{name: "win", pattern: `S# wins term #(?: with # of # votes)?`, holds: isUnchallenged,
		happened: func(p *player, m match) bool {
			id, won := m.server(1), p.lastLeadership(m.server(1)).won
			votes := p.count(func(s *cluster.ServerView) bool {
				return s.ID == id || p.hasVote(id, s.ID, m.term(2), won.ID)
			})
			countIsTrue := votes == m.number(3) && p.size() == m.number(4) && p.isMajority(votes)
			return p.hasJustWon(id, m.term(2)) && (m[3] == "" || countIsTrue)
		}},
	{name: "win beside an old leader", pattern: `Two leaders: S# wins term #, (?:and S# does not know it|but S# still leads term #)`,
		happened: func(p *player, m match) bool { return p.hasJustWon(m.server(1), m.term(2)) },
		holds: func(p *player, m match) bool {
			if m[3] == "" {
				return isUnchallenged(p, m) && p.leads(m.server(4), m.term(5))
			}
			old := p.server(m.server(3))
			heard := delivered(p, m.server(1), old.ID, func(a *raft.AppendEntries) bool { return a.Term == m.term(2) })
			return isUnchallenged(p, m) && leading(old) && old.Raft.Term < m.term(2) && heard.ID < p.lastLeadership(old.ID).won.ID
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
	{name: "step-down without a quorum", pattern: `S# has not heard from a majority in time, so it steps down`, holds: doesNotLead, obstacle: true,
		happened: func(p *player, m match) bool {
			l := p.lastLeadership(m.server(1))
			timeout := p.view.Timing.ElectionMin
			if p.hadFastClock[l.server] {
				timeout = netsim.MaxDrift.True(timeout)
			}
			return p.isRecent(l.ended) && l.lostQuorum() && !p.isMajority(p.heardFrom(l, timeout))
		}},
	{name: "step-down with a full disk", pattern: `S# steps down: its disk is full, and the servers that reply are no majority`, quoted: true, holds: doesNotLead,
		happened: func(p *player, m match) bool { return p.lastLeadership(m.server(1)).lostQuorum() }},
	{name: "step-down for a later term", pattern: `S# hears of term #, so it steps down`, holds: doesNotLead,
		happened: func(p *player, m match) bool {
			l := p.lastLeadership(m.server(1))
			message, ok := l.ended.Payload.(raft.Message)
			return ok && p.isRecent(l.ended) && l.term < m.term(2) && message.MessageTerm() == m.term(2)
		}},
	{name: "ignored vote request", pattern: `S# (?:leads term #|recently got a message from S# as leader|may have heard from a leader recently), and ignores the vote request of S#`,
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
	{name: "commit", pattern: `S# commits NOUN: # of # servers store it(?:, and # make a majority|. NOUN, from the earlier term #, commits with it)?`, count: 3,
		happened: func(p *player, m match) bool {
			leader, e := p.server(m.server(1)), p.subjectEntry(m[2])
			if e == nil || leader.Raft.Commit < e.Index || e.Term != leader.Raft.Term {
				return false
			}
			acknowledged := p.count(func(s *cluster.ServerView) bool {
				acknowledges := func(r *raft.AppendEntriesReply) bool { return r.Success && r.Term == e.Term && r.Index >= e.Index }
				return s == leader || delivered(p, s.ID, leader.ID, acknowledges).ID != 0
			})
			isSmallestMajority := m[5] == "" || p.isMajority(m.number(5)) && !p.isMajority(m.number(5)-1)
			olderCommitsToo := m[6] == "" || slices.ContainsFunc(p.entries, func(older raft.Entry) bool {
				return namesEntry(m[6], &older) && older.Term == m.term(7) && older.Term < e.Term && p.committedIn[older.Index] == p.committedIn[e.Index]
			})
			return p.isMajority(acknowledged) && isSmallestMajority && olderCommitsToo
		},
		holds: func(p *player, m match) bool {
			e := p.subjectEntry(m[2])
			stored := p.count(func(s *cluster.ServerView) bool {
				return has(s, e) && s.Durable >= e.Index || s.Raft.Snapshot.Index >= e.Index
			})
			return leading(p.server(m.server(1))) && stored == m.number(3) && p.isMajority(stored) && m.number(4) == p.size()
		}},
	{name: "commit without a reason", pattern: `S# commits NOUN at index #`,
		holds: func(p *player, m match) bool {
			s, e := p.server(m.server(1)), p.subjectEntry(m[2])
			return leading(s) && e != nil && e.Index == m.index(3) && s.Raft.Commit >= e.Index
		}},
	{name: "refused AppendEntries", pattern: `S# has refused an AppendEntries, so S# went back to index # for it`,
		happened: func(p *player, m match) bool {
			return p.isRecent(delivered(p, m.server(1), m.server(2), func(r *raft.AppendEntriesReply) bool { return !r.Success && m.index(3) <= r.Index }))
		},
		holds: func(p *player, m match) bool { return leading(p.server(m.server(2))) }},
	{name: "overwrite", pattern: `S# overwrites NOUN with the leader's entry(. .* was never committed there)?`,
		happened: func(p *player, m match) bool {
			s, old := p.server(m.server(1)), p.subjectEntry(m[2])
			if old == nil || has(s, old) || s.Raft.Last() < old.Index || m[3] != "" && !p.isSuperseded(old) {
				return false
			}
			isOld := func(e raft.Entry) bool { return e.Index == old.Index && e.Term == old.Term }
			// The disk may not have the new entry yet, or may never have had the old one.
			hadIt := slices.ContainsFunc(s.Overwritten, isOld) || slices.ContainsFunc(p.held[s.ID], isOld)
			return hadIt && p.isRecent(delivered(p, 0, s.ID, func(a *raft.AppendEntries) bool {
				return a.PrevIndex < old.Index && old.Index <= a.PrevIndex+raft.Index(len(a.Entries))
			}))
		}},
	{name: "removal", pattern: `S# removes the entries of its log from index # on`,
		happened: func(p *player, m match) bool {
			return p.isRecent(delivered(p, 0, m.server(1), func(a *raft.AppendEntries) bool { return a.PrevIndex < m.index(2) && len(a.Entries) > 0 }))
		}},
	{name: "conflict", pattern: `S# has NOUN at index #, but the cluster has committed another entry there`, obstacle: true,
		holds: func(p *player, m match) bool {
			e := p.server(m.server(1)).Raft.Entry(m.index(3))
			return namesEntry(m[2], e) && p.isSuperseded(e)
		}},
	{name: "never commits", pattern: `NOUN can never commit at index #: the majority has committed another entry there`, obstacle: true,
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
	{name: "given up", pattern: `C# gets no result for NOUN from S#, and does not retry`,
		happened: func(p *player, m match) bool {
			op, reply := p.completed(m.client(1))
			return reply == nil && names(m[2], m.client(1), p.operation(p.sentence.Subject.Operation)) && op == kv.Op{}
		}},
	{name: "read", pattern: `S# answers C#'s Get as of entry # .*`, quoted: true,
		holds: func(p *player, m match) bool { return p.server(m.server(1)).Raft.Commit >= m.index(3) }},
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
	{name: "successful retry", pattern: `C# has retried, and NOUN takes effect once(?:, at index #)?`,
		happened: func(p *player, m match) bool {
			i := slices.IndexFunc(p.view.Service.Executions, func(e *cluster.Execution) bool { return e.Index == p.sentence.Subject.Index })
			if i < 0 {
				return false
			}
			e := p.view.Service.Executions[i]
			retry := delivered(p, 0, 0, func(r *kv.Request) bool { return r.Client == e.Client && r.Seq == e.Seq && r.Try > 1 })
			return e.Client == m.client(1) && names(m[2], e.Client, e.Op) && p.wroteOnce(e) && retry.ID != 0
		}},
	{name: "swap", pattern: `C# is told that its compare-and-swap has (succeeded|failed)`,
		happened: func(p *player, m match) bool {
			op, reply := p.completed(m.client(1))
			return reply != nil && op.Kind == kv.CompareAndSwap && reply.Swapped == (m[2] == "succeeded")
		}},
}

// resultClaims cover the results of single operations. The subject tells which one is meant.
var resultClaims = []claim{
	{name: "result of a Get", pattern: `C#'s Get of KEY returns VALUE`,
		happened: func(p *player, m match) bool {
			op, reply := p.completed(m.client(1))
			return reply != nil && op.Kind == kv.Get && spells(m[2], op.Key) && spells(m[3], string(reply.Value))
		}},
	{name: "result of a Put", pattern: `C#'s Put has set KEY to VALUE`,
		happened: func(p *player, m match) bool {
			op, reply := p.completed(m.client(1))
			return reply != nil && op.Kind == kv.Put && spells(m[2], op.Key) && spells(m[3], op.Value) && p.wroteOnce(p.view.Service.Find(reply.Client, reply.Seq))
		}},
	{name: "result of an Append", pattern: `C# has appended VALUE to KEY(?:, which is now VALUE)?`,
		happened: func(p *player, m match) bool {
			op, reply := p.completed(m.client(1))
			return reply != nil && op.Kind == kv.Append && spells(m[2], op.Value) && spells(m[3], op.Key) && p.wroteOnce(p.view.Service.Find(reply.Client, reply.Seq))
		},
		holds: func(p *player, m match) bool {
			return m[4] == "" || spells(m[4], p.valueOf(p.operation(p.sentence.Subject.Operation).Key))
		}},
	{name: "unconfirmed result", pattern: `C# is told that its (Put|Append) of KEY is done`,
		happened: func(p *player, m match) bool {
			op, reply := p.completed(m.client(1))
			return reply != nil && names("its "+m[2], m.client(1), op) && spells(m[3], op.Key)
		}},
}

var snapshotClaims = []claim{
	{name: "compaction", pattern: `S# compacts its log up to index # into a snapshot`,
		happened: func(p *player, m match) bool {
			s := p.server(m.server(1))
			return s.Raft.Applied >= m.index(2) && (s.Raft.Snapshot.Index >= m.index(2) || s.Writing > 0)
		}},
	{name: "snapshot transfer", pattern: `S# is too far behind, so S# sends it a snapshot up to index #`,
		happened: func(p *player, m match) bool {
			return p.isRecent(delivered(p, m.server(2), m.server(1), func(s *raft.InstallSnapshot) bool { return s.LastIndex == m.index(3) }))
		},
		holds: func(p *player, m match) bool { return p.server(m.server(1)).Raft.Commit < m.index(3) }},
	{name: "installed snapshot", pattern: `S# installs a snapshot up to index #`,
		happened: func(p *player, m match) bool {
			received := delivered(p, 0, m.server(1), func(s *raft.InstallSnapshot) bool { return s.LastIndex == m.index(2) })
			return received.ID != 0 && p.server(m.server(1)).Raft.Snapshot.Index >= m.index(2)
		}},
}

// change is the start of a sentence about a membership change. It has two submatches.
const change = `(Adding|Promoting|Demoting|Removing) S# `

// isPending reports whether the change in the first two submatches has not ended.
func isPending(p *player, m match) bool {
	return slices.ContainsFunc(p.view.Changes, func(c cluster.ChangeView) bool { return slices.Contains(c.Servers, m.server(2)) })
}

// makes reports whether a configuration has the effect of the change in the first two submatches.
func makes(c *raft.Config, m match) bool {
	votes, learns := slices.Contains(c.Voters, m.server(2)), slices.Contains(c.Learners, m.server(2))
	return map[string]bool{"Adding": votes || learns, "Promoting": votes, "Demoting": learns, "Removing": !votes && !learns}[m[1]]
}

var membershipClaims = []claim{
	{name: "change without a leader", pattern: change + `waits for a leader`, quoted: true,
		holds: func(p *player, m match) bool { return p.hasNoLeader() && isPending(p, m) }},
	{name: "change that waits", pattern: change + `has to wait(?:: .*)?`, quoted: true, holds: isPending},
	{name: "cut-off learner", pattern: `S# is not promoted yet: it is cut off from the leader, S#`,
		holds: func(p *player, m match) bool {
			s := p.server(m.server(1))
			return isPending(p, match{2: m[1]}) && leading(p.server(m.server(2))) && running(s) && !p.connected(m.server(2), s)
		}},
	{name: "change in the log", pattern: change + `is in the log of S# as entry #`, quoted: true,
		holds: func(p *player, m match) bool {
			e := p.server(m.server(3)).Raft.Entry(m.index(4))
			return e != nil && e.Kind == raft.EntryConfig
		}},
	{name: "uncertain change", pattern: change + `is uncertain(?: because S# is no longer the leader; the operator will retry)?`, quoted: true,
		happened: func(p *player, m match) bool { return m[3] == "" || !leading(p.server(m.server(3))) }, holds: isPending},
	{name: "completed change", pattern: change + `is done(?:: (.*?) votes?(?:, and .* learners?)?)?`, quoted: true,
		holds: func(p *player, m match) bool {
			return makes(&p.view.Config, m) && (m[3] == "" || slices.Equal(serversIn(m[3]), p.view.Config.Voters))
		}},
	{name: "removed leader", pattern: `S# steps down because it is no longer a voter`, quoted: true,
		holds: func(p *player, m match) bool {
			s := p.server(m.server(1))
			return !leading(s) && !s.Raft.Config.IsVoter(s.ID)
		}},
}

func leadsItsTerm(p *player, m match) bool { return p.leads(m.server(1), m.term(2)) }

func isIdle(p *player) bool {
	return !slices.ContainsFunc(p.view.Clients, func(c cluster.ClientView) bool { return c.Busy })
}

var stateClaims = []claim{
	{name: "start", pattern: `COUNT servers keep copies of one key-value store. They need a leader`,
		holds: func(p *player, m match) bool { return m.number(1) == len(p.view.Servers) && p.hasNoLeader() }},
	{name: "start alone", pattern: `One server keeps a key-value store. It must first elect itself`,
		holds: func(p *player, _ match) bool { return len(p.view.Servers) == 1 && p.hasNoLeader() }},
	{name: "no leader", pattern: `No server leads. A server that hears no heartbeat until its timer runs out starts an election`,
		holds: func(p *player, _ match) bool { return p.hasNoLeader() && p.count(p.hasQuorum) > 0 }},
	{name: "leader", pattern: `S# leads term #`, holds: leadsItsTerm},
	{name: "heartbeats", pattern: `S# leads term #. Its heartbeats restart the timers of the others`,
		holds: func(p *player, m match) bool {
			p.timersRestart = true // the player verifies that no timer runs out
			dissents := func(s *cluster.ServerView) bool { return s.Raft.Role == raft.Candidate || s.Raft.Term > m.term(2) }
			return leadsItsTerm(p, m) && p.links(m.server(1), "reaches") == p.size() && p.view.Network.Loss == 0 && p.count(dissents) == 0
		}},
	{name: "leader of a majority", pattern: `S# leads term #. It LINKS, which is a majority`,
		holds: func(p *player, m match) bool {
			return leadsItsTerm(p, m) && p.linksAre(m.server(1), m, 3) && p.isMajority(m.number(4))
		}},
	{name: "cut-off server in a later term", pattern: `S# leads term #, but S# is cut off from it, and is already in a later term`,
		holds: func(p *player, m match) bool {
			s := p.server(m.server(3))
			return leadsItsTerm(p, m) && running(s) && !p.connected(m.server(1), s) && s.Raft.Term > m.term(2)
		}},
	{name: "two leaders", pattern: `S# leads term #, and S# still leads term #`,
		holds: func(p *player, m match) bool { return leadsItsTerm(p, m) && p.leads(m.server(3), m.term(4)) }},
	{name: "done", pattern: `The clients are done: KEY is VALUE(?:, in the order of the log)?`,
		holds: func(p *player, m match) bool {
			return isIdle(p) && spells(m[2], p.valueOf(p.view.Leader().KV.Keys[0].Key)) && spells(m[1], p.view.Leader().KV.Keys[0].Key)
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

// isStuck checks a leader that cannot commit an entry, and the number of its copies. The player verifies
// the prediction.
func isStuck(p *player, id raft.ID, noun string, copies int) bool {
	e := p.uncommitted(id, noun)
	if e == nil {
		return false
	}
	p.stuck[id] = *e
	return leading(p.server(id)) && copies == p.count(func(s *cluster.ServerView) bool { return has(s, e) })
}

var obstacleClaims = []claim{
	{name: "cannot commit", pattern: `S# cannot commit NOUN: it LINKS(?:, which is no majority)?`, obstacle: true, count: 4,
		holds: func(p *player, m match) bool {
			return isStuck(p, m.server(1), m[2], m.number(4)) && p.isMinority(m.server(1), m, 3)
		}},
	{name: "cannot commit despite copies", obstacle: true, count: 3,
		pattern: `S# cannot commit NOUN, which is in # of # logs: it (reaches|hears from|has two-way links to) only #(?: of \d+ servers)?`,
		holds: func(p *player, m match) bool {
			return isStuck(p, m.server(1), m[2], m.number(3)) && p.isMinority(m.server(1), match{m[5], m[6], m[4]}, 0)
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
	{name: "leader without disks", pattern: `S# still leads term #, but too many disks are full`, obstacle: true,
		holds: func(p *player, m match) bool {
			return leadsItsTerm(p, m) && p.lacksWorkingDisks(m.server(1), "are full")
		}},
	{name: "slow disks", pattern: `S#'s commit of NOUN waits for slow disks: a majority must write it first`, obstacle: true,
		holds: func(p *player, m match) bool {
			e := p.subjectEntry(m[2])
			written := p.count(func(s *cluster.ServerView) bool { return e != nil && has(s, e) && s.Durable >= e.Index })
			slow := p.lacksWorkingDisks(m.server(1), "are slow") || p.lacksIdleDisks(m.server(1))
			return e != nil && p.server(m.server(1)).Raft.Commit < e.Index && !p.isMajority(written) && slow
		}},
	{name: "late heartbeats", pattern: `S# still leads term #, but its heartbeats come too late for S#`, obstacle: true,
		holds: func(p *player, m match) bool { return leadsItsTerm(p, m) && p.missesHeartbeats(p.server(m.server(3))) }},
	{name: "slow clock", pattern: `S# still leads term #, but its clock is slow: its heartbeats are # ms apart`, obstacle: true,
		holds: func(p *player, m match) bool {
			interval := p.server(m.server(1)).Clock.True(p.view.Timing.Heartbeat)
			waitsLess := func(s *cluster.ServerView) bool { return interval > s.Clock.True(p.view.Timing.ElectionMin) }
			return leadsItsTerm(p, m) && interval.Milliseconds() == int64(m.number(3)) && p.count(waitsLess) > 0
		}},
	{name: "slow heartbeats", pattern: `S# still leads term #, but its heartbeats take at least # ms to arrive`, obstacle: true,
		holds: func(p *player, m match) bool {
			return leadsItsTerm(p, m) && p.view.Network.Latency.Min.Milliseconds() == int64(m.number(3)) && p.count(p.missesHeartbeats) > 0
		}},
	{name: "later term", pattern: `S# still leads term #, but S# is already in term #`, obstacle: true,
		holds: func(p *player, m match) bool {
			return leadsItsTerm(p, m) && p.server(m.server(3)).Raft.Term == m.term(4) && m.term(4) > m.term(2)
		}},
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
	{name: "cut-off client", pattern: `C# still waits for the result of NOUN: it is cut off from the leader, S#`, obstacle: true,
		holds: func(p *player, m match) bool {
			cut := p.view.IsCut(script.Endpoint{Client: m.client(1)}, script.Endpoint{Server: m.server(3)})
			return cut && p.isWaiting(m.client(1), m[2]) && leading(p.server(m.server(3)))
		}},
	{name: "all down", pattern: `All servers are down`, obstacle: true,
		holds: func(p *player, _ match) bool { return p.count(up) == 0 }},
	{name: "no quorum", pattern: `No server leads, and none (reaches|has two-way links to) a majority(?:. Servers that are (up|paused): # of #)?`, obstacle: true,
		holds: func(p *player, m match) bool {
			reaches := func(s *cluster.ServerView) bool { return running(s) && p.isMajority(p.links(s.ID, m[1])) }
			counts := map[string]int{"up": p.count(up), "paused": p.count(up) - p.count(running)}
			return p.hasNoLeader() && p.count(reaches) == 0 && (m[2] == "" || counts[m[2]] == m.number(3) && m.number(4) == p.size())
		}},
	{name: "rising terms", pattern: `With # of # servers up, no candidate gets a majority. Each timeout raises the term`, obstacle: true,
		holds: func(p *player, m match) bool {
			p.termsRise = true // the player verifies both predictions
			return p.hasNoLeader() && p.count(up) == m.number(1) && m.number(2) == p.size() && !p.isMajority(m.number(1))
		}},
	{name: "loss", pattern: `No server leads, and LOSS`, obstacle: true,
		holds: func(p *player, m match) bool { return p.hasNoLeader() && p.lossIs(m[1]) }},
	{name: "latency", pattern: `No server leads(?:. A vote needs a round trip of|: a vote takes) about # ms, (?:but an election times out within|and an election at most) # ms`, obstacle: true,
		holds: func(p *player, m match) bool {
			roundTrip, timeout := time.Duration(m.number(1))*time.Millisecond, time.Duration(m.number(2))*time.Millisecond
			latency := p.view.Network.Latency
			typical := 2*latency.Min <= roundTrip && roundTrip <= 2*latency.Max
			var longest time.Duration
			for i := range p.view.Servers {
				if s := &p.view.Servers[i]; p.hasQuorum(s) {
					longest = max(longest, p.longestTimeout(s))
				}
			}
			return p.hasNoLeader() && typical && timeout == longest.Truncate(time.Millisecond) && roundTrip > timeout
		}},
	{name: "earlier writes", pattern: `No server leads, and too many disks are still busy with earlier writes`, obstacle: true,
		holds: func(p *player, _ match) bool {
			return p.hasNoLeader() && p.count(func(s *cluster.ServerView) bool { return running(s) && !p.lacksIdleDisks(s.ID) }) == 0
		}},
	{name: "no disks", pattern: `No server leads, and DISKS`, obstacle: true,
		holds: func(p *player, m match) bool {
			return p.hasNoLeader() && p.count(func(s *cluster.ServerView) bool { return running(s) && !p.lacksWorkingDisks(s.ID, m[1]) }) == 0
		}},
	{name: "logs behind", pattern: `No server leads. Each one that reaches a majority is too far behind to win`, obstacle: true,
		holds: func(p *player, _ match) bool {
			canWin := func(s *cluster.ServerView) bool {
				return running(s) && p.isMajority(p.count(func(voter *cluster.ServerView) bool { return p.connected(s.ID, voter) && !isBehind(s, voter) }))
			}
			return p.hasNoLeader() && p.count(p.hasQuorum) > 0 && p.count(canWin) == 0
		}},
}
