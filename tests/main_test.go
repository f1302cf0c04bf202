package tests

import (
	"flag"
	"log"
	"testing"

	_ "raftarium/cmd/raftarium/failure/pictures" // reports of violations have pictures
	"raftarium/internal/testutil/slow"
)

func TestMain(m *testing.M) {
	flag.Parse()
	if *seeds < 1 || *hunt < 1 { // a test without runs would pass
		log.Fatalf("found -seeds %d and -hunt %d, but each must be 1 or more", *seeds, *hunt)
	}
	if err := selectTwelve(); err != nil {
		log.Fatalf("applying -twelve: %v", err)
	}
	slow.Main(m)
}
