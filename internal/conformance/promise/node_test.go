package promise

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"

	"raftarium/raft"
)

// node is a small Raft with switches. Those of harm_test.go each break a promise, those of designs_test.go select a
// safe design, and terms_test.go has both kinds.
type node struct {
	switches []string
	id       raft.ID
	servers  []raft.ID

	state    raft.HardState
	role     raft.Role
	closed   raft.Term // it refuses all candidates in this term
	leader   raft.ID
	votes    map[raft.ID]bool
	preVotes map[raft.ID]bool
	next     map[raft.ID]raft.Index
	match    map[raft.ID]raft.Index

	snapshot        raft.Snapshot
	entries         []raft.Entry
	commit, applied raft.Index

	saves, durable raft.SaveSeq
	savedState     raft.HardState
	logSave        raft.SaveSeq // the last Save that changed the log
	logChanged     bool
	held           []raft.Send // replies that wait for replyTimer
	heardReply     bool        // since quorumTimer last fired
	out            *raft.Effects
}

const (
	replyTimer  = raft.TimerLeaseA
	quorumTimer = raft.TimerLeaseB // a design needn't use raft.TimerQuorum
)

func nodeWith(switches string) raft.Implementation {
	list := strings.Split(switches, ", ")
	return raft.Implementation{Name: switches, New: func() raft.Machine { return &node{switches: list} }}
}

func (n *node) on(name string) bool { return slices.Contains(n.switches, name) }

func (n *node) Clone() raft.Machine         { panic("these tests don't clone") }
func (n *node) AppendState(b []byte) []byte { panic("these tests don't compare states") }

func (n *node) Inspect(st *raft.Status) {
	st.Reset()
	st.Role = n.role
	st.Term = n.state.Term
	st.Vote = n.state.Vote
	st.Leader = n.leader
	st.Log = n.entries
	st.Commit = n.commit
	if !n.on("shows no first index") {
		st.First = n.snapshot.Index + 1
	}
}

func (n *node) last() raft.Index { return n.snapshot.Index + raft.Index(len(n.entries)) }

func (n *node) termAt(index raft.Index) raft.Term {
	switch {
	case index == n.snapshot.Index:
		return n.snapshot.Term
	case index < n.snapshot.Index || index > n.last():
		return 0
	}
	return n.entries[index-n.snapshot.Index-1].Term
}

func (n *node) between(after, end raft.Index) []raft.Entry {
	return slices.Clip(n.entries[after-n.snapshot.Index : end-n.snapshot.Index])
}

func (n *node) send(to raft.ID, m raft.Message) { n.out.Send(to, 0, m) }

func (n *node) others() []raft.ID {
	return slices.DeleteFunc(slices.Clone(n.servers), func(id raft.ID) bool { return id == n.id })
}

func (n *node) Step(ev raft.Event, out *raft.Effects) {
	n.out = out
	switch ev := ev.(type) {
	case *raft.Start:
		n.start(ev)
	case *raft.TimerFired:
		n.timerFired(ev.Key)
	case *raft.Deliver:
		n.deliver(ev.From, ev.Msg)
	case *raft.Saved:
		n.durable = ev.Seq
		n.leadIfElected()
	case *raft.Propose:
		if n.role == raft.Leader {
			n.appendOwn(ev.Proposals[0].Data)
		}
	case *raft.Compact:
		n.compact(ev)
	}
	n.countCopies()
	if n.commit > n.applied {
		out.Applies = append(out.Applies, raft.Apply{Entries: n.between(n.applied, n.commit)})
		n.applied = n.commit
	}
	n.save()
}

func (n *node) start(ev *raft.Start) {
	n.id = ev.ID
	n.servers = ev.Servers
	n.state = ev.State
	n.savedState = ev.State
	n.closeTerm()
	n.entries = slices.Clip(ev.Log)
	if ev.Snapshot != nil {
		n.adopt(*ev.Snapshot)
	}
	n.out.SetTimer(raft.TimerElection, 1, 2)
}

func (n *node) closeTerm() {
	if n.on("refuses everybody after a leader or a restart") {
		n.closed = n.state.Term
	}
}

