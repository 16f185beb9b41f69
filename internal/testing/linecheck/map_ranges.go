package linecheck

// mapRanges has, for each function, the lines that range over a map. Go may visit the keys in any order,
// so Log.Order chooses one.
var mapRanges = map[string][]int{
	"DeltaFIFO.Replace":                      {645},
	"storeIndex.updateIndices":               {228},
	"threadSafeMap.List":                     {374},
	"threadSafeMap.ListKeys":                 {386},
	"threadSafeMap.Replace":                  {407},
	"threadSafeMap.Index":                    {433},
	"threadSafeMap.AddIndexers":              {515},
	"sharedProcessor.distribute":             {1306},
	"sharedProcessor.shouldResync":           {1370},
	"sharedInformerFactory.StartWithContext": {185},
}

// unlisted has the functions without a listing that Log.Order or Log.Pause needs, by file and last line.
var unlisted = map[string]map[int]string{
	"tools/cache/the_real_fifo.go":   {193: "RealFIFO.Close"},
	"tools/cache/shared_informer.go": {1138: "sharedIndexInformer.handleBatchDeltas"},
}
