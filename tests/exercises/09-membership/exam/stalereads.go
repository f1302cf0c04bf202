package exam

// Graded tests use these runs. In each, the old leader S1 still reaches enough servers for a majority if it miscounts.

import (
	"errors"
	"fmt"

	"raftarium/tests/exercises/lab"
)

// expectNoStaleRead has S1 lead the cluster through changes, partitions it so that S3 can win, and then reads from S1.
func expectNoStaleRead(r *lab.T, servers int, changes []string, partition, rule string) {
	r.Scripted(fmt.Sprint("servers ", servers), "clients 2", "reads index")
	r.Try("timeout s1")
	r.Try("put c1 x old via s1")
	for _, change := range changes {
		r.Try(change)
	}
	r.Try("partition "+partition, "timeout s3")
	r.Try("put c2 x new via s3")
	if r.Stats().Puts < 2 {
		return // for example, if servers ignore candidates this soon after a heartbeat
	}

	r.Do("get c1 x via s1")
	r.Rule(rule).Always(lab.Millis(150), func() error {
		if r.Stats().Gets > 0 && string(r.See().Clients[0].Last.Value) == "old" {
			return errors.New(`a read was stale. S3 set x to "new", and C2's Put completed. After that, C1 asked the old leader S1, and read "old"`)
		}
		return nil
	})
}

// learnerConfirmsNoRead checks that a learner can't confirm a read.
func learnerConfirmsNoRead(r *lab.T) {
	expectNoStaleRead(r, 3, []string{"add s4"}, "s1 s4 c1 | s2 s3 c2",
		"S1 can reach only the learner S4. A majority of the voters must confirm a read, and a learner must not count")
}

// foundersConfirmNoRead checks that two founders can't confirm a read among five voters.
func foundersConfirmNoRead(r *lab.T) {
	expectNoStaleRead(r, 3, []string{"add s4", "promote s4", "add s5", "promote s5"}, "s1 s2 c1 | s3 s4 s5 c2",
		"S1 can reach only S2. A majority of the five current voters must confirm a read")
}

// removedLeaderConfirmsNoRead checks that a leader removing itself doesn't count its own confirmation.
func removedLeaderConfirmsNoRead(r *lab.T) {
	expectNoStaleRead(r, 4, []string{"cut s3 -> s1", "cut s4 -> s1", "remove s1 force"}, "s1 s2 c1 | s3 s4 c2",
		"S1 has appended its own removal, and can reach only S2. A leader that isn't a voter must not count itself, even for a read")
}
