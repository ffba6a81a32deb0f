package page

// Standing is what a page says at first sight. It chooses the colours of the verdict and, because colours alone don't reach everybody,
// the shape of its icon: <section class="verdict" data-standing="{{.Standing}}"> and {{template "icon" .Standing}}.
type Standing string

// The standings. Nothing stands for a page on which nothing was checked.
const (
	Good    Standing = "good"
	Bad     Standing = "bad"
	Open    Standing = "open"
	Nothing Standing = "nothing"
)
