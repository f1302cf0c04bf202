//go:build !js

package live_test

import (
	"context"
	"errors"
	"log"
	"time"

	"raftarium/kv"
	"raftarium/kv/live"
)

// Start the servers first: raftarium serve --data demo
func ExampleClient() {
	client, err := live.NewClient(live.ClientConfig{Cluster: []string{"127.0.0.1:7001", "127.0.0.1:7002"}})
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	switch err := client.Append(ctx, "x", "hello"); {
	case errors.Is(err, kv.ErrMaybe):
		log.Print("a second Append could add the text twice: ", err)
	case err != nil:
		log.Print("safe to repeat: ", err)
	}
}
