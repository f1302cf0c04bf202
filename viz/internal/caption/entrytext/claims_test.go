package entrytext_test

import (
	"bytes"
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
	entry  position
	text   entrytext.Text
}

// In a pattern, these stand for a number, a server, a list of servers, and the name of the entry.
var placeholders = strings.NewReplacer(
	"#", `(\d+)`, "<s>", `S(\d+)`, "<list>", `(S\d+(?:(?:,| and| or) S\d+)*)`, "<entry>", `(?:[A-Z]|Append I|(?:Old entry|Entry) \d+ of S\d+)`,
)

// claims has the check for each sentence, by its pattern. m has the parts that the pattern captures.
var claims = map[string]func(c card, m []string) bool{
	// The verdicts.
	`<entry> is safe`: func(c card, _ []string) bool { return c.promiseSafety(c.entry, "card") && !c.hidesRepeat() },
	`<entry> is safe, but not committed yet`: func(c card, _ []string) bool {
		return c.promiseSafety(c.entry, "card") && !c.isCommitted() && !c.hidesRepeat()
	},
	`<entry> is safe, but (will be|was) skipped`: func(c card, m []string) bool {
		isApplied := c.server.KV.Applied >= c.entry.index
		c.skips[c.entry] = c.promise("skipped", "card")
		return c.promiseSafety(c.entry, "card") && isApplied == (m[0] == "was")
	},
	`<entry> can still be lost`:                        func(c card, _ []string) bool { return !c.isCommitted() && c.examAllowsLoss() },
	`<entry> will be overwritten`:                      func(c card, _ []string) bool { return c.promiseOverwrite(c.server, c.entry, "card") },
	`<entry> can never be committed`:                   func(c card, _ []string) bool { return c.promiseLoss(c.entry, "card") },
	`<entry> was never committed, and was overwritten`: func(c card, _ []string) bool { return !has(c.server, c.entry) && c.promiseLoss(c.entry, "card") },
	`<entry> is committed`:                             func(c card, _ []string) bool { return c.isCommitted() },
	`<entry> is not committed`:                         func(c card, _ []string) bool { return !c.isCommitted() },
	`<entry> is not known to be committed`:             func(c card, _ []string) bool { return !c.isCommitted() },
	`<entry> conflicts with a commit`: func(c card, _ []string) bool {
		differs := func(e raft.Entry) bool {
			committed := c.view.Ledger.CommittedTerm(e.Index)
			return e.Index <= c.entry.index && committed != 0 && committed != e.Term
		}
		return has(c.server, c.entry) && slices.ContainsFunc(c.server.Raft.Log, differs)
	},
	`<s> has overwritten this entry`:  func(c card, m []string) bool { return c.isRow(m[0]) && !has(c.server, c.entry) },
	`This entry is in the log of <s>`: func(c card, m []string) bool { return c.isRow(m[0]) && has(c.server, c.entry) },
	`<s> has (not )?marked this entry as committed`: func(c card, m []string) bool {
		return c.isRow(m[0]) && has(c.server, c.entry) && (m[1] == "") == (c.server.Raft.Commit >= c.entry.index)
	},

	// The reasons why an entry is safe.
	`Every (?:server|voter) has it on disk, so every new leader has it too`: func(c card, _ []string) bool {
		return c.allStore(c.view.Config.Voters, c.entry) && c.marks(c.view.Config.Voters)
	},
	`Every new leader needs a vote from <list>, (?:and they refuse|which refuses) a candidate that lacks it`: func(c card, m []string) bool {
		leader := c.view.Leader()
		isOfLatestTerm := leader == nil || leader.Raft.Term <= c.entry.term
		return isOfLatestTerm && c.protect(ids(m[0]), c.entry)
	},
	`Every new leader needs a vote from <list>, and no log without it ends in a later term`: func(c card, m []string) bool {
		return c.protect(ids(m[0]), c.entry) && !slices.ContainsFunc(c.endsWithout(), func(end position) bool { return end.term > c.entry.term })
	},
	`<list> ha(?:s|ve) entry # of the later term #, so no server without it can win an election`: func(c card, m []string) bool {
		later := positionOf(m[1], m[2])
		follows := later.index > c.entry.index && later.term > c.entry.term
		return follows && c.allStore(ids(m[0]), c.entry) && c.protect(ids(m[0]), later) && c.promiseSafety(later, "reason")
	},

	// The reasons of a second copy.
	`It repeats the request in entry #(?:, and the session table lets a request take effect only once)?`: func(c card, m []string) bool {
		first := raft.Index(number(m[0]))
		return c.repeats(c.server.Raft.Entry(first)) || first <= c.server.Raft.Snapshot.Index
	},

	// The reasons why it can be lost.
	`No (?:server|voter) has it on disk`: func(c card, _ []string) bool { return c.noneStores(c.view.Config.Voters) },
	`<list> lack it( on disk)?, and they could (?:elect a leader|elect <s>|keep <s> as their leader) without <list>`: func(c card, m []string) bool {
		lacking, others := ids(m[0]), ids(m[4])
		inMemory := slices.ContainsFunc(lacking, func(id raft.ID) bool { return has(c.view.Server(id), c.entry) })
		areAllVoters := slices.Equal(slices.Sorted(slices.Values(slices.Concat(lacking, others))), c.view.Config.Voters)
		couldWin := func(id raft.ID) bool {
			isNamed := m[2]+m[3] == "" || int(id) == number(m[2]+m[3])
			return isNamed && c.winsAmong(id, lacking)
		}
		leads := m[3] == "" || int(c.view.Leader().ID) == number(m[3])
		return c.noneStores(lacking) && c.allStore(others, c.entry) && inMemory == (m[1] != "") &&
			areAllVoters && slices.ContainsFunc(lacking, couldWin) && leads && c.marks(lacking)
	},
	`<s> lacks it and could win an election, because its log ends in the later term #`: func(c card, m []string) bool {
		winner := ids(m[0])
		term := c.endOnDisk(winner[0]).term
		endsLater := int(term) == number(m[1]) && term > c.entry.term
		lacks := c.noneStores(winner) && !has(c.view.Server(winner[0]), c.entry)
		leads := c.view.Leader() != nil && c.view.Leader().ID == winner[0]
		return lacks && endsLater && !leads && c.winsAmong(winner[0], c.view.Config.Voters) && c.marks(winner)
	},
	`<s> lacks it and is the leader of the later term #`: func(c card, m []string) bool {
		named := ids(m[0])
		s := c.view.Server(named[0])
		leads := s.Up && s.Raft.Role == raft.Leader && int(s.Raft.Term) == number(m[1]) && s.Raft.Term > c.entry.term
		return leads && !has(s, c.entry) && c.winsAmong(s.ID, c.view.Config.Voters) && c.marks(named)
	},

	// The reasons why it is never committed.
	`<list> ha(?:s|ve) another entry at index #, and that one is safe`: func(c card, m []string) bool {
		rival := position{c.entry.index, c.termOnDisk(ids(m[0])[0], c.entry.index)}
		return number(m[1]) == int(rival.index) && rival != c.entry && c.holdRival(ids(m[0]), rival)
	},
	`<list> ha(?:s|ve) the safe entry # of term #, which no entry of term # may follow`: func(c card, m []string) bool {
		rival := positionOf(m[1], m[2])
		excludes := rival.index < c.entry.index && rival.term > c.entry.term
		return excludes && number(m[3]) == int(c.entry.term) && c.holdRival(ids(m[0]), rival)
	},

	// The reasons why there is no prediction.
	`Even a committed entry may be lost, because a rule of Raft was switched off`: func(c card, _ []string) bool { return c.unsound },
	`Even a committed entry may be lost, because this run breaks an assumption of Raft, for example by wiping a disk`: func(c card, _ []string) bool {
		return c.run.Judge().BrokenAssumptions() != ""
	},
}

