package voice

import (
	"slices"

	"raftarium/internal/rulename"
	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/rule"
)

// A user who has switched off one safety rule wants to see what goes wrong, but most actions then do no harm. So the
// caption leaves the tour, and leads through a recipe: a few steps that break the cluster without that rule.
//
// Each step is a state fact that gives the step's purpose and has the step as its remedy. It asks what will happen, and
// never promises the damage. A recipe reads only the cluster's state, so it picks up after any action of the user's, and
// starts again if an attempt did no harm.

// recipe returns the fact for the next step, or the zero fact if there's something to wait for.
type recipe func(experiment) fact

// recipes maps rules to their recipes. TestObeyingTheCaptionBreaksTheRule in package shell plays each of them.
var recipes = map[string]recipe{
	"election-restriction":     experiment.electLaggingServer,
	"one-vote-per-term":        inWholeNetwork(experiment.startTwoElections),
	"persistent-vote":          inWholeNetwork(experiment.causeElection),
	"step-down-on-higher-term": inWholeNetwork(experiment.raiseTerm),
	"session-table":            inWholeNetwork(experiment.forceRetry),
	"majority-to-win":          withTwoLeaders(experiment.campaignInMinority),
	"majority-to-commit":       withTwoLeaders(experiment.commitInMinority),
	"truncate-on-conflict":     withTwoLeaders(experiment.repairConflict),
	"append-consistency-check": withTwoLeaders(experiment.hideConflict),
	"reads-through-log":        withTwoLeaders(experiment.readInMinority),
}

// recipeFor returns the recipe for the named rule, or nil if there is none for this cluster. Recipes are tested only in
// the cluster that free play begins with. With leader stickiness, for example, the others would ignore a timeout.
func recipeFor(run *diagnosis.Run, name string) recipe {
	const servers, minClients = 5, 2
	off := []string{name, rulename.PreVote, rulename.LeaderStickiness, rulename.CheckQuorum}
	hasUsualRules := len(run.Without) == len(off) && len(rule.Except(off, run.Without)) == 0
	hasUsualServers := len(run.Servers) == servers && len(run.Config.Voters) == servers && len(run.Changes) == 0
	hasUsualClients := run.Active >= minClients && !run.HasWorkload() && run.Reads == kv.ReadsByLog
	if !hasUsualRules || !hasUsualServers || !hasUsualClients {
		return nil
	}
	return recipes[name]
}

// describeRecipeStep gives the next step of the tested rule's recipe, once the last action has played out.
func describeRecipeStep(in *RunState) fact {
	if in.TestedRule == "" || in.IsDecided {
		return fact{}
	}
	next := recipeFor(&in.Run, in.TestedRule)
	leader := in.Leader()
	if next == nil || leader == nil || in.HasBlocker(leader) || isSettling(&in.Run, in.OmitsOldEntries) {
		return fact{}
	}
	if query.ElectionIsRunning(&in.Run) || minorityMayElect(&in.Run) { // the leader may not have noticed, or may ignore it
		return fact{}
	}

	e := experiment{run: &in.Run, leader: leader, controls: &in.Controls, losesReply: in.LosesReply}
	if f := e.reviveServer(); f.Text != "" {
		return f
	}
	return next(e)
}

// minorityMayElect reports whether a candidate that needs no majority is waiting for votes that can reach it.
func minorityMayElect(run *diagnosis.Run) bool {
	awaitsVotes := func(s cluster.ServerView) bool {
		return s.Raft.Role == raft.Candidate && len(query.ReachedVoters(run, &s)) > 0 && query.VotesArePending(run, s.Raft.Term)
	}
	return rule.IsOff(run.View, rulename.MajorityToWin) && slices.ContainsFunc(run.Servers, awaitsVotes)
}

// experiment is the input of a recipe: a settled cluster with a working leader.
type experiment struct {
	run        *diagnosis.Run
	leader     *cluster.ServerView
	old        *cluster.ServerView // the leader that is cut off; only withTwoLeaders sets it
	controls   *Controls
	losesReply bool
}

// stepFact returns the fact for a step that has a control of its own, such as Heal.
func stepFact(purpose phrase, step Step, control phrase) fact {
	f := stateFact(purpose).withRemedy(step).dependsOn(purpose.text, control.text)
	f.control = control
	return f
}

// buttonFact is like stepFact, for actions that need a [Button].
func buttonFact(purpose, label phrase, actions ...script.Action) fact {
	f := stepFact(purpose, PressButton, label)
	f.Button = Button{Label: label.text, Actions: actions}
	return f
}

