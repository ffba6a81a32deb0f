package main

import (
	"cmp"
	"strings"
)

// These types cover the parts of Grafana's dashboard format that are used here. Grafana's SDK would
// add dozens of modules.

type dashboard struct {
	UID           string         `json:"uid"`
	Title         string         `json:"title"`
	Description   string         `json:"description"`
	Tags          []string       `json:"tags"`
	SchemaVersion int            `json:"schemaVersion"`
	Editable      bool           `json:"editable"`
	GraphTooltip  int            `json:"graphTooltip"` // 1 shares the crosshair between panels
	Refresh       string         `json:"refresh"`
	Time          timeRange      `json:"time"`
	Templating    templating     `json:"templating"`
	Panels        []grafanaPanel `json:"panels"`
}

type timeRange struct {
	From string `json:"from"`
	To   string `json:"to"`
}

type templating struct {
	List []variable `json:"list"`
}

type variable struct {
	Name       string      `json:"name"`
	Label      string      `json:"label"`
	Type       string      `json:"type"`
	Datasource *datasource `json:"datasource,omitempty"`
	Query      any         `json:"query"`
	Definition string      `json:"definition,omitempty"`
	Refresh    int         `json:"refresh"` // 2 refreshes when the time range changes
	Sort       int         `json:"sort,omitempty"`
	Multi      bool        `json:"multi"`
	IncludeAll bool        `json:"includeAll"`
	AllValue   string      `json:"allValue,omitempty"`
	Current    any         `json:"current,omitempty"`
}

type datasource struct {
	Type string `json:"type"`
	UID  string `json:"uid"`
}

var selectedDatasource = &datasource{"prometheus", "${datasource}"}

type grafanaPanel struct {
	ID          int          `json:"id"`
	Type        string       `json:"type"`
	Title       string       `json:"title"`
	Description string       `json:"description,omitempty"`
	Datasource  *datasource  `json:"datasource,omitempty"`
	GridPos     gridPosition `json:"gridPos"`
	FieldConfig *fieldConfig `json:"fieldConfig,omitempty"`
	Options     any          `json:"options,omitempty"`
	Targets     []target     `json:"targets,omitempty"`
}

type gridPosition struct {
	H int `json:"h"`
	W int `json:"w"`
	X int `json:"x"`
	Y int `json:"y"`
}

type fieldConfig struct {
	Defaults  map[string]any `json:"defaults"`
	Overrides []any          `json:"overrides"`
}

type target struct {
	RefID        string      `json:"refId"`
	Datasource   *datasource `json:"datasource"`
	Expr         string      `json:"expr"`
	LegendFormat string      `json:"legendFormat"`
	// Instant asks only for the present value. A range's last value may be that of a dead node.
	Instant bool `json:"instant,omitempty"`
}

const (
	gridWidth   = 24
	panelHeight = 8
	statHeight  = 4
	panelsInRow = 3
)

func newDashboard(stats []stat, rows []row) dashboard {
	d := dashboard{
		UID: "lockstep", Title: "Lockstep", Tags: []string{"lockstep"}, SchemaVersion: 39, Editable: true,
		GraphTooltip: 1, Refresh: "10s", Description: "Made by `make generate` from deploy/grafana.",
		Time:       timeRange{"now-30m", "now"},
		Templating: templating{variables()},
	}
	d.add(grafanaPanel{Type: "row", Title: "Cluster", GridPos: gridPosition{1, gridWidth, 0, 0}})
	for i, s := range stats {
		pane, width := s.toGrafana(), gridWidth/len(stats)
		pane.GridPos = gridPosition{statHeight, width, i * width, 1}
		d.add(pane)
	}
	y := 1 + statHeight
	for _, r := range rows {
		d.add(grafanaPanel{Type: "row", Title: r.title, GridPos: gridPosition{1, gridWidth, 0, y}})
		y = d.addRow(r, y+1)
	}
	return d
}

func variables() []variable {
	labels := func(name, label, query string) variable {
		return variable{Name: name, Label: label, Type: "query", Datasource: selectedDatasource,
			Query: map[string]string{"query": query, "refId": name}, Definition: query, Refresh: 2, Sort: 1}
	}
	instance := labels("instance", "Node", `label_values(lockstep_build_info{job="$job"}, instance)`)
	instance.Multi, instance.IncludeAll, instance.AllValue = true, true, ".*"
	instance.Current = map[string]any{"text": []string{"All"}, "value": []string{"$__all"}}
	return []variable{
		{Name: "datasource", Label: "Data source", Type: "datasource", Query: "prometheus", Refresh: 1},
		labels("job", "Cluster (job)", "label_values(lockstep_build_info, job)"),
		instance,
	}
}

func (d *dashboard) add(p grafanaPanel) {
	p.ID = len(d.Panels) + 1
	d.Panels = append(d.Panels, p)
}

// addRow lays out the row's panels in a grid that starts at y, and returns the y of the next row.
func (d *dashboard) addRow(r row, y int) int {
	const across, width, height = panelsInRow, gridWidth / panelsInRow, panelHeight
	for i, p := range r.panels {
		pane := p.toGrafana()
		pane.GridPos = gridPosition{height, width, i % across * width, y + i/across*height}
		d.add(pane)
	}
	return y + (len(r.panels)+across-1)/across*height
}

func (p panel) toGrafana() grafanaPanel {
	g := grafanaPanel{Type: "timeseries", Title: p.title, Description: p.description, Datasource: selectedDatasource,
		FieldConfig: &fieldConfig{
			map[string]any{
				"unit": p.unit, "min": 0, "custom": map[string]any{
					"lineWidth": 1, "fillOpacity": 8, "showPoints": "never",
				},
			}, []any{},
		},
		Options: map[string]any{
			"legend":  map[string]any{"displayMode": "list", "placement": "bottom", "showLegend": true},
			"tooltip": map[string]any{"mode": "multi", "sort": "desc"},
		}}
	for i, q := range p.queries {
		g.Targets = append(g.Targets, target{
			RefID: string(rune('A' + i)), Datasource: selectedDatasource, Expr: expand(q.expr), LegendFormat: q.legend,
		})
	}
	return g
}

func (s stat) toGrafana() grafanaPanel {
	steps := []map[string]any{
		{"color": cmp.Or(s.lowColor, "text"), "value": nil}, {"color": cmp.Or(s.highColor, "text"), "value": 1},
	}
	return grafanaPanel{
		Type: "stat", Title: s.title, Description: s.description, Datasource: selectedDatasource,
		FieldConfig: &fieldConfig{map[string]any{
			"unit": s.unit, "noValue": "unknown", "color": map[string]any{"mode": "thresholds"},
			"thresholds": map[string]any{"mode": "absolute", "steps": steps},
		}, []any{}},
		Options: map[string]any{
			"graphMode": "none", "colorMode": "value", "reduceOptions": map[string]any{"calcs": []string{"last"}},
		},
		Targets: []target{{RefID: "A", Datasource: selectedDatasource, Expr: expand(s.expr), Instant: true}},
	}
}

// expand replaces the two abbreviations in a query: {@ becomes the label selector for the selected
// nodes, and [@] the rate interval.
func expand(expr string) string {
	return strings.NewReplacer("{@", `{job="$job",instance=~"$instance"`, "[@]", "[$__rate_interval]").Replace(expr)
}
