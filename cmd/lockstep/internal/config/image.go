package config

import (
	"cmp"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/input"
	"github.com/spf13/pflag"
	"golang.org/x/sys/unix"
)

// imagePrefix marks the defaults of the container image: LOCKSTEP_IMAGE_DATA_DIR is the default of
// LOCKSTEP_DATA_DIR. The prefix distinguishes them from the user's variables, so that they can rank
// below kv-store's values.
const imagePrefix = environmentPrefix + "IMAGE_"

// imageKeys are the settings for which the Dockerfile has a default.
var imageKeys = []string{"data-dir", "http-address", "grpc-address", "peer-address", "admin-address"}

// splitImageDefaults returns the image's defaults by key, and the other variables. The user's
// variable replaces a default, even if it is empty.
func splitImageDefaults(environ []string) (image map[string]string, others []string) {
	image, others = map[string]string{}, slices.Clone(environ)
	for _, key := range imageKeys {
		plain := environmentName(key)
		name := strings.Replace(plain, environmentPrefix, imagePrefix, 1)
		if value := lookupVariable(environ, name); value != "" && !slices.ContainsFunc(environ, isVariable(plain)) {
			image[key] = value
		}
		others = slices.DeleteFunc(others, isVariable(name))
	}
	return image, others
}

func isVariable(name string) func(pair string) bool {
	return func(pair string) bool { return strings.HasPrefix(pair, name+"=") }
}

// addImageDefaults gives the image's defaults the rank of the variables in l.
func (l layer) addImageDefaults(image map[string]string) (err error) {
	for key, value := range image {
		s, _ := findSetting(Settings(), key, byKey)
		err = cmp.Or(err, l.set(s, Origin{Environment, s.Env}, []string{value}))
	}
	return err
}

// hasDataOfEarlierImage reports whether the node has started in an image whose defaults overrode
// kv-store's values. Those defaults then still do, so that the node keeps its data and addresses.
// Any other node with kv-store's values uses that directory only if Lockstep's `file` names it.
func hasDataOfEarlierImage(image map[string]string, file layer) bool {
	dir := image["data-dir"]
	return dir != "" && input.InUse(dir) && filepath.Clean(file.texts["data-dir"]) != dir
}

// InheritKVStoreFlags adds to flags those of the container's node, if that node was started with
// --cfg_path and flags name no file. The image's health check has a fixed command line, and could
// not find the node's address otherwise. Outside the image, it does nothing.
func InheritKVStoreFlags(flags *pflag.FlagSet) {
	if os.Getenv(imagePrefix+"DATA_DIR") == "" || flags.Changed(KVStoreFlag) || flags.Changed("config") {
		return
	}
	line, _ := os.ReadFile("/proc/1/cmdline") // with --init, it ends with the node's command line
	inheritFlags(flags, strings.Split(string(line), "\x00"))
}

func inheritFlags(flags *pflag.FlagSet, line []string) {
	line = slices.DeleteFunc(line, func(arg string) bool { return arg == "--" })
	for i, arg := range line {
		if strings.HasPrefix(arg, "-"+KVStoreFlag) {
			line[i] = "-" + arg
		}
	}
	node := pflag.NewFlagSet("serve", pflag.ContinueOnError)
	node.ParseErrorsAllowlist.UnknownFlags = true
	AddFlags(node)
	if node.Parse(line) != nil || !node.Changed(KVStoreFlag) {
		return
	}
	node.Visit(func(f *pflag.Flag) {
		if flags.Changed(f.Name) {
			return
		}
		texts := []string{f.Value.String()}
		if v, ok := f.Value.(*flagValue); ok {
			texts = v.texts
		}
		for _, text := range texts {
			_ = flags.Set(f.Name, text) // the node has accepted the same text
		}
	})
}

// writableMounts returns this process's writable mount points, or none outside Linux.
func writableMounts() (points []string) {
	table, _ := os.ReadFile("/proc/self/mounts")
	for line := range strings.Lines(string(table)) {
		if fields := strings.Fields(line); len(fields) > 3 && strings.HasPrefix(fields[3], "rw") {
			points = append(points, strings.ReplaceAll(fields[1], `\040`, " "))
		}
	}
	return points
}

// dirInVolume returns the data directory of a container whose kv-store settings name dir. That is
// dir if it is in a writable volume, and otherwise `fallback`, because a container's own files are
// deleted with it. A relative dir is first tried in /app, the working directory of kv-store's
// image. Existing data comes first, so that a change of the mounts does not make the node start
// empty.
func dirInVolume(dir, fallback string, mounts []string) string {
	absolute, _ := filepath.Abs(dir)
	candidates := []string{absolute, fallback}
	if !filepath.IsAbs(dir) {
		candidates = slices.Insert(candidates, 0, filepath.Join("/app", dir))
	}
	if i := slices.IndexFunc(candidates, input.InUse); i >= 0 {
		return candidates[i]
	}
	for _, path := range candidates {
		if slices.ContainsFunc(mounts, func(m string) bool { return canCreateIn(m, path) }) {
			return path
		}
	}
	return fallback
}

// canCreateIn reports whether dir is in the volume at mount, and this user may create it there. A
// volume that kv-store has used may belong to root.
func canCreateIn(mount, dir string) bool {
	if !strings.HasPrefix(dir+"/", mount+"/") {
		return false
	}
	for ; len(dir) >= len(mount); dir = filepath.Dir(dir) {
		if err := unix.Access(dir, unix.W_OK|unix.X_OK); !errors.Is(err, unix.ENOENT) {
			return err == nil
		}
	}
	return true
}
