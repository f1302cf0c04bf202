package figures

import (
	"strings"
	"time"

	"raftarium/cmd/internal/figures/rows"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/picture/sheet"
	"raftarium/viz/scene"
)

// The limits of a film. A longer way loses its beginning.
const (
	maxEvents = 2000
	maxFrames = 900
	maxLength = 45 * time.Second
)

// The real times of a film.
const (
	frameTime = time.Second / 30
	// openingTime shows the first frame, to which the picture has just jumped.
	openingTime = 700 * time.Millisecond
)

// film is the way to a stop of a teacher's lesson, with the captions of the visualizer. It keeps no frames, and plays
// the run again for each use.
type film struct {
	figure
	first, last *cluster.Session // first is nil for a still figure
	lastView    cluster.View
	end         travel.Moment
	whyNoRows   error // nil unless the lesson has asked for rows in vain

	// The results of plan.
	shots   []shot
	skipped int  // the number of shots at the beginning that the limits leave out
	moves   bool // something happens
}

// shot describes a frame.
type shot struct {
	at      netsim.Time
	caption string
	length  time.Duration
	hold    time.Duration // the time that a change in the picture asks for, or 0
	settles bool          // it follows an event after the time of a write to the disk
}

// play plays the run, and calls visit for each frame. The view is valid only during that call. A frame comes after
// each event that changes the caption, so that every caption is true of its first picture.
func (f *film) play(visit func(*cluster.View, shot)) {
	s := f.first.Clone()
	options := f.sceneOptions(nil, false)
	if !f.view.Logs {
		options.Hidden |= script.PartLogs
	}
	captions := sheet.Captions(options)
	var view cluster.View
	s.View(&view)
	caption := captions(s)
	visit(&view, shot{at: s.Now(), caption: caption})

	atTheEnd := func() bool { return s.Events() >= f.end.Events && s.Now() >= f.end.At }
	p := pacer{showsMessages: f.showsMessages(), showsRefusals: f.view.Refusals, newsAt: s.Now()}
	p.holdFor(&view)
	for !atTheEnd() {
		step, settles := p.step(&view)
		target := min(s.Now().Add(step), f.end.At)
		next := shot{settles: settles}
		for reached := false; !reached; {
			reached = s.AdvanceWithin(target, 1) || atTheEnd()
			s.View(&view)
			next.caption = captions(s)
			next.hold = p.holdFor(&view)
			if next.caption != caption || next.hold > 0 {
				next.settles = false
				p.news(s.Now())
				break
			}
		}
		next.at = s.Now()
		caption = next.caption
		visit(&view, next)
	}
}

func (f *film) showsMessages() bool { return f.view.Cluster || f.history != nil }

// plan chooses the length of each frame, and finds the room that the frames need.
func (f *film) plan() {
	if f.first == nil {
		return
	}
	f.play(func(v *cluster.View, _ shot) { f.makeRoomFor(v) })

	f.series = &[2]scene.LogSeries{}
	f.planShots(f.measure)
	f.measure(f.atTheEnd())
}

// planShots chooses the length of each frame. It calls measure for the frames that may need more room than the one before.
func (f *film) planShots(measure func(frame)) {
	if f.first == nil {
		return
	}
	var measured netsim.EventID
	var first cluster.Stats
	var firstState string
	f.play(func(v *cluster.View, s shot) {
		if len(f.shots) == 0 {
			first = v.Stats
			firstState = visibleState(v)
		}
		f.shots = append(f.shots, s)
		if v.Events != measured || f.history != nil { // the arrow of a lost message goes without an event
			measure(f.onTheWay(v))
		}
		if v.Events != measured {
			measured = v.Events
			f.moves = f.moves || v.Stats.Messages != first.Messages || len(v.InFlight) > 0 || visibleState(v) != firstState
		}
	})

	setLengths(f.shots)
	f.skipped = countSkipped(f.shots)
}

// setLengths gives each change and each caption the time that a reader needs. The picture waits for that where the caption begins.
func setLengths(shots []shot) {
	for i := range shots {
		// Changes that come at once share one hold, at the last of them.
		s := &shots[i]
		s.length = max(s.hold, frameTime)
		if i+1 < len(shots) && shots[i+1].at.Sub(s.at) < time.Millisecond {
			shots[i+1].hold = max(shots[i+1].hold, s.hold)
			s.length = frameTime
		}
	}
	shots[0].length = openingTime

	read := map[string]bool{}
	for begin := 0; begin < len(shots); {
		end := begin
		var shown time.Duration
		for ; end < len(shots) && shots[end].caption == shots[begin].caption; end++ {
			shown += shots[end].length
		}
		waiting := begin
		if begin+1 < end && shots[begin+1].settles {
			waiting++
		}
		// The first caption is about the past, and the last one stays when the film has ended.
		if begin > 0 && end < len(shots) {
			needed := readingTime(shots[begin].caption, shots[begin-1].caption)
			if shots[end].at == shots[begin].at { // in a row of similar events at one instant, the last one has time to spare
				needed = min(needed, readingTime(shots[begin].caption, shots[end].caption))
			}
			if read[shots[begin].caption] {
				needed /= 2
			}
			shots[waiting].length += max(needed-shown, 0)
		}
		read[shots[begin].caption] = begin > 0
		begin = end
	}
}

// readingTime returns the least time for which a caption shows. A word that stays in its place needs no reading.
func readingTime(caption, previous string) time.Duration {
	const glance, word = 450 * time.Millisecond, 115 * time.Millisecond
	total := glance
	old := strings.Fields(previous)
	for i, w := range strings.Fields(caption) {
		if i >= len(old) || old[i] != w {
			total += word
		}
	}
	return total
}

// countSkipped returns the number of shots at the beginning without which a film keeps its limits.
func countSkipped(shots []shot) int {
	var length time.Duration
	for i := len(shots) - 1; i > 0; i-- {
		length += shots[i].length
		if length+shots[i-1].length > maxLength || len(shots)-i == maxFrames {
			return i
		}
	}
	return 0
}

// onTheWay returns the contents of a frame before the last one.
func (f *film) onTheWay(v *cluster.View) frame {
	shown := frame{view: *v}
	shown.view.Hidden = f.lastView.Hidden // the parts of the picture must not change while it plays
	if f.history != nil {
		shown.table = f.history.DescribeWithNews(rows.Moment{View: v, Moving: true}, lossTime)
	}
	return shown
}

// atTheEnd returns the contents of the last frame, which is the figure at rest. Only this one marks a column.
func (f *film) atTheEnd() frame {
	shown := frame{view: f.lastView, subject: f.options.Subject}
	if f.history != nil {
		shown.table = f.history.DescribeWithNews(rows.Moment{View: &f.lastView, Marks: f.marksOf(shown.subject)}, lossTime)
	}
	return shown
}
