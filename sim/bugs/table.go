package bugs

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"
)

// Table writes the rows as a table in Markdown.
func Table(w io.Writer, rows []Row) error {
	var b strings.Builder
	b.WriteString("| Bug | What is wrong | Seeds to find: median (least to most) | Found by | Hidden without faults " +
		"of |\n|---|---|---|---|---|\n")
	for i := range rows {
		r := &rows[i]
		fmt.Fprintf(&b, "| `%s` | %s | %s | %s | %s |\n",
			r.Name, r.Title, r.SeedsText(), strings.Join(r.Kinds(), ", "), r.HiddenText())
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// bands holds the upper bound on seeds for each line that Bands writes.
var bands = []uint64{1, 10, 100, 300, math.MaxUint64}

// Bands writes a short Markdown table that groups the bugs by the median number of seeds needed to
// find them.
func Bands(w io.Writer, rows []Row) error {
	lines := make([][]string, len(bands)+1) // the last line lists the bugs that were not found
	for _, r := range slices.SortedStableFunc(slices.Values(rows), func(a, b Row) int {
		_, m, _ := a.Seeds()
		_, n, _ := b.Seeds()
		return cmp.Compare(m, n)
	}) {
		_, median, _ := r.Seeds()
		switch at, _ := slices.BinarySearch(bands, median); {
		case !r.Found():
			lines[len(bands)] = append(lines[len(bands)], fmt.Sprintf("`%s` more than %d", r.Name, median))
		case at == 0:
			lines[at] = append(lines[at], fmt.Sprintf("`%s`", r.Name))
		default:
			lines[at] = append(lines[at], fmt.Sprintf("`%s` %d", r.Name, median))
		}
	}
	var b strings.Builder
	b.WriteString("| seeds (bugs) | which |\n|---|---|\n")
	from := uint64(1)
	for i, line := range lines {
		band := "not found"
		switch {
		case i == 0:
			band = "1"
		case i == len(bands)-1:
			band = fmt.Sprintf("%d or more", from)
		case i < len(bands):
			band = fmt.Sprintf("%d to %d", from, bands[i])
		}
		if i < len(bands) {
			from = bands[i] + 1
		}
		if len(line) > 0 {
			fmt.Fprintf(&b, "| %s (%d) | %s |\n", band, len(line), strings.Join(line, ", "))
		}
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// SeedsText formats the number of seeds that it took to find the bug.
func (r *Row) SeedsText() string {
	least, median, most := r.Seeds()
	switch {
	case r.Error != "":
		return "error"
	case r.Median && r.Found():
		return fmt.Sprint(median)
	case r.Median:
		return fmt.Sprintf("more than %d", median)
	case r.Found():
		return fmt.Sprintf("%d (%d to %d)", median, least, most)
	case len(r.Kinds()) == 0:
		return fmt.Sprintf("not found by %d", most)
	}
	return fmt.Sprintf("%d (%d to more than %d)", median, least, most)
}

// HiddenText lists the classes of faults without which the bug was not found.
func (r *Row) HiddenText() string {
	switch {
	case r.Untold:
		return ""
	case len(r.Survives) == 0:
		return "none"
	}
	names := make([]string, len(r.Survives))
	for i, c := range r.Survives {
		names[i] = string(c)
	}
	return strings.Join(names, ", ")
}