func only(ids ...raft.ID) script.Target { return script.Target{IDs: ids} }

// reviveServer proposes to bring back a server that isn't running, because every recipe needs them all.
func (e experiment) reviveServer() fact {
	const purpose = "To test the rule, first get all servers running."
	switch {
	case len(query.CrashedMembers(e.run)) > 0:
		return stateFact(compose(purpose)).withRemedy(Restart)
	case len(query.PausedMembers(e.run)) > 0:
		return stateFact(compose(purpose)).withRemedy(Resume)
	}
	return fact{}
}

func (e experiment) hasCuts() bool { return len(e.run.Network.Cuts) > 0 }

// startOver proposes to remove cuts that are of no use to the recipe.
func startOver() fact {
	return stepFact(compose("To test the rule, first reconnect the network."), Heal, compose("Heal"))
}

// inWholeNetwork makes a recipe begin by healing the network.
func inWholeNetwork(next recipe) recipe {
	return func(e experiment) fact {
		if e.hasCuts() {
			return startOver()
		}
		return next(e)
	}
}

// withTwoLeaders makes a recipe begin with a partition that leaves the old leader with one follower.
func withTwoLeaders(next recipe) recipe {
	return func(e experiment) fact {
		if !e.hasCuts() {
			return stepFact(compose("To test the rule, cut the leader off from the majority."), Partition, compose("Partition"))
		}

		e.old = e.run.OldLeader()
		if e.old == nil || e.old.Quorum || len(query.ReachedVoters(e.run, e.old)) != 1 {
			return startOver()
		}
		return next(e)
	}
}

// followers returns the servers other than the leader.
func (e experiment) followers() []raft.ID { return query.ReachedVoters(e.run, e.leader) }

// electLaggingServer lets a server miss some commits, and then campaign. Healing and the timeout share a button, because
// the server must ask for votes before another election begins.
func (e experiment) electLaggingServer() fact {
	if !e.hasCuts() {
		id := e.followers()[0]
		purpose := compose("To test the rule, let one follower's log fall behind.")
		return buttonFact(purpose, compose("Isolate %v", id), script.Isolate{Servers: only(id)})
	}

	// In an earlier term, its next election would be for a term in which the others have already voted.
	i := slices.IndexFunc(e.run.Servers, func(s cluster.ServerView) bool {
		return !s.Quorum && !s.Leads() && s.Raft.Term >= e.leader.Raft.Term
	})
	if i < 0 {
		return startOver()
	}
	s := &e.run.Servers[i]
	if missing := query.MissingCommits(e.run, s); missing > 0 {
		purpose := compose("%v lacks %v. Can it still win an election?", s.ID, words.Plural(missing, "committed entry", "committed entries"))
		label := compose("Heal and time out %v", s.ID)
		return buttonFact(purpose, label, script.Heal{}, script.Timeout{Servers: only(s.ID)}).aboutServer(s.ID)
	}
	if e.idleClientOf(e.leader) == 0 {
		return startOver()
	}
	purpose := compose("%v is cut off. Now let the others commit entries without it.", s.ID)
	return stepFact(purpose, Fire, compose(e.controls.Fire)).aboutServer(s.ID)
}

func (e experiment) startTwoElections() fact {
	rivals := e.followers()[:2]
	purpose := compose("To test the rule, let two candidates ask for votes in the same term.")
	return buttonFact(purpose, compose("Time out %v", list(rivals)), script.Timeout{Servers: only(rivals...)})
}

func (e experiment) causeElection() fact {
	return stepFact(compose("To test the rule, cause an election, so that the servers vote."), Crash, compose(e.controls.Crash))
}

func (e experiment) raiseTerm() fact {
	id := e.followers()[0]
	purpose := compose("To test the rule, let the leader hear of a higher term.")
	return buttonFact(purpose, compose("Time out %v", id), script.Timeout{Servers: only(id)})
}

func (e experiment) forceRetry() fact {
	if e.losesReply {
		return stepFact(compose("The next reply will be lost, so its client will have to retry."), Fire, compose(e.controls.Fire))
	}
	return stepFact(compose("To test the rule, make a client send a request twice."), LoseReply, compose(e.controls.LoseReply))
}

func (e experiment) campaignInMinority() fact {
	s := e.run.Server(query.ReachedVoters(e.run, e.old)[0])
	purpose := compose("%v is cut off from the majority. Can it win an election?", s.ID)
	return buttonFact(purpose, compose("Time out %v", s.ID), script.Timeout{Servers: only(s.ID)}).aboutServer(s.ID)
}

