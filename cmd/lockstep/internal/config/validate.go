package config

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/host"
)

// defaults is the lowest layer.
func defaults() host.Config { return host.Default() }

// Validate checks the values against their bounds and each other. The error is an *Error that says where the value came from.
func (e Effective) Validate() error {
	if err := e.checkSchemes(); err != nil {
		return err
	}
	err := e.Config.Validate()
	var wrong *host.ConfigError
	if !errors.As(err, &wrong) {
		return err
	}
	key, _, _ := strings.Cut(wrong.Field, "[")
	return &Error{Place: e.Origins[key].Place, Reason: err.Error() + e.tlsOriginHint(wrong)}
}

// tlsOriginHint names where the other files of TLS come from when one is missing: variables that were exported for clients reach a node as well.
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
