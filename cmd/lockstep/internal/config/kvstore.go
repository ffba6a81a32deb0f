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
	// overridden has a sentence for each value of kv-store that does not take effect as written.
	overridden []string
	err        error
}

// loadKVStore merges kv-store's file and variables with Lockstep's own layers, which override them.
// `own` is the result of those layers alone.
func loadKVStore(path string, environ []string, layers []layer, own Effective) (Effective, error) {
	values, ignored, err := readKVStore(path, environ)
	if err != nil {
		return Effective{}, err
	}
	k := kvStoreLoader{values: values, layer: newLayer()}
	for _, key := range slices.Sorted(maps.Keys(kvStoreRanges)) {
		k.fitNumber(key)
	}
	for _, key := range slices.Sorted(maps.Keys(values)) {
		if setting := kvStoreKeys[key].setting; setting != "" {
			k.set(key, setting, values[key].text)
		}
	}
	k.set("http.read_timeout", "server.body-timeout", values["http.read_timeout"].text)
	k.set("env", "log.format", "json")
	if env := values["env"].text; env == "dev" {
		k.set("env", "log.level", "debug")
	} else if env != "production" {
		k.override("env", "is production")
	}
	for _, api := range []string{"http", "grpc"} {
		name, port := values["http.host"], values[api+".port"]
		port.origin.Place += " and " + name.origin.Place
		port.origin.Layer = max(port.origin.Layer, name.origin.Layer)
		values[api+".port"] = port
		k.set(api+".port", api+"-address", net.JoinHostPort(strings.Trim(name.text, "[]"), port.text))
	}
	k.setTicks(own)
	k.setMembers(own.Config)
	if k.err != nil {
		return Effective{}, k.err
	}
	for setting, origin := range k.layer.origins {
		if by, ok := own.Origins[setting]; ok && origin.Layer != Default {
			k.overridden = append(k.overridden, fmt.Sprintf("%s is from %s, not %s", setting, by.Place, origin.Place))
		}
	}
	slices.Sort(k.overridden)
	e, err := merge(append([]layer{k.layer}, layers...))
	e.FromKVStore, e.Ignored, e.Overridden = true, ignored, slices.Compact(k.overridden)
	return e, err
}

// override records what Lockstep uses instead of the value that the user gave to kv-store's key.
func (k *kvStoreLoader) override(key, instead string) {
	if origin := k.values[key].origin; origin.Layer != Default {
		k.overridden = append(k.overridden, origin.Place+" "+instead)
	}
}

// set gives a setting a value that derives from kv-store's key.
func (k *kvStoreLoader) set(key, setting string, texts ...string) {
	s, _ := findSetting(Settings(), setting, byKey)
	k.err = cmp.Or(k.err, k.layer.set(s, k.values[key].origin, texts))
}

func (k *kvStoreLoader) fail(key, format string, args ...any) {
	k.err = cmp.Or[error](k.err, &Error{Place: k.values[key].origin.Place, Reason: fmt.Sprintf(format, args...)})
}

// setTicks rounds the timeouts up to ticks, within the range of each. A timeout below the default
// tick becomes the tick.
func (k *kvStoreLoader) setTicks(own Effective) {
	tick := max(1, own.Config.Raft.Tick) // Validate refuses 0 later
	timeouts := map[string]host.Duration{}
	for _, name := range []string{"raft.heartbeat", "raft.election"} {
		key := name + "_timeout"
		var timeout host.Duration
		if err := timeout.UnmarshalText([]byte(k.values[key].text)); err != nil {
			k.fail(key, "%q is not a duration: write it like 100ms", k.values[key].text)
			return
		}
		if timeout < tick && own.Origins["raft.tick"].Layer == Default {
			tick = timeout
			k.set(key, "raft.tick", tick.String())
		}
		timeouts[name] = timeout
	}
	setTicks := func(name string, lowest, highest host.Duration) host.Duration {
		ticks := min(max((timeouts[name]-1)/tick+1, lowest), highest)
		k.set(name+"_timeout", name+"-ticks", fmt.Sprint(int64(ticks)))
		if ticks*tick != timeouts[name] {
			k.override(name+"_timeout", "is "+(ticks*tick).String())
		}
		return ticks
	}
	election := setTicks("raft.election", 3, 1000)
	setTicks("raft.heartbeat", 1, election-1)
}

// setMembers sets the peers, and this node's id and directory, unless `own` has the id.
func (k *kvStoreLoader) setMembers(own host.Config) {
	self := own.Node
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
			// Lockstep keeps only host and port, and redirects to https only if it has TLS itself.
			keepsTLS := own.TLS.Certificate != "" && strings.Contains(public[i], e.Address)
			if err != nil || (e.Security == endpoint.TLS && !keepsTLS) {
				k.override("raft.public_http_addrs", fmt.Sprintf("has %q instead of %q", e.Address, public[i]))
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
