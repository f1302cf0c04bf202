package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// groupsAnnotation is the cobra annotation that holds a command's flag groups, one per line, as "title:flag1 flag2".
const groupsAnnotation = "flag groups"

// GroupFlags lists the named flags under a title in cmd's help. Groups and flags appear in the given order. Unknown
// names are skipped, because not every program has every flag.
func GroupFlags(cmd *cobra.Command, title string, names ...string) {
	annotate(cmd, groupsAnnotation, title+":"+strings.Join(names, " ")+"\n")
}

// flagSections returns a help section for each flag group, followed by sections for the ungrouped and inherited flags.
func flagSections(cmd *cobra.Command) (sections []string) {
	own := namesIn(cmd.LocalFlags())
	for line := range strings.Lines(cmd.Annotations[groupsAnnotation]) {
		title, list, _ := strings.Cut(line, ":")
		names := strings.Fields(list)
		sections = append(sections, section(title, flagRows(cmd.LocalFlags(), names)))
		own = slices.DeleteFunc(own, func(name string) bool { return slices.Contains(names, name) })
	}
	inherited := cmd.InheritedFlags()
	return append(sections,
		section("Flags", flagRows(cmd.LocalFlags(), own)),
		section("Shared flags", flagRows(inherited, namesIn(inherited))))
}

// namesIn returns the names of all flags except --help.
func namesIn(flags *pflag.FlagSet) (names []string) {
	flags.VisitAll(func(f *pflag.Flag) {
		if f.Name != "help" {
			names = append(names, f.Name)
		}
	})
	return names
}

// flagRows formats the usage of the named flags.
func flagRows(flags *pflag.FlagSet, names []string) string {
	shown := pflag.NewFlagSet("", pflag.ContinueOnError)
	shown.SortFlags = false
	for _, name := range names {
		if f := flags.Lookup(name); f != nil {
			shown.AddFlag(flagForHelp(*f))
		}
	}
	return shown.FlagUsagesWrapped(HelpColumns)
}

// flagForHelp returns a copy of f for display. It upper-cases the placeholder and hides any default that just means
// "not set".
func flagForHelp(f pflag.Flag) *pflag.Flag {
	name, usage := pflag.UnquoteUsage(&f)
	switch name {
	case "": // a boolean flag
		return &f
	case "int", "uint":
		name = "N"
	}
	f.Usage = usage
	f.Value = placeholder{f.Value, strings.ToUpper(name)}
	if slices.Contains([]string{"[]", "0s", "none", "default"}, f.DefValue) {
		f.DefValue = ""
	}
	return &f
}

// placeholder wraps a flag value to override the type name shown in the help.
type placeholder struct {
	pflag.Value
	name string
}

func (p placeholder) Type() string { return p.name }
