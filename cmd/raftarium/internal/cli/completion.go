package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

// CompleteFlag registers the shell completion for a flag, which cmd must already define.
func CompleteFlag(cmd *cobra.Command, flag string, complete cobra.CompletionFunc) {
	if err := cmd.RegisterFlagCompletionFunc(flag, complete); err != nil {
		panic(err)
	}
}

// CompleteWord returns a shell completion function for one of the given words.
func CompleteWord(words []string) cobra.CompletionFunc {
	return cobra.FixedCompletions(words, cobra.ShellCompDirectiveNoFileComp)
}

// CompleteList returns a shell completion function for a comma-separated list of words.
func CompleteList(words []string) cobra.CompletionFunc {
	return func(_ *cobra.Command, _ []string, typed string) ([]string, cobra.ShellCompDirective) {
		done := typed[:strings.LastIndexByte(typed, ',')+1]
		named := strings.Split(done, ",")
		var all []string
		for _, w := range words {
			if !slices.Contains(named, w) {
				all = append(all, done+w)
			}
		}
		return all, cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveNoSpace
	}
}
