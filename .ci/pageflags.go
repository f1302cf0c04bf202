//go:build ignore

// Pageflags prints the page's compiler flags in GOFLAGS format. A go command that uses them shares cached packages with
// the page's build.
//
//	GOOS=js GOARCH=wasm GOFLAGS=$(go run .ci/pageflags.go) go vet ./raft/...
package main

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/host/webstart"
)

func main() {
	// Linker flags and tags don't matter here, and GOFLAGS can't hold the space in "-s -w".
	flags := slices.DeleteFunc(webstart.WasmFlags(""), func(flag string) bool {
		return strings.HasPrefix(flag, "-ldflags=") || strings.HasPrefix(flag, "-tags=")
	})
	fmt.Println(strings.Join(flags, " "))
}
