package entrytext_test

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/caption/entrytext"
)

// card is an entry of a row, at the instant of the witness.
type card struct {
	*witness
	server *cluster.ServerView
	entry  raft.Entry
}

// In a pattern, these stand for a number, a server, a list of servers, a client, and the creator of an entry.
var placeholders = strings.NewReplacer(
	"#", `(\d+)`, "<s>", `S(\d+)`, "<list>", `(S\d+(?:(?:,| and) S\d+)*)`, "<c>", `C(\d+)`,
	"<creator>", `((?:S\d+, the|the|a) leader of term \d+)`,
)

// claims has the check for each sentence, by its pattern. m has the parts that the pattern captures.
var claims = map[string]func(c card, m []string) bool{
	`This entry is committed(, so it can no longer be lost)?(, although <s> does not know that yet)?(, although <s> has overwritten its copy)?`: func(c card, m []string) bool {
		unaware := c.server.Up && c.server.Raft.Commit < c.entry.Index
		return c.isCommitted() && (m[0] == "" || c.promisesSafety()) && (m[1] == "" || unaware) && (m[3] != "") == !c.has(c.server)
	},
	`This entry is committed, but Raft promises nothing (after a fault such as a lost disk|once a rule was switched off)`: func(c card, m []string) bool {
		return c.isCommitted() && c.unsound && strings.Contains(m[0], "disk") == c.view.BrokenAssumptions
	},
	`This entry is not (?:known to be )?committed`: func(c card, _ []string) bool { return !c.isCommitted() },
	`This entry is not committed, and it can still be lost`: func(c card, _ []string) bool {
		return !c.isCommitted() && !c.unsound && c.examAllows(c.run.Answer)
	},
	`This entry is not (?:known to be )?committed, but it can no longer be lost, because a server without it would not get enough votes`: func(c card, _ []string) bool {
		term := c.view.Servers[0].Raft.Term
		for i := range c.view.Servers {
			term = max(term, c.view.Servers[i].Raft.Term)
		}
		c.expectAtEnd("in the log of a later leader", func() bool {
			leader := c.view.Leader()
			return leader == nil || leader.Raft.Term <= term || c.has(leader) || leader.Raft.Snapshot.Index >= c.entry.Index
		})
		return !c.isCommitted() && c.promisesSafety()
	},
	`This entry will be overwritten`: func(c card, _ []string) bool {
		id, member := c.server.ID, c.server.Standing != cluster.Outside
		c.expectAtEnd("overwritten", func() bool {
			s := c.view.Server(id)
			return s == nil || s.Standing == cluster.Outside || c.view.Leader() == nil || !c.has(s)
		})
		return member && c.has(c.server) && c.promisesLoss()
	},
	`This entry can never be committed`:                   func(c card, _ []string) bool { return c.promisesLoss() },
	`This entry conflicts with the committed log`:         func(c card, _ []string) bool { return c.has(c.server) && !c.isCommitted() },
	`This entry was overwritten, and it cannot come back`: func(c card, _ []string) bool { return !c.has(c.server) && c.promisesLoss() },
	`This entry was overwritten(?: on <s>)?`:              func(c card, _ []string) bool { return !c.has(c.server) && !c.isCommitted() },
	`This entry was overwritten on <s>, but it can still come back`: func(c card, _ []string) bool {
		committable := func(f script.Fact) (cluster.Answer, error) { return c.run.Committable(raft.Index(f.N), f.Term) }
		return !c.has(c.server) && !c.unsound && c.examAllows(committable)
	},
	`<s> has overwritten this entry`:  func(c card, m []string) bool { return c.isRow(m[0]) && !c.has(c.server) },
	`This entry is in the log of <s>`: func(c card, m []string) bool { return c.isRow(m[0]) && c.has(c.server) },
	`<s> has (not )?marked this entry as committed`: func(c card, m []string) bool {
		return c.isRow(m[0]) && c.has(c.server) && (m[1] == "") == (c.server.Raft.Commit >= c.entry.Index)
	},
	`This run has a violation, so the servers may disagree`: func(c card, _ []string) bool { return len(c.view.Verdict.Violations) > 0 },

	`<c> sent (?:the write )?(.+) to <creator>`: func(c card, m []string) bool {
		cmd := c.command()
		arrived := c.view.Playback != nil || slices.ContainsFunc(c.leaders[c.entry.Term], func(id raft.ID) bool {
			return c.sent[delivery{cmd.Client, cmd.Seq, id}]
		})
		return c.isRequest(m[0], m[1]) && c.isCreator(m[2]) && arrived
	},
	`It is a no-op, an empty entry added after the election of <creator>`: func(c card, m []string) bool {
		before := c.server.Raft.Entry(c.entry.Index - 1)
		isFirst := before == nil || !c.has(c.server) || before.Term != c.entry.Term || !c.view.Verdict.Safety
		return c.entry.Kind == raft.EntryNoOp && isFirst && c.isCreator(m[0])
	},
	`It is a configuration with the voters? <list>(?: and the learners? <list>)?, added by <creator>`: func(c card, m []string) bool {
		config, _ := raft.DecodeConfig(c.entry.Data)
		return config.Equal(&raft.Config{Voters: ids(m[0]), Learners: ids(m[1])}) && c.isCreator(m[2])
	},
	`It is a configuration that needs majorities of both the old voters? <list> and the new voters? <list>, added by <creator>`: func(c card, m []string) bool {
		config, _ := raft.DecodeConfig(c.entry.Data)
		return slices.Equal(config.Outgoing, ids(m[0])) && slices.Equal(config.Voters, ids(m[1])) && c.isCreator(m[2])
	},
	`It ends a session of <c>, and was added by <creator>`: func(c card, m []string) bool {
		return c.command().Op.Kind == kv.Expire && int(c.command().Client) == number(m[0]) && c.isCreator(m[1])
	},
	`It comes from the given logs`: func(c card, _ []string) bool { return c.command().Client == cluster.GivenClient },

	`They state that it was committed before the run`: func(c card, _ []string) bool { return c.commit().by == raft.None },
	`<s> committed it in that term(?:, once it knew that <list> had stored it)?`: func(c card, m []string) bool {
		return c.wasCommittedBy(c.entry.Index, m[0], int(c.entry.Term)) && c.hadStored(m[1])
	},
	`<s> committed it in term #(?:, together with its own entry #, which <list> had stored)?`: func(c card, m []string) bool {
		together := m[2] == "" || (int(c.commit().upTo) == number(m[2]) && c.commit().upTo > c.entry.Index)
		return c.wasCommittedBy(c.entry.Index, m[0], number(m[1])) && together && c.hadStored(m[3])
	},
	`(?:The cluster|<s>, the leader of term #,) has committed a different entry at index #`: func(c card, m []string) bool {
		byLeader := m[0] == "" || c.wasCommittedBy(c.entry.Index, m[0], number(m[1]))
		return number(m[2]) == int(c.entry.Index) && c.commit().entry.Term != c.entry.Term && byLeader
	},
	`(?:The cluster|<s>, the leader of term #,) has committed an entry # of term #, which no entry of term # may follow`: func(c card, m []string) bool {
		rival := c.commits[number(m[2])-1].entry
		byLeader := m[0] == "" || c.wasCommittedBy(rival.Index, m[0], number(m[1]))
		return rival.Index < c.entry.Index && int(rival.Term) == number(m[3]) && rival.Term > c.entry.Term && byLeader
	},
	`<s> has (?:a different entry at index #|an entry # of term \d+, which no entry of term \d+ may follow), and that entry can no longer be lost`: func(c card, m []string) bool {
		holder := c.view.Server(raft.ID(number(m[0])))
		rival := card{c.witness, holder, *holder.Raft.Entry(raft.Index(number(m[1] + m[2])))}
		sameIndex := m[1] != "" && rival.entry.Index == c.entry.Index && rival.entry.Term != c.entry.Term
		laterTerm := m[2] != "" && rival.entry.Index < c.entry.Index && rival.entry.Term > c.entry.Term
		return (sameIndex || laterTerm) && rival.promisesSafety()
	},

	`It repeats (.+) from <c>, which is already committed as entry #`: func(c card, m []string) bool {
		return c.isRequest(m[1], m[0]) && c.isCommittedAt(m[2]) && number(m[2]) < int(c.entry.Index)
	},
	`The servers find the request in their session tables and skip this entry, so the write takes effect only once`: func(c card, _ []string) bool {
		c.expectAtEnd("applied once", func() bool { return c.view.Verdict.ExactlyOnce || c.unsound })
		return !c.unsound && c.view.Stats.DuplicatesSuppressed > 0
	},
	`<s> has (skipped this entry|applied the write again)`: func(c card, m []string) bool {
		happened := c.view.Stats.DuplicatesSuppressed > 0
		if m[1] != "skipped this entry" {
			happened = !c.view.Verdict.ExactlyOnce
		}
		return c.isRow(m[0]) && c.server.KV.Applied >= c.entry.Index && happened
	},
	`But (.+) from <c> is committed all the same, as entry #`: func(c card, m []string) bool {
		return c.isRequest(m[1], m[0]) && c.isCommittedAt(m[2])
	},
	`<c> has no result yet, so it keeps retrying (.+)`: func(c card, m []string) bool {
		cmd := c.command()
		c.expectAtEnd("retried", func() bool {
			client := c.view.Client(cmd.Client)
			return !client.GaveUp || client.Seq != cmd.Seq
		})
		return c.isRequest(m[0], m[1]) && c.isAwaited() && !c.unsound
	},
	`<c> has no result for (.+) yet`: func(c card, m []string) bool { return c.isRequest(m[0], m[1]) && c.isAwaited() },

	`No server has it in its log`: func(c card, _ []string) bool { return c.areHolders("") },
	`<list> ha(?:s|ve) it`:        func(c card, m []string) bool { return c.areHolders(m[0]) },
	`<list> ha(?:s|ve) it, but <s>, the leader of the newer term #, does not`: func(c card, m []string) bool {
		return c.areHolders(m[0]) && c.leadsLaterTerm(m[1], m[2]) && !c.has(c.view.Leader())
	},
	`<list> ha(?:s|ve) it, but <s>, the leader of term #, may commit it only together with an entry of that term`: func(c card, m []string) bool {
		return c.areHolders(m[0]) && c.leadsLaterTerm(m[1], m[2]) && c.has(c.view.Leader()) && !c.unsound
	},
	`Only <list> ha(?:s|ve) it, and a commit needs at least # of the # (?:server|voter)s?`: func(c card, m []string) bool {
		config := &c.view.Config
		voting := slices.DeleteFunc(ids(m[0]), func(id raft.ID) bool { return !config.IsVoter(id) })
		isMajority := len(config.Voters) == number(m[2]) && number(m[1]) == len(config.Voters)/2+1 && len(config.Outgoing) == 0
		return c.areHolders(m[0]) && isMajority && len(voting) < number(m[1]) && !c.unsound
	},
	`<list> ha(?:s|ve) it, but <s> could win an election and overwrite it, because its log ends in the later term #`: func(c card, m []string) bool {
		rival := c.view.Server(raft.ID(number(m[1])))
		canWin := func(script.Fact) (cluster.Answer, error) {
			return c.run.Answer(script.Fact{Kind: script.FactElectable, Server: rival.ID})
		}
		lastTerm := rival.Raft.Entry(rival.Raft.Last()).Term
		endsLater := int(lastTerm) == number(m[2]) && lastTerm > c.entry.Term
		return c.areHolders(m[0]) && !c.has(rival) && endsLater && c.examAllows(canWin)
	},
	`<list> ha(?:s|ve) it, but only a leader can commit it, and there is none`: func(c card, m []string) bool {
		return c.areHolders(m[0]) && c.view.Leader() == nil
	},
	`<list> ha(?:s|ve) it, but <s> does not know yet that a majority has stored it`: func(c card, m []string) bool {
		leader, known := c.view.Server(raft.ID(number(m[1]))), 0
		for _, id := range c.view.Config.Voters {
			acknowledged := func(p raft.PeerStatus) bool { return p.ID == id && p.Match >= c.entry.Index }
			if slices.ContainsFunc(leader.Raft.Peers, acknowledged) || (id == leader.ID && leader.Durable >= c.entry.Index && !leader.Paused) {
				known++
			}
		}
		return c.areHolders(m[0]) && leader.Raft.Role == raft.Leader && known <= len(c.view.Config.Voters)/2
	},
}

