package check

import "slices"

// AtLeastOnce declares that the service performs every committed write, also a repeated one and one
// that a later operation of its client has overtaken. Such a service has correct results only until
// the first of these writes is committed. From then on, the judge checks neither [ExactlyOnce] nor
// [Linearizability], and [Verdict.Judged] omits them.
func (j *Judge) AtLeastOnce() { j.model.atLeastOnce = true }

// skipWrite records that the model skips a committed write, because it is a repetition or too late.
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
