package report

import (
	"embed"
	"encoding/json"
	"html/template"
	"io"

	"github.com/lockstepdb/lockstep/internal/lib/page"
)

var (
	//go:embed page/page.html
	pageHTML string
	//go:embed page/page.css
	pageCSS string
	//go:embed page/*.js
	scripts embed.FS

	pageTemplate = page.New(page.Source{HTML: pageHTML, Style: page.Document + pageCSS, Scripts: scripts,
		Parts: []string{
			"operations", "time", "details", "violation", "order", "filters", "timeline", "painter", "gestures",
			"keys", "start",
		}})
)

// HTML writes one self-contained page for one history.
func HTML(w io.Writer, c Checked) error {
	if err := c.validate(); err != nil {
		return err
	}
	v, d := viewOf(c)
	data, err := json.Marshal(d) // escapes <, > and &, so no value can close the script element
	if err != nil {
		return err
	}
	v.Data = template.JS(data)
	return pageTemplate.Write(w, v)
}
