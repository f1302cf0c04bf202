package cluster

// DefaultMemory is an interactive run's memory limit, in bytes. It keeps the page below 1 GB, given that checkpoints,
// replays and the garbage collector use more than the run itself.
const DefaultMemory = 384 << 20
