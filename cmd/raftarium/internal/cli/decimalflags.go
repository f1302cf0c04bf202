package cli

import (
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// readIntegersAsDecimal makes 010 mean ten in the integer flags of cmd and its subcommands. pflag would read it as
// octal, except in a list.
func readIntegersAsDecimal(cmd *cobra.Command) {
	wrap := func(f *pflag.Flag) {
		if kind := strings.TrimRight(f.Value.Type(), "0123456789"); kind == "int" || kind == "uint" {
			f.Value = decimalValue{f.Value}
		}
	}
	cmd.Flags().VisitAll(wrap)
	cmd.PersistentFlags().VisitAll(wrap)
	for _, sub := range cmd.Commands() {
		readIntegersAsDecimal(sub)
	}
}

// decimalValue is an integer flag's value that ignores leading zeros.
type decimalValue struct{ pflag.Value }

func (v decimalValue) Set(text string) error {
	unsigned := strings.TrimLeft(text, "+-")
	sign := strings.TrimSuffix(text, unsigned)
	digits := strings.TrimLeft(unsigned, "0_")
	if digits != "" && '1' <= digits[0] && digits[0] <= '9' { // unlike 0 and 0x10
		text = sign + digits
	}
	return v.Value.Set(text)
}
