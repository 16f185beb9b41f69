package screen

// Pace says where a presenter's remote is within a screen. Its texts are markup.
type Pace struct {
	// Step counts from 0.
	Step int
	// Where is the position as the screen itself counts it, or "".
	Where string
	// Now is what the screen says, and Next what it says after one more press.
	Now, Next string
	// IsOver is true if the screen has nothing more to show. Next is then "".
	IsOver bool
	// CanGoBack is true if the screen has something to take back even at its first step.
	CanGoBack bool
}

// Paced is a Screen that a remote leads through. A plan treats any other screen as a single step.
type Paced interface{ Pace() Pace }
