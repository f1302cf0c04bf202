//go:build !js || !viz

package program

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/exercises/finale/internal/driver"
)

const (
	phaseLength  = 2 * time.Second  // how long the clients append between faults
	waitLimit    = 30 * time.Second // timeout for an election or other progress
	pollInterval = 20 * time.Millisecond
)

func testCommand(code cluster.Code) *cobra.Command {
	return &cobra.Command{
		Use:   "test",
		Short: "Kill the servers of a real cluster, and check that nothing is lost",
		Long: `test starts three server processes, and several clients that keep appending. It
kills and restarts the leader, and then all the servers. It also drops the first
"done" reply to each client. At the end, it checks that each confirmed Append took
effect exactly once.

The test takes about ten seconds. It uses a temporary folder and free ports, so it
doesn't disturb your own cluster. On a slow disk, it makes all timers longer.

The exit status is 0 if the cluster passes, 1 if not, and 2 for invalid arguments.`,
		Args:              takesArguments(),
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, _ []string) error {
			t := crashTest{code: code, phase: phaseLength, out: cmd.OutOrStdout()}
			return t.run(cmd.Context())
		},
	}
}

// crashTest is one run of the `test` command.
type crashTest struct {
	code  cluster.Code
	phase time.Duration
	out   io.Writer

	cluster driver.Cluster
	stretch int                  // multiplier for all timers
	servers map[raft.ID]*process // running servers only
	clients workload
	fail    context.CancelCauseFunc // aborts the test with an error
}

// run tests a temporary cluster, then cleans up its processes and files.
func (t *crashTest) run(interrupt context.Context) (err error) {
	if t.cluster.Ports, err = freePorts(); err != nil {
		return err
	}
	if t.cluster.Folder, err = os.MkdirTemp("", "raftarium-finale"); err != nil {
		return err
	}
	var ctx context.Context
	ctx, t.fail = context.WithCancelCause(interrupt)
	t.servers = map[raft.ID]*process{}
	defer func() {
		t.fail(nil)
		t.kill(driver.Servers...)
		t.clients.running.Wait()
		// Ctrl+C also reaches the servers, so report the interrupt rather than their exit.
		err = errors.Join(cmp.Or(context.Cause(interrupt), err), os.RemoveAll(t.cluster.Folder))
	}()

	began := time.Now()
	for _, phase := range []func(context.Context) error{t.begin, t.killLeader, t.killAll} {
		if err := phase(ctx); err != nil {
			return err
		}
	}
	return t.check(ctx, time.Since(began))
}

func (t *crashTest) begin(ctx context.Context) error {
	sync, err := measureSync(t.cluster.Folder)
	if err != nil {
		return fmt.Errorf("cannot write to the disk: %w", err)
	}
	t.stretch = stretchFor(sync)
	if t.stretch > 1 {
		fmt.Fprintf(t.out, "Your disk is slow: an fsync takes %v. So all timers run %d times as long in this test.\n", sync.Round(time.Millisecond), t.stretch)
	}

	fmt.Fprintf(t.out, "Starting %d servers, and %d clients that append.\n", len(driver.Servers), testClients)
	if err := t.start(driver.Servers...); err != nil {
		return err
	}
	t.clients.start(ctx, t.cluster, stretched(t.code, t.stretch).Client, t.fail)
	return t.letClientsWork(ctx)
}

func (t *crashTest) killLeader(ctx context.Context) error {
	old, err := t.awaitLeader(ctx)
	if err != nil {
		return err
	}
	t.report("Killing %v, the leader of term %d.", old.ID, old.Term)
	t.kill(old.ID)
	if err := t.letClientsWork(ctx); err != nil {
		return err
	}

	leader, err := t.awaitLeader(ctx)
	if err != nil {
		return err
	}
	t.report("%v leads term %d. Restarting %v.", leader.ID, leader.Term, old.ID)
	if err := t.start(old.ID); err != nil {
		return err
	}
	return t.letClientsWork(ctx)
}

