//go:build !js

package serve

import (
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/kv/live"
)

// valueFile is a flag that reads an argument from a file.
type valueFile struct{ argument, flag string }

// withValueFiles adds the flags to cmd. They must be in argument order.
func withValueFiles(cmd *cobra.Command, files ...valueFile) *cobra.Command {
	for _, f := range files {
		cmd.Flags().String(f.flag, "", "read "+f.argument+" from this `file`; - is standard input")
	}
	given := func() []valueFile {
		return slices.DeleteFunc(slices.Clone(files), func(f valueFile) bool { return !cmd.Flags().Changed(f.flag) })
	}
	cmd.Args = func(cmd *cobra.Command, args []string) error { return checkValueFiles(cmd, given(), args) }
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		names := strings.Fields(cmd.Use)[1:]
		for _, f := range given() {
			var value []byte
			err := cli.AwaitInput(cmd.Context(), "value", func() (err error) {
				if value, err = readValue(cmd.InOrStdin(), cmd.Flag(f.flag).Value.String()); err != nil {
					return cli.Misuse(fmt.Errorf("--%s: %w", f.flag, err))
				}
				return nil
			})
			if err != nil {
				return err
			}
			args = slices.Insert(args, slices.Index(names, f.argument), string(value))
		}
		return run(cmd, args)
	}
	return cmd
}

// checkValueFiles checks that args supplies whatever the given flags don't.
func checkValueFiles(cmd *cobra.Command, given []valueFile, args []string) error {
	if len(given) == 0 {
		return requireUseArgs(cmd, args)
	}
	names := strings.Fields(cmd.Use)[1:]
	var flags, fromInput []string
	for _, f := range given {
		names = slices.DeleteFunc(names, func(name string) bool { return name == f.argument })
		flags = append(flags, "--"+f.flag)
		if cmd.Flag(f.flag).Value.String() == "-" {
			fromInput = append(fromInput, "--"+f.flag)
		}
	}
	if len(fromInput) > 1 {
		return fmt.Errorf("%s both read standard input: name a file for one of them", strings.Join(fromInput, " and "))
	}
	if len(args) != len(names) {
		return fmt.Errorf("found the arguments %.40q, but with %s, %s takes only %s", args, strings.Join(flags, " and "), cmd.CommandPath(), strings.Join(names, " "))
	}
	return nil
}

// readValue reads the named file, or in for "-". It stops one byte past MaxValue, so oversized values are still
// rejected.
func readValue(in io.Reader, name string) ([]byte, error) {
	if name != "-" {
		file, err := os.Open(name)
		if err != nil {
			return nil, err
		}
		defer file.Close()
		in = file
	}
	return io.ReadAll(io.LimitReader(in, live.MaxValue+1))
}
