package quantity

import (
	"regexp"
	"strconv"
	"strings"
)

var (
	chineseDigits = map[rune]int{'一': 1, '二': 2, '两': 2, '兩': 2, '三': 3, '四': 4, '五': 5, '六': 6, '七': 7, '八': 8, '九': 9}
	chinesePlaces = map[rune]int{'十': 10, '百': 100, '千': 1000}
	// numeral includes adjacent ASCII digits, so that a mixture is left alone.
	numeral  = regexp.MustCompile(`[\d.零一二两兩三四五六七八九十百千万]+`)
	andAHalf = regexp.MustCompile(`^(\d+)(?:个半(小时)|(分|小时|天|秒)半钟?)$`)
)

// arabic rewrites the Chinese numerals in a text with ASCII digits: 两分三十秒 becomes 2分30秒.
func arabic(text string) string {
	text = numeral.ReplaceAllStringFunc(text, func(word string) string {
		if n, ok := chineseNumber(word); ok {
			return strconv.Itoa(n)
		}
		return word
	})
	return andAHalf.ReplaceAllString(text, "${1}.5${2}${3}")
}

// chineseNumber reads a whole number below 100 million.
func chineseNumber(word string) (n int, ok bool) {
	const myriad = 10_000
	high, low, isLarge := strings.Cut(word, "万")
	n, ok = chineseGroup(high, 1)
	if !isLarge {
		return n, ok
	}
	rest, isValid := chineseGroup(low, myriad/10)
	return n*myriad + rest, ok && isValid && n > 0
}

// chineseGroup reads a number below 10,000. A last digit has the place after the previous one, so 一百五 is 150.
// implied is the place of a digit that stands alone.
func chineseGroup(word string, implied int) (n int, ok bool) {
	digit, previous := 0, 10_000
	for _, r := range word {
		place := chinesePlaces[r]
		hasFactor := digit > 0 || r == '十'
		switch {
		case digit == 0 && r == '零':
			implied = 1
		case digit == 0 && chineseDigits[r] > 0:
			digit = chineseDigits[r]
		case hasFactor && place > 0 && place < previous:
			n += max(digit, 1) * place
			digit, previous, implied = 0, place, place/10
		default:
			return 0, false
		}
	}
	return n + digit*implied, true
}