func (n *node) save() {
	if n.logChanged || n.state != n.savedState {
		n.saves++
		snapshot := n.snapshot
		save := raft.Save{Seq: n.saves, State: n.state, From: snapshot.Index + 1, Entries: slices.Clip(n.entries)}
		if snapshot.Index > 0 {
			save.Snapshot = &snapshot
		}
		if n.on("saves no vote") {
			save.State.Vote = raft.None
		}
		n.out.Saves = append(n.out.Saves, save)
		n.savedState = n.state
		if n.logChanged {
			n.logSave = n.saves
		}
		n.logChanged = false
	}
	for i := range n.out.Sends {
		kind := n.out.Sends[i].Msg.Kind()
		acknowledgesEarly := kind == raft.KindAppendEntriesReply && n.on("acknowledges while it writes")
		sendsEarly := kind == raft.KindAppendEntries && n.on("sends while it writes")
		asksEarly := kind == raft.KindRequestVote && n.on("asks while it writes") && (n.durable >= n.logSave || n.on("claims unsaved entries"))
		if !acknowledgesEarly && !sendsEarly && !asksEarly {
			n.out.Sends[i].After = n.saves
		}
	}
}

func (n *node) timerFired(key raft.TimerKey) {
	switch {
	case key == replyTimer:
		n.out.Sends = append(n.out.Sends, n.held...)
		n.held = nil
	case key == quorumTimer && n.role == raft.Leader:
		n.checkQuorum()
	case key == raft.TimerHeartbeat && n.role == raft.Leader:
		n.sendToAll()
		n.sendBareHeartbeats()
	case key == raft.TimerElection && n.role != raft.Leader && n.on("pre-vote"):
		n.preVotes = map[raft.ID]bool{n.id: true}
		for _, id := range n.others() {
			n.send(id, &raft.PreVote{Term: n.state.Term, LastIndex: n.last(), LastTerm: n.termAt(n.last())})
		}
	case key == raft.TimerElection && n.role != raft.Leader:
		n.campaign()
	}
	if key == raft.TimerElection {
		n.out.SetTimer(raft.TimerElection, 1, 2)
	}
}

// checkQuorum is meant for three servers, where one reply makes a majority.
func (n *node) checkQuorum() {
	if !n.heardReply {
		n.role = raft.Follower
		n.leader = raft.None
	}
	n.heardReply = false
	n.out.SetTimer(quorumTimer, 1, 1)
}

// drops reports whether the node ignores m altogether.
func (n *node) drops(from raft.ID, m raft.Message) bool {
	kind := m.Kind()
	isLateVote := kind == raft.KindRequestVoteReply && n.role != raft.Candidate
	isLateAcknowledgement := kind == raft.KindAppendEntriesReply && n.role != raft.Leader
	switch {
	case isLateVote || isLateAcknowledgement:
		return n.on("drops late replies")
	case m.MessageTerm() > n.state.Term:
		return n.on("ignores the term of a " + kind.String())
	case m.MessageTerm() < n.state.Term:
		return n.on("drops old messages")
	}
	if kind != raft.KindAppendEntries || n.state.Vote == raft.None || n.state.Vote == from {
		return false
	}
	return n.on("follows only its vote as a " + n.role.String())
}

func (n *node) campaign() {
	n.state = raft.HardState{Term: n.state.Term + 1, Vote: n.id}
	n.role = raft.Candidate
	n.leader = raft.None
	n.votes = map[raft.ID]bool{n.id: true}
	n.preVotes = nil
	request := &raft.RequestVote{Term: n.state.Term, LastIndex: n.last(), LastTerm: n.termAt(n.last())}
	if n.on("claims its present term") {
		request.LastTerm = n.state.Term
	}
	for _, id := range n.others() {
		n.send(id, request)
	}
}

