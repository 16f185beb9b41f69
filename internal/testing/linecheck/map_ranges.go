package linecheck

// mapRanges has, for each function, the lines that range over a map. Go may visit the keys in any order,
// so Log.Order chooses one.
var mapRanges = map[string][]int{}
