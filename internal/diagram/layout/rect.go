package layout

// Rect is a rectangle, in px.
type Rect struct{ X, Y, W, H float64 }

// Point is a position, in px.
type Point struct{ X, Y float64 }

// Insets are distances from the sides of a rectangle, in px.
type Insets struct{ Left, Top, Right, Bottom float64 }

// Even returns insets with x at the left and right, and y at the top and bottom.
func Even(x, y float64) Insets { return Insets{x, y, x, y} }

// Right returns the x of the right side.
func (r Rect) Right() float64 { return r.X + r.W }

// Bottom returns the y of the bottom side.
func (r Rect) Bottom() float64 { return r.Y + r.H }

// Centre returns the middle of r.
func (r Rect) Centre() Point { return Point{r.X + r.W/2, r.Y + r.H/2} }

// Inset returns r without its margins. Negative insets enlarge it.
func (r Rect) Inset(by Insets) Rect {
	return Rect{r.X + by.Left, r.Y + by.Top, r.W - by.Left - by.Right, r.H - by.Top - by.Bottom}
}

// Union returns the smallest rectangle that contains r and other.
func (r Rect) Union(other Rect) Rect {
	x := min(r.X, other.X)
	y := min(r.Y, other.Y)
	return Rect{x, y, max(r.Right(), other.Right()) - x, max(r.Bottom(), other.Bottom()) - y}
}

// Square returns the square with a centre and a side.
func Square(centre Point, side float64) Rect {
	return Rect{centre.X - side/2, centre.Y - side/2, side, side}
}

// Around returns the rectangle with a centre, a width and a height.
func Around(centre Point, w, h float64) Rect { return Rect{centre.X - w/2, centre.Y - h/2, w, h} }

// Contains reports whether a point is inside r, and not on its edge.
func (r Rect) Contains(p Point) bool { return r.Overlaps(Rect{X: p.X, Y: p.Y}) }

// Overlaps reports whether two rectangles share more than an edge.
func (r Rect) Overlaps(other Rect) bool {
	return r.X < other.Right() && other.X < r.Right() && r.Y < other.Bottom() && other.Y < r.Bottom()
}
