//go:build !js || !viz

package program

import (
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"

	"raftarium/raft"
	"raftarium/tests/exercises/finale/internal/driver"
)

// process is a server started by the `test` command.
type process struct {
	cmd    *exec.Cmd
	killed atomic.Bool
	ended  chan struct{}
}

// startProcess runs this program as a server. It calls failed if the server exits without being killed.
func startProcess(c driver.Cluster, id raft.ID, stretch int, failed func(error)) (*process, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	args := []string{"server", id.String(), "--data", c.Folder, fmt.Sprintf("--%s=%d", testStretchFlag, stretch)}
	for _, port := range c.Ports {
		args = append(args, fmt.Sprintf("--%s=%d", testPortsFlag, port))
	}
	p := &process{cmd: exec.Command(self, args...), ended: make(chan struct{})}
	var output tailBuffer
	p.cmd.Stderr = &output
	if _, err := p.cmd.StdinPipe(); err != nil { // see cancelOnEOF
		return nil, err
	}
	if err := p.cmd.Start(); err != nil {
		return nil, err
	}

	go func() {
		defer close(p.ended)
		_ = p.cmd.Wait() // the message below includes the exit status
		if !p.killed.Load() {
			failed(fmt.Errorf("%v exited unexpectedly (%v). Its last output was:\n%s", id, p.cmd.ProcessState, output.lines()))
		}
	}()
	return p, nil
}

// kill terminates the process abruptly, like kill -9. The caller can then wait on p.ended.
func (p *process) kill() {
	p.killed.Store(true)
	_ = p.cmd.Process.Kill() // it may have exited already
}

// Limits on how much of a failed server's output is kept, since the student's debug output may precede the error.
const (
	maxOutputBytes = 16 << 10
	maxOutputLines = 12
)

// tailBuffer is a writer that keeps only the end of its input.
type tailBuffer struct{ text []byte }

func (b *tailBuffer) Write(text []byte) (int, error) {
	b.text = append(b.text, text...)
	b.text = b.text[max(len(b.text)-maxOutputBytes, 0):]
	return len(text), nil
}

func (b *tailBuffer) lines() string {
	lines := strings.Split(strings.TrimSpace(string(b.text)), "\n")
	return "  " + strings.Join(lines[max(len(lines)-maxOutputLines, 0):], "\n  ")
}

// freePorts lets the operating system choose a port for each server.
func freePorts() (ports []int, err error) {
	for range driver.Servers {
		listener, listenErr := net.Listen("tcp", "127.0.0.1:0")
		if listenErr != nil {
			return nil, listenErr
		}
		// Keep every listener open until we return, so that the ports are distinct.
		defer func() { err = errors.Join(err, listener.Close()) }()
		ports = append(ports, listener.Addr().(*net.TCPAddr).Port)
	}
	return ports, nil
}
