package entrytext_test

import (
	"bytes"
	"cmp"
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
	own    *raft.Entry
	text   entrytext.Text
}

// In a pattern, these stand for a number, a server, a list of servers, the name of the card's entry, and that of
// any entry.
var placeholders = strings.NewReplacer(
	"#", `(\d+)`, "<s>", `S(\d+)`, "<list>", `(S\d+(?:(?:,| and| or) S\d+)*)`, "<entry>", `(?:[^,]+?)`, "<name>", `([^,]+?)`,
)

// claims has the check for each sentence, by its pattern. m has the parts that the pattern captures.
var claims = map[string]func(c card, m []string) bool{
	// The verdicts.
	`<entry> can no longer be lost, but no server knows that yet`: func(c card, _ []string) bool {
		knows := func(s cluster.ServerView) bool { return s.Up && s.Raft.Commit >= c.entry.index }
		return c.promiseSafety(c.entry, "card") && !slices.ContainsFunc(c.view.Servers, knows)
	},
	`<entry> can still be lost(?:, although # of # (?:server|voter)s have it)?`: func(c card, m []string) bool {
		voters := c.view.Config.Voters
		copies := len(slices.DeleteFunc(slices.Clone(voters), func(id raft.ID) bool { return c.noneStores([]raft.ID{id}) }))
		countIsRight := m[0] == "" || (number(m[0]) == copies && number(m[1]) == len(voters) && 2*copies > len(voters))
		return countIsRight && !c.isCommitted() && c.examAllowsLoss()
	},
	`<entry> will be overwritten`:          func(c card, _ []string) bool { return c.promiseOverwrite(c.server, c.entry, "card") },
	`<entry> can never be committed`:       func(c card, _ []string) bool { return c.promiseLoss(c.entry, "card") },
	`No leader has committed <entry> yet`:  func(c card, _ []string) bool { return !c.isCommitted() },
	`<entry> is not known to be committed`: func(c card, _ []string) bool { return !c.isCommitted() },
	`<entry> conflicts with a commit`: func(c card, _ []string) bool {
		differs := func(e raft.Entry) bool {
			committed := c.view.Ledger.CommittedTerm(e.Index)
			return e.Index <= c.entry.index && committed != 0 && committed != e.Term
		}
		return has(c.server, c.entry) && slices.ContainsFunc(c.server.Raft.Log, differs)
	},
	`<name> was (?:overwritten|removed) at index # on <s>`: func(c card, m []string) bool { return c.wasOverwritten(m[0], m[1]) && c.isRow(m[2]) },
	`<name> was (?:overwritten|removed) at index #(, and retried)?`: func(c card, m []string) bool {
		return c.wasOverwritten(m[0], m[1]) && (m[2] == "" || c.hasRetried())
	},
	`<name> was (?:overwritten|removed) at index #(, retried)?, and applied (?:once at index #|twice|\d+ times)`: func(c card, m []string) bool {
		return c.wasOverwritten(m[0], m[1]) && (m[2] == "" || c.hasRetried()) && c.wasApplied(m[3])
	},
	`<name> is in the log (twice|\d+ times|more than once), and was applied (?:once at index #|twice|\d+ times)`: func(c card, m []string) bool {
		copies := len(c.committedCopies())
		countIsRight := m[1] == "more than once" || copies == cmp.Or(number(digits.FindString(m[1])), 2)
		return c.names(m[0], c.own) && c.isCommitted() && copies > 1 && countIsRight && c.wasApplied(m[2])
	},
	`This entry is in <s>'s log`: func(c card, m []string) bool { return c.isRow(m[0]) && has(c.server, c.entry) },
	`<s> has (not )?marked this entry as committed`: func(c card, m []string) bool {
		return c.isRow(m[0]) && has(c.server, c.entry) && (m[1] == "") == (c.server.Raft.Commit >= c.entry.index)
	},

	// The reasons why an entry is safe.
	`Every (?:server|voter) has it on disk, so every new leader has it too`: func(c card, _ []string) bool {
		return c.allStore(c.view.Config.Voters, c.entry)
	},
	`Every new leader needs a vote from <list>, (?:and they refuse|which refuses) a candidate without this entry`: func(c card, m []string) bool {
		leader := c.view.Leader()
		isOfLatestTerm := leader == nil || leader.Raft.Term <= c.entry.term
		return isOfLatestTerm && c.protect(ids(m[0]), c.entry)
	},
	`Every new leader needs a vote from <list>, and no log without this entry ends in a later term`: func(c card, m []string) bool {
		return c.protect(ids(m[0]), c.entry) && !slices.ContainsFunc(c.endsWithout(), func(end position) bool { return end.term > c.entry.term })
	},
	`<list> ha(?:s|ve) this entry and entry # of the later term #, so every new leader will have both`: func(c card, m []string) bool {
		later := positionOf(m[1], m[2])
		follows := later.index > c.entry.index && later.term > c.entry.term
		return follows && c.allStore(ids(m[0]), c.entry) && c.protect(ids(m[0]), later) && c.promiseSafety(later, "reason")
	},

	// The servers that know of a commit, or store an entry.
	`Every server knows that`:      func(c card, _ []string) bool { return len(c.knowing()) == len(c.view.Servers) },
	`No running server knows that`: func(c card, _ []string) bool { return len(c.knowing()) == 0 },
	`<list> knows? that(?:\. <list> do(?:es)? not know it yet)?`: func(c card, m []string) bool {
		knows := func(id raft.ID) bool { return slices.Contains(c.knowing(), id) }
		return slices.Equal(ids(m[0]), c.knowing()) && !slices.ContainsFunc(ids(m[1]), knows)
	},
	`It is in the logs? of <list>`: func(c card, m []string) bool {
		isWrong := func(s cluster.ServerView) bool { return has(&s, c.entry) != slices.Contains(ids(m[0]), s.ID) }
		return !slices.ContainsFunc(c.view.Servers, isWrong)
	},

	// The fate of a second copy.
	`(?:C# retried, and t|T)he session table skipped (this|the) copy at index #`: func(c card, m []string) bool {
		return (m[0] == "" || c.hasRetried()) && c.isLaterCopy(m[1], m[2])
	},
	`(?:C# retried, and t|T)(his|he) copy at index # was applied again`: func(c card, m []string) bool {
		return (m[0] == "" || c.hasRetried()) && c.isLaterCopy("t"+m[1], m[2]) && !c.view.Verdict.ExactlyOnce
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
			areAllVoters && slices.ContainsFunc(lacking, couldWin) && leads
	},
	`<s> lacks it and could win an election, because its log ends in the later term #`: func(c card, m []string) bool {
		winner := ids(m[0])
		term := c.endOnDisk(winner[0]).term
		endsLater := int(term) == number(m[1]) && term > c.entry.term
		lacks := c.noneStores(winner) && !has(c.view.Server(winner[0]), c.entry)
		leads := c.view.Leader() != nil && c.view.Leader().ID == winner[0]
		return lacks && endsLater && !leads && c.winsAmong(winner[0], c.view.Config.Voters)
	},
	`<s> lacks it and is the leader of the later term #`: func(c card, m []string) bool {
		named := ids(m[0])
		s := c.view.Server(named[0])
		leads := s.Up && s.Raft.Role == raft.Leader && int(s.Raft.Term) == number(m[1]) && s.Raft.Term > c.entry.term
		return leads && !has(s, c.entry) && c.winsAmong(s.ID, c.view.Config.Voters)
	},

	// The commit of the card's entry, or of the one that excludes it.
	`(?:Another copy of )?<name> is committed at index #(?:, and no entry of the earlier term # may follow it)?`: func(c card, m []string) bool {
		committed, seen := c.committed[raft.Index(number(m[1]))]
		at := position{raft.Index(number(m[1])), c.view.Ledger.CommittedTerm(raft.Index(number(m[1])))}
		isOwn := strings.HasPrefix(c.text.Verdict, m[0]+" is committed")
		if at.term == 0 || (seen && !c.names(m[0], &committed)) {
			return false
		}
		if isOwn {
			hasCaveat := strings.Contains(c.text.Reason, "may be lost") || strings.Contains(c.text.Reason, "nothing is certain")
			return at == c.entry && !c.hidesRepeat() && (hasCaveat || c.promiseSafety(at, "card"))
		}
		return c.isExcludedBy(at, m[2])
	},
	`(?:Another copy of )?<name> at index # can no longer be lost(?:, and no entry of the earlier term # may follow it)?`: func(c card, m []string) bool {
		return slices.ContainsFunc(c.view.Servers, func(s cluster.ServerView) bool {
			e := s.Raft.Entry(raft.Index(number(m[1])))
			if e == nil || !c.names(m[0], e) || !c.view.IsSafe(e.Index, e.Term) {
				return false
			}
			rival := position{e.Index, e.Term}
			return c.isExcludedBy(rival, m[2]) && c.promiseSafety(rival, "reason")
		})
	},
	`<s> now has <name> at index #`: func(c card, m []string) bool {
		return c.isRow(m[0]) && number(m[2]) == int(c.entry.index) && c.names(m[1], c.server.Raft.Entry(c.entry.index))
	},

	// The reasons why there is no prediction.
	`Even a committed entry may be lost, because one of Raft's rules was switched off`: func(c card, _ []string) bool { return c.unsound },
	`Even a committed entry may be lost, because this run breaks one of Raft's assumptions, for example by wiping a disk`: func(c card, _ []string) bool {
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
	text := c.text.String()
	for _, phrase := range []string{"safe", "not committed"} {
		if strings.Contains(text, phrase) {
			c.fail("the card of %s says %q, want no %q in it: cards say \"can no longer be lost\" and \"not known to be committed\"", c.text.Title, text, phrase)
		}
	}
	for i, sentence := range []string{c.text.Verdict, c.text.Reason} {
		if i > 0 && sentence == "" {
			break
		}
		p := parse(sentence)
		if p.holds == nil {
			c.fail("the sentence %q of %s can't be checked, want a pattern for it in claims or rareClaims", sentence, c.text.Title)
		}
		c.counts[p.pattern]++
		if !p.holds(c, p.parts) {
			c.fail("the card of %s (term %d) says %q, which is false in this run\nwhole card: %q\nfailed claim: `%s`, with the values %q", c.text.Title, c.entry.term, sentence, c.text, p.pattern, p.parts)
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

// names reports whether a name fits an entry. An entry that only snapshots cover has no more than its term.
func (c card) names(name string, e *raft.Entry) bool {
	if kind, term, byTerm := strings.Cut(strings.ToLower(name), " of term "); byTerm {
		kinds := map[string]raft.EntryKind{"the no-op": raft.EntryNoOp, "the configuration": raft.EntryConfig, "the entry": e.Kind}
		return kinds[kind] == e.Kind && number(term) == int(e.Term)
	}
	command, err := kv.DecodeCommand(e.Data)
	return err == nil && name == entrytext.Name(&command.Op)
}

func (c card) wasOverwritten(name, index string) bool {
	placeIsEmpty := c.server.Raft.Last() < c.entry.index
	verbFits := strings.Contains(c.text.Verdict, "was removed") == placeIsEmpty
	return verbFits && c.names(name, c.own) && number(index) == int(c.entry.index) && !has(c.server, c.entry)
}

// isExcludedBy reports whether no log can have a rival together with the card's entry. term is that in the sentence
// about a rival at an earlier index.
func (c card) isExcludedBy(rival position, term string) bool {
	if term == "" {
		return rival.index == c.entry.index && rival != c.entry
	}
	return rival.index < c.entry.index && rival.term > c.entry.term && number(term) == int(c.entry.term)
}

func (c card) knowing() (knowing []raft.ID) {
	for _, s := range c.view.Servers {
		if s.Up && s.Raft.Commit >= c.entry.index {
			knowing = append(knowing, s.ID)
		}
	}
	return knowing
}

func (c card) command() kv.Command {
	command, _ := kv.DecodeCommand(c.own.Data)
	return command
}

// hasRetried reports whether the client has sent its request again without a redirect.
func (c card) hasRetried() bool { return c.retried[request{c.command().Client, c.command().Seq}] }

// committedCopies returns the indexes of the committed entries with the request of the card, in order. Without the
// rule one-sequence-number, a retry has a later number.
func (c card) committedCopies() (indexes []raft.Index) {
	own := c.command()
	renumbers := slices.Contains(c.view.Without, "one-sequence-number")
	for index, e := range c.committed {
		other, err := kv.DecodeCommand(e.Data)
		sameNumber := other.Seq == own.Seq || (renumbers && c.invoked[request{other.Client, other.Seq}] == c.invoked[request{own.Client, own.Seq}])
		if err == nil && e.Kind == raft.EntryCommand && other.Client == own.Client && sameNumber {
			indexes = append(indexes, index)
		}
	}
	slices.Sort(indexes)
	return indexes
}

func (c card) isLaterCopy(article, index string) bool {
	at := raft.Index(number(index))
	return slices.Index(c.committedCopies(), at) > 0 && (article == "this") == (at == c.entry.index)
}

// wasApplied checks a write against the values of the servers. It has taken effect once, at an index, or else
// several times if index is "".
func (c card) wasApplied(index string) bool {
	copies, op := c.committedCopies(), c.command().Op
	if index == "" {
		return len(copies) > 1 && !c.view.Verdict.ExactlyOnce
	}
	others := -len(copies) // the entries of other requests that write the same text
	for _, e := range c.committed {
		if other, err := kv.DecodeCommand(e.Data); err == nil && strings.Contains(other.Op.Value, op.Value) {
			others++
		}
	}
	for _, s := range c.view.Servers {
		for _, k := range s.KV.Keys {
			if k.Key == op.Key && bytes.Count(k.Value, []byte(op.Value)) > others+1 {
				return false
			}
		}
	}
	return len(copies) > 0 && int(copies[0]) == number(index)
}

// hidesRepeat reports whether a write has several committed copies, of which a card that only says "committed"
// is silent. A write whose session has expired has no effect at all.
func (c card) hidesRepeat() bool {
	own := c.command()
	hasEffect := c.view.Service.Find(own.Client, own.Seq) != nil && c.view.Playback == nil
	return own.Op.Kind.Writes() && own.Client != cluster.GivenClient && hasEffect && len(c.committedCopies()) > 1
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

// protect reports whether the servers have an anchor on their disks, every majority includes one of them,
// and each of them refuses every log without the card's entry.
func (c card) protect(servers []raft.ID, anchor position) bool {
	config := &c.view.Config
	others := slices.DeleteFunc(slices.Clone(config.Voters), func(id raft.ID) bool { return slices.Contains(servers, id) })
	overlapEveryMajority := len(others) <= len(config.Voters)/2 && len(config.Outgoing) == 0
	refuseAll := !slices.ContainsFunc(c.endsWithout(), func(end position) bool { return !anchor.isAfter(end) })
	return overlapEveryMajority && refuseAll && c.allStore(servers, anchor)
}

// winsAmong reports whether a candidate would get a majority from some voters alone, by their disks.
func (c card) winsAmong(candidate raft.ID, voters []raft.ID) bool {
	refuses := func(id raft.ID) bool {
		return c.view.Server(id) == nil || c.endOnDisk(id).isAfter(c.endOnDisk(candidate))
	}
	votes := slices.DeleteFunc(slices.Clone(voters), refuses)
	return len(votes) > len(c.view.Config.Voters)/2 && len(c.view.Config.Outgoing) == 0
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
