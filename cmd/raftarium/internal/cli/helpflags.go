package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// groupsAnnotation is the key of a command's annotation with the groups of its flags. Each line has
// a title, a colon, and the names of the flags.
const groupsAnnotation = "flag groups"

// GroupFlags puts flags under a title in the help of their command. Groups and flags appear in the
// given order. The help skips a name that the command lacks, because programs differ in their flags.
func GroupFlags(cmd *cobra.Command, title string, names ...string) {
	annotate(cmd, groupsAnnotation, title+":"+strings.Join(names, " ")+"\n")
}

// flagSections returns a section of the help for each group of flags, for the other flags of the
// command, and for those of its parents.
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

// namesIn lists the flags of a set, except --help.
func namesIn(flags *pflag.FlagSet) (names []string) {
	flags.VisitAll(func(f *pflag.Flag) {
		if f.Name != "help" {
			names = append(names, f.Name)
		}
	})
	return names
}

// flagRows describes the named flags of a set.
func flagRows(flags *pflag.FlagSet, names []string) string {
	shown := pflag.NewFlagSet("", pflag.ContinueOnError)
	shown.SortFlags = false
	for _, name := range names {
		if f := flags.Lookup(name); f != nil {
			shown.AddFlag(forHelp(*f))
		}
	}
	return shown.FlagUsagesWrapped(helpColumns)
}

// forHelp returns a copy of a flag with its placeholder in upper case, and without a default that
// only means "not set".
func forHelp(f pflag.Flag) *pflag.Flag {
	name, usage := pflag.UnquoteUsage(&f)
	switch name {
	case "": // a switch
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

// placeholder is a flag's value with the name that the help shows for it.
type placeholder struct {
	pflag.Value
	name string
}

func (p placeholder) Type() string { return p.name }
