// Package voice chooses the caption above the cluster view, and sets the pace of the Auto speed.
//
// Start reading at [Voice]. It works with "facts": candidate captions that can check whether they're still true. There
// are two kinds. News reports an event ("S4 wins term 2.") and comes from a note, the simulator's record of that event.
// A state fact ("No server leads.") fills the time between news.
//
// # Structure
//
//	notes -> newsReader -> newsWriter -> newsQueue --+
//	                                                 +-> shownFact -> Caption
//	view  -> stateSources ---------------------------+
//
// Only the Voice persists between ticks. Everything else is computed from the [RunState].
//
//   - The wording lives in words_*.go, as pure functions of a [diagnosis.Run]. tellX returns news and describeX returns
//     a state fact, although entering a state can be news too (see newsReader.readStates). Both return the zero fact if
//     they have nothing to say. They can't see the queue or the current caption.
//   - [Voice.Play] schedules the facts, as does factAtArrival after a jump. One fact is shown at a time, and it's
//     discarded as soon as it becomes false. A fact's rank is its priority, and its topic groups it with facts that
//     would repeat it (see topicRules).
//   - Once the last action has played out, the caption ends with a "proposal" that suggests the next. step.go picks the
//     [Step], with help from a tour, and proposalWriter phrases it. While one safety rule is off, a recipe replaces the
//     tour; see recipes.go.
//   - Package pace sets the speed, and package query holds shared queries about the cluster.
//
// # Adding a caption
//
//  1. Write a function that calls newsFact or stateFact. If news can become false, give it a condition with trueWhile.
//     A state fact only needs to pass the values in its text to dependsOn.
//  2. Call it from newsWriter.tell, or list it in stateSources. News needs a topic, and most topics are shown only
//     once.
//  3. Add a claim, which independently tests that the caption is true; see claims_test.go.
//
// A caption must be true, including any reason it gives. If the reason is uncertain, state only the event. The caption
// must also match what's on screen. If the run will move on before the user has read it, use the past tense or keep the
// text up to date with fact.rebuild.
//
// # What to check before giving a reason or a prediction
//
//   - FollowsFigure2: Raft's guarantees hold. FollowsRaft also requires each new leader to append a no-op (§8), which
//     commits the entries from earlier terms.
//   - facts.CoversFaults and facts.AcceptsActions: the run is a simulation. Both are false for a recording, which
//     doesn't show every fault.
//   - Connected: the link works both ways and the second server is running. ServerView.Quorum means that a server is
//     running and connected to a majority. Reach.TwoWay counts the connected voters, including the server itself.
//   - HasBlocker: something is known to keep a leader from committing. We call that a "blocker".
//   - IsBlocked: a blocker prevents both commits and elections. This is reported immediately.
//   - IsStalled: clients have waited for three election timeouts and at least a second, whatever the reason.
//   - HasWorkload: clients start operations by themselves. HasBusyClient: some client is waiting for a result.
package voice
