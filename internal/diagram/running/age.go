package running

import (
	"strconv"
	"time"
)

// AgeWords returns an age in its largest whole unit, such as "12 min". say is a [View.Text].
func AgeWords(say func(key string, args ...string) string, age time.Duration) string {
	const day = 24 * time.Hour
	message, unit := "running.age.days", day
	switch {
	case age < time.Minute:
		message, unit = "running.age.seconds", time.Second
	case age < 2*time.Hour:
		message, unit = "running.age.minutes", time.Minute
	case age < 2*day:
		message, unit = "running.age.hours", time.Hour
	}
	return say(message, "n", strconv.Itoa(int(age/unit)))
}
