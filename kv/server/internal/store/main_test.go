package store

import (
	"testing"

	"raftarium/internal/slow"
)

func TestMain(m *testing.M) { slow.Main(m) }
