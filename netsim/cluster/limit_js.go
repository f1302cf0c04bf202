package cluster

// defaultMemory keeps a page below 1 GB. Checkpoints, replays and the garbage collector take more
// than the run itself.
const defaultMemory = 384 << 20
