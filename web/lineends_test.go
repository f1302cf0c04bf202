package web

import (
	"strings"
	"testing"
)

func TestThePolicyAllowsAStyleAndAScriptWithCRLF(t *testing.T) {
	crlf := strings.NewReplacer("\n", "\r\n")
	got := policy(crlf.Replace(styleText), crlf.Replace(fallbackText))
	if want := policy(styleText, fallbackText); got != want {
		t.Errorf("Content Security Policy with CRLF:\n got %q\nwant %q, as with LF", got, want)
	}
}