func (n *node) deliver(from raft.ID, m raft.Message) {
	switch m := m.(type) {
	case *raft.PreVote:
		n.send(from, &raft.PreVoteReply{Term: n.state.Term, Asked: m.Term, Granted: true})
		return
	case *raft.RequestVote:
		if n.leader != raft.None && n.on("ignores candidates while it has a leader") {
			return
		}
	}

	if n.drops(from, m) {
		return
	}
	if m.MessageTerm() < n.state.Term && n.on(fmt.Sprintf("steps down as a %v for an old %v", n.role, m.Kind())) {
		n.role = raft.Follower
	}

	goesBack := m.MessageTerm() < n.state.Term && m.Kind() == raft.KindAppendEntries && n.on("adopts an earlier term")
	if m.MessageTerm() > n.state.Term || goesBack {
		n.state = raft.HardState{Term: m.MessageTerm()}
		n.role = raft.Follower
		n.leader = raft.None
		n.preVotes = nil
	}
	switch m := m.(type) {
	case *raft.PreVoteReply:
		if n.preVotes != nil && m.Asked == n.state.Term {
			n.preVotes[from] = true
			if len(n.preVotes) >= raft.Quorum(len(n.servers)) {
				n.campaign()
			}
		}
	case *raft.RequestVote:
		n.requestVote(from, m)
	case *raft.RequestVoteReply:
		n.countVote(from, m)
	case *raft.AppendEntries:
		n.reply(from, n.appendEntries(from, m))
	case *raft.InstallSnapshot:
		n.reply(from, n.installSnapshot(from, m))
	case *raft.AppendEntriesReply:
		n.heardReply = true
		n.appendEntriesReply(from, m)
	}
}

func (n *node) requestVote(from raft.ID, m *raft.RequestVote) {
	own := n.termAt(n.last())
	isUpToDate := m.LastTerm > own || (m.LastTerm == own && m.LastIndex >= n.last())
	if m.Term < n.state.Term {
		n.send(from, &raft.RequestVoteReply{Term: n.state.Term, Granted: isUpToDate && n.on("grants old requests")})
		return
	}
	isFree := (n.state.Vote == raft.None && n.closed != n.state.Term) || n.on("votes again")
	granted := n.state.Vote == from || (isFree && (isUpToDate || n.on("votes for any log")))
	if granted {
		n.state.Vote = from
	}
	n.send(from, &raft.RequestVoteReply{Term: n.state.Term, Granted: granted})
}

func (n *node) countVote(from raft.ID, m *raft.RequestVoteReply) {
	isOld := m.Term < n.state.Term && !n.on("counts old votes")
	if n.role != raft.Candidate || !m.Granted || isOld {
		return
	}
	n.votes[from] = true
	n.leadIfElected()
}

func (n *node) leadIfElected() {
	waitsForDisk := n.on("asks while it writes") && n.durable < n.saves && !n.on("counts its unsaved vote")
	if n.role != raft.Candidate || len(n.votes) < raft.Quorum(len(n.servers)) || waitsForDisk {
		return
	}

	n.role = raft.Leader
	n.leader = n.id
	n.preVotes = nil
	n.match = map[raft.ID]raft.Index{}
	n.next = map[raft.ID]raft.Index{}
	for _, id := range n.servers {
		n.next[id] = n.last() + 1
		if n.on("begins with its first entry") {
			n.next[id] = n.snapshot.Index + 1
		}
	}
	if n.on("has no no-op") {
		n.sendToAll()
	} else {
		n.appendOwn(nil)
	}
	if n.on("checks its quorum") {
		n.out.SetTimer(quorumTimer, 1, 1)
	}
}

func (n *node) appendOwn(command []byte) {
	n.entries = append(slices.Clip(n.entries), raft.Entry{Index: n.last() + 1, Term: n.state.Term, Data: command})
	n.logChanged = true
	n.sendToAll()
}

func (n *node) sendToAll() {
	n.out.SetTimer(raft.TimerHeartbeat, 1, 1)
	for _, id := range n.others() {
		n.sendTo(id)
	}
}

// sendBareHeartbeats sends heartbeats with PrevIndex 0, whose Commit the receiver can trust.
func (n *node) sendBareHeartbeats() {
	if !n.on("sends bare heartbeats") {
		return
	}
	for _, id := range n.others() {
		n.send(id, &raft.AppendEntries{Term: n.state.Term, Commit: min(n.commit, n.match[id])})
	}
}