// recordedClaims is like claims, for the sentences that only recordings have.
var recordedClaims = map[string]func(c card, m []string) bool{
	`Its command is ".*"`:       func(c card, _ []string) bool { return c.view.Playback.Lab() },
	`It was added by <creator>`: func(c card, m []string) bool { return c.view.Playback != nil && c.isCreator(m[0]) },
}

// parsed is a sentence with its claim.
type parsed struct {
	pattern string
	holds   func(card, []string) bool
	parts   []string
}

// The caches of parse.
var (
	expressions = map[string]*regexp.Regexp{}
	sentences   = map[string]parsed{}
)

// parse returns the claim of a sentence, or the zero value.
func parse(sentence string) parsed {
	if p, ok := sentences[sentence]; ok {
		return p
	}
	for _, table := range []map[string]func(card, []string) bool{claims, recordedClaims} {
		for pattern, holds := range table {
			if expressions[pattern] == nil {
				expressions[pattern] = regexp.MustCompile("^" + placeholders.Replace(pattern) + "$")
			}
			if m := expressions[pattern].FindStringSubmatch(sentence); m != nil {
				sentences[sentence] = parsed{pattern, holds, m[1:]}
			}
		}
	}
	return sentences[sentence]
}

func (w *witness) checkCard(c card, text entrytext.Text) {
	all := strings.Split(strings.TrimSuffix(text.String(), "."), ". ")
	where := func() string { return fmt.Sprintf("event %d, %s, term %d", w.view.Events, text.Title, c.entry.Term) }
	if len(all) > 3 || text.Verdict == "" {
		w.t.Fatalf("%s: got %q, want a verdict and at most three sentences", where(), text)
	}
	for _, sentence := range all {
		p := parse(sentence)
		if p.holds == nil {
			w.t.Fatalf("%s: the sentence %q has no claim", where(), sentence)
		}
		w.used[p.pattern] = true
		if !p.holds(c, p.parts) {
			w.t.Fatalf("%s: %q is false in %q", where(), sentence, text)
		}
	}
}

