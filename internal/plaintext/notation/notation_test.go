package notation

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestOneFormatSplitsTheWholeText(t *testing.T) {
	for text, want := range map[string]string{
		"S1: 1, 1\nS2: 1":                      `["S1: 1, 1"] ["S2: 1"]`,
		"c1 0 4 put x a,b":                     `["c1 0 4 put x a,b"]`,
		"(a) 1, 1":                             `["(a) 1, 1"]`,
		"S1, \"1,1\",,\n,,,":                   `["S1" "1,1"] []`,
		"c1;0;a, b":                            `["c1" "0" "a, b"]`,
		"c1\t\tput x \"a b\"":                  `["c1" "" "put x \"a b\""]`,
		"| a | `1` | b\\|c | |\n|---|---|":     `["a" "1" "b|c"]`,
		"Who wins\nand why\nS1,1":              `["Who wins"] ["and why"] ["S1" "1"]`,
		"```csv\n\"# a, b\",\nS1,1 # c,d\n```": `["S1" "1"]`,
		"c1,0,C#,\"a # b\"":                    `["c1" "0" "C#" "a # b"]`,
		"| # | 1 |":                            `["" "1"]`,

		"\\begin{tabular}{cc}\n\\bf S1 & 1 \\\\% a & b\n\\end{tabular}": `["S1" "1"]`,
	} {
		lines := Lines(text)
		got := ""
		for _, row := range FormatOf(lines).Split(lines) {
			got += fmt.Sprintf(" %q", row.Cells)
		}
		expect.Equal(t, fmt.Sprintf("the cells of %q", text), got, " "+want)
	}
}

func TestAnUnreadLineIsQuotedAsWrittenApartFromControlCharacters(t *testing.T) {
	u := Lines("\n  S1 & \\dots \"a\" \x1b[2J # b")[1].Unread(Expected(`\dots`, "a term"))
	expect.Equal(t, "the message", u.String(), `line 2, "S1 & \dots "a" \x1b[2J # b": found "\dots", but expected a term`)
}
