package voice_test

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// timedOutOperations returns a request of each operation that a timeout has made its client send again. It
// omits the operations whose result is no longer news.
func (p *player) timedOutOperations() (retries []*kv.Request) {
	add := func(payload any, cause netsim.EventID) {
		request, ok := payload.(*kv.Request)
		if !ok || request.Try < 2 {
			return
		}
		isSame := func(r *kv.Request) bool { return r.Client == request.Client && r.Seq == request.Seq }
		sent := p.find(func(r *netsim.Record) bool { return r.ID == cause })
		timedOut := sent.Kind == netsim.Timer && cluster.Describe(&sent) == fmt.Sprintf("C%d's request times out", request.Client)
		if !timedOut || slices.ContainsFunc(retries, isSame) {
			return
		}
		result := delivered(p, 0, 0, func(r *kv.Reply) bool { return r.Client == request.Client && r.Seq == request.Seq && r.Status == kv.OK })
		if result.ID == 0 || p.isRecent(result) {
			retries = append(retries, request)
		}
	}
	for _, r := range p.records {
		add(r.Payload, r.Cause)
	}
	for _, m := range p.view.InFlight {
		add(m.Payload, m.Cause)
	}
	return retries
}

// nounsOf splits a list such as "A, B and C".
func nounsOf(list string) []string {
	return strings.Split(strings.ReplaceAll(list, " and ", ", "), ", ")
}

// committedByLeader returns the commands that a server has committed in its latest term as the leader, and that no
// earlier leader had committed.
func (p *player) committedByLeader(id raft.ID) (all []*cluster.Execution) {
	for _, e := range p.view.Service.Executions {
		event := p.committedBy[logPlace{id, e.Index}]
		if event == p.committedIn[e.Index] && event >= p.lastLeadership(id).won.ID {
			all = append(all, e)
		}
	}
	return all
}

// hasCommittedRetries reports whether a leader has committed each operation in a list of nouns, and whether their
// clients have retried them. If the list is empty, it must have committed count such operations.
func (p *player) hasCommittedRetries(leader raft.ID, nouns string, count int) bool {
	retried := slices.DeleteFunc(p.committedByLeader(leader), func(e *cluster.Execution) bool {
		isRetry := func(r *kv.Request) bool { return r.Client == e.Client && r.Seq == e.Seq && r.Try > 1 }
		return delivered(p, 0, 0, isRetry).ID == 0
	})
	if nouns == "" {
		return len(retried) >= count
	}
	return !slices.ContainsFunc(nounsOf(nouns), func(noun string) bool {
		return !slices.ContainsFunc(retried, func(e *cluster.Execution) bool { return names(noun, e.Client, e.Op) })
	})
}

// othersWroteOnce checks the list after "as do": each operation in it has taken effect once, and its client has sent it
// more than once or still waits for it. The list may be empty, or a count such as "12 others".
func (p *player) othersWroteOnce(list string) bool {
	isRetriedWrite := func(e *cluster.Execution) bool {
		c := p.view.Client(e.Client)
		needsRetry := (c.Seq == e.Seq && c.Busy) || delivered(p, 0, 0, func(r *kv.Request) bool {
			return r.Client == e.Client && r.Seq == e.Seq && r.Try > 1
		}).ID != 0
		return e.Wrote() && needsRetry && p.wroteOnce(e)
	}
	if count, isCount := strings.CutSuffix(list, " others"); isCount {
		retried := slices.DeleteFunc(slices.Clone(p.view.Service.Executions), func(e *cluster.Execution) bool { return !isRetriedWrite(e) })
		return len(retried) > match{count}.number(0)
	}
	isWrong := func(noun string) bool {
		return !slices.ContainsFunc(p.view.Service.Executions, func(e *cluster.Execution) bool { return names(noun, e.Client, e.Op) && isRetriedWrite(e) })
	}
	return list == "" || !slices.ContainsFunc(nounsOf(list), isWrong)
}

