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

// process is a server that the command test has started.
type process struct {
	cmd    *exec.Cmd
	killed atomic.Bool
	ended  chan struct{}
}

// startProcess runs this program as a server. It calls failed if the server ends without being killed.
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
	var output lastOutput
	p.cmd.Stderr = &output
	if _, err := p.cmd.StdinPipe(); err != nil { // see untilEndOf
		return nil, err
	}
	if err := p.cmd.Start(); err != nil {
		return nil, err
	}

	go func() {
		defer close(p.ended)
		_ = p.cmd.Wait() // the message has the state of the process
		if !p.killed.Load() {
			failed(fmt.Errorf("%v has ended by itself (%v). Its last output was:\n%s", id, p.cmd.ProcessState, output.lines()))
		}
	}()
	return p, nil
}

// kill ends the process without a warning, as kill -9 does. The caller can then wait for ended.
func (p *process) kill() {
	p.killed.Store(true)
	_ = p.cmd.Process.Kill() // it may have ended already
}

// The limits for the output of a server that has failed. A student's prints can come before the error.
const (
	maxOutputBytes = 16 << 10
	maxOutputLines = 12
)

// lastOutput is a writer that keeps only the end of its input.
type lastOutput struct{ text []byte }

func (o *lastOutput) Write(text []byte) (int, error) {
	o.text = append(o.text, text...)
	o.text = o.text[max(len(o.text)-maxOutputBytes, 0):]
	return len(text), nil
}

func (o *lastOutput) lines() string {
	lines := strings.Split(strings.TrimSpace(string(o.text)), "\n")
	return "  " + strings.Join(lines[max(len(lines)-maxOutputLines, 0):], "\n  ")
}

// freePorts lets the operating system choose a port for each server.
func freePorts() (ports []int, err error) {
	for range driver.Servers {
		listener, listenErr := net.Listen("tcp", "127.0.0.1:0")
		if listenErr != nil {
			return nil, listenErr
		}
		// A listener stays open until the end, so that the ports differ.
		defer func() { err = errors.Join(err, listener.Close()) }()
		ports = append(ports, listener.Addr().(*net.TCPAddr).Port)
	}
	return ports, nil
}
