package shell

import (
	"os"
	"testing"

	"raftarium/internal/slow"
	"raftarium/tests/suite"
)

func TestMain(m *testing.M) {
	if slow.On() { // some slow tests fill the memory of their runs, and need frequent garbage collections
		os.Exit(m.Run())
	}
	suite.Main(m)
}
