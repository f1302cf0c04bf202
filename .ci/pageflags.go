//go:build ignore

// Pageflags prints the compiler flags of the page in the form of GOFLAGS. A go command with these flags
// shares its compiled packages with the page.
//
//	GOOS=js GOARCH=wasm GOFLAGS=$(go run .ci/pageflags.go) go vet ./raft/...
package main

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/webstart"
)

func main() {
	// The linker and the tags do not matter here, and GOFLAGS cannot hold the space in "-s -w".
	flags := slices.DeleteFunc(webstart.WasmFlags(""), func(flag string) bool {
		return strings.HasPrefix(flag, "-ldflags=") || strings.HasPrefix(flag, "-tags=")
	})
	fmt.Println(strings.Join(flags, " "))
}
