package statuspage

import "strings"

// settingGroup holds the settings whose keys have the same first segment, such as "raft".
type settingGroup struct {
	Name     string
	Settings []settingView
}

// settingView is a setting as its group shows it, without the first segment of its key.
type settingView struct {
	Key, From string
	Pieces    []string // the value, split where a line may break
}

// groupSettings groups adjacent settings, and keeps their order.
func groupSettings(settings []Setting) (out []settingGroup) {
	for _, s := range settings {
		name, rest, nested := strings.Cut(s.Key, ".")
		if !nested {
			name, rest = "node", s.Key
		}
		if len(out) == 0 || out[len(out)-1].Name != name {
			out = append(out, settingGroup{Name: name})
		}
		last := &out[len(out)-1]
		one := settingView{Key: rest, From: s.From}
		if s.Value != "" {
			one.Pieces = strings.SplitAfter(s.Value, ",")
		}
		last.Settings = append(last.Settings, one)
	}
	return out
}
