package conventions

import (
	"go/ast"
	"go/token"
	"regexp"
	"strconv"
	"testing"
)

// touchedAddress matches a web address, or the placeholder for the page's address, that ends in punctuation.
var touchedAddress = regexp.MustCompile(`(https?://\w\S*|(raftarium is at|from other machines:) %[sv])[.,;:!?)](\s|$)`)

var markdownTarget = regexp.MustCompile(`\]\(\S*\)`)

// A user who copies such an address from a terminal gets the punctuation too.
func TestNoPunctuationTouchesAPrintedAddress(t *testing.T) {
	set, all := files(t)
	for _, f := range all {
		if f.test {
			continue
		}
		for node := range ast.Preorder(f.ast) {
			literal, ok := node.(*ast.BasicLit)
			if !ok || literal.Kind != token.STRING {
				continue
			}
			text, _ := strconv.Unquote(literal.Value)
			if found := touchedAddress.FindString(markdownTarget.ReplaceAllString(text, "")); found != "" {
				t.Errorf("%s:%d prints %q, want whitespace right after the address, or users will copy the punctuation too", f.path, set.Position(literal.Pos()).Line, found)
			}
		}
	}
}
