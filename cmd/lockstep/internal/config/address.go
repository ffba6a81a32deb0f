package config

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"regexp"
	"unicode/utf8"

	"github.com/lockstepdb/lockstep/cluster/client/endpoint"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/input"
)

// tlsFileKeys are set together, or none of them.
var tlsFileKeys = []string{"tls.certificate", "tls.key", "tls.ca"}

// fileKeys are the settings that name a file.
var fileKeys = append([]string{"server.access-file"}, tlsFileKeys...)

// defaultPorts are those of addresses that are given without one.
var defaultPorts = map[string]string{"http-address": "8081", "grpc-address": "9081", "peer-address": "16801", "admin-address": "16901", "etcd-address": "2379"}

// parseAddress reads the address of a setting as people type it. host.Config validates an empty one.
func parseAddress(text, key string) (string, error) {
	if text == "" {
		return "", nil
	}
	e, err := endpoint.ParseListen(text, defaultPorts[key])
	return e.Address, err
}

// urlScheme finds the schemes of addresses that say whether to speak TLS.
var urlScheme = regexp.MustCompile(`(?i)(?:^|[^a-z])(?:http|grpc)(s?)://`)

// checkSchemes refuses addresses whose scheme contradicts the settings of TLS.
func (e Effective) checkSchemes() error {
	for _, s := range Settings() {
		for _, asked := range urlScheme.FindAllStringSubmatch(e.addresses[s.Key], -1) {
			wrong := func(reason string) error { return &Error{Place: e.Origins[s.Key].Place, Key: s.Key, Reason: reason} }
			switch secured := asked[1] != ""; {
			case secured && s.Key == "admin-address":
				return wrong("this address speaks plain text, not TLS: write host:port")
			case secured && e.Config.TLS.Certificate == "":
				return wrong("its scheme asks for TLS, which only tls.certificate turns on: set that, or write host:port")
			case !secured && e.Config.TLS.Certificate != "" && (s.Key == "http-address" || s.Key == "grpc-address" || s.Key == "etcd-address"):
				return wrong("its scheme asks for plain text, and tls.certificate has turned TLS on: write host:port")
			}
		}
	}
	return nil
}

// isNodeDir says that a directory is a node's.
func isNodeDir(dir string) bool {
	_, err := storage.Inspect(vfs.OS(), dir)
	return !errors.Is(err, fs.ErrNotExist)
}

// normalizeClusterName reads the cluster's name. Earlier releases took quotes around it for a part of it: a directory that was made so keeps its name.
// So does one whose name is not UTF-8, which gRPC can't send and a new cluster must not have.
func (e *Effective) normalizeClusterName() error {
	name := input.Unquote(e.Config.Cluster)
	if name == e.Config.Cluster && utf8.ValidString(name) {
		return nil
	}
	if made, err := storage.Inspect(vfs.OS(), e.Config.DataDir); err == nil && made.Cluster == e.Config.Cluster {
		return nil
	}
	if !utf8.ValidString(name) {
		return &Error{Place: e.Origins["cluster"].Place, Key: "cluster", Reason: fmt.Sprintf("%q is not UTF-8", name)}
	}
	e.Config.Cluster = name
	return nil
}

// literalDataDirWarning says that the data directory is one that an earlier release made by taking its name literally; empty otherwise.
func (e Effective) literalDataDirWarning() string {
	today, literal := input.WasTakenLiterally(e.Config.DataDir)
	if !literal {
		return ""
	}
	at, err := filepath.Abs(e.Config.DataDir)
	if err != nil {
		at = e.Config.DataDir
	}
	return "data-dir was once taken literally and holds this node's data at " + at + ": move them, or set data-dir to that path; without them it would be " + today
}
