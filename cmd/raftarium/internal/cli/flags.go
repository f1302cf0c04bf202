package cli

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftarium/netsim/cluster/script"
)

// rejectEmptyFlags rejects string flags with an empty value, as in --shard "$PART" when PART is unset. Treating them as
// absent would make every shard try all the seeds, or make `web` serve a site instead of writing it. Header flags are
// validated separately.
func rejectEmptyFlags(cmd *cobra.Command) error {
	var errs []error
	cmd.Flags().Visit(func(f *pflag.Flag) {
		if hasEmptyValue(f) && !f.Hidden {
			what, _ := pflag.UnquoteUsage(f)
			errs = append(errs, fmt.Errorf("--%s: the value is empty: give a value (%s), or omit the flag", f.Name, what))
		}
	})
	if len(errs) > 0 {
		return Misuse(errors.Join(errs...))
	}
	return nil
}

func hasEmptyValue(f *pflag.Flag) bool {
	switch f.Value.Type() {
	case "string":
		return f.Value.String() == ""
	case "stringSlice":
		return f.Value.String() == "[]"
	case "stringArray": // a flag that can be repeated
		return slices.Contains(f.Value.(pflag.SliceValue).GetSlice(), "")
	}
	return false
}

// flagError turns a flag parsing error into a helpful usage error.
func flagError(cmd *cobra.Command, err error) error {
	// pflag passes on strconv's error, which doesn't give the valid range.
	if bad, ok := errors.AsType[*pflag.InvalidValueError](err); ok && bad.GetFlag().Value.Type() == "uint64" {
		return Misusef("--%s: found %q, but expected a whole number from 0 to %d", bad.GetFlag().Name, bad.GetValue(), uint64(math.MaxUint64))
	}
	if bad, ok := errors.AsType[*pflag.InvalidValueError](err); ok && bad.GetFlag().Value.Type() == "uintSlice" {
		return Misusef("--%s: found %q, but expected whole numbers, separated by commas", bad.GetFlag().Name, bad.GetValue())
	}
	if bad, ok := errors.AsType[*pflag.InvalidValueError](err); ok && bad.GetFlag().Value.Type() == "int" {
		return Misusef("--%s: found %q, but expected a whole number", bad.GetFlag().Name, bad.GetValue())
	}
	if bad, ok := errors.AsType[*pflag.InvalidValueError](err); ok && bad.GetFlag().Value.Type() == "bool" {
		return Misusef("--%[1]s: found %[2]q, but expected true or false; --%[1]s alone means true", bad.GetFlag().Name, bad.GetValue())
	}
	name, unknown := strings.CutPrefix(err.Error(), "unknown flag: --")
	if !unknown {
		return Misuse(err)
	}
	return unknownFlag(cmd, name)
}

// WithFlagNames prefixes "--" to the configuration errors caused by flags, so that they name the flag.
func WithFlagNames(err error) error {
	all, ok := errors.AsType[*script.Errors](err)
	if !ok || all.More > 0 {
		return err
	}
	var lines []error
	for _, one := range all.Unwrap() {
		if e, ok := errors.AsType[*script.Error](one); ok && e.Header() != "" {
			one = fmt.Errorf("--%w", e)
		}
		lines = append(lines, one)
	}
	return errors.Join(lines...)
}
