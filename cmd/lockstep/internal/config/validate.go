package config

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/host"
)

// defaults returns the configuration that applies where no file, variable or flag sets a value.
func defaults() host.Config { return host.Default() }

// Validate checks the ranges of the values and their consistency. The error is an *Error that names
// the origin of the wrong value.
func (e Effective) Validate() error {
	return cmp.Or(e.checkSchemes(), e.withOrigin(e.Config.Validate()))
}

// withOrigin converts a *host.ConfigError to an *Error that names the origin of the wrong value.
func (e Effective) withOrigin(err error) error {
	var wrong *host.ConfigError
	if !errors.As(err, &wrong) {
		return err
	}
	key, _, _ := strings.Cut(wrong.Field, "[")
	if s, ok := findSetting(Settings(), key, byKey); ok && e.Origins[key].Layer == Default &&
		(key == "node" || key == "data-dir") {
		return &Error{Reason: fmt.Sprintf("--%s is missing: %s", s.Flag, wrong.Text)}
	}
	// parseAddress has checked the form of each address. So a refused address is either empty, or
	// needs TLS or the setting insecure.
	if e.FromKVStore && defaultPorts[wrong.Field] != "" && wrong.Value != "" {
		err = fmt.Errorf("%w; to listen as kv-store does, set LOCKSTEP_INSECURE=true and HTTP_HOST=0.0.0.0", err)
	}
	return &Error{Place: e.Origins[key].Place, Reason: err.Error() + e.tlsOriginHint(wrong)}
}

// tlsOriginHint returns a hint for the error that one of the TLS files is missing: which
// environment variable or configuration file has set the other TLS files. The user may have
// exported LOCKSTEP_TLS_* for client commands, unaware that these variables also configure a node.
func (e Effective) tlsOriginHint(missing *host.ConfigError) (text string) {
	if !slices.Contains(tlsFileKeys, missing.Field) || missing.Value != "" {
		return ""
	}
	for _, key := range tlsFileKeys {
		if o := e.Origins[key]; o.Layer != Default && o.Layer != Flag && fieldByKey(e.Config, key).String() != "" {
			text += fmt.Sprintf("; %s sets %s: remove it if this node has no TLS", o.Place, key)
		}
	}
	return text
}
