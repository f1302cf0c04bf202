//go:build !js

package serve

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftarium/internal/plaintext"
	"raftarium/raft"
)

const defaultCluster = "127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7003"

// networkFlags holds the flags shared by servers and clients.
type networkFlags struct {
	cluster, ca, cert, key string
	insecure               bool
}

func (n *networkFlags) register(f *pflag.FlagSet) {
	f.StringVar(&n.cluster, "cluster", cmp.Or(os.Getenv("RAFTARIUM_CLUSTER"), defaultCluster),
		"`addresses` of the servers, separated by commas; RAFTARIUM_CLUSTER sets the default")
	f.StringVar(&n.ca, "ca", "", "mutual TLS: PEM `file` with the cluster's CA certificate")
	f.StringVar(&n.cert, "cert", "", "mutual TLS: PEM `file` with this program's certificate")
	f.StringVar(&n.key, "key", "", "mutual TLS: PEM `file` with this program's private key")
	f.BoolVar(&n.insecure, "insecure", false, "allow addresses other than loopback without TLS")
}

// addresses parses --cluster. An address without "ID=" gets the previous ID plus one.
func (n *networkFlags) addresses() (map[raft.ID]string, error) {
	addresses := map[raft.ID]string{}
	var id raft.ID
	for address := range strings.SplitSeq(n.cluster, ",") {
		id++
		if name, rest, ok := strings.Cut(address, "="); ok {
			var err error
			if id, err = parseID(name); err != nil {
				return nil, fmt.Errorf("--cluster: %w", err)
			}
			address = rest
		}
		if _, taken := addresses[id]; taken {
			return nil, fmt.Errorf("--cluster: %v has two addresses; write IDs as in 1=a:7001,2=b:7002,4=d:7004", id)
		}
		addresses[id] = strings.TrimSpace(address)
	}
	return addresses, nil
}

// formatCluster returns a value for --cluster.
func formatCluster(addresses map[raft.ID]string) string {
	var list []string
	for _, id := range slices.Sorted(maps.Keys(addresses)) {
		list = append(list, fmt.Sprintf("%d=%s", id, addresses[id]))
	}
	return strings.Join(list, ",")
}

func parseID(text string) (raft.ID, error) {
	id, err := strconv.ParseUint(strings.TrimPrefix(strings.ToLower(strings.TrimSpace(text)), "s"), 10, 16)
	if err != nil || id == 0 {
		return raft.None, fmt.Errorf("found %q, but expected a server ID from 1 to 65535, such as 2 or s2", text)
	}
	return raft.ID(id), nil
}

func (n *networkFlags) tls() (*tls.Config, error) {
	switch {
	case n.ca == "" && n.cert == "" && n.key == "":
		return nil, nil
	case n.ca == "" || n.cert == "" || n.key == "":
		return nil, errors.New("mutual TLS needs all of --ca, --cert and --key")
	case n.insecure:
		return nil, errors.New("--insecure turns TLS off: omit either --insecure, or --ca, --cert and --key")
	}
	cert, certErr := readPEM("--cert", n.cert)
	key, keyErr := readPEM("--key", n.key)
	ca, caErr := readPEM("--ca", n.ca)
	if err := cmp.Or(certErr, keyErr, caErr); err != nil {
		return nil, err
	}

	pair, err := tls.X509KeyPair(cert, key)
	if err != nil {
		return nil, fmt.Errorf("--cert and --key: %w", err)
	}
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM(ca) {
		return nil, fmt.Errorf("--ca: %s contains no certificate in PEM format", n.ca)
	}
	return &tls.Config{Certificates: []tls.Certificate{pair}, RootCAs: roots, MinVersion: tls.VersionTLS13}, nil
}

// readPEM reads the certificate or key file that a flag names. PEM ignores any text around its blocks, so the encoding
// only matters if no block is found.
func readPEM(flag, name string) ([]byte, error) {
	data, err := os.ReadFile(name)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", flag, err)
	}
	text := plaintext.Text(data)
	if err := plaintext.Check(text); err != nil && !strings.Contains(text, "-----BEGIN") {
		return nil, fmt.Errorf("%s: %s is not in PEM format: %w", flag, name, err)
	}
	return []byte(text), nil
}

// requireUseArgs checks that args has one value per placeholder in cmd.Use.
func requireUseArgs(cmd *cobra.Command, args []string) error {
	switch names := strings.Fields(cmd.Use)[1:]; {
	case len(args) == len(names):
		return nil
	case len(names) == 0:
		return fmt.Errorf("found %q, but %s takes no arguments", args[0], cmd.CommandPath())
	default:
		return fmt.Errorf("found the arguments %.40q, but %s takes %s", args, cmd.CommandPath(), strings.Join(names, " "))
	}
}
