// Command generate updates the list of shipped files in the working directory, and prints each path that it adds. Run it
// with `go generate` in the module's root.
package main

import (
	"fmt"
	"os"

	"raftarium/cmd/internal/shipped"
	"raftarium/internal/host/outfile"
	"raftarium/tests/exercises/syllabus"
)

func main() {
	if err := generate(); err != nil {
		fmt.Fprintln(os.Stderr, "generate:", err)
		os.Exit(1)
	}
}

func generate() error {
	files, added, err := shipped.Update(os.DirFS("."), syllabus.All())
	if err != nil {
		return err
	}
	for name, text := range files {
		if err := outfile.Replace(name, text, outfile.Public); err != nil {
			return err
		}
	}
	for _, name := range added {
		fmt.Println("added", name)
	}
	return nil
}
