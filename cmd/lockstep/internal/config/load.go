// Package config merges flags, environment variables, a YAML file and defaults into one
// host.Config, and records where each value came from. It also implements `lockstep config`.
//
// Call AddFlags on a command's flags, and then FromCommand or ValidFromCommand. The layers are
// merged key by key: a flag overrides a variable, which overrides the file, which overrides the
// default. An unknown key or LOCKSTEP_* variable is an error that suggests the closest known name,
// because a silently ignored setting is worse than a node that does not start.
//
// Each setting has three spellings: raft.tick in the file, --raft-tick as a flag, and
// LOCKSTEP_RAFT_TICK in the environment. flags.go, environment.go and file.go read the layers, with
// the one parser in setting.go. usage.go has the help text of each setting. kvstore.go adds a
// layer below these for the settings of shrtyk/kv-store.
package config

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// Layer is a source of settings. A higher layer overrides a lower layer.
type Layer uint8

const (
	Default Layer = iota
	File
	Environment
	Flag
)

func (l Layer) String() string { return [...]string{"default", "file", "environment", "flag"}[l] }

// Origin is where a value came from.
type Origin struct {
	Layer Layer
	// Place is the file and line, the variable or the flag; empty for Lockstep's default.
	Place string
}

// Error reports an invalid setting.
type Error struct {
	Place  string // file:line, variable or flag
	Key    string // the setting's key, if known
	Reason string
}

func (e *Error) Error() string {
	parts := make([]string, 0, 3)
	for _, p := range []string{e.Place, e.Key, e.Reason} {
		if p != "" {
			parts = append(parts, p)
		}
	}
	return strings.Join(parts, ": ")
}

// layer holds the parsed settings of one source (the file, the environment or the flags), by key.
type layer struct {
	values  map[string]any
	origins map[string]Origin
	texts   map[string]string // the values before parsing
}

func newLayer() layer {
	return layer{values: map[string]any{}, origins: map[string]Origin{}, texts: map[string]string{}}
}

// set parses and stores a value. texts has one element for a scalar, and any number for a list.
func (l layer) set(s Setting, o Origin, texts []string) error {
	v, err := s.parseTexts(texts)
	if err != nil {
		return &Error{Place: o.Place, Key: s.Key, Reason: err.Error()}
	}
	l.values[s.Key], l.origins[s.Key], l.texts[s.Key] = v, o, strings.Join(texts, ",")
	return nil
}

// Effective is the configuration that results from merging the defaults, the file, the environment
// and the flags.
type Effective struct {
	Config host.Config
	// Origins has the origin of each setting, by key. A setting that is missing has its default
	// value.
	Origins map[string]Origin
	// FromKVStore is set with --cfg_path. Ignored then has kv-store's unused keys and variables.
	FromKVStore bool
	Ignored     []string
	// Overridden has a sentence for each value of kv-store that does not take effect as written.
	Overridden []string
	// addresses has the unparsed text of the address settings, by key, for checkSchemes.
	addresses map[string]string
	// historyFixedAsWritten is kv.history-fixed before another setting has turned it on.
	historyFixedAsWritten bool
	// fileDataDir is the file's data-dir, even if a variable or flag has overridden it.
	fileDataDir string
}

// Load merges the defaults, the configuration file, the environment and the flags, with later
// sources winning. flags may be nil. Load only parses the values; Effective.Validate checks their
// ranges and their consistency.
func Load(flags *pflag.FlagSet, environ []string) (Effective, error) {
	file, err := configFilePath(flags, environ)
	if err != nil {
		return Effective{}, err
	}
	layers, err := loadLayers(flags, environ, file)
	if err != nil {
		return Effective{}, err
	}
	e, err := merge(layers)
	if err == nil && flags != nil && flags.Changed(KVStoreFlag) {
		e, err = loadKVStore(flags.Lookup(KVStoreFlag).Value.String(), environ, layers, e)
	}
	if err != nil {
		return e, err
	}
	j, err := parseJoined(lookupVariable(environ, JoinedVariable))
	if err != nil {
		return Effective{}, err
	}
	e.applyJoinedIDs(j)
	return e, nil
}

