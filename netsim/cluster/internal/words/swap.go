package words

// SwapResult returns the verb for the result of a compare-and-swap.
func SwapResult(swapped bool) string {
	if swapped {
		return "succeeded"
	}
	return "failed"
}
