package web

import (
	"strings"
	"testing"
)

func TestThePolicyAllowsAStyleAndAScriptWithCRLF(t *testing.T) {
	crlf := strings.NewReplacer("\n", "\r\n")
	got := policy(crlf.Replace(styleText), crlf.Replace(fallbackText))
	if want := policy(styleText, fallbackText); got != want {
		t.Errorf("got the policy %q, want %q", got, want)
	}
}
