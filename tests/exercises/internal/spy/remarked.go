package spy

// Remarked wraps an error about an entry with an annotation for the report's logs. Use it when the logs alone don't
// show what is wrong.
type Remarked struct {
	Err    error
	Remark string
}

// Error returns the text of Err.
func (r *Remarked) Error() string { return r.Err.Error() }

// Unwrap returns Err.
func (r *Remarked) Unwrap() error { return r.Err }