func (n *node) sendTo(id raft.ID) {
	prev := n.next[id] - 1
	if s := n.snapshot; prev < s.Index {
		if n.on("checksums its snapshots") {
			s.Data = binary.BigEndian.AppendUint32(slices.Clip(s.Data), crc32.ChecksumIEEE(s.Data))
		}
		n.send(id, &raft.InstallSnapshot{Term: n.state.Term, LastIndex: s.Index, LastTerm: s.Term, Size: uint64(len(s.Data)), Data: s.Data})
		return
	}
	end := n.last()
	if n.on("sends one entry at a time") {
		end = min(end, prev+1)
	}
	m := &raft.AppendEntries{Term: n.state.Term, PrevIndex: prev, PrevTerm: n.termAt(prev), Entries: n.between(prev, end), Commit: n.commit}
	if prev > 0 && n.on("sends the term before PrevIndex") {
		m.PrevTerm = max(n.termAt(prev-1), 1)
	}
	n.send(id, m)
	if n.on("pipelines") {
		n.next[id] = end + 1
	}
}

func (n *node) appendEntriesReply(from raft.ID, m *raft.AppendEntriesReply) {
	isOld := m.Term < n.state.Term && !n.on("counts old acknowledgements")
	switch {
	case n.role != raft.Leader || isOld || m.RefusesTerm():
	case m.Success:
		n.match[from] = max(n.match[from], min(m.Index, n.last()))
		n.next[from] = max(n.next[from], n.match[from]+1)
	case m.Index < n.next[from]:
		n.next[from] = max(m.Index, n.match[from]+1)
		n.sendTo(from)
	}
}

func (n *node) countCopies() {
	if n.role != raft.Leader {
		return
	}
	if n.durable == n.saves && !n.logChanged {
		n.match[n.id] = n.last()
	}
	var copies []raft.Index
	for _, id := range n.servers {
		copies = append(copies, n.match[id])
	}
	slices.Sort(copies)
	index := copies[len(copies)-raft.Quorum(len(copies))]
	age := n.state.Term - n.termAt(index)
	if age == 0 || (age == 1 && n.on("commits the previous term's entries")) || n.on("commits any term's entries") {
		n.commit = max(n.commit, index)
	}
}

func (n *node) reply(to raft.ID, m *raft.AppendEntriesReply) {
	if m.Success && n.on("collects its replies") {
		n.held = append(n.held, raft.Send{To: to, Msg: m})
		n.out.SetTimer(replyTimer, 1, 1)
		return
	}
	n.send(to, m)
}

func (n *node) acknowledge(index raft.Index) *raft.AppendEntriesReply {
	return &raft.AppendEntriesReply{Term: n.state.Term, Success: true, Index: index}
}

func (n *node) follow(leader raft.ID) {
	n.role = raft.Follower
	n.leader = leader
	n.preVotes = nil
	if n.on("records the leader as its vote") {
		n.state.Vote = leader
	}
	if n.on("erases its vote") {
		n.state.Vote = raft.None
	}
	n.closeTerm()
}

func (n *node) appendEntries(from raft.ID, m *raft.AppendEntries) *raft.AppendEntriesReply {
	end := m.PrevIndex + raft.Index(len(m.Entries))
	if len(m.Entries) > 0 && n.termAt(end) == m.Entries[len(m.Entries)-1].Term && n.on("acknowledges duplicates first") {
		return n.acknowledge(end)
	}
	if m.PrevIndex < n.commit && n.on("acknowledges its commit index first") {
		return n.acknowledge(n.commit)
	}
	if m.Term < n.state.Term {
		return &raft.AppendEntriesReply{Term: n.state.Term}
	}

	n.follow(from)
	skipsCheck := len(m.Entries) == 0 && m.PrevIndex <= n.last() && m.Commit > n.commit && n.on("trusts a new commit index")
	isTrusted := len(m.Entries) == 0 && n.on("acknowledges each heartbeat")
	if m.PrevIndex >= n.snapshot.Index && n.termAt(m.PrevIndex) != m.PrevTerm && !isTrusted && !skipsCheck {
		return n.refuse(m)
	}
	n.store(m.Entries)
	switch {
	case isTrusted:
	case n.on("commits its whole log"), end == 0 && n.on("sends bare heartbeats"):
		n.commit = max(n.commit, min(m.Commit, n.last()))
	default:
		n.commit = max(n.commit, min(m.Commit, end))
	}
	if end >= n.commit && end < n.last() && n.on("cuts its log behind each request") {
		n.cut(end)
	}
	if n.termAt(n.last()) == m.Term && n.on("acknowledges all that it knows to match") {
		return n.acknowledge(n.last())
	}
	return n.acknowledge(end)
}