// rareClaims is like claims, for the sentences that generated runs need not have.
var rareClaims = map[string]func(c card, m []string) bool{
	`A recording does not show all faults, so nothing is certain about the future`: func(c card, _ []string) bool { return c.view.Playback != nil },
	`Even a committed entry may be lost, because this run has a violation`:         func(c card, _ []string) bool { return !c.view.Verdict.Safety },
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
	for _, table := range []map[string]func(card, []string) bool{claims, rareClaims} {
		for pattern, holds := range table {
			if expressions[pattern] == nil {
				expressions[pattern] = regexp.MustCompile("^" + placeholders.Replace(pattern) + `\.$`)
			}
			if m := expressions[pattern].FindStringSubmatch(sentence); m != nil {
				sentences[sentence] = parsed{pattern, holds, m[1:]}
			}
		}
	}
	return sentences[sentence]
}

func (c card) check() {
	for i, sentence := range []string{c.text.Verdict, c.text.Reason} {
		if i > 0 && sentence == "" {
			break
		}
		p := parse(sentence)
		if p.holds == nil {
			c.fail("the sentence %q of %s has no claim", sentence, c.text.Title)
		}
		c.counts[p.pattern]++
		if !p.holds(c, p.parts) {
			c.fail("%q is false for %s of term %d, in %q", sentence, c.text.Title, c.entry.term, c.text)
		}
	}
}

func number(text string) int {
	n, _ := strconv.Atoi(text)
	return n
}

func positionOf(index, term string) position {
	return position{raft.Index(number(index)), raft.Term(number(term))}
}

var digits = regexp.MustCompile(`\d+`)

