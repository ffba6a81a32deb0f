package plan

import (
	"fmt"
	"reflect"
	"strings"
)

// BackgroundFaults describes what disturbs the run although it is not in Faults, such as "network
// loss 0.1%". These are the shares outside Faults, whose names end in _ppm, and links on which
// messages overtake each other.
func (p *Plan) BackgroundFaults() []string {
	all := appendShares(nil, "", reflect.ValueOf(*p))
	if n := &p.Network; !n.Ordered && n.LatencyMax > n.LatencyMin && p.Nodes+p.Spares > 1 {
		all = append(all, "unordered links")
	}
	return all
}

// appendShares describes the shares in a struct and in its nested structs.
func appendShares(all []string, prefix string, v reflect.Value) []string {
	for i := range v.NumField() {
		name, _, _ := strings.Cut(v.Type().Field(i).Tag.Get("yaml"), ",")
		name, isShare := strings.CutSuffix(name, "_ppm")
		name = prefix + strings.ReplaceAll(name, "_", " ")
		switch f := v.Field(i); {
		case f.Kind() == reflect.Struct:
			all = appendShares(all, name+" ", f)
		case isShare && f.CanInt() && f.Int() != 0:
			all = append(all, fmt.Sprintf("%s %g%%", name, float64(f.Int())/10_000))
		}
	}
	return all
}