func (n *node) refuse(m *raft.AppendEntries) *raft.AppendEntriesReply {
	// The leader of a term creates its entries in a row, so the leader has this whole log.
	endsInSameTerm := m.PrevIndex > n.last() && n.last() > 0 && n.termAt(n.last()) == m.PrevTerm
	if endsInSameTerm && n.on("acknowledges all that it knows to match") {
		return n.acknowledge(n.last())
	}
	if m.PrevIndex <= n.last() && m.PrevIndex > n.commit && n.on("removes a conflict when it refuses") {
		n.cut(m.PrevIndex - 1)
	}
	return &raft.AppendEntriesReply{Term: n.state.Term, Index: m.PrevIndex}
}

func (n *node) cut(last raft.Index) {
	n.entries = n.between(n.snapshot.Index, last)
	n.logChanged = true
}

func (n *node) store(entries []raft.Entry) {
	for _, e := range entries {
		if e.Index <= n.commit || n.termAt(e.Index) == e.Term {
			continue
		}
		var tail []raft.Entry
		if e.Index < n.last() && n.on("keeps the entries behind a conflict") {
			tail = n.between(e.Index, n.last())
		}
		n.cut(e.Index - 1)
		n.entries = slices.Concat(n.entries, []raft.Entry{e}, tail)
	}
}

func (n *node) installSnapshot(from raft.ID, m *raft.InstallSnapshot) *raft.AppendEntriesReply {
	isOld := m.Term < n.state.Term
	if isOld && (n.role == raft.Leader || !n.on("installs the snapshots of old leaders")) {
		return &raft.AppendEntriesReply{Term: n.state.Term}
	}
	if !isOld {
		n.follow(from)
	}
	if m.LastIndex > n.commit || (m.LastIndex > n.snapshot.Index && n.on("installs older snapshots")) {
		if n.termAt(m.LastIndex) == m.LastTerm {
			n.entries = n.between(m.LastIndex, n.last())
		} else {
			n.entries = nil
		}
		n.adopt(raft.Snapshot{Index: m.LastIndex, Term: m.LastTerm, Data: n.stateIn(m)})
		n.logChanged = true
	}
	return n.acknowledge(m.LastIndex)
}

func (n *node) stateIn(m *raft.InstallSnapshot) []byte {
	if !n.on("checksums its snapshots") && !n.on("expects a checksum") {
		return m.Data
	}
	state, sum := m.Data[:len(m.Data)-4], m.Data[len(m.Data)-4:]
	if crc32.ChecksumIEEE(state) != binary.BigEndian.Uint32(sum) {
		panic("wrong checksum")
	}
	return state
}

func (n *node) adopt(s raft.Snapshot) {
	n.snapshot = s
	n.commit = s.Index
	n.applied = s.Index
	n.out.Applies = append(n.out.Applies, raft.Apply{Snapshot: &s})
}

func (n *node) compact(ev *raft.Compact) {
	if ev.Index <= n.snapshot.Index || ev.Index > n.applied {
		return
	}
	s := raft.Snapshot{Index: ev.Index, Term: n.termAt(ev.Index), Data: ev.State}
	if n.on("gives a snapshot its present term") {
		s.Term = n.state.Term
	}
	n.entries = n.between(ev.Index, n.last())
	n.snapshot = s
	n.logChanged = true
}
