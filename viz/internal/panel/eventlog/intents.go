package eventlog

import "raftarium/netsim/cluster"

// Visit jumps to a note and opens the explanation of its operation or election. The panel binds it by pointer to avoid
// an allocation per line.
type Visit struct{ Note cluster.Note }
