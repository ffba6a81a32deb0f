package config

import (
	"net/url"
	"regexp"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/server/statuspage"
)

// secretKeyPattern matches the last part of a key whose value only the node needs to see. Today's settings name files at most; this holds
// for those to come, too.
var secretKeyPattern = regexp.MustCompile(`(^|-)(key|secret|token|password|passphrase|credentials?|headers?)s?$`)

const redactedText = "(hidden)"

// StatusPageSettings is the effective configuration for the node's status page, which everybody may see who reaches it.
func (e Effective) StatusPageSettings() []statuspage.Setting {
	var out []statuspage.Setting
	for _, r := range e.rows() {
		s := statuspage.Setting{Key: r.Key, Value: redactValue(r), From: r.Place}
		if r.Derived != "" {
			s.Value += " (" + r.Derived + ")"
		}
		out = append(out, s)
	}
	return out
}

func redactValue(r settingRow) string {
	lines := r.lines()
	if lines[0] == formatValue("") {
		return ""
	}
	if secretKeyPattern.MatchString(r.Key[strings.LastIndex(r.Key, ".")+1:]) {
		return redactedText
	}
	for i, line := range lines {
		if u, err := url.Parse(line); err == nil && u.User != nil {
			u.User = url.User(redactedText)
			lines[i] = u.Redacted()
		}
	}
	return strings.Join(lines, "\n")
}
