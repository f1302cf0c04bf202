package script

import (
	"slices"
	"strings"
	"sync"
)

// The steps of a large file are checked in blocks of lines, on several processors. A block with
// an error is read again in order, so the errors do not depend on the blocks.
const (
	blockBytes   = 32 << 10
	blocksAtOnce = 8
)

// block is a part of a file, parsed without the lines before it.
type block struct {
	file
	text  string
	valid bool
}

// checkBlocks is like readLines, for a file that does not keep its steps.
func (f *file) checkBlocks(text string) {
	blocks := make([]block, blocksAtOnce)
	for text != "" {
		var parsing sync.WaitGroup
		for i := range blocks {
			b := &blocks[i]
			_, rest, _ := strings.Cut(text[min(blockBytes, len(text)):], "\n")
			b.text, b.valid, text = text[:len(text)-len(rest)], false, rest
			if f.stepsAt != 0 && !f.format2 && len(f.errs.List) < maxErrors {
				parsing.Go(b.parseSteps)
			}
		}
		parsing.Wait()
		for i := range blocks {
			if b := &blocks[i]; !f.takeBlock(b) && !f.readLines(b.text) {
				return
			}
		}
	}
}

func (b *block) parseSteps() {
	b.file = file{Scenario: Scenario{Steps: b.Steps[:0]}, keep: true, stepsAt: 1}
	b.valid = b.readLines(b.text) && len(b.errs.List) == 0
}

// takeBlock adds the steps of a block. It returns false if the block may have an error.
func (f *file) takeBlock(b *block) bool {
	goesBack := func(s Step) bool { return s.At < f.lastAt.At || s.Event != 0 && s.Event < f.lastEvent.Event }
	if !b.valid || len(f.errs.List) == maxErrors || slices.ContainsFunc(b.Steps, goesBack) {
		return false
	}
	for _, s := range b.Steps {
		s.Line += f.line
		if f.lastAt = s; s.Event != 0 {
			f.lastEvent = s
		}
		if f.early != nil {
			f.early.step(f, s)
		}
	}
	f.line += b.line
	return true
}
