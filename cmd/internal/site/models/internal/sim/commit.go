package sim

// Indexes of two entries in the leader's log in [Commit].
const (
	OldEntry = 2 // v=a, from term 2
	OwnEntry = 3 // from term 4, which S1 leads
)

// CommitPosition is a position in the commit rule model.
type CommitPosition struct {
	Rule       Rule
	S2, S3, S4 int // the lengths of the followers' logs
}

// Knobs implements [Position].
func (at CommitPosition) Knobs() []int { return []int{int(at.Rule), at.S2, at.S3, at.S4} }

// WithRule implements [Switchable].
func (at CommitPosition) WithRule(rule Rule) Position {
	at.Rule = rule
	return at
}

// WithLog returns the position with a new log length for server id, which must be 2, 3 or 4.
func (at CommitPosition) WithLog(id, length int) CommitPosition {
	switch id {
	case 2:
		at.S2 = length
	case 3:
		at.S3 = length
	case 4:
		at.S4 = length
	}
	return at
}

// CommitOutcome is the result of [Commit]. Both slices hold S1 to S5.
type CommitOutcome struct {
	At        CommitPosition
	Now       []Server // in term 4
	Committed int      // the highest index committed by then
	Future    []Server // after S5 goes on to ask everyone for a vote
}

// Leader returns S1 in term 4.
func (o CommitOutcome) Leader() Server { return o.Now[0] }

// Rival returns S5 after its next election.
func (o CommitOutcome) Rival() Server { return o.Future[4] }

// Copies returns how many servers store the leader's entry at index.
func (o CommitOutcome) Copies(index int) int {
	entry := o.Leader().Log.At(index)
	copies := 0
	for _, s := range o.Now {
		if s.Log.Has(entry) {
			copies++
		}
	}
	return copies
}

// Won reports whether the old entry is committed although S5 could still be elected.
func (o CommitOutcome) Won() bool { return o.Committed >= OldEntry && o.Rival().Leads() }

// Commit plays out Figure 8 of the paper, until S1 leads term 4 and the followers' logs have the requested lengths.
func Commit(at CommitPosition) CommitOutcome {
	c := newCluster(5, at.Rule.rulesOff("current-term-commit"))
	c.campaign(election{candidate: 3, term: 1, reaches: []int{1, 2, 4, 5}})
	c.propose(3, "v=0")
	c.replicate(3, upTo{1: 1, 2: 1, 4: 1, 5: 1})

	// Figure 8 (a)
	c.campaign(election{candidate: 1, term: 2, reaches: []int{2, 3, 4, 5}})
	c.propose(1, "v=a")
	c.replicate(1, upTo{2: at.S2})

	// Figure 8 (b)
	c.campaign(election{candidate: 5, term: 3, reaches: []int{3, 4}})
	c.propose(5, "v=b")
	c.start(5) // restart, so that S5 forgets its commit index

	// Figure 8 (c) or (e)
	limits := upTo{2: at.S2, 3: at.S3, 4: at.S4}
	c.campaign(election{candidate: 1, term: 4, reaches: []int{2, 3, 4}})
	c.replicate(1, limits)
	c.propose(1, "get v")
	c.replicate(1, limits)
	o := CommitOutcome{At: at, Now: c.servers(1, 2, 3, 4, 5), Committed: c.committed}
	o.Now[4].Crashed = true

	// The election of Figure 8 (d)
	c.campaign(election{candidate: 5, term: 5, reaches: []int{1, 2, 3, 4}})
	o.Future = c.servers(1, 2, 3, 4, 5)
	return o
}
