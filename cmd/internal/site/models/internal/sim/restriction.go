package sim

// The minimum and maximum log lengths in [Restriction].
const (
	CommonEntries = 2 // from term 1, in all logs
	LongestLog    = 6
)

// RestrictionPosition is a position in the election restriction model.
type RestrictionPosition struct {
	Rule         Rule
	VoterLog     int // length of S2's log
	CandidateLog int // length of S3's log
}

// Knobs implements [Position].
func (at RestrictionPosition) Knobs() []int {
	return []int{int(at.Rule), at.VoterLog, at.CandidateLog}
}

// WithRule implements [Switchable].
func (at RestrictionPosition) WithRule(rule Rule) Position {
	at.Rule = rule
	return at
}

// RestrictionOutcome is the result of [Restriction].
type RestrictionOutcome struct {
	At        RestrictionPosition
	OldLeader Server
	Voter     Server
	Candidate Server
	Committed int // the last index that the old leader has committed
}

// Won reports whether the candidate was elected despite missing a committed entry.
func (o RestrictionOutcome) Won() bool {
	lastCommitted := o.OldLeader.Log.At(o.Committed)
	return o.Candidate.Leads() && !o.Candidate.Log.Has(lastCommitted)
}

// Restriction has S3 ask S2 for its vote after the leader, S1, crashes.
func Restriction(at RestrictionPosition) RestrictionOutcome {
	c := newCluster(3, at.Rule.rulesOff("compare-last-terms"))
	c.campaign(election{candidate: 1, term: 1, reaches: []int{2, 3}})
	c.propose(1, blanks(CommonEntries)...)
	c.replicate(1, upTo{2: CommonEntries, 3: CommonEntries})

	// S3 fills its own log without replicating it.
	c.campaign(election{candidate: 3, term: 2, reaches: []int{2}})
	c.propose(3, blanks(at.CandidateLog-CommonEntries)...)

	// S1 replicates only to S2, and then crashes.
	c.campaign(election{candidate: 1, term: 3, reaches: []int{2}})
	c.replicate(1, upTo{2: CommonEntries})
	c.propose(1, blanks(LongestLog-CommonEntries)...)
	c.replicate(1, upTo{2: at.VoterLog})
	oldLeader := c.server(1)
	oldLeader.Crashed = true

	c.campaign(election{candidate: 3, term: 4, reaches: []int{2}})
	return RestrictionOutcome{
		At:        at,
		OldLeader: oldLeader,
		Voter:     c.server(2),
		Candidate: c.server(3),
		Committed: c.committed,
	}
}
