package history

import (
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"

	"raftarium/internal/plaintext/notation"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/check"
)

// awkwardValues would change their meaning if a cell were split again.
var awkwardValues = []string{"1", "draft v1", "draft v2", "build", "build ok", "a,b", "1,500", "a; b", "café", "значение 2", "値", "x -> y", "a=b", "A", "a", "f(x)", "C#", "a|b", "1.", " world"}

// cellOp is an operation by column, with "" for an unused one.
type cellOp map[string]string

func randomCellOps(random *rand.Rand) (ops []cellOp) {
	value := func() string { return awkwardValues[random.IntN(len(awkwardValues))] }
	client := []string{"c%d", "Client %d", "Клиент %d"}[random.IntN(3)]
	for i := range 1 + random.IntN(5) {
		start := random.IntN(8)
		o := cellOp{
			"client": fmt.Sprintf(client, 1+i%3), "start": fmt.Sprint(start), "end": fmt.Sprint(start + 1 + random.IntN(4)),
			"operation": []string{"put", "append", "get", "cas", "put"}[random.IntN(5)], "key": []string{"x", "my key", "ключ"}[random.IntN(3)],
		}
		switch o["operation"] {
		case "get":
			o["result"] = []string{value(), value(), "?"}[random.IntN(3)]
		case "cas":
			o["old"], o["value"], o["result"] = value(), value(), []string{"ok", "fail"}[random.IntN(2)]
		default:
			o["value"] = value()
		}
		if random.IntN(6) == 0 {
			o["end"], o["result"] = "-", ""
		}
		ops = append(ops, o)
	}
	return ops
}

// whole returns the operation in one cell, as words or as a call.
func (o cellOp) whole(asCall bool) string {
	var arguments []string
	for _, column := range []string{"key", "old", "value"} {
		if o[column] != "" {
			arguments = append(arguments, `"`+o[column]+`"`)
		}
	}
	text := o["operation"] + " " + strings.Join(arguments, " ")
	if asCall {
		text = o["operation"] + "(" + strings.Join(arguments, ", ") + ")"
	}
	if result := o["result"]; o["operation"] == "get" && result != "" && result != "?" {
		return text + ` -> "` + result + `"`
	} else if result != "" {
		return text + " -> " + result
	}
	return text
}

func plainCellHistory(ops []cellOp) (text string) {
	for _, o := range ops {
		text += fmt.Sprintf("%s: %s %s %s\n", o["client"], o["start"], o["end"], o.whole(false))
	}
	return text
}

// writeCells writes the operations with a random format and order of columns.
func writeCells(random *rand.Rand, ops []cellOp) string {
	columns := []string{"client", "start", "end", "operation"}
	hasParts, asCall := random.IntN(2) == 0, random.IntN(2) == 0
	if hasParts {
		columns = append(columns, "key", "old", "value", "version", "result")
	}
	var rows [][]string
	if hasParts || random.IntN(2) == 0 {
		random.Shuffle(len(columns), func(i, k int) { columns[i], columns[k] = columns[k], columns[i] })
		rows = append(rows, columns)
	}
	padding := make([]string, random.IntN(3))
	for _, o := range ops {
		var cells []string
		for _, column := range columns {
			cell := o[column]
			if column == "operation" && !hasParts {
				cell = o.whole(asCall)
			}
			cells = append(cells, cell)
		}
		rows = append(rows, append(cells, padding...))
	}
	for range random.IntN(3) {
		rows = append(rows, make([]string, len(columns)))
	}

	var b strings.Builder
	switch format := random.IntN(5); {
	case format < 3:
		w := csv.NewWriter(&b)
		w.Comma = rune(",;\t"[format])
		_ = w.WriteAll(rows) // a strings.Builder can't fail
	case format == 3:
		for _, cells := range rows {
			b.WriteString("|")
			for _, cell := range cells {
				if cell != strings.TrimSpace(cell) {
					cell = `"` + cell + `"`
				}
				b.WriteString(" " + strings.ReplaceAll(cell, "|", `\|`) + " |")
			}
			b.WriteString("\n")
		}
	default:
		for _, o := range ops {
			fmt.Fprintf(&b, "%s: %s [%s,%s]\n", o["client"], o.whole(asCall), o["start"], o["end"])
		}
	}
	return []string{b.String(), "```csv\n" + b.String() + "```\n", norm.NFD.String(b.String())}[random.IntN(3)]
}

