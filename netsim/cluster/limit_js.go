package cluster

// DefaultMemory keeps a page below 1 GB. Checkpoints, replays and the garbage collector take more
// than the run itself.
const DefaultMemory = 384 << 20
