package voice

import (
	"strings"
	"time"
	"unicode/utf8"

	"raftarium/viz/internal/caption/voice/internal/query"
)

// The real times of a caption.
const (
	shortestReadingTime = 2 * time.Second
	searchTime          = 1500 * time.Millisecond // to find the cell that a sentence is about

	// If no other news follows, major news stays for one of these times after it has been read.
	goodOrBadNewsTime = 1500 * time.Millisecond
	proposalTime      = 8 * time.Second // so that the user can take the proposed step
)

// caption is the fact on the screen, with the progress of its reader.
//
// At 20 characters per second, a fact of 60 characters begins with a readAt of 3 s. If " Press Heal." is added at the
// age of 5 s, readAt becomes 5.6 s.
type caption struct {
	fact
	sentence Sentence      // that of the fact with its proposal, as of the last refresh; zero before the first
	age      time.Duration // the real time since the caption appeared
	readAt   time.Duration // the age at which the user has read it
}

func newCaption(f fact) caption {
	c := caption{fact: f, readAt: max(readingTime(f.Text), shortestReadingTime)}
	pointsAtLogs := f.Subject.Index != 0 || f.precedesOverwrite
	if f.rank >= rankMajor && pointsAtLogs {
		c.readAt += searchTime
	}
	return c
}

// readingTime returns the real time in which a user reads a text.
func readingTime(text string) time.Duration {
	const charactersPerSecond = 20
	return time.Duration(utf8.RuneCountInString(text)) * time.Second / charactersPerSecond
}

func (c *caption) elapse(real time.Duration) { c.age += real }

func (c *caption) isRead() bool { return c.age >= c.readAt }

// refresh lets the sentence follow the run, and gives the user the time to read any new words.
func (c *caption) refresh(in *RunState, majorNewsWaits bool) {
	if c.renew != nil {
		now := c.renew(&in.Run)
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

// sentenceFor returns the sentence of the fact, with a proposal if one is due.
func (c *caption) sentenceFor(in *RunState, majorNewsWaits bool) Sentence {
	switch {
	case in.AwaitsPlay:
		return withPlay(&c.fact)
	case c.sentence.Next == NoStep && majorNewsWaits: // a new proposal waits for that news
		return c.fact.Sentence
	}
	return in.proposalWriter().withStep(&c.fact, in.nextStep(&c.fact))
}

// hasShownLongEnough reports whether a fact about the state may replace the caption, although that is still true.
func (c *caption) hasShownLongEnough(in *RunState, majorNewsWaits bool) bool {
	switch {
	case !c.isRead():
		return false
	case in.IsStalled() || in.awaitedTimeout() != nil: // only the state explains this wait
		return true
	case c.display == displayUntilFalse:
		return false
	case c.rank != rankState && query.NewsIsNear(&in.Run): // the state would only flicker between two captions of news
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

// saysLessThan reports whether a fact about the state is worth showing in place of the caption.
func (c *caption) saysLessThan(state *fact) bool {
	if isNews := c.rank != rankState; isNews {
		return state.display != displayAsFallback
	}
	return state.source != c.source || !state.isLike(c.fact)
}
