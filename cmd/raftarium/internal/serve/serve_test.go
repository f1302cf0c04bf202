//go:build unix

package serve

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"strings"
	"syscall"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/root"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/kv/live"
)

func execute(ctx context.Context, args []string, out, errs io.Writer) int {
	return root.Main(ctx, cli.Program{More: []*cobra.Command{Command(), KVCommand()}}, args, cli.Streams{In: os.Stdin, Out: out, Err: errs})
}

// With the argument "serve", the test binary is the command.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && os.Args[1] == "serve" {
		ctx, _ := signal.NotifyContext(context.Background(), os.Interrupt)
		os.Exit(execute(ctx, os.Args[1:], os.Stdout, os.Stderr))
	}
	// A test without --cluster must fail, and not reach the servers of a user at the default addresses.
	os.Setenv("RAFTARIUM_CLUSTER", "no address in a test")
	os.Exit(m.Run())
}

// These checks only parse, so that a mistake in them opens no socket.
func TestInvalidServeOptionsAreRefusedWithTheReason(t *testing.T) {
	for message, change := range map[string]func(*serveOptions){
		"needs a data folder":                      func(o *serveOptions) { o.data = "" },
		"no address for server 4":                  func(o *serveOptions) { o.id = "s4" },
		"expected a server ID":                     func(o *serveOptions) { o.id = "0" },
		"is not a loopback address":                func(o *serveOptions) { o.cluster = "0.0.0.0:7001" },
		"is not an address":                        func(o *serveOptions) { o.cluster = "7001" },
		"s2 has two addresses":                     func(o *serveOptions) { o.cluster += ",2=localhost:1" },
		"s1 and s9 have the same":                  func(o *serveOptions) { o.cluster += ",9=127.0.0.1:7001" },
		"expected a range":                         func(o *serveOptions) { o.election = "1s" },
		"must be a range within":                   func(o *serveOptions) { o.election = "2s..1s" },
		"needs all of --ca":                        func(o *serveOptions) { o.ca = "ca.pem" },
		"add its --id":                             func(o *serveOptions) { o.listen = "127.0.0.1:7001" },
		"--listen: 0.0.0.0:7001 is not a loopback": func(o *serveOptions) { o.id, o.listen = "1", ":7001" },
	} {
		o := serveOptions{networkFlags: networkFlags{cluster: defaultCluster}, data: "d", election: "1s..2s"}
		change(&o)
		if _, err := o.config(); err == nil || !strings.Contains(err.Error(), message) {
			t.Errorf("got the error %v, want %q in it; the options are %+v", err, message, o)
		}
	}
}

func TestExitStatusSaysWhetherTheOperationTookEffect(t *testing.T) {
	for err, want := range map[error]int{nil: 0, io.EOF: 1, kv.ErrMaybe: 9} {
		var out strings.Builder
		cmd := &cobra.Command{Use: "op", RunE: func(*cobra.Command, []string) error { return (&kvOptions{json: true}).report(&out, result{}, err) }}
		got := root.Main(t.Context(), cli.Program{More: []*cobra.Command{cmd}}, []string{"op"}, cli.Streams{Out: &out, Err: io.Discard})
		var r result
		name := fmt.Sprintf("after the error %v", err)
		if err := json.Unmarshal([]byte(out.String()), &r); err != nil {
			t.Fatalf("%s: decoding the output %q: %v", name, &out, err)
		}
		expect.Equal(t, name+": exit status (1 is no effect, 9 is maybe)", got, want)
		expect.Equal(t, name+": the JSON field ok", r.OK, want == 0)
		expect.Equal(t, name+": the JSON field maybe", r.Maybe, want == 9)
	}
}

func TestCommandsInTestsHaveNoDefaultAddress(t *testing.T) {
	for cmd, flags := range map[string]*pflag.FlagSet{"kv": KVCommand().PersistentFlags(), "serve": Command().Flags()} {
		if _, err := live.NewClient(live.ClientConfig{Cluster: strings.Split(flags.Lookup("cluster").DefValue, ",")}); err == nil {
			t.Errorf("%s has the valid default %q for --cluster, want an invalid one, so that no test reaches a user's servers", cmd, flags.Lookup("cluster").DefValue)
		}
	}
}

func TestANegativeValueOrAMisspelledFlagGetsAHint(t *testing.T) {
	for flag, want := range map[string]string{"-5": "put -- temperature -5", "--timeuot": "--timeout"} {
		var out strings.Builder
		status := execute(t.Context(), []string{"kv", "put", "t", flag}, &out, &out)
		expect.Equal(t, "kv put t "+flag+": exit status (2 is misuse)", status, 2)
		expect.Contains(t, "kv put t "+flag+": output", out.String(), want)
	}
}

