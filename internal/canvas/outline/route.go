package outline

// Route is a path that was measured once, so that finding a place on it allocates nothing.
type Route struct {
	points  []Point
	lengths []float64 // from each point to the next
	total   float64
}

// NewRoute measures a path that has at least one point.
func NewRoute(path []Seg) *Route {
	r := &Route{}
	for _, l := range (To{Scale: 1, Stray: 0.1}).Path(path) {
		r.points = append(r.points, l.Points...)
	}
	r.lengths = make([]float64, len(r.points)-1)
	for i := range r.lengths {
		r.lengths[i] = r.points[i+1].Sub(r.points[i]).Len()
		r.total += r.lengths[i]
	}
	return r
}

// At returns the place at part t of the route's length.
func (r *Route) At(t float64) (x, y float64) {
	left := t * r.total
	for i, length := range r.lengths {
		if left <= length && length > 0 {
			p := r.points[i].Lerp(r.points[i+1], left/length)
			return p.X, p.Y
		}
		left -= length
	}
	p := r.points[len(r.points)-1]
	return p.X, p.Y
}
