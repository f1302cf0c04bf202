package sim

import "raftarium/raft"

// RivalColumns is the number of servers in the row of a [RivalsPosition].
const RivalColumns = 5

// RivalsPosition is a position in the [Votes] and [Lists] models, which show five servers in a row with a candidate at
// each end. Columns are numbered from 1.
type RivalsPosition struct {
	Rule Rule

	// Left and Right are the farthest columns that each candidate's request has reached. For example, 2 and 3 mean that
	// the left candidate has reached columns 1–2, and the right candidate columns 3–5.
	Left, Right int

	// RightFirst is how many voters got the right candidate's request before the left's. They're the last ones that the
	// left request reached. Any other voter with both requests got the left one first.
	RightFirst int
}

// Knobs implements [Position].
func (at RivalsPosition) Knobs() []int {
	return []int{int(at.Rule), at.Left, at.Right, at.RightFirst}
}

// WithRule implements [Switchable].
func (at RivalsPosition) WithRule(rule Rule) Position {
	at.Rule = rule
	return at
}

// DeliverLeft returns the position after the left candidate's request reaches all voters up to column. Deliveries can't
// be undone, since a voter might then change its vote.
func (at RivalsPosition) DeliverLeft(column int) RivalsPosition {
	for at.Left < column {
		at.Left++
		if at.Left >= at.Right {
			at.RightFirst++
		}
	}
	return at
}

// DeliverRight is like DeliverLeft for the right candidate.
func (at RivalsPosition) DeliverRight(column int) RivalsPosition {
	at.Right = min(at.Right, column)
	return at
}

// arrivals returns the requests delivered to the voters in row, in the order that each voter receives them.
func (at RivalsPosition) arrivals(row []int) []voteRequest {
	var requests []voteRequest
	for column := 2; column < RivalColumns; column++ {
		voter := row[column-1]
		fromLeft := voteRequest{candidate: row[0], voter: voter}
		fromRight := voteRequest{candidate: row[RivalColumns-1], voter: voter}
		reachedByLeft := column <= at.Left
		reachedByRight := column >= at.Right
		leftCameFirst := column <= at.Left-at.RightFirst

		switch {
		case reachedByLeft && reachedByRight && leftCameFirst:
			requests = append(requests, fromLeft, fromRight)
		case reachedByLeft && reachedByRight:
			requests = append(requests, fromRight, fromLeft)
		case reachedByLeft:
			requests = append(requests, fromLeft)
		case reachedByRight:
			requests = append(requests, fromRight)
		}
	}
	return requests
}

// RivalsOutcome is the result of [Votes] or [Lists].
type RivalsOutcome struct {
	At  RivalsPosition
	Row []Server // from left to right
}

// Column returns the server in the given 1-based column.
func (o RivalsOutcome) Column(column int) Server { return o.Row[column-1] }

// Left returns the left candidate.
func (o RivalsOutcome) Left() Server { return o.Column(1) }

// Right returns the right candidate.
func (o RivalsOutcome) Right() Server { return o.Column(RivalColumns) }

// Won reports whether both candidates were elected.
func (o RivalsOutcome) Won() bool { return o.Left().Leads() && o.Right().Leads() }

// Votes has S1 and S5 compete in term 1. With the wrong rule, a server may vote for both.
func Votes(at RivalsPosition) RivalsOutcome {
	c := newCluster(5, at.Rule.rulesOff("one-vote-per-term"))
	return compete(c, []int{1, 2, 3, 4, 5}, at)
}

// OldVoters is the number of voters before the change in [Lists]. They occupy the first columns.
const OldVoters = 3

// Lists has S2 and S5 compete during a change from three voters to five. With the wrong rule, the change has no joint
// configuration. The row is S2, S3, S1, S4, S5.
func Lists(at RivalsPosition) RivalsOutcome {
	c := newCluster(OldVoters, at.Rule.rulesOff("joint-consensus"))
	c.start(4)
	c.start(5)
	limits := upTo{2: 2, 3: 2, 4: 3, 5: 3}
	c.campaign(election{candidate: 1, term: 1, reaches: []int{2, 3}})
	c.propose(1, blanks(1)...)
	c.replicate(1, limits)

	// Entry 2 adds S4 and S5 as learners.
	c.step(1, &raft.ChangeMembership{Voters: []raft.ID{1, 2, 3}, Learners: []raft.ID{4, 5}})
	c.replicate(1, limits)

	// Entry 3 makes them voters, but S2 and S3 do not get it. Then S1 restarts.
	c.step(1, &raft.ChangeMembership{Voters: []raft.ID{1, 2, 3, 4, 5}})
	c.replicate(1, limits)
	c.start(1)

	return compete(c, []int{2, 3, 1, 4, 5}, at)
}

// compete times out the servers at both ends of row, and delivers their requests as the position specifies.
func compete(c *cluster, row []int, at RivalsPosition) RivalsOutcome {
	c.timeOut(row[0])
	c.timeOut(row[RivalColumns-1])
	c.deliverVotes(at.arrivals(row))
	return RivalsOutcome{At: at, Row: c.servers(row...)}
}
