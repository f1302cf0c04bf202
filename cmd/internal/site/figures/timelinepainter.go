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

// timelinePainter draws one frame of a timeline.
type timelinePainter struct {
	plot
	servers []raft.ID // indexed by lane
}

func (tp *timelinePainter) y(id raft.ID) float32 {
	lane := tp.lanes.H / float32(len(tp.servers))
	return tp.lanes.Y + lane*(float32(slices.Index(tp.servers, id))+0.5)
}

// message draws m's path so far, with a cross where it was lost.
func (tp *timelinePainter) message(m *sentMessage) {
	from, to := tp.y(m.From.Server), tp.y(m.To.Server)
	end := m.Due
	endsInCross := m.Lost && m.Why != netsim.LostDown.String() // no cross is needed if the receiver has crashed
	if m.Lost {
		end = m.LostAt
	}
	if endsInCross {
		to = tp.lossY(m)
	}

	since, until := max(m.Sent, tp.from), min(tp.now, end)
	if until <= since || (endsInCross && m.isHeartbeat) { // lost heartbeats would drown out the other crosses
		return
	}
	at := func(t netsim.Time) draw.Point {
		return draw.Point{X: tp.x(t), Y: from + (to-from)*float32(t-m.Sent)/float32(end-m.Sent)}
	}
	if m.isPreVote {
		tp.list.Line(tp.theme.Warning, 2.5, at(since), at(until))
	} else {
		tp.list.Line(tp.theme.Dim.Fade(0.7), 1, at(since), at(until))
	}
	if endsInCross && until == end {
		draw.Cross(tp.list, at(end), 4.5, 2, tp.theme.Danger)
	}
}

// lossY returns the y coordinate of a lost message's cross: just short of the first lane that the sender can't reach,
// or else of the receiver's lane. If S3 is cut off, for example, its message to S1 ends between S3 and S2 without
// touching another bar.
func (tp *timelinePainter) lossY(m *sentMessage) float32 {
	lane := slices.Index(tp.servers, m.From.Server)
	step := cmp.Compare(slices.Index(tp.servers, m.To.Server), lane)
	for {
		next := tp.servers[lane+step]
		if next == m.To.Server || slices.Contains(m.cutOff, next) {
			return (tp.y(tp.servers[lane]) + tp.y(next)) / 2
		}
		lane += step
	}
}

// preVoteLabels labels delivered pre-votes at the receiver's bar, and lost ones at the sender's. It skips labels that
// would overlap an earlier label.
func (tp *timelinePainter) preVoteLabels(messages []sentMessage) {
	const height, gap = 15, 6
	var taken []draw.Rect
	for i := range messages {
		m := &messages[i]
		label := "pre-vote"
		end := m.Due
		server, other := m.To.Server, m.From.Server
		if m.isIgnored {
			label = "pre-vote ignored"
		} else if m.Lost {
			end = m.LostAt
			server, other = other, server
		}
		if !m.isPreVote || end < tp.from || tp.now < end {
			continue
		}

		box := draw.Rect{Y: tp.y(server) + barHeight/2 + 1, W: text.Width(draw.SansBold, smallText, label) + gap, H: height}
		if tp.y(other) < tp.y(server) {
			box.Y -= barHeight + height + 2
		}
		box.X = min(tp.x(end)+gap, tp.lanes.X+tp.lanes.W-box.W)
		if slices.ContainsFunc(taken, func(r draw.Rect) bool { return !r.Intersect(box).Empty() }) {
			continue
		}
		taken = append(taken, box)
		tp.list.Rect(box, 3, tp.theme.Background)
		tp.list.Text(box.Center(), label, draw.SansBold, smallText, draw.Center, tp.theme.Warning)
	}
}

// period draws p up to the current time, labelled with its term if there's space.
func (tp *timelinePainter) period(p period) {
	from, to := tp.x(p.from), tp.x(min(p.to, tp.now))
	if to <= from {
		return
	}
	bar := draw.Rect{X: from, Y: tp.y(p.server) - barHeight/2, W: to - from, H: barHeight}
	ink := tp.bar(bar, p.state)

	label := "crashed"
	if p.state.up {
		label = "term " + strconv.Itoa(int(p.state.term))
	}
	const wordWidth, numberWidth = 52, 12
	space := tp.x(p.to) - from
	if space < wordWidth && p.state.up {
		label = strconv.Itoa(int(p.state.term))
	}
	if bar.W >= wordWidth || (space < wordWidth && bar.W >= numberWidth && p.state.up) {
		tp.list.Text(draw.Point{X: from + 4, Y: bar.Center().Y}, label, draw.Sans, smallText, draw.Left, ink)
	}
}

// bar draws a bar styled like a server in the cluster view, and returns the text colour to use on it.
func (tp *timelinePainter) bar(r draw.Rect, s serverState) (ink draw.Color) {
	colour := tp.theme.Term(s.term)
	switch {
	case !s.up:
		tp.list.Rect(r, 0, tp.theme.Raised)
		return tp.theme.Dim
	case s.role == raft.Leader:
		tp.list.Rect(r, 3, colour)
		return tp.theme.OnTerm
	case s.role == raft.Candidate:
		tp.list.DashedBox(r, 3, tp.theme.Background.Mix(colour, 0.2), colour, 2, 4, 3)
	default:
		tp.list.Box(r, 3, tp.theme.Background, colour, 1.5)
	}
	return tp.theme.Text
}

// legend draws a one-line legend, starting at the given point.
func (tp *timelinePainter) legend(at draw.Point) {
	const mark, item = 14, 84
	label := func(text string) {
		tp.list.Text(draw.Point{X: at.X + mark + 5, Y: at.Y}, text, draw.Sans, smallText, draw.Left, tp.theme.Dim)
		at.X += item
	}
	for _, role := range []raft.Role{raft.Leader, raft.Follower, raft.Candidate} {
		tp.bar(draw.Rect{X: at.X, Y: at.Y - mark/2, W: mark, H: mark}, serverState{up: true, role: role})
		label(role.String())
	}
	tp.list.Line(tp.theme.Dim, 1, draw.Point{X: at.X + 3, Y: at.Y - mark/2}, draw.Point{X: at.X + mark - 3, Y: at.Y + mark/2})
	label("message")
}
