package voice

import "slices"

// A run has more news than a user can read. These filters remove news from the queue, in the order in which they stand
// here. The first one also runs after a jump, and the others only while the run plays.

// dropOutdated drops the news that is false or old. While the run plays, minor news ages four times as fast, and the
// last result of an operation does not age, because the user waits for it even at a high speed.
func (run *RunState) dropOutdated(q *newsQueue, playing bool) {
	var lastResult topic
	for _, f := range q.facts {
		if f.topic.kind == topicResult && playing {
			lastResult = f.topic
		}
	}

	q.drop(func(f fact) bool {
		lifetime := newsLifetime
		if f.rank == rankMinor && playing {
			lifetime /= 4
		}
		isRepeated := f.topic == summaryTopic && q.told[summaryTopic]
		isOld := run.Now.Sub(f.at) > lifetime && f.topic != lastResult
		return isOld || isRepeated || !f.isTrue(run)
	})
}

// dropWhilePlaying drops or postpones the news that would be in the way of a more important caption.
func (run *RunState) dropWhilePlaying(q *newsQueue) {
	q.drop(func(f fact) bool { return f.rank == rankSilent })
	if run.IsStalled() {
		q.drop(fact.repeatsInAStall)
	}
	if run.userClient() != nil { // the user waits for the result of this client's operation
		q.drop(func(f fact) bool { return f.rank < rankMajor || f.topic.kind == topicCommit })
	}

	if run.overwriteIsNear() {
		q.postponeSuccesses()
	} else {
		q.resumeSuccesses(run)
	}

	for _, f := range slices.Backward(q.facts) { // a drop moves only the later facts
		if q.hasOvertaken(&f) {
			q.dropTopic(f.topic)
		}
	}
}

// repeatsInAStall reports whether news is unimportant, or tells of an attempt that recurs while nothing commits,
// such as yet another election. Such news would hide the reason for the stall.
func (f fact) repeatsInAStall() bool {
	return f.rank < rankMajor || slices.Contains([]topicKind{topicElection, topicSplitVote, topicWin, topicStepDown, topicOverwrite}, f.topic.kind)
}

// hasOvertaken reports whether the outcome of an operation has made news about one of its steps needless.
func (q *newsQueue) hasOvertaken(step *fact) bool {
	result := topic{kind: topicResult, subject: step.About}
	switch step.topic.kind {
	case topicRedirect, topicTimeout, topicCommit: // it would delay the result
		return q.has(result)
	case topicOverwrite: // it would tell of a loss after the success
		return step.Tone != Violated && (q.told[result] || q.told[topic{kind: topicExactlyOnce, subject: step.About}])
	}
	return false
}

// dropDistractions empties a queue without major news if its next fact would delay the caption about an overwrite, an
// obstacle or the end of concurrent Appends. shown is the topic of the caption on the screen.
func (run *RunState) dropDistractions(q *newsQueue, shown topic) {
	news := q.next()
	if news == nil || news.rank >= rankMajor {
		return
	}
	onlyRepeats := news.topic == shown && !run.newsIsNear()
	hidesObstacle := !news.lacksQuorum && run.IsBlocked() // news with lacksQuorum names the obstacle itself
	if run.overwriteIsNear() || onlyRepeats || hidesObstacle {
		q.drop(func(fact) bool { return true })
	}
}
