//go:build !js

package live_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/kv/live"
	"raftarium/kv/live/internal/livetest"
	"raftarium/raft"
)

// serveInProcess starts a server, and returns the function that stops it.
func serveInProcess(t *testing.T, c live.ServerConfig) (stop func()) {
	c.ElectionMin = 50 * time.Millisecond
	c.ElectionMax = 400 * time.Millisecond
	c.Logger = cmp.Or(c.Logger, slog.New(slog.NewTextHandler(livetest.NewLog(t), nil)))
	ctx, cancel := context.WithCancel(t.Context())
	result := make(chan error)
	go func() { result <- live.Serve(ctx, c) }()
	stop = sync.OnceFunc(func() {
		cancel()
		livetest.NoError(t, fmt.Sprintf("running %v", c.ID), <-result)
	})
	t.Cleanup(stop)
	return stop
}

func TestClientUsesEachOperationOfAServer(t *testing.T) {
	ctx := livetest.Context(t)
	addresses := map[raft.ID]string{1: livetest.Address(t), 2: livetest.Address(t)}
	first := live.ServerConfig{ID: 1, Cluster: map[raft.ID]string{1: addresses[1]}, Data: t.TempDir()}
	second := live.ServerConfig{ID: 2, Cluster: addresses, Data: t.TempDir()}
	stopFirst := serveInProcess(t, first)
	client, err := live.NewClient(live.ClientConfig{Cluster: []string{addresses[1]}})
	livetest.NoError(t, "creating the client", err)
	defer client.Close()

	livetest.NoError(t, "Put(x)", client.Put(ctx, "x", "a"))
	livetest.NoError(t, "Append(x)", client.Append(ctx, "x", "b"))
	livetest.NoError(t, "Put(y)", client.Put(ctx, "y", "other"))
	for i, want := range []bool{true, false} {
		if swapped, err := client.CompareAndSwap(ctx, "x", "ab", "c"); swapped != want || err != nil {
			t.Fatalf("call %d of CompareAndSwap(x, ab, c), with x at first \"ab\": got %v, %v; want %v and no error", i+1, swapped, err, want)
		}
	}
	if err := client.Put(ctx, strings.Repeat("k", live.MaxKey+1), "v"); err == nil {
		t.Error("Put with a key longer than MaxKey succeeded, want an error")
	} else if errors.Is(err, kv.ErrMaybe) {
		t.Errorf("Put with a key longer than MaxKey returned ErrMaybe (%v), want a definite refusal", err)
	}

	stopSecond := serveInProcess(t, second)
	livetest.Await(t, "AddMember to add s2", func() bool {
		id, err := client.AddMember(ctx, addresses[2]) // it may not listen yet
		return err == nil && id == 2
	})
	livetest.NoError(t, "removing s1", client.RemoveMember(ctx, 1))
	stopFirst()
	if got, err := client.Get(ctx, "x"); got != "c" || err != nil {
		t.Errorf("Get(x) from the new server = %q, %v; want \"c\"", got, err)
	}
	var exported []string
	livetest.NoError(t, "exporting the prefix y", client.Export(ctx, "y", func(key, value string) error {
		exported = append(exported, key, value)
		return nil
	}))
	expect.DeepEqual(t, "the keys and values exported for the prefix y", exported, []string{"y", "other"})
	status := client.Status(ctx)
	if len(status) != 1 {
		t.Fatalf("servers in the status after s1's removal: got %+v, want only s2", status)
	}
	expect.Equal(t, "the remaining server's ID", status[0].ID, 2)
	expect.Equal(t, "s2's role", status[0].Role, "leader")
	expect.Equal(t, "the store's size in bytes, with x=c and y=other", status[0].Store, len("xcyother"))

	livetest.NoError(t, "closing the client", client.Close())
	stopSecond()
	expect.DeepEqual(t, "the members stored in the data folders after s2 replaced s1", live.StoredCluster(first.Data, second.Data), map[raft.ID]string{2: addresses[2]})
}

func TestServerWorksWhileItsLoggerIsBlocked(t *testing.T) {
	unread, output := io.Pipe()
	defer unread.Close()
	address := livetest.Address(t)
	serveInProcess(t, live.ServerConfig{
		ID: 1, Cluster: map[raft.ID]string{1: address}, Data: t.TempDir(), Logger: slog.New(slog.NewTextHandler(output, nil)),
	})
	client, err := live.NewClient(live.ClientConfig{Cluster: []string{address}})
	livetest.NoError(t, "creating the client", err)
	defer client.Close()
	livetest.NoError(t, "Put while the server's logger is blocked", client.Put(livetest.Context(t), "x", "a"))
}
