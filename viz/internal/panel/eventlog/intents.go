package eventlog

import "raftarium/netsim/cluster"

// Visit goes to the instant of a note, and opens the explanation of its operation or election. The panel
// binds a pointer, so that a layout allocates nothing for a line.
type Visit struct{ Note cluster.Note }
