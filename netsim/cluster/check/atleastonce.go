package check

import "slices"

// AtLeastOnce declares that the service has no protection against duplicates: it executes every
// committed write. Its results are correct until the log has a write that a complete service would
// skip, such as a retry. From that entry on, the judge checks neither [ExactlyOnce] nor
// [Linearizability], and [Verdict.Judged] omits them.
func (j *Judge) AtLeastOnce() { j.model.atLeastOnce = true }

// skipWrite records that the model skips a committed write, because it is a duplicate or its client has
// given it up. After AtLeastOnce, the servers execute that write, so skipWrite ends the two checks that
// would then fail.
func (j *Judge) skipWrite() {
	if !j.model.atLeastOnce {
		return
	}
	judged := j.cfg.Judged
	if judged == nil {
		judged = properties[:]
	}
	j.cfg.Judged = slices.DeleteFunc(slices.Clone(judged), func(p Property) bool {
		return p == ExactlyOnce || p == Linearizability || p == Contract // Contract is never listed
	})
	j.unjudged[propertyIndex(ExactlyOnce)] = true
	j.unjudged[propertyIndex(Linearizability)] = true
}
