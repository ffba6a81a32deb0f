package config

import (
	"regexp"
	"slices"
	"sort"
	"strings"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/input"
)

const environmentPrefix = "LOCKSTEP_"

// Variables that are not settings of a node, and that the commands read themselves.
const (
	FileVariable   = "LOCKSTEP_CONFIG" // the configuration file, like --config
	JoinedVariable = "LOCKSTEP_JOINED" // ids of nodes that joined, by the place that LOCKSTEP_NODE names: see rename
	LockVariable   = "LOCKSTEP_LOCK"   // for the command of `lockstep lock`, which may be a node
	FenceVariable  = "LOCKSTEP_LOCK_REVISION"
)

// nonSettingVariables are those above.
var nonSettingVariables = []string{FileVariable, cli.EndpointsVariable, cli.TokenVariable, JoinedVariable, LockVariable, FenceVariable}

// injectedVariable matches the variables that Kubernetes adds to every container for a service whose name is "lockstep" or
// begins with "lockstep-": NAME_SERVICE_HOST, NAME_SERVICE_PORT, NAME_SERVICE_PORT_PORTNAME, and those of
// Docker-style links, NAME_PORT_8081_TCP with its _PROTO, _PORT and _ADDR.
var injectedVariable = regexp.MustCompile(`^LOCKSTEP_([A-Z0-9_]+_)?(SERVICE_HOST|SERVICE_PORT(_[A-Z0-9_]+)?|PORT_[0-9]+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)$`)

// injectedPort is NAME_PORT, which Kubernetes sets to an address. With any other value it is a user's mistake.
var (
	injectedPort      = regexp.MustCompile(`^LOCKSTEP_([A-Z0-9_]+_)?PORT$`)
	injectedPortValue = regexp.MustCompile(`^(tcp|udp|sctp)://`)
)

func isInjected(name, value string) bool {
	return injectedVariable.MatchString(name) || injectedPort.MatchString(name) && injectedPortValue.MatchString(value)
}

// loadEnvironment reads the LOCKSTEP_* variables. An empty variable counts as not set, because that is what
// templates of compose files leave behind.
func loadEnvironment(settings []Setting, environ []string) (layer, error) {
	l := newLayer()
	sorted := append([]string(nil), environ...)
	sort.Strings(sorted) // so that the first error is always the same one
	for _, pair := range sorted {
		name, value, _ := strings.Cut(pair, "=")
		if !strings.HasPrefix(name, environmentPrefix) || input.Unquote(value) == "" || slices.Contains(nonSettingVariables, name) {
			continue
		}
		s, known := findSetting(settings, name, byEnv)
		switch {
		case known:
			if err := l.set(s, Origin{Environment, name}, s.splitList(value)); err != nil {
				return layer{}, err
			}
		case !isInjected(name, value):
			return layer{}, unknownVariableError(settings, name)
		}
	}
	return l, nil
}

// splitList cuts a variable or a flag into the texts of a list.
func (s Setting) splitList(value string) []string {
	if s.kind == listKind {
		return strings.Split(input.Unquote(value), ",")
	}
	return []string{value}
}

func unknownVariableError(settings []Setting, name string) error {
	names := slices.Clone(nonSettingVariables)
	for _, s := range settings {
		names = append(names, s.Env)
	}
	return unknownNameError("environment variable", name, "", names)
}