func loadLayers(flags *pflag.FlagSet, environ []string, file string) ([]layer, error) {
	settings := Settings()
	var layers []layer
	if file != "" {
		l, err := loadFile(settings, file)
		if err != nil {
			return nil, err
		}
		layers = append(layers, l)
	}
	l, err := loadEnvironment(settings, environ)
	if err != nil {
		return nil, err
	}
	layers = append(layers, l)
	if flags != nil {
		if l, err = loadFlags(flags); err != nil {
			return nil, err
		}
		layers = append(layers, l)
	}
	return layers, nil
}

// merge applies the settings of each source (file, environment, flags) to the defaults in order, so
// that later sources win.
func merge(layers []layer) (Effective, error) {
	e := Effective{Config: defaults(), Origins: map[string]Origin{}, addresses: map[string]string{}}
	for _, l := range layers {
		for key, origin := range l.origins {
			s, _ := findSetting(Settings(), key, byKey)
			reflect.ValueOf(&e.Config).Elem().FieldByIndex(s.index).Set(reflect.ValueOf(l.values[key]).Convert(s.typ))
			e.Origins[key] = origin
			if defaultPorts[key] != "" || key == "peers" {
				e.addresses[key] = l.texts[key]
			}
			if key == "data-dir" && origin.Layer == File {
				e.fileDataDir = l.values[key].(string)
			}
		}
	}
	e.fixHistoryOfChosenSize()
	err := e.normalizeClusterName()
	return e, err
}

// fieldByKey returns the value in c of the setting that a key such as raft.tick names.
func fieldByKey(c host.Config, key string) reflect.Value {
	s, _ := findSetting(Settings(), key, byKey)
	v := reflect.ValueOf(c).FieldByIndex(s.index)
	if s.negated {
		return reflect.ValueOf(!v.Bool())
	}
	return v
}

// WithAbsoluteDataDir returns e with an absolute path of the data directory. Log messages and
// errors contain that path, and their reader may not know the node's working directory.
func WithAbsoluteDataDir(e Effective) (Effective, error) {
	var err error
	e.Config.DataDir, err = filepath.Abs(e.Config.DataDir)
	return e, exit.Wrap(exit.Failure, "", err)
}

const settingsHint = "`lockstep config example` explains every setting"

// FromCommand loads the configuration from the command's flags, the environment, the file and the
// defaults.
func FromCommand(c *cobra.Command) (Effective, error) {
	e, err := Load(c.Flags(), os.Environ())
	return e, exit.Wrap(exit.Usage, settingsHint, err)
}

// ValidFromCommand is like FromCommand, but also validates the values and prints warnings. It is
// for commands that run a node.
func ValidFromCommand(c *cobra.Command) (Effective, error) { return validated(c, Effective.Validate) }

// StorageFromCommand is ValidFromCommand for a command that only creates a data directory.
func StorageFromCommand(c *cobra.Command) (Effective, error) {
	return validated(c, func(e Effective) error { return e.withOrigin(e.Config.ValidateStorage()) })
}

func validated(c *cobra.Command, validate func(Effective) error) (Effective, error) {
	e, err := FromCommand(c)
	if err == nil {
		err = exit.Wrap(exit.Usage, settingsHint, validate(e))
	}
	if err != nil {
		return e, err
	}
	if warning := e.literalDataDirWarning(); warning != "" {
		fmt.Fprintln(c.ErrOrStderr(), "warning:", warning)
	}
	// The user may intend to have no access list, but the flag may also come from an unset shell
	// variable.
	if c.Flags().Changed("server-access-file") && e.Config.Server.AccessFile == "" {
		fmt.Fprintln(c.ErrOrStderr(), "warning: --server-access-file is empty: every client may do everything")
	}
	return e, nil
}
