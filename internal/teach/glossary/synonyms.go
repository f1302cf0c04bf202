package glossary

// StopWords lists words that say nothing about a topic. Searches ignore them, except within a multi-word synonym.
const StopWords = `a about actually after all also always am an and any anybody anyone anything are aren as at basically be because been being
	between but by can cannot come could couldn d did didn do does doesn doing don done during each either else ever every exactly explain for from get gets
	getting give given go goes going got had happen happened happens has hasn have having he her here his how i if in instead into is isn it its itself
	just let like ll m make makes may me mean meaning means might much must my necessary need needed needs no nor not now of off ok okay on onto or our
	out over please point possible purpose re really reason s shall she should shouldn simply so some somebody someone something still such t
	tell than that the their them then there these they thing things this those though through to too under until up upon us use used uses using ve
	very want was wasn way we were what whatever when whenever where whether which while who whom whose why will with within work works would wouldn yet you your`

// Synonyms lists the words that people use for each concept, one concept per line. Phrases are hyphenated. Regular
// inflections needn't be listed, and a word may appear on several lines.
const Synonyms = `
	server node peer machine replica host instance member process box participant
	leader master primary coordinator leadership in-charge
	follower secondary slave standby backup replica non-leader
	client user caller application app clerk
	majority quorum most more-than-half
	entry record command item
	log journal wal
	term epoch ballot generation currentterm
	vote votedfor ballot requestvote voter
	elect election campaign
	win won winner elected become-leader become-the-leader becomes-the-new-leader chosen eligible qualify
	timeout timer time-out times-out timed-out timing-out deadline
	random randomize randomise jitter stagger vary
	short small low tiny aggressive tight
	crash down die dead fail failure offline kill outage unavailable
	fail failure error exception panic throw fault broken break
	restart reboot recover recovery come-back comes-back came-back power-cycle start-up startup
	return rejoin reconnect come-back comes-back came-back heal back-online join-again
	partition netsplit network-split network-is-split split-network isolate isolation cut-off disconnect unreachable separate
	link connection connectivity cable reach talk communicate route
	split-brain two-leaders multiple-leaders several-leaders more-than-one-leader dual-leaders second-leader both-leaders two-masters
	split-vote tie draw deadlock livelock
	save persist persistent durable disk stable-storage store storage fsync flush sync non-volatile
	volatile in-memory memory ram not-saved not-persisted not-persistent not-stored
	apply execute run lastapplied perform
	state-machine fsm
	commit commitindex leadercommit
	twice duplicate dedup deduplicate double two-times more-than-once multiple-times second-time again repeat idempotent exactly-once at-most-once
	retry resend resent resubmit retransmit send-again sends-again try-again tries-again reissue
	replay reapply re-apply re-execute rebuild
	request rpc call message packet
	reply response respond answer acknowledge ack acknowledgement serve
	write wrote written put update set append mutation
	read query lookup fetch read-only
	stale outdated out-of-date obsolete lag behind
	old previous earlier prior former past older predecessor preceding inherit leftover
	later higher newer larger greater bigger huge high inflated
	grow increase increment raise bump rise climb go-up goes-up advance inflate
	change update modify switch
	clear reset null nil
	late delay reorder out-of-order slow
	delete truncate remove discard drop erase overwrite overwritten throw-away trim roll-back rollback cut
	conflict mismatch diverge divergent inconsistent disagree
	copy replica replicate
	no-op noop empty-entry blank-entry dummy empty-log-entry nop no-operation
	snapshot checkpoint compact compaction
	contain include content inside hold consist goes-into go-into part-of
	find found discover locate know learn figure-out identify
	redirect forward proxy route hint
	ask contact send sent talk connect hit
	take-effect takes-effect took-effect succeed success go-through went-through goes-through
	give-up gave-up gives-up abandon cancel abort
	own local locally directly
	odd even uneven
	number count size amount how-many
	difference differ versus vs compare comparison distinguish distinction contrast same-as better
	membership configuration reconfiguration reconfigure config resize
	several multiple many
	clock drift skew ntp wall-time synchronized
	depend rely require assume assumption
	tolerate tolerance survive withstand handle resist cope protect
	disrupt depose dethrone step-down steps-down disturb unseat
	byzantine malicious lie lying liar evil dishonest attacker attack adversary adversarial hacker hacked compromise rogue traitor untrusted untrustworthy secure cheat forge tamper misbehave bft pbft
	paxos multi-paxos multipaxos lamport zab viewstamped
	up-to-date freshest newest longest most-recent most-complete
	lose lost loss vanish disappear
	at-once at-the-same-time at-the-same-moment simultaneous concurrent in-one-step in-one-go
	two second
	four fourth
	six sixth
	safe safety correct unsafe dangerous
	one single
	wrong incorrect bogus false
	plan syllabus curriculum schedule
	offline internet without-internet wifi
	quiz question prediction
	write-a-lesson my-lesson own-lesson new-lesson
	lecture lecture-hall classroom
	plagiarism cheat cheating
	install installation download setup`
