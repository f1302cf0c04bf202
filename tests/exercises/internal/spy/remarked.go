package spy

// Remarked is an error about an entry, with the text that marks this entry in the logs of the report. A test needs
// it if the logs alone do not show what is wrong with the entry.
type Remarked struct {
	Err    error
	Remark string
}

// Error returns the text of Err.
func (r *Remarked) Error() string { return r.Err.Error() }

// Unwrap returns Err.
func (r *Remarked) Unwrap() error { return r.Err }