var operationClaims = []claim{
	{name: "redirect", pattern: `S# is not the leader, so it tells C# to send NOUN to S#`, holds: doesNotLead,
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
	{name: "retries at the leader", pattern: `(?:COUNT requests|(.+)) timed out and were retried. S# committed NOUN`,
		happened: func(p *player, m match) bool {
			retried := p.timedOutOperations()
			for _, noun := range nounsOf(m[2]) {
				isNamed := func(r *kv.Request) bool { return names(noun, r.Client, r.Op) }
				if noun != "" && !slices.ContainsFunc(retried, isNamed) {
					return false
				}
			}
			isListed := m[2] == "" || slices.Contains(nounsOf(m[2]), m[4])
			isCommitted := slices.ContainsFunc(p.committedByLeader(m.server(3)), func(e *cluster.Execution) bool {
				return names(m[4], e.Client, e.Op)
			})
			return len(retried) >= m.number(1) && isListed && isCommitted && p.view.Now.Sub(p.lastCommit) <= newsAge
		},
		holds: func(p *player, m match) bool {
			l := p.server(m.server(3))
			return runsAndLeads(l) && p.hasQuorum(l)
		}},
	{name: "committed retries", pattern: `(?:COUNT requests|(.+)) timed out and (?:was|were) retried. S# committed (?:it|them)`,
		happened: func(p *player, m match) bool { return p.hasCommittedRetries(m.server(3), m[2], m.number(1)) },
		holds:    func(p *player, m match) bool { return runsAndLeads(p.server(m.server(3))) }},
	{name: "given up", pattern: `C# gets no result for NOUN from S#, and does not retry`,
		happened: func(p *player, m match) bool {
			op := p.sentence.Subject.Operation
			_, reply := p.completed(m.client(1))
			cameTooLate := reply != nil && p.view.Client(op.Client).Last.Seq != op.Seq
			return (reply == nil || cameTooLate) && names(m[2], m.client(1), p.operation(op))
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
	{name: "skipped copy", pattern: `The session table skips the second copy of NOUN, at index #(: .* takes effect once)?OTHERS`,
		happened: func(p *player, m match) bool {
			i := slices.IndexFunc(p.view.Service.Executions, func(e *cluster.Execution) bool { return e.Index == m.index(2) })
			if i < 0 {
				return false
			}
			e := p.view.Service.Executions[i]
			return e.Skipped && names(m[1], e.Client, e.Op) && (m[3] == "" || p.wroteOnce(e)) && p.othersWroteOnce(m[4])
		}},
	{name: "answered retry", pattern: `S# answers (the retry|a late copy) of NOUN from its session table(?:, without a new entry)?(: .* takes effect once)?OTHERS`,
		happened: func(p *player, m match) bool {
			request := delivered(p, 0, m.server(1), func(r *kv.Request) bool {
				return r.Try > 1 == (m[2] == "the retry") && names(m[3], r.Client, r.Op)
			})
			return p.isRecent(request) && (m[4] == "" || p.wroteOnce(p.lastExecution(m[3]))) && p.othersWroteOnce(m[5])
		}},
	{name: "successful retry", pattern: `C# retried: NOUN takes effect once(?:, at index #)?OTHERS`,
		happened: func(p *player, m match) bool {
			i := slices.IndexFunc(p.view.Service.Executions, func(e *cluster.Execution) bool { return e.Index == p.sentence.Subject.Index })
			if i < 0 {
				return false
			}
			e := p.view.Service.Executions[i]
			retry := delivered(p, 0, 0, func(r *kv.Request) bool { return r.Client == e.Client && r.Seq == e.Seq && r.Try > 1 })
			return e.Client == m.client(1) && names(m[2], e.Client, e.Op) && p.wroteOnce(e) && retry.ID != 0 && p.othersWroteOnce(m[4])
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
	{name: "unconfirmed result", pattern: `C# is told that its (Put|Append) to KEY is done`,
		happened: func(p *player, m match) bool {
			op, reply := p.completed(m.client(1))
			return reply != nil && names("its "+m[2], m.client(1), op) && spells(m[3], op.Key)
		}},
}
