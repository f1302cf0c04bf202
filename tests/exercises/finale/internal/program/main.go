//go:build !js || !viz

package program

import (
	"fmt"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/command/bare"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/tests/exercises/course"
	"raftarium/tests/exercises/finale/internal/driver"
)

// Main runs the finale's program. code is empty until the `start` command has copied in the machines.
func Main(code cluster.Code) { course.Finale(exercise, code, commands(code)...) }

func commands(code cluster.Code) []*cobra.Command {
	return []*cobra.Command{
		serverCommand(code),
		clientCommand(code, kv.Put, "put KEY VALUE", "Replace the value of a key in the real cluster"),
		clientCommand(code, kv.Append, "append KEY VALUE", "Add text to the value of a key in the real cluster"),
		clientCommand(code, kv.Get, "get KEY", "Print the value of a key in the real cluster"),
		statusCommand(),
		testCommand(code),
	}
}

const (
	defaultData = "finale-data"
	defaultPort = 21200
	maxPort     = 65535
)

// clusterFlags contains the flags that select a cluster.
type clusterFlags struct {
	data string
	port int
}

func (f *clusterFlags) addTo(cmd *cobra.Command) {
	cmd.Flags().StringVar(&f.data, "data", defaultData, "the cluster's `folder`, which has a subfolder for each server")
	cmd.Flags().IntVar(&f.port, "port", defaultPort, "server N listens on this `number` plus N")
}

func (f *clusterFlags) cluster() (driver.Cluster, error) {
	highest := maxPort - len(driver.Servers)
	if f.port < 0 || f.port > highest {
		return driver.Cluster{}, bare.Misuse(fmt.Errorf("--port: found %d, but expected a number from 0 to %d, such as %d", f.port, highest, defaultPort))
	}
	folder, err := filepath.Abs(f.data)
	c := driver.Cluster{Folder: folder}
	for _, id := range driver.Servers {
		c.Ports = append(c.Ports, f.port+int(id))
	}
	return c, err
}

// takesArguments returns a validator that requires as many arguments as example has.
func takesArguments(example ...string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) == len(example) {
			return nil
		}
		if len(example) == 0 {
			return bare.Misuse(fmt.Errorf("found %q, but %s takes no arguments", args[0], cmd.Name()))
		}
		typical := cmd.CommandPath() + " " + strings.Join(example, " ")
		return bare.Misuse(fmt.Errorf("found the arguments %q, but expected %s, as in: %s", args, cmd.Use, typical))
	}
}