func ids(list string) (all []raft.ID) {
	for _, n := range digits.FindAllString(list, -1) {
		all = append(all, raft.ID(number(n)))
	}
	return all
}

func (c card) isRow(server string) bool { return number(server) == int(c.server.ID) }
func (c card) isCommitted() bool        { return c.view.Ledger.CommittedTerm(c.entry.index) == c.entry.term }

// repeats reports whether the card's entry has the write of an earlier entry, which may be nil.
func (c card) repeats(earlier *raft.Entry) bool {
	if earlier == nil || earlier.Index >= c.entry.index || !has(c.server, c.entry) {
		return false
	}
	own := c.server.Raft.Entry(c.entry.index)
	command, err := kv.DecodeCommand(own.Data)
	isWrite := err == nil && command.Op.Kind.Writes() && command.Client != cluster.GivenClient
	return isWrite && bytes.Equal(earlier.Data, own.Data)
}

// hidesRepeat reports whether the card is silent about an earlier copy of its entry in the same log.
func (c card) hidesRepeat() bool {
	isRepeat := slices.ContainsFunc(c.server.Raft.Log, func(e raft.Entry) bool { return c.repeats(&e) })
	return isRepeat && !strings.HasPrefix(c.text.Reason, "It repeats")
}

// marks reports whether the picture marks exactly these servers, and whether the mark tells if they have the entry.
func (c card) marks(servers []raft.ID) bool {
	return slices.Equal(c.text.Marks.Servers, servers) && c.text.Marks.Lacks == c.noneStores(servers)
}

func (c card) termOnDisk(id raft.ID, index raft.Index) raft.Term {
	term, compacted := c.run.OnDisk(id, index)
	if compacted {
		return c.view.Ledger.CommittedTerm(index)
	}
	return term
}

func (c card) endOnDisk(id raft.ID) position {
	last := c.view.Server(id).Durable
	return position{last, c.termOnDisk(id, last)}
}

func (c card) allStore(servers []raft.ID, entry position) bool {
	return !slices.ContainsFunc(servers, func(id raft.ID) bool { return c.termOnDisk(id, entry.index) != entry.term })
}

func (c card) noneStores(servers []raft.ID) bool {
	return !slices.ContainsFunc(servers, func(id raft.ID) bool { return c.termOnDisk(id, c.entry.index) == c.entry.term })
}

// endsWithout returns the ends of all logs that lack the entry, on disks and in memory.
func (c card) endsWithout() (ends []position) {
	for i := range c.view.Servers {
		s := &c.view.Servers[i]
		if c.noneStores([]raft.ID{s.ID}) {
			ends = append(ends, c.endOnDisk(s.ID))
		}
		if last := s.Raft.Entry(s.Raft.Last()); last != nil && !has(s, c.entry) && s.Raft.Snapshot.Index < c.entry.index {
			ends = append(ends, position{last.Index, last.Term})
		}
	}
	return ends
}

// protect reports whether the marked servers have an anchor on their disks, every majority includes one of them,
// and each of them refuses every log without the card's entry.
func (c card) protect(servers []raft.ID, anchor position) bool {
	config := &c.view.Config
	others := slices.DeleteFunc(slices.Clone(config.Voters), func(id raft.ID) bool { return slices.Contains(servers, id) })
	overlapEveryMajority := len(others) <= len(config.Voters)/2 && len(config.Outgoing) == 0
	refuseAll := !slices.ContainsFunc(c.endsWithout(), func(end position) bool { return !anchor.isAfter(end) })
	return overlapEveryMajority && refuseAll && c.allStore(servers, anchor) && c.marks(servers)
}

// winsAmong reports whether a candidate would get a majority from some voters alone, by their disks.
func (c card) winsAmong(candidate raft.ID, voters []raft.ID) bool {
	refuses := func(id raft.ID) bool {
		return c.view.Server(id) == nil || c.endOnDisk(id).isAfter(c.endOnDisk(candidate))
	}
	votes := slices.DeleteFunc(slices.Clone(voters), refuses)
	return len(votes) > len(c.view.Config.Voters)/2 && len(c.view.Config.Outgoing) == 0
}

func (c card) holdRival(servers []raft.ID, rival position) bool {
	return c.allStore(servers, rival) && c.marks(servers) && c.promiseSafety(rival, "reason")
}

// examAllowsLoss reports whether the exam's answer does not contradict the loss of the entry. The exam plays the loss
// in a copy of the run, which is slow, so it gets only a sample.
func (c card) examAllowsLoss() bool {
	if c.exams == 0 || c.rng.IntN(20) > 0 {
		return true
	}
	c.exams--
	answer, err := c.run.Answer(script.Fact{Kind: script.FactSafe, N: int(c.entry.index), Term: c.entry.term})
	c.counts["the exam's answer to a possible loss: "+string(answer.Decision)]++
	return err == nil && answer.Decision != cluster.No
}
