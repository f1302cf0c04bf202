//go:build !js

// Command raftarium is an aquarium for Raft: it runs a replicated key-value service on a simulated network, in a
// window, a browser or a terminal.
//
// See package command for the js/wasm variants and the build tags.
package main

import (
	"github.com/spf13/cobra"

	"raftarium"
	"raftarium/cmd/internal/article"
	"raftarium/cmd/internal/site/manual"
	"raftarium/cmd/internal/site/models"
	"raftarium/cmd/raftarium/command"
	"raftarium/cmd/raftarium/command/bare"
	"raftarium/cmd/raftarium/internal/checkout"
	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/grade"
	"raftarium/cmd/raftarium/internal/handout"
	"raftarium/cmd/raftarium/internal/mitlab"
	"raftarium/cmd/raftarium/internal/serve"
)

func main() {
	code := ourCode()
	program := bare.Program{
		Code:     code,
		Package:  "./cmd/raftarium",
		Window:   command.Window(command.Program{Code: code}),
		Pictures: command.Pictures(),
		Bundle: cli.Bundle{
			Source:    raftarium.Source,
			Manual:    cli.Manual{Files: manualFiles, Sections: manualSections},
			CheckSite: checkout.CheckList,
		},
	}
	bare.Main(program, ownCommands()...)
}

// ownCommands returns the commands that only raftarium itself has. Package root adds the shared ones, such as run,
// hunt and web.
func ownCommands() []*cobra.Command {
	return []*cobra.Command{
		mitlab.Command(),
		grade.Command(),
		grade.TryCommand(),
		handout.Command(),
		serve.Command(),
		serve.KVCommand(),
		serve.ReplayCommand(),
	}
}

func manualFiles(o article.ManualOptions) (map[string]func() ([]byte, error), error) {
	o.Model = models.Find
	return manual.Files(raftarium.Source, o)
}

func manualSections() ([]article.Section, error) { return manual.Sections(raftarium.Source) }
