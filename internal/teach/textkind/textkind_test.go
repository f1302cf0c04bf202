package textkind

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

var samples = map[string]Kind{
	"S1: 1 1 2\nS2: 1\nS3: 1":                                 Logs,
	"S1: 1 1 x\nS2: 1\nS3: 1\ncommitted 1":                    Logs,
	"| R1 | 1 | 2 |\n| R2 | 1 | |":                            Logs,
	"| S1 | 1(put) | 1(get) |\n| S2 | 1(put) | |":             Logs,
	"Alice: 1\nBob: 1\npartition Alice | Bob\nfaults last":    Logs,
	"S1: 1\nS2: 1\nC1: write(x,1) [0,5]":                      Logs,
	"S1: (1,1,a) (2,2,b)\nS2: (1,1)":                          Logs,
	"[[1,1,2],[1]]":                                           Logs,
	"S1: 1\nS2: 1\nat 1s crash s1":                            Scenario,
	"servers 3\nat 1s crsh s1":                                Scenario,
	"at 1s note C1: |--Wx1--|":                                Scenario,
	"c1 0 4 put x 1\nc2 5 6 get x -> 1":                       History,
	"Clients: 2\nc1 0 4 put x 1\nc2 5 6 get x -> 1":           History,
	"x = 1\ny = 2\nc1 0 4 get x -> 1":                         History,
	"C1: write(x,1) [0,5]":                                    History,
	"Client 1: |-- Wx1 --|":                                   History,
	"time 0 1 2 3\nC1: |--Wx1--|":                             History,
	"P1: W(x)1\nP2: R(x)0 R(x)1":                              History,
	"| op | start | end | client |\n| put x 1 | 0 | 4 | c1 |": History,
	"# c1 0 4 put x 1":                                        Unknown,
	"Dear colleague,":                                         Unknown,
}

func TestALatexTableCanBeAHistory(t *testing.T) {
	for _, rows := range []string{
		`c1 & 0 & 1 & put & x & 1 \\`,
		`operation & client & start & end \\ \hline` + "\n" + `put x 1 & c1 & 0 & 1 \\`,
	} {
		text := "\\begin{tabular}{llllll}\n" + rows + "\n\\end{tabular}"
		expect.Equal(t, "the kind of\n"+text, Of(text), History)
	}
}

func TestTheFormDecidesTheKind(t *testing.T) {
	for text, want := range samples {
		expect.Equal(t, "the kind of\n"+text, Of(text), want)
	}
}

// The rule: prose and comments never change a text's kind, even if they begin with a keyword.
func TestProseChangesNoKind(t *testing.T) {
	random := rand.New(rand.NewPCG(228, 4))
	words := strings.Fields("For (a), At Election restriction Servers Loss log term read write the votes Wer gewinnt 领导者 лидер")
	for range 50 {
		line := ""
		for range 3 + random.IntN(5) {
			line += words[random.IntN(len(words))] + " "
		}
		position := random.IntN(6)
		for text, want := range samples {
			lines := strings.Split(text, "\n")
			text = strings.Join(slices.Insert(lines, min(position, len(lines)), line, "# at 1s crash s1"), "\n")
			expect.Equal(t, "the kind of\n"+text, Of(text), want)
		}
	}
}
