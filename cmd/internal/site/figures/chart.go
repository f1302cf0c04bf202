package figures

import (
	"cmp"
	"slices"
	"strconv"

	"raftarium/netsim"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/text"
)

// chart draws one frame of a timeline.
type chart struct {
	plot
	servers []raft.ID // by lane
}

func (c *chart) y(id raft.ID) float32 {
	lane := c.lanes.H / float32(len(c.servers))
	return c.lanes.Y + lane*(float32(slices.Index(c.servers, id))+0.5)
}

// message draws the way of a message so far, and a cross at its loss.
func (c *chart) message(m *sentMessage) {
	from, to := c.y(m.From.Server), c.y(m.To.Server)
	end := m.Due
	endsInCross := m.Lost && m.Why != netsim.LostDown.String() // a crashed receiver explains itself
	if m.Lost {
		end = m.LostAt
	}
	if endsInCross {
		to = c.heightOfLoss(m)
	}

	since, until := max(m.Sent, c.from), min(c.now, end)
	if until <= since || (endsInCross && m.isHeartbeat) { // the many crosses of heartbeats would hide the others
		return
	}
	at := func(t netsim.Time) draw.Point {
		return draw.Point{X: c.x(t), Y: from + (to-from)*float32(t-m.Sent)/float32(end-m.Sent)}
	}
	if m.isPreVote {
		c.list.Line(c.theme.Warning, 2.5, at(since), at(until))
	} else {
		c.list.Line(c.theme.Dim.Fade(0.7), 1, at(since), at(until))
	}
	if endsInCross && until == end {
		draw.Cross(c.list, at(end), 4.5, 2, c.theme.Danger)
	}
}

// heightOfLoss returns the y of a lost message's cross. It lies before the first lane that the sender cannot reach, or else
// before that of the receiver. So if S3 is cut off, its message to S1 ends between S3 and S2, and touches no other bar.
func (c *chart) heightOfLoss(m *sentMessage) float32 {
	lane := slices.Index(c.servers, m.From.Server)
	step := cmp.Compare(slices.Index(c.servers, m.To.Server), lane)
	for {
		next := c.servers[lane+step]
		if next == m.To.Server || slices.Contains(m.cutOff, next) {
			return (c.y(c.servers[lane]) + c.y(next)) / 2
		}
		lane += step
	}
}

// preVoteLabels names each pre-vote whose way has ended: at the bar of its receiver, or at that of its sender if it is lost.
// It leaves out a label that would cover an earlier one.
func (c *chart) preVoteLabels(messages []sentMessage) {
	const height, gap = 15, 6
	var taken []draw.Rect
	for i := range messages {
		m := &messages[i]
		words := "pre-vote"
		end := m.Due
		server, other := m.To.Server, m.From.Server
		if m.isIgnored {
			words = "pre-vote ignored"
		} else if m.Lost {
			end = m.LostAt
			server, other = other, server
		}
		if !m.isPreVote || end < c.from || c.now < end {
			continue
		}

		box := draw.Rect{Y: c.y(server) + barHeight/2 + 1, W: text.Width(draw.SansBold, smallText, words) + gap, H: height}
		if c.y(other) < c.y(server) {
			box.Y -= barHeight + height + 2
		}
		box.X = min(c.x(end)+gap, c.lanes.X+c.lanes.W-box.W)
		if slices.ContainsFunc(taken, func(r draw.Rect) bool { return !r.Intersect(box).Empty() }) {
			continue
		}
		taken = append(taken, box)
		c.list.Rect(box, 3, c.theme.Background)
		c.list.Text(box.Center(), words, draw.SansBold, smallText, draw.Center, c.theme.Warning)
	}
}

// period draws the part of a period up to the present, with its term where that has room.
func (c *chart) period(p period) {
	from, to := c.x(p.from), c.x(min(p.to, c.now))
	if to <= from {
		return
	}
	bar := draw.Rect{X: from, Y: c.y(p.server) - barHeight/2, W: to - from, H: barHeight}
	ink := c.bar(bar, p.state)

	label := "crashed"
	if p.state.up {
		label = "term " + strconv.Itoa(int(p.state.term))
	}
	const wordRoom, numberRoom = 52, 12
	room := c.x(p.to) - from
	if room < wordRoom && p.state.up {
		label = strconv.Itoa(int(p.state.term))
	}
	if bar.W >= wordRoom || (room < wordRoom && bar.W >= numberRoom && p.state.up) {
		c.list.Text(draw.Point{X: from + 4, Y: bar.Center().Y}, label, draw.Sans, smallText, draw.Left, ink)
	}
}

// bar draws the shape of a state, like that of a server in the cluster, and returns the colour for a text on it.
func (c *chart) bar(r draw.Rect, s serverState) (ink draw.Color) {
	colour := c.theme.Term(s.term)
	switch {
	case !s.up:
		c.list.Rect(r, 0, c.theme.Raised)
		return c.theme.Dim
	case s.role == raft.Leader:
		c.list.Rect(r, 3, colour)
		return c.theme.OnTerm
	case s.role == raft.Candidate:
		c.list.DashedBox(r, 3, c.theme.Background.Mix(colour, 0.2), colour, 2, 4, 3)
	default:
		c.list.Box(r, 3, c.theme.Background, colour, 1.5)
	}
	return c.theme.Text
}

// key explains the shapes, in a line that begins at a point.
func (c *chart) key(at draw.Point) {
	const mark, item = 14, 84
	label := func(text string) {
		c.list.Text(draw.Point{X: at.X + mark + 5, Y: at.Y}, text, draw.Sans, smallText, draw.Left, c.theme.Dim)
		at.X += item
	}
	for _, role := range []raft.Role{raft.Leader, raft.Follower, raft.Candidate} {
		c.bar(draw.Rect{X: at.X, Y: at.Y - mark/2, W: mark, H: mark}, serverState{up: true, role: role})
		label(role.String())
	}
	c.list.Line(c.theme.Dim, 1, draw.Point{X: at.X + 3, Y: at.Y - mark/2}, draw.Point{X: at.X + mark - 3, Y: at.Y + mark/2})
	label("message")
}