// freeCluster returns three addresses below the ephemeral ports.
func freeCluster(t *testing.T) string {
	var addresses []string
	for port := 30000 + rand.N(2000); len(addresses) < 3; port++ {
		if l, err := net.Listen("tcp", fmt.Sprint("127.0.0.1:", port)); err == nil {
			addresses = append(addresses, l.Addr().String())
			l.Close()
		} else if port > 32700 {
			t.Fatalf("finding three free ports: %v", err)
		}
	}
	return strings.Join(addresses, ",")
}

func TestDataSurvivesKilledAndRestartedServers(t *testing.T) {
	slow.Test(t, "runs and kills servers")
	cluster, data := freeCluster(t), t.TempDir()+"/my demo"
	client := func(args ...string) string {
		var out strings.Builder
		if status := execute(t.Context(), append([]string{"kv", "--cluster", cluster, "--timeout", "2m"}, args...), &out, &out); status != 0 {
			t.Fatalf("kv %q: got status %v, want 0: %s", args, status, &out)
		}
		return out.String()
	}
	start := func(program string, args ...string) (*exec.Cmd, *bufio.Scanner) {
		cmd := exec.CommandContext(t.Context(), program, args...)
		cmd.Stderr = t.Output() // Wait returns when all children have closed it
		out, _ := cmd.StdoutPipe()
		if err := cmd.Start(); err != nil {
			t.Fatalf("starting %q: %v", cmd.Args, err)
		}
		t.Cleanup(func() { cmd.Wait() })
		return cmd, bufio.NewScanner(out)
	}
	parent, lines := start(os.Args[0], "serve", "--data", data, "--cluster", cluster)
	var pids [3]int
	for i := range pids {
		lines.Scan()
		if _, err := fmt.Sscanf(lines.Text(), "%s %s pid %d", new(string), new(string), &pids[i]); err != nil {
			t.Fatalf("serve printed %q (%v), want the pid of s%v", lines.Text(), err, i+1)
		}
	}
	client("put", "x", "a")
	if err := syscall.Kill(pids[0], syscall.SIGKILL); err != nil {
		t.Fatalf("killing s1: %v", err)
	}
	if lines.Scan(); !strings.HasPrefix(lines.Text(), "s1 has ended") {
		t.Fatalf("after the kill, serve printed %q, want \"s1 has ended\"", lines.Text())
	}
	client("append", "x", "b")
	var r result
	text := client("status", "--json")
	if err := json.Unmarshal([]byte(text), &r); err != nil || len(r.Servers) != 3 {
		t.Fatalf("kv status --json printed %v (decoding error %v), want three servers", text, err)
	}
	expect.Equal(t, "the role of the killed s1", r.Servers[0].Role, "unreachable")
	if !lines.Scan() {
		t.Fatal("serve's output ended, want the command that restarts s1")
	}
	restarted, _ := start("sh", "-c", "exec "+lines.Text())
	if err := syscall.Kill(pids[1], syscall.SIGKILL); err != nil {
		t.Fatalf("killing s2: %v", err)
	}
	client("append", "x", "c")
	for _, cmd := range []*exec.Cmd{parent, restarted} {
		cmd.Process.Signal(os.Interrupt)
		if err := cmd.Wait(); err != nil {
			t.Errorf("%q ended with %v after an interrupt, want status 0", cmd.Args, err)
		}
	}

	// The cleanup kills this parent, and waits until its children have ended too.
	t.Setenv("RAFTARIUM_CLUSTER", "invalid") // the folders know the addresses
	start(os.Args[0], "serve", "--data", data)
	expect.Equal(t, "kv get x after restarting all servers", client("get", "x"), "abc\n")
	expect.Equal(t, "kv get --json of the unset key y", client("get", "y", "--json"), `{"ok":true,"value":""}`+"\n")
}

func TestServersOutliveTheReaderOfTheirOutput(t *testing.T) {
	slow.Test(t, "runs servers")
	reader, writer, err := os.Pipe()
	if err != nil {
		t.Fatalf("creating a pipe for serve's output: %v", err)
	}
	defer writer.Close()
	reader.Close()
	cluster := freeCluster(t)
	parent := exec.CommandContext(t.Context(), os.Args[0], "serve", "--data", t.TempDir(), "--cluster", cluster, "--election", "100ms..200ms")
	parent.Stdout, parent.Stderr = writer, writer
	parent.Cancel = func() error { return parent.Process.Signal(os.Interrupt) }
	if err := parent.Start(); err != nil {
		t.Fatalf("starting serve: %v", err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	go func() {
		defer cancel()
		parent.Wait()
	}()
	var out strings.Builder
	if status := execute(ctx, []string{"kv", "--cluster", cluster, "--timeout", "2m", "put", "x", "a"}, &out, &out); status != 0 {
		t.Errorf("kv put while serve writes to a closed pipe: got exit status %v, want 0: %s", status, &out)
	}
	parent.Cancel()
	<-ctx.Done() // the servers have left their folders
}
