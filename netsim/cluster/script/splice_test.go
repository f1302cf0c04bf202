package script

import (
	"errors"
	"io"
	"regexp"
	"strings"
	"testing"

	"raftarium/internal/testutil/splice"
)

// scenarioSamples returns real files without their comments, in which a mistake would have no effect.
func scenarioSamples(t *testing.T) (samples []string) {
	comment := regexp.MustCompile(`(?m)^(#.*)?\n`)
	for _, file := range splice.Files(t, "../../../docs/scenarios/*.txt", "../testdata/*.txt", "../travel/testdata/*.txt") {
		samples = append(samples, comment.ReplaceAllString(file, ""))
	}
	return samples
}

func TestSplicedScenariosDoNotPanic(t *testing.T) {
	parse := func(text string) error {
		sc, err := Parse(strings.NewReader(text), "typed.txt")
		if err != nil {
			return err
		}
		if err := sc.Check(nil); err != nil {
			return err
		}
		sc.Warnings()
		sc.Remarks()
		sc.Branches()
		sc.Misfits()
		sc.Premises()
		_, err = sc.WriteTo(io.Discard)
		return err
	}
	splice.Test(t, append(scenarioSamples(t), splice.Literals(t, parse, "*_test.go")...), parse)
}

func TestSplicedActionsAreRefusedOrPrintAsValidLines(t *testing.T) {
	parse := func(line string) error {
		action, err := ParseAction(line)
		if err != nil {
			return err
		}
		if _, err := ParseAction(action.String()); err != nil {
			t.Fatalf("%q prints as %q, which does not parse: %v", line, action, err)
		}
		return Check(action, FirstServers(5), 5, nil)
	}

	samples := splice.Literals(t, parse, "*.go", "internal/*/*.go")
	step := regexp.MustCompile(`(?m)^at \S+ +(.*)`)
	for _, match := range step.FindAllStringSubmatch(strings.Join(scenarioSamples(t), "\n"), -1) {
		samples = append(samples, match[1])
	}
	splice.Test(t, samples, parse)
}

func TestSplicedPastedLogsDoNotPanic(t *testing.T) {
	parse := func(text string) error {
		sc, err := Parse(strings.NewReader(text), "")
		if err == nil && sc.Config.Given.IsZero() {
			return errors.New("there are no logs")
		}
		if err == nil {
			_, _ = sc.Rewrite(sc.Config.Given, sc.Premises()) // it may refuse
		}
		return err
	}
	splice.Test(t, splice.Literals(t, parse, "*_test.go", "../internal/logrows/*_test.go"), parse)
}
