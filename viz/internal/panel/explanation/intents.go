package explanation

import "raftarium/netsim"

// Visit goes to the event of a line.
type Visit struct{ Event netsim.EventID }
