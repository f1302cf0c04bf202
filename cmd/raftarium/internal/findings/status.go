package findings

import (
	"errors"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/netsim/cluster/check"
)

// IsWorse reports whether exit status a takes precedence over b. Any failure is worse than StatusOK. Among failures,
// the lower number is worse: StatusUnsafe (3) takes precedence over StatusNoProgress (5).
func IsWorse(a, b int) bool { return a != cli.StatusOK && (b == cli.StatusOK || a < b) }

// StatusForProperty returns the exit status for a violation of p.
func StatusForProperty(p check.Property) int {
	switch p {
	case check.Linearizability:
		return cli.StatusNotLinear
	case check.Progress, check.ChangeEnds:
		return cli.StatusNoProgress
	}
	return cli.StatusUnsafe
}

// StatusForVerdict returns the exit status for the worst finding in v.
func StatusForVerdict(v *check.Verdict) int {
	switch {
	case !v.Safety || !v.ExactlyOnce:
		return cli.StatusUnsafe
	case v.Linearizable == check.No:
		return cli.StatusNotLinear
	case v.Progress == check.No:
		return cli.StatusNoProgress
	case v.Linearizable == check.Unknown && v.Judges(check.Linearizability):
		return cli.StatusLinearUnsure
	}
	return cli.StatusOK
}

// CommandError joins a verdict's exit status with the command's other errors. It ignores unknown linearizability after
// an interrupt, which may be the cause.
func CommandError(status int, interrupted bool, err error) error {
	if status == cli.StatusOK || (interrupted && status == cli.StatusLinearUnsure) {
		return err
	}
	return errors.Join(cli.Status(status), err)
}
