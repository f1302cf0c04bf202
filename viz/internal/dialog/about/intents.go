package about

// ReadPaper opens the Raft paper.
type ReadPaper struct{}
