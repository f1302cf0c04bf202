// Package scenarios embeds the built-in scenario files. Package internal/teach/scenarios reads and searches them.
package scenarios

import "embed"

// Files holds the scenario files. Each is named, so that a stray file in this folder isn't published with the
// page or a handout. Name a new one in source.go too, beside go.mod.
//
//go:embed puzzle-[1-9].txt puzzle-1[0-2].txt lesson-[1-9].txt lesson-1[0-4].txt all-crash.txt appends.txt
//go:embed broken-link.txt disruptive.txt early-read.txt election-restriction.txt election.txt figure-7.txt figure-8.txt
//go:embed figure8-futures.txt figure8.txt find-leader.txt follower-read.txt four-servers.txt grow.txt
//go:embed heartbeat-commits.txt heartbeat-deletes.txt intro.txt lagging-snapshot.txt late-vote.txt late-write.txt
//go:embed lease-broken.txt lease-holds.txt lock.txt lost-answer.txt lost-append.txt old-round.txt one-way-partition.txt
//go:embed partition.txt partitioned-change.txt persistent-vote.txt remove-leader.txt replace.txt rolling-restart.txt
//go:embed session-expired.txt split-vote.txt stale-read.txt term-and-vote.txt torn-write.txt two-leaders.txt
var Files embed.FS
