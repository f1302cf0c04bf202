package root

import (
	"fmt"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
)

func TestALeadingZeroIsNotOctalInAnyFlag(t *testing.T) {
	added := &cobra.Command{Use: "added"}
	nested := &cobra.Command{Use: "nested"}
	added.AddCommand(nested)
	added.PersistentFlags().Int64("shared", 0, "")
	nested.Flags().Uint16("own", 0, "")
	nested.Flags().UintSlice("list", nil, "")
	p := clitest.Program()
	p.More = []*cobra.Command{added}

	var flags []*pflag.Flag
	var collect func(*cobra.Command)
	collect = func(cmd *cobra.Command) {
		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
			if strings.Contains(f.Value.Type(), "int") {
				flags = append(flags, f)
			}
		})
		for _, sub := range cmd.Commands() {
			collect(sub)
		}
	}
	collect(newRoot(p, cli.Streams{}, ""))
	if len(flags) < 10 {
		t.Fatalf("found %d integer flags, want at least 10", len(flags))
	}

	for _, f := range flags {
		for text, want := range map[string]string{"010": "10", "0089": "89", "00": "0", "100": "100"} {
			if err := f.Value.Set(text); err != nil {
				t.Fatalf("--%s %s: %v", f.Name, text, err)
			}
			values := strings.Split(strings.Trim(f.Value.String(), "[]"), ",")
			expect.Equal(t, fmt.Sprintf("--%s %s", f.Name, text), values[len(values)-1], want)
		}
	}
}

func TestALeadingZeroIsNotOctalInASetting(t *testing.T) {
	r := clitest.Invoke(t, "", "run", "--for", "10ms", "--servers", "011", "--clients", "012", "--seed", "010")
	r.WantInOutput("11 servers and 12 clients, seed 10")
}