func number(text string) int {
	n, _ := strconv.Atoi(text)
	return n
}

var digits = regexp.MustCompile(`\d+`)

func ids(list string) (all []raft.ID) {
	for _, n := range digits.FindAllString(list, -1) {
		all = append(all, raft.ID(number(n)))
	}
	return all
}

func (c card) has(s *cluster.ServerView) bool {
	e := s.Raft.Entry(c.entry.Index)
	return e != nil && e.Term == c.entry.Term
}

func (c card) isRow(server string) bool { return number(server) == int(c.server.ID) }
func (c card) commit() commit           { return c.commits[c.entry.Index-1] }

func (c card) isCommitted() bool {
	return int(c.entry.Index) <= len(c.commits) && c.commit().entry.Term == c.entry.Term
}

func (c card) command() kv.Command {
	cmd, _ := kv.DecodeCommand(c.entry.Data)
	return cmd
}

// expectAtEnd checks a prediction when the run has been healed. A later fault outside Raft's model excuses it.
func (c card) expectAtEnd(prediction string, holds func() bool) {
	event := c.view.Events
	c.atEnd = append(c.atEnd, func() {
		if !c.unsound && !holds() {
			c.t.Fatalf("entry %d of term %d is not %s, as its card said at event %d", c.entry.Index, c.entry.Term, prediction, event)
		}
	})
}

