package tests

import (
	"testing"

	_ "raftarium/cmd/raftarium/failure/pictures" // reports of violations have pictures
	"raftarium/tests/suite"
)

func TestMain(m *testing.M) { suite.Main(m) }
