//go:build unix

package outfile

// FinishDraft lets a test fill the disk after the draft was written.
var FinishDraft = finishDraft
