package lab

import (
	"errors"
	"strings"
	"testing"
)

func TestOnlyPrintStatementsAreSkipped(t *testing.T) {
	for code, want := range map[string]string{
		`fmt.Println(a); log.Printf("%v", b)`:      `if false { fmt.Println(a) }; if false { log.Printf("%v", b) }`,
		`if a { print(1) } else { println(2) }`:    `if a { if false { print(1) } } else { if false { println(2) } }`,
		`switch { case a: fmt.Print(1) }; print()`: `switch { case a: if false { fmt.Print(1) } }; if false { print() }`,
		"fmt.Print(\nfunc() { print(1) })":         "if false { fmt.Print(\nfunc() { print(1) }) }",
		`if fmt.Println(1); a {}`:                  "",
		`log.Fatal(1); log.Panicf("a")`:            "",
		`n.log.Print(); fmt.Fprint(&b, 1)`:         "",
		`_, err := fmt.Println(1)`:                 "",
	} {
		if want == "" {
			want = code
		}
		const start, end = "package main\nfunc f() {", "}\n"
		if got := string(withoutPrints([]byte(start + code + end))); got != start+want+end {
			t.Errorf("got %q, want the body %q", got, want)
		}
	}
}

func TestAnExitQuotesTheLastPrintedLine(t *testing.T) {
	got := ending(errors.New("exit status 1"), "won 2\nassertion: term 2\n")
	if want := `after it printed "assertion: term 2"`; !strings.HasSuffix(got, want) {
		t.Errorf("got %q, want the ending %q", got, want)
	}
}