// The rule: a cell is read as a whole, so every format gives the plain form's operations and verdict.
func TestEveryFormatOfAHistoryGivesThePlainFormsAnswer(t *testing.T) {
	random := rand.New(rand.NewPCG(240, 3))
	for range slow.Count(500, 3000) {
		ops := randomCellOps(random)
		want, text := answer(t, plainCellHistory(ops)), writeCells(random, ops)
		got := answer(t, text)
		if len(want.Ops) != len(ops) || table(got.History) != table(want.History) || got.Linearizable != want.Linearizable {
			t.Fatalf("the text\n%sis read as\n%s%s\nwant\n%s%s", text, table(got.History), said(got), table(want.History), said(want))
		}
		expect.Equal(t, "Is for\n"+text, Is(text), true)
	}
}

func TestAHashThatMayBelongToACellIsRefused(t *testing.T) {
	for _, text := range []string{
		"client,start,end,operation,key,value\nc1,0,1,put,room,Room #4",
		"| client | start | end | operation | key | value |\n| c1 | 0 | 1 | put | room | Room #4 |",
	} {
		expect.Contains(t, "the response to\n"+text, response(text), "line 2", "a comment or part of the cell")
	}
	for _, row := range []string{"c1,0,1,put,x,1 # first", "c1,0,1,put,x,1,#first", "c1 0 1 put x 1 #first"} {
		expect.Equal(t, "the operations of "+row, table(answer(t, row).History), "c1 0 1 Put(x,1)\n")
	}
}

func TestAnEscapedCharacterInLatexIsPartOfTheValue(t *testing.T) {
	for _, character := range []string{"#", "$", "{", "}", "%", "&"} {
		text := "\\begin{tabular}{llllll}\nc1 & 0 & 1 & put & x & C\\" + character + " \\\\\n\\end{tabular}"
		expect.Equal(t, "the value in\n"+text, answer(t, text).Ops[0].Value, "C"+character)
	}
}

func TestProseInAnyFormatIsQuoted(t *testing.T) {
	random := rand.New(rand.NewPCG(240, 4))
	for range slow.Count(300, 2000) {
		lines := strings.SplitAfter(writeCells(random, randomCellOps(random)), "\n")
		at := 1 + random.IntN(len(lines)-1)
		prose := randomWords(random)
		text := strings.Join(slices.Insert(lines, at, prose+"\n"), "")
		expect.Contains(t, "the response to\n"+text, response(text), fmt.Sprintf("line %d, %q: ", at+1, prose))
	}
}

func TestInPlainLinesTheOperationTakesWhatTheOtherColumnsLeave(t *testing.T) {
	for _, text := range []string{
		"operation client start end\nput x \"a b\" c1 0 4\nget x -> ? c2 5 6",
		"client operation start end result\nc1 put x \"a b\" 0 4 ok\nc2 get x 5 6 ?",
		"client start end operation key value result\nc1 0 4 put x \"a b\" -\nc2 5 6 get x - ?",
	} {
		expect.Equal(t, "the operations of\n"+text, table(answer(t, text).History), "c1 0 4 Put(x,\"a b\")\nc2 5 6 Get(x)=?\n")
	}
}

func TestTheExampleInARefusalIsValid(t *testing.T) {
	expect.Equal(t, "the verdict", answer(t, notation.HistoryExample.Text).Linearizable, check.Yes)
}
