package cli

import (
	"errors"
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
)

// For every combination of errors, the verdict determines the exit status and all other errors are
// printed.
func TestSplitStatusSeparatesTheVerdictFromOtherErrors(t *testing.T) {
	unsafe, a, b := statusError(StatusUnsafe), errors.New("a"), errors.New("b")
	for _, c := range []struct {
		name string
		err  error
		want int // 0 is no verdict
		rest string
	}{
		{"an error", a, 0, "a"},
		{"wrapped", fmt.Errorf("of: %w", a), 0, "of: a"},
		{"a verdict", unsafe, StatusUnsafe, ""},
		{"joined", errors.Join(unsafe, a), StatusUnsafe, "a"},
		{"joined twice", errors.Join(errors.Join(unsafe, a)), StatusUnsafe, "a"},
		{"joined with more", errors.Join(errors.Join(unsafe, a), b), StatusUnsafe, "a\nb"},
		{"deep", errors.Join(b, errors.Join(a, errors.Join(unsafe))), StatusUnsafe, "b\na"},
		{"a verdict that is wrapped", fmt.Errorf("of: %w", unsafe), StatusUnsafe, ""},
		{"both wrapped", fmt.Errorf("of: %w", errors.Join(unsafe, a)), StatusUnsafe, "a"},
		{"two errors wrapped", fmt.Errorf("%w, %w", a, b), 0, "a, b"},
		{"two verdicts", errors.Join(unsafe, statusError(StatusNoProgress)), StatusUnsafe, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			found, rest := splitStatus(c.err)
			status, text := 0, ""
			if found != nil {
				status = int(*found)
			}
			if rest != nil {
				text = rest.Error()
			}
			expect.Equal(t, fmt.Sprintf("the exit status from splitStatus(%q)", c.err), status, c.want)
			expect.Equal(t, fmt.Sprintf("the other errors from splitStatus(%q)", c.err), text, c.rest)
		})
	}
}
