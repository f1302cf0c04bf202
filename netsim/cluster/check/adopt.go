package check

// Defer makes the judge report no violations of its own. A recording has its own verdict, and its
// machines do not keep the contract.
func (j *Judge) Defer() {
	for i := range j.unjudged {
		j.unjudged[i] = true
	}
}

// Adopt adds a violation of a recording at the current event.
func (j *Judge) Adopt(v Violation) {
	j.unjudged[place(v.Property)] = false
	j.Report(v)
	j.Defer()
}
