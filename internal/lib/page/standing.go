package page

// Standing is the overall result that a page shows at its top. It selects the verdict's colours
// and, for colour-blind readers, the shape of its icon. Templates use it as <section
// class="verdict" data-standing="{{.Standing}}"> and {{template "icon" .Standing}}.
type Standing string

// The values of Standing. Open means undecided, and Nothing means that nothing was checked.
const (
	Good    Standing = "good"
	Bad     Standing = "bad"
	Open    Standing = "open"
	Nothing Standing = "nothing"
)
