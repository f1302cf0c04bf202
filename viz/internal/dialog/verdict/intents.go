package verdict

import "raftarium/netsim"

// Visit moves the playhead to the event of a violation.
type Visit struct{ Event netsim.EventID }
