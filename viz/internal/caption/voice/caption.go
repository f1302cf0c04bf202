package voice

import (
	"strings"
	"time"
	"unicode/utf8"

	"raftarium/viz/internal/caption/voice/internal/query"
)

// Display times for a caption, in real time.
const (
	minReadingTime = 2 * time.Second
	searchTime     = 1500 * time.Millisecond // extra time to find the cell that a caption mentions

	// If no other news follows, major news lingers this long after it has been read.
	goodOrBadNewsTime = 1500 * time.Millisecond
	proposalTime      = 8 * time.Second // so that the user can take the proposed step
)

// caption is the fact on screen, with an estimate of when the user will have read it.
//
// At 20 characters per second, a 60-character fact starts with a readAt of 3 s. If " Press Heal." is appended at age 5
// s, readAt becomes 5.6 s.
type caption struct {
	fact
	sentence Sentence      // the fact plus its proposal, as of the last refresh; initially zero
	age      time.Duration // the real time since the caption appeared
	readAt   time.Duration // the age by which the user will have read it
}

func newCaption(f fact) caption {
	c := caption{fact: f, readAt: max(readingTime(f.Text), minReadingTime)}
	pointsAtLogs := f.Subject.Index != 0 || f.precedesOverwrite
	if f.rank >= rankMajor && pointsAtLogs {
		c.readAt += searchTime
	}
	return c
}

func readingTime(text string) time.Duration {
	const charactersPerSecond = 20
	return time.Duration(utf8.RuneCountInString(text)) * time.Second / charactersPerSecond
}

func (c *caption) elapse(real time.Duration) { c.age += real }

func (c *caption) isRead() bool { return c.age >= c.readAt }

// refresh brings the text up to date with the run, and allows extra reading time for any new words.
func (c *caption) refresh(in *RunState, majorNewsWaits bool) {
	if c.rebuild != nil {
		now := c.rebuild(&in.Run)
		if now.Text != c.Text { // only the last sentence can differ
			sentences := strings.SplitAfter(now.Text, ". ")
			c.readAt = max(c.readAt, c.age+readingTime(sentences[len(sentences)-1]))
		}
		c.fact.Sentence = now.Sentence
		c.fact.wordings = now.wordings
		c.fact.display = now.display
	}

	s := c.sentenceFor(in, majorNewsWaits)
	if s.Next != c.sentence.Next {
		c.readAt = max(c.readAt, c.age) + readingTime(s.Text) - readingTime(c.Text)
	}
	c.sentence = s
}

// sentenceFor returns the fact's sentence, plus a proposal if one is due.
func (c *caption) sentenceFor(in *RunState, majorNewsWaits bool) Sentence {
	switch {
	case in.AwaitsPlay:
		return withPlay(&c.fact)
	case c.sentence.Next == NoStep && majorNewsWaits: // hold back a new proposal until after that news
		return c.fact.Sentence
	}
	return in.proposalWriter().withStep(&c.fact, in.nextStep(&c.fact))
}

// hasShownLongEnough reports whether a state fact may replace the caption even though it's still true.
func (c *caption) hasShownLongEnough(in *RunState, majorNewsWaits bool) bool {
	switch {
	case !c.isRead():
		return false
	case in.IsStalled() || in.awaitedTimeout() != nil: // only the state explains this wait
		return true
	case c.display == displayUntilFalse:
		return false
	case c.rank != rankState && query.NewsIsNear(&in.Run): // the state would only flash up between two news items
		return false
	case c.rank < rankMajor:
		return true
	}

	mayStayForProposal := in.ProposesSteps && c.topic != actionTopic && !in.IsBlocked()
	if mayStayForProposal && c.sentenceFor(in, majorNewsWaits).Next != NoStep {
		isOnScreen := c.sentence.Next != NoStep
		return isOnScreen && c.age >= c.readAt+proposalTime
	}
	return c.Tone == Neutral || c.age >= c.readAt+goodOrBadNewsTime
}

// saysLessThan reports whether state is worth showing instead of the caption.
func (c *caption) saysLessThan(state *fact) bool {
	if isNews := c.rank != rankState; isNews {
		return state.display != displayAsFallback
	}
	return state.source != c.source || !state.isLike(c.fact)
}
