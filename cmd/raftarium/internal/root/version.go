package root

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"strings"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/internal/cli"
)

// newVersion returns the `version` command, which is equivalent to --version.
func newVersion(s cli.Streams) *cobra.Command {
	return &cobra.Command{
		Use:               "version",
		Short:             "Print the version",
		Args:              cli.NoArgs,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(*cobra.Command, []string) error {
			_, err := fmt.Fprintln(s.Out, version())
			return err
		},
	}
}

// lastRelease is the changelog's newest release. A build from a checkout has no tag, and comes after this release.
const lastRelease = "0.25.0"

// version formats the version from the binary's build information.
func version() string {
	v := lastRelease + "+"
	var revision, dirty string
	if info, ok := debug.ReadBuildInfo(); ok {
		if isTag := strings.HasPrefix(info.Main.Version, "v") && !strings.HasPrefix(info.Main.Version, "v0.0.0"); isTag {
			v = info.Main.Version
		}
		for _, s := range info.Settings {
			switch {
			case s.Key == "vcs.revision":
				revision = " " + s.Value[:min(12, len(s.Value))]
			case s.Key == "vcs.modified" && s.Value == "true":
				dirty = " with changes"
			}
		}
	}
	return fmt.Sprintf("raftarium %s%s%s %s %s/%s", v, revision, dirty, runtime.Version(), runtime.GOOS, runtime.GOARCH)
}
