// Package voice chooses the caption above the cluster, and the pace of the speed Auto.
//
// A fact is a caption with a test of its truth. News is a fact about an event: "S4 wins term 2." It comes from a note,
// which is the simulator's record of that event. A fact about the state fills the time between news: "No server leads."
//
// # Parts
//
//	notes -> newsReader -> newsWriter -> newsQueue --+
//	                                                 +-> caption -> Sentence
//	view  -> stateSources ---------------------------+
//
// Only a [Voice] and its four fields last from one tick to the next. All else is computed from the [RunState].
//
//   - The words are in the files words_*.go, as plain functions of a [diagnosis.Run]. tellX returns news, and describeX a
//     fact about the state, whose beginning may be news too (newsReader.readStates). Each returns the zero fact if it has
//     nothing to say. They see neither the queue nor the caption, and influence them only through their fact.
//   - The schedule is in [Voice.Play] and, after a jump, in factAtArrival. It shows one fact at a time, and drops a fact for
//     good as soon as its test fails. It goes by a fact's rank, which is its importance, and by its topic, which groups
//     the facts that repeat each other: see topicRules.
//   - When the last action has no more effects, the caption ends with a proposal for the next one. step.go chooses the
//     step, with the help of a tour, and a proposalWriter words it.
//   - Package pace sets the speed, and package query has the questions about the cluster that several parts ask.
//
// # Adding a caption
//
//  1. Write its function, with newsFact or stateFact. If the sentence can become false, give news a test (trueWhile).
//     For a fact about the state, it is enough to list the values in its text (dependsOn).
//  2. Call it from newsWriter.tell, or list it in stateSources. News needs a topic, and most topics are told once.
//  3. Add its claim, which is an independent test of its truth: see claims_test.go.
//
// A sentence must be true, including its reason. If the reason is not certain, it states only the event. It must also
// describe the picture beside it. If the run moves on before the user has read it, the sentence is in the past tense,
// or a part of it follows the picture: see fact.renew.
//
// # Tests that guard a reason or a prediction
//
//   - FollowsFigure2: Raft's guarantees hold in the run. FollowsRaft also requires that each new leader appends a no-op
//     (§8), which commits the entries of earlier terms.
//   - facts.CoversFaults and facts.AcceptsActions: the run is simulated here. Both are false for a recording, which does
//     not show all faults.
//   - Connected: the link works in both directions, and the second server runs. ServerView.Quorum means that a server
//     runs and is connected to a majority, and Reach.TwoWay counts those voters, with the server itself.
//   - HasObstacle: there is a known reason why a leader cannot be expected to commit.
//   - IsBlocked: the cluster can neither commit nor elect a leader, for a known reason. That needs no wait.
//   - IsStalled: clients have waited for three election timeouts and at least a second, for whatever reason.
//   - HasWorkload: the clients start operations by themselves. HasBusyClient: some client waits for a result.
package voice
