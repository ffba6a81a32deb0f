package config

import (
	"cmp"
	"fmt"
	"maps"
	"net"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/client/endpoint"
	"github.com/lockstepdb/lockstep/cluster/host"
)

// KVStoreFlag names a configuration file of shrtyk/kv-store, and is spelled as in kv-store.
const KVStoreFlag = "cfg_path"

// kvStoreLoader converts kv-store's values to Lockstep's settings, and keeps the first error.
type kvStoreLoader struct {
	values map[string]kvStoreValue
	layer  layer
	err    error
}

// loadKVStore merges kv-store's file and variables with Lockstep's own layers, which override them.
// `own` is the result of those layers alone.
func loadKVStore(path string, environ []string, layers []layer, own Effective) (Effective, error) {
	values, ignored, err := readKVStore(path, environ)
	if err != nil {
		return Effective{}, err
	}
	k := kvStoreLoader{values: values, layer: newLayer()}
	for _, key := range slices.Sorted(maps.Keys(values)) {
		if setting := kvStoreKeys[key].setting; setting != "" {
			k.set(key, setting, values[key].text)
		}
	}
	k.set("http.read_timeout", "server.body-timeout", values["http.read_timeout"].text)
	k.set("env", "log.format", "json")
	if values["env"].text == "dev" {
		k.set("env", "log.level", "debug")
	}
	for _, api := range []string{"http", "grpc"} {
		name, port := values["http.host"], values[api+".port"]
		port.origin.Place += " and " + name.origin.Place
		values[api+".port"] = port
		k.set(api+".port", api+"-address", net.JoinHostPort(strings.Trim(name.text, "[]"), port.text))
	}
	k.setTicks(own)
	k.setMembers(own.Config.Node)
	if k.err != nil {
		return Effective{}, k.err
	}
	e, err := merge(append([]layer{k.layer}, layers...))
	e.FromKVStore, e.Ignored = true, ignored
	return e, err
}

// set gives a setting a value that derives from kv-store's key.
func (k *kvStoreLoader) set(key, setting string, texts ...string) {
	s, _ := findSetting(Settings(), setting, byKey)
	k.err = cmp.Or(k.err, k.layer.set(s, k.values[key].origin, texts))
}

func (k *kvStoreLoader) fail(key, format string, args ...any) {
	k.err = cmp.Or[error](k.err, &Error{Place: k.values[key].origin.Place, Reason: fmt.Sprintf(format, args...)})
}

// setTicks rounds the timeouts up to ticks. A timeout below the default tick becomes the tick.
func (k *kvStoreLoader) setTicks(own Effective) {
	tick := max(1, own.Config.Raft.Tick) // Validate refuses 0 later
	for _, name := range []string{"raft.heartbeat", "raft.election"} {
		key := name + "_timeout"
		var timeout host.Duration
		if err := timeout.UnmarshalText([]byte(k.values[key].text)); err != nil || timeout <= 0 {
			k.fail(key, "%q is not a positive duration: write it like 100ms", k.values[key].text)
			return
		}
		if timeout < tick && own.Origins["raft.tick"].Layer == Default {
			tick = timeout
			k.set(key, "raft.tick", tick.String())
		}
		k.set(key, name+"-ticks", fmt.Sprint(int64((timeout-1)/tick+1)))
	}
}

// setMembers sets the peers, and this node's id and directory. self is the value of --node, or 0.
func (k *kvStoreLoader) setMembers(self uint64) {
	entries := strings.Fields(strings.ReplaceAll(k.values["raft.peers"].text, ",", " "))
	public := strings.Split(k.values["raft.public_http_addrs"].text, ",")
	var peers []string
	for i, id := range kvStoreIDs(entries) {
		name, address, _ := strings.Cut(entries[i], ":")
		if _, _, err := net.SplitHostPort(address); err != nil {
			k.fail("raft.peers", "%q is not a peer: write it like node-1:10.0.0.1:16801", entries[i])
		}
		p := host.Peer{Node: id, Peer: address}
		if i < len(public) && public[i] != "" {
			e, err := endpoint.ParseListen(strings.TrimSpace(public[i]), "80")
			if err != nil {
				k.fail("raft.public_http_addrs", "%q: %v", public[i], err)
			}
			p.HTTP = e.Address
		}
		peers = append(peers, FormatPeer(p))
		if name == k.values["raft.node_id"].text {
			self = cmp.Or(self, id)
		}
		if id == self && k.values["raft.grpc_addr"].text == "" {
			k.set("raft.peers", "peer-address", address)
		}
	}
	if self == 0 {
		k.fail("raft.node_id", "%q is not in raft.peers: set both keys, or RAFT_NODE_ID and RAFT_PEERS; "+
			"for a file of Lockstep's, use --config", k.values["raft.node_id"].text)
	}
	k.set("raft.peers", "peers", peers...)
	k.set("raft.node_id", "node", fmt.Sprint(self))
	// Nodes may have the same raft.data_dir, because kv-store ignores that key.
	k.set("raft.data_dir", "data-dir", filepath.Join(k.values["raft.data_dir"].text, fmt.Sprint("node-", self)))
}

// kvStoreIDs returns the N of each peer's name node-N. If any name has another form, or N is 0, it
// returns the peers' positions from 1.
func kvStoreIDs(peers []string) []uint64 {
	var numbers, positions []uint64
	for i, peer := range peers {
		name, _, _ := strings.Cut(peer, ":")
		n, _ := strconv.ParseUint(strings.TrimPrefix(name, "node-"), 10, 64)
		numbers, positions = append(numbers, n), append(positions, uint64(i+1))
	}
	if slices.Contains(numbers, 0) {
		return positions
	}
	return numbers
}
