// Package shardcfg maps keys to shards, as in the labs since 2025.
package shardcfg

func Key2Shard(key string) int { return len(key) }
