package released

import (
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
)

func TestOnlyARemovedOrChangedNameIsMissing(t *testing.T) {
	root := &cobra.Command{Use: "program"}
	kv := &cobra.Command{Use: "kv"}
	kv.PersistentFlags().StringP("cluster", "c", "", "")
	get := &cobra.Command{Use: "get KEY", Aliases: []string{"read"}}
	get.Flags().Bool("json", false, "")
	root.AddCommand(kv)
	kv.AddCommand(get)

	for line, want := range map[string][]string{
		"kv get --json --cluster= -c=": nil,
		"kv get":                       nil,
		"kv read --json":               nil,
		"kv get --csv":                 {"kv get --csv"},
		"kv get --json=":               {"kv get --json="},
		"kv get --cluster":             {"kv get --cluster"},
		"kv --json":                    {"kv --json"},
		"kv put":                       {"kv put"},
	} {
		if got, _ := compare([][]string{strings.Fields(line)}, describe(root, nil)); !slices.Equal(got, want) {
			t.Errorf("released usage %q, now \"kv get|read --json --cluster= -c=\" (= takes a value): got %q as missing, want %q", line, got, want)
		}
	}
}