// promisesSafety reports whether a card may promise that the entry stays, and checks that at the end.
func (c card) promisesSafety() bool {
	c.expectAtEnd("kept", func() bool { return int(c.entry.Index) > len(c.commits) || c.isCommitted() })
	return !c.unsound
}

// promisesLoss is like promisesSafety, for an entry that is never committed.
func (c card) promisesLoss() bool {
	c.expectAtEnd("lost", func() bool { return !c.isCommitted() })
	return !c.unsound && !c.isCommitted()
}

// examAllows reports whether the exam's answer about the entry is not No. An answer is slow, so it asks only a sample.
func (c card) examAllows(ask func(script.Fact) (cluster.Answer, error)) bool {
	fact := script.Fact{Kind: script.FactSafe, N: int(c.entry.Index), Term: c.entry.Term}
	if c.proofs == 0 || c.rng.IntN(20) > 0 {
		return true
	}
	c.proofs--
	answer, err := ask(fact)
	return err == nil && answer.Decision != cluster.No
}

func (c card) isCreator(words string) bool {
	numbers := ids(words)
	leaders := c.leaders[c.entry.Term]
	if strings.Contains(words, "the leader") && len(leaders) > 1 {
		return false
	}
	isNamed := len(numbers) == 2 && c.view.Playback == nil
	return strings.HasSuffix(words, fmt.Sprint("term ", c.entry.Term)) && (!isNamed || slices.Contains(leaders, numbers[0]))
}

func (c card) isRequest(client, operation string) bool {
	cmd := c.command()
	short, _ := cluster.AppendShortOperation(nil, &cmd.Op)
	named := operation == cmd.Op.Value || strings.Contains(operation, string(short)) || cmd.Op.Kind == kv.Register
	return int(cmd.Client) == number(client) && named
}

func (c card) isAwaited() bool {
	client := c.view.Client(c.command().Client)
	return client.Busy && client.Seq == c.command().Seq
}

// isCommittedAt reports whether the committed entry at an index has the same request.
func (c card) isCommittedAt(index string) bool {
	other := c.commits[number(index)-1].entry
	cmd, _ := kv.DecodeCommand(other.Data)
	compacted := other.Data == nil // in the step of its commit
	return compacted || (cmd.Client == c.command().Client && cmd.Seq == c.command().Seq)
}

func (c card) wasCommittedBy(index raft.Index, server string, term int) bool {
	first := c.commits[index-1]
	return int(first.by) == number(server) && int(first.term) == term
}

func (c card) hadStored(list string) bool {
	return !slices.ContainsFunc(ids(list), func(id raft.ID) bool { return !slices.Contains(c.commit().stored, id) })
}

func (c card) areHolders(list string) bool {
	for i := range c.view.Servers {
		if s := &c.view.Servers[i]; c.has(s) != slices.Contains(ids(list), s.ID) {
			return false
		}
	}
	return true
}

func (c card) leadsLaterTerm(server, term string) bool {
	leader := c.view.Leader()
	return leader != nil && int(leader.ID) == number(server) && int(leader.Raft.Term) == number(term) && leader.Raft.Term > c.entry.Term
}
