package linecheck

// mapRanges has, for each function, the lines that range over a map. Go may visit the keys in any order,
// so Log.Order chooses one.
var mapRanges = map[string][]int{
	"DeltaFIFO.Replace":                      {644},
	"storeIndex.updateIndices":               {227},
	"threadSafeMap.List":                     {370},
	"threadSafeMap.ListKeys":                 {382},
	"threadSafeMap.Replace":                  {403},
	"threadSafeMap.Index":                    {429},
	"threadSafeMap.AddIndexers":              {511},
	"sharedProcessor.distribute":             {1248},
	"sharedProcessor.shouldResync":           {1312},
	"sharedInformerFactory.StartWithContext": {175},
}

// unlisted has the functions without a listing that Log.Order or Log.Pause needs, by file and last line.
var unlisted = map[string]map[int]string{
	"tools/cache/the_real_fifo.go":   {193: "RealFIFO.Close"},
	"tools/cache/shared_informer.go": {1080: "sharedIndexInformer.handleBatchDeltas"},
}
