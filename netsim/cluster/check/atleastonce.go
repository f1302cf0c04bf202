package check

// An unfinished service may have no protection against duplicates yet, and declare this with
// [Judge.AtLeastOnce]. The judge then checks its results only until the first write that a complete
// service would skip.

// skipWrite records that the model skips a committed write, because it is a duplicate or its client has
// given it up. After AtLeastOnce, the servers execute that write, so skipWrite ends the two checks that
// would then fail.
func (svc *service) skipWrite() {
	if svc.model.atLeastOnce {
		svc.findings.stopJudging(ExactlyOnce, Linearizability)
	}
}
