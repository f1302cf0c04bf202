package tests

import (
	"flag"
	"log"
	"testing"

	_ "raftarium/cmd/raftarium/failure/pictures" // reports of violations have pictures
	"raftarium/tests/suite"
)

func TestMain(m *testing.M) {
	flag.Parse()
	if err := selectTwelve(); err != nil {
		log.Fatalf("applying -twelve: %v", err)
	}
	suite.Main(m)
}