func (t *crashTest) killAll(ctx context.Context) error {
	t.report("Killing and restarting all servers.")
	t.kill(driver.Servers...)
	if err := t.start(driver.Servers...); err != nil {
		return err
	}
	return t.letClientsWork(ctx)
}

// check has the clients read back their keys, and reports the verdict. duration is how long they spent appending.
func (t *crashTest) check(ctx context.Context, duration time.Duration) error {
	t.report("Reading all keys.")
	t.clients.finishing.Store(true)
	hasFinished := func() bool { return t.clients.finished.Load() == testClients }
	if err := t.await(ctx, "the clients have not read their keys", hasFinished); err != nil {
		return err
	}
	if err := t.clients.discrepancies.err(); err != nil {
		return err
	}
	if err := t.awaitFollowers(ctx); err != nil {
		return err
	}

	confirmed := t.clients.confirmed.Load()
	fmt.Fprintf(t.out, "\nok: each of the %d confirmed Appends is there exactly once.\n", confirmed)
	fmt.Fprintf(t.out, "Your cluster averaged %.0f Appends per second, including the time for elections.\n", float64(confirmed)/duration.Seconds())
	return nil
}

// report announces the next action, prefixed with the count of confirmed Appends.
func (t *crashTest) report(format string, args ...any) {
	fmt.Fprintf(t.out, "%7d confirmed. %s\n", t.clients.confirmed.Load(), fmt.Sprintf(format, args...))
}

func (t *crashTest) start(servers ...raft.ID) error {
	for _, id := range servers {
		p, err := startProcess(t.cluster, id, t.stretch, t.fail)
		if err != nil {
			return fmt.Errorf("cannot start %v: %w", id, err)
		}
		t.servers[id] = p
	}
	return nil
}

// kill kills the given servers, if running. It signals them all before waiting for any, so that they die together.
func (t *crashTest) kill(servers ...raft.ID) {
	var killed []*process
	for _, id := range servers {
		if p := t.servers[id]; p != nil {
			p.kill()
			killed = append(killed, p)
			delete(t.servers, id)
		}
	}
	for _, p := range killed {
		<-p.ended
	}
}

// letClientsWork waits until the cluster confirms new Appends, then sleeps for one phase.
func (t *crashTest) letClientsWork(ctx context.Context) error {
	earlier := t.clients.confirmed.Load() + testClients // each client may already have a reply in flight
	isWorking := func() bool { return t.clients.confirmed.Load() > earlier }
	if err := t.await(ctx, "the cluster isn't confirming any Appends", isWorking); err != nil {
		return err
	}
	return sleep(ctx, t.phase)
}

func (t *crashTest) awaitLeader(ctx context.Context) (leader driver.Status, err error) {
	err = t.await(ctx, "there is no leader", func() bool {
		leader = askAll(ctx, t.cluster).leader()
		return leader.ID != raft.None
	})
	return leader, err
}

// awaitFollowers waits until all servers have caught up. The clients would not notice one that never does.
func (t *crashTest) awaitFollowers(ctx context.Context) error {
	leader, err := t.awaitLeader(ctx)
	if err != nil {
		return err
	}
	isBehind := func(reply statusReply) bool { return reply.err != nil || reply.status.Commit < leader.Commit }
	return t.await(ctx, "a server has not caught up", func() bool { return !slices.ContainsFunc(askAll(ctx, t.cluster), isBehind) })
}

// await polls until holds returns true, for up to waitLimit. problem is the message to use on timeout.
func (t *crashTest) await(ctx context.Context, problem string, holds func() bool) error {
	deadline := time.Now().Add(waitLimit)
	for !holds() {
		if time.Now().After(deadline) {
			sync, _ := measureSync(t.cluster.Folder) // best effort: the disk may have slowed down since the start
			return fmt.Errorf("after %v, %s:\n%v%s", waitLimit, problem, askAll(ctx, t.cluster), slowDiskAdvice(sync))
		}
		if err := sleep(ctx, pollInterval); err != nil {
			return err
		}
	}
	return nil
}
