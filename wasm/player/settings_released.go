package player

import "github.com/informerscope/informerscope/internal/screen/playground"

type (
	// Settings are the header lines of the playground's simulation. The zero value is the default.
	Settings playground.Settings
	// Limiter is a choice of rate limiter.
	Limiter playground.Limiter
	// Knobs say how the workers act by themselves.
	Knobs playground.Knobs
)

// LimiterNames returns the names of the rate limiters that the settings offer.
func LimiterNames() []string { return playground.LimiterNames() }

// ParseSettings reads what Settings.String prints.
func ParseSettings(text string) (s Settings, ok bool) {
	parsed, ok := playground.ParseSettings(text)
	return Settings(parsed), ok
}

func (s Settings) model() playground.Settings { return playground.Settings(s) }

// Get returns the value of a header key.
func (s Settings) Get(key string) string { return s.model().Get(key) }

// With returns s with another value of a header key.
func (s Settings) With(key, value string) Settings { return Settings(s.model().With(key, value)) }

// Header returns the settings with their defaults, as a scenario's header.
func (s Settings) Header() string { return s.model().Header() }

// String returns the settings as a link carries them. "" is the default.
func (s Settings) String() string { return s.model().String() }

// Workers returns s with n workers of the usual names.
func (s Settings) Workers(n string) Settings { return Settings(s.model().Workers(n)) }

// Index returns s with the usual index, or with none.
func (s Settings) Index(on bool) Settings { return Settings(s.model().Index(on)) }

// Limiter returns s with one of LimiterNames.
func (s Settings) Limiter(name string) Settings { return Settings(s.model().Limiter(name)) }

// Count returns the number of workers, or 0 if the menu does not offer them.
func (s Settings) Count() int { return s.model().Count() }

// Limits returns the rate limiter. It has no name if the menu does not offer it.
func (s Settings) Limits() Limiter { return Limiter(s.model().Limits()) }
