package lab

import (
	"fmt"
	"strings"
	"time"
)

// DoAll performs several action lines at the same virtual time.
func (r *Run) DoAll(lines ...string) error {
	for _, line := range lines {
		if err := r.Do("%s", line); err != nil {
			return err
		}
	}
	return nil
}

// Appends makes client 1 append n numbers to x, starting with from. Each append must complete
// within the given time.
func (r *Run) Appends(within time.Duration, from, n int) error {
	for i := range n {
		if err := r.Ask(1, within, "append", fmt.Sprintf("x %d.", from+i)); err != nil {
			return fmt.Errorf("append number %d: %w", from+i+1, err)
		}
	}
	return nil
}

// Numbers returns the value after the first n appends.
func Numbers(n int) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, "%d.", i)
	}
	return b.String()
}

// Settle ends all faults: it makes the network reliable, heals it, restarts all servers and stops
// the load. All outstanding operations must complete within the given time.
func (r *Run) Settle(within time.Duration) error {
	lines := []string{"loss 0%", "reorder 0%", "duplicate 0%", "latency 1ms..5ms", "load none", "heal"}
	v := r.See()
	for i := range v.Servers {
		if !v.Servers[i].Up {
			lines = append(lines, fmt.Sprintf("restart %v", v.Servers[i].ID))
		}
	}
	if err := r.DoAll(lines...); err != nil {
		return err
	}
	if err := r.Answered(within); err != nil {
		return fmt.Errorf("after the faults ended, %w", err)
	}
	return nil
}
