package prints_test

import (
	"strings"
	"testing"

	"raftarium/tests/exercises/internal/prints"
)

// declarations is a second file of the package under test.
const declarations = `package main

import (
	"os"
	system "os"
)

var logger = log.Default()
var sink io.Writer = os.Stderr
var buffered = bufio.NewWriter(os.Stdout)

func tracef(format string, args ...any) { fmt.Fprintf(os.Stderr, format, args...) }

type node struct {
	out *slog.Logger
	log entries
}

func (n *node) last() int { return len(n.log) }

func (n *node) debug(format string, args ...any) {
	if !verbose {
		return
	}
	text := fmt.Sprintf(format, args...)
	text += strings.Repeat(" ", n.last())
	logger.Printf("%d %s", n.id, text)
}

func (n *node) dump() {
	var b strings.Builder
	for i := 0; i < n.last(); i++ {
		fmt.Fprint(&b, n.log[i])
		b.WriteString(" ")
	}
	n.debug(b.String())
}

func (n *node) count()   { n.steps++; println(n.steps) }
func (n *node) advance() { ok := n.commit(); println(ok) }
func (n *node) commit() bool { n.committed = true; return true }
func (n *node) encode(b *bytes.Buffer) { println(1); fmt.Fprint(b, n.id) }
func (n *node) Reset()   {}
func assert(ok bool)     { if !ok { println(1); panic(1) } }
func trace()             { lines = append(lines, 1); println(1) }
`

// In these bodies, « and » enclose the statements that must be skipped.
func TestOnlyPrintStatementsAreSkipped(t *testing.T) {
	for name, body := range map[string]string{
		"fmt and log":                `«fmt.Println(a)»; «log.Printf("%v", b)»`,
		"built-ins in branches":      `if a { «print(1)» } else { «println(2)» }`,
		"in a switch":                `switch { case a: «fmt.Print(1)» }; «print()»`,
		"nested print":               "«fmt.Print(\nfunc() { print(1) })»",
		"logger values":              `«logger.Printf("%v", n)»; «n.out.Debug("a")»; «log.Default().Print(1)»`,
		"slog":                       `«slog.Info("step", "state", *n)»; l := slog.With("a", 1); «l.Warn("b")»`,
		"helpers that only print":    `«n.debug("%+v", *n)»; «n.dump()»`,
		"Fprint to standard streams": `«fmt.Fprintln(os.Stdout, a)»; «fmt.Fprint(system.Stderr, a)»; «tracef("%v", n)»`,
		"writes to standard streams": `«os.Stderr.WriteString(a)»; «io.WriteString(os.Stdout, a)»; «_, _ = os.Stdout.Write(a)»`,
		"streams in variables":       `sink = io.Discard; «fmt.Fprint(sink, a)»; «buffered.WriteString(a)»; «buffered.Flush()»`,
		"local logger":               `l := log.New(os.Stderr, "", 0); «l.Print(a)»`,
		"redirected writer":          `sink = &snapshot; fmt.Fprint(sink, a)`,
		"shadowed writer":            `encode := func(sink io.Writer) { fmt.Fprint(sink, a) }`,
		"writes with other effects":  `fmt.Fprint(io.MultiWriter(os.Stderr, &b), a); size, _ := os.Stderr.Write(a)`,
		"init statement":             `if fmt.Println(1); a {}`,
		"Fatal and Panic":            `log.Fatal(1); log.Panicf("a"); logger.Fatal(1)`,
		"not a logger or stream":     `n.log.Print(); fmt.Fprint(&b, 1)`,
		"result is used":             `_, err := fmt.Println(1)`,
		"helpers with other effects": `n.count(); n.advance(); n.encode(b); st.Reset(); assert(a); trace()`,
	} {
		t.Run(name, func(t *testing.T) {
			file := "package main\nfunc f() { n.steps++; " + body + "}\n"
			text := strings.NewReplacer("«", "", "»", "").Replace(file)
			want := strings.NewReplacer("«", "if false { ", "»", " }").Replace(file)

			got := prints.Without(map[string][]byte{"f.go": []byte(text), "node.go": []byte(declarations)})["f.go"]
			if string(got) != want {
				t.Errorf("Without must wrap exactly the print statements in `if false`:\n got %q\nwant %q", got, want)
			}
		})
	}
}
