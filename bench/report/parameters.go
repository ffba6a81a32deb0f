package report

// parameters are the settings that must be equal for two runs to be comparable, in addition to the
// workload and the model.
type parameters struct {
	Keys         int    `json:"keys"`
	Distribution string `json:"distribution"`
	KeyBytes     int    `json:"key_bytes"`
	ValueBytes   int    `json:"value_bytes"`
	Connections  int    `json:"connections"`
	Nodes        int    `json:"nodes"`
}

func (r *Report) parameters() parameters {
	o := r.Workload.Options()
	return parameters{o.Keys, string(o.Distribution), o.KeyBytes, o.ValueBytes, r.Connections, r.Nodes}
}