func (e experiment) commitInMinority() fact {
	return e.appendAtOldLeader(compose("%v still leads, but is cut off from the majority. Can it commit an entry?", e.old.ID))
}

// repairConflict gives the old leader a conflicting entry, and then lets the new leader reach it.
func (e experiment) repairConflict() fact {
	index := e.conflict()
	if index == 0 {
		return e.createConflict()
	}
	purpose := compose("%v and the new leader, %v, differ at index %v. Will %v's log be repaired?", e.old.ID, e.leader.ID, index, e.old.ID)
	return stepFact(purpose, Heal, compose("Heal")).aboutServer(e.old.ID).inColumn(noun{index: index})
}

// hideConflict is like repairConflict, but first replaces the new leader. That one would begin by sending the very entry
// that conflicts, whereas its successor begins with a later one. The crash alone would leave no side with a majority.
func (e experiment) hideConflict() fact {
	index := e.conflict()
	if index == 0 {
		return e.createConflict()
	}
	purpose := compose("%v and the new leader, %v, differ at index %v. Will %v notice the conflict?", e.old.ID, e.leader.ID, index, e.old.ID)
	f := buttonFact(purpose, compose("Crash %v and heal", e.leader.ID), script.Crash{Servers: only(e.leader.ID)}, script.Heal{})
	return f.aboutServer(e.old.ID).inColumn(noun{index: index})
}

// conflict returns the first index at which the old leader's log conflicts with a committed entry, or 0.
func (e experiment) conflict() raft.Index {
	for _, entry := range query.Uncommitted(e.old) {
		if query.Conflicts(e.run, &entry) {
			return entry.Index
		}
	}
	return 0
}

func (e experiment) createConflict() fact {
	return e.appendAtOldLeader(compose("%v still leads its side. Give it an entry that the new leader lacks.", e.old.ID))
}

// appendAtOldLeader proposes an Append on the old leader's side, unless a request is already on its way there.
func (e experiment) appendAtOldLeader(purpose phrase) fact {
	if client := e.idleClientOf(e.old); client != 0 {
		return e.operationFact(purpose, client, kv.Append).aboutServer(e.old.ID)
	}
	return e.awaitClient()
}

// readInMinority changes a value on the majority's side, and then reads it on the other.
func (e experiment) readInMinority() fact {
	reader, writer := e.idleClientOf(e.old), e.idleClientOf(e.leader)
	if reader == 0 || writer == 0 {
		return e.awaitClient()
	}

	key := e.controls.Key
	oldValue, _ := facts.ValueAt(e.old, key)
	newValue, _ := facts.ValueAt(e.leader, key)
	if slices.Equal(oldValue, newValue) {
		purpose := compose("%v still leads its side. Change %v on the other side.", e.old.ID, keyText(key))
		return e.operationFact(purpose, writer, kv.Append).aboutServer(e.old.ID)
	}
	purpose := compose("%v still leads its side, but has an old value of %v. What will %v read?", e.old.ID, keyText(key), reader)
	return e.operationFact(purpose, reader, kv.Get).aboutServer(e.old.ID)
}

// awaitClient returns the zero fact while a request may still arrive at the old leader, and otherwise starts over.
func (e experiment) awaitClient() fact {
	if query.HasWaitingClient(e.run, e.old) && !e.run.IsStalled() {
		return fact{}
	}
	return startOver()
}

// idleClientOf returns an idle client that reaches s, or 0. If s is the old leader, the client must not reach the other
// side, where the new leader would serve it.
func (e experiment) idleClientOf(s *cluster.ServerView) kv.ClientID {
	isElsewhere := func(id raft.ID) bool { return !e.run.Connected(s, e.run.Server(id)) }
	for i := range e.run.Clients[:e.run.Active] {
		c := &e.run.Clients[i]
		staysOnSide := s == e.leader || !slices.ContainsFunc(serversReachedBy(e.run, c.ID), isElsewhere)
		if !c.Busy && e.run.ClientReaches(c.ID, s.ID) && staysOnSide {
			return c.ID
		}
	}
	return 0
}

func (e experiment) operationFact(purpose phrase, client kv.ClientID, kind kv.Kind) fact {
	verb := "Append"
	if kind == kv.Get {
		verb = "Get"
	}
	do := script.Do{Client: client, Op: kv.Op{Kind: kind, Key: e.controls.Key}}
	return buttonFact(purpose, compose("%v at %v", verb, client), do)
}
