package pipeline

import (
	"strings"

	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// partRow is a row of the table of parts.
type partRow struct {
	name     string
	plans    string // those that can show it, separated by spaces
	describe func(*description)
	frame    func(*painter, *layout.Node) // nil if it has no background
}

const (
	informerPlans = All + " " + FIFO
	indexerPlans  = informerPlans + " " + Store
	queuePlans    = All + " " + Workqueue + " " + Heap
	boxedPlans    = indexerPlans + " " + queuePlans
)

// partTable lists the parts, and the boxes around them. Each part has a file part_*.go.
var partTable = []partRow{
	{ServerPart, informerPlans + " " + Workqueue, (*description).server, (*painter).serverFrame},
	{ReflectorPart, informerPlans, (*description).reflector, (*painter).stationZone},
	{FIFOPart, informerPlans + " " + OnlyFIFO, (*description).fifo, (*painter).stationZone},
	{StorePart, indexerPlans, (*description).store, (*painter).zone},
	{IndexPart, indexerPlans, (*description).indexes, (*painter).zone},
	{HandlersPart, indexerPlans, (*description).handlers, (*painter).handlerFrames},
	{QueuePart, queuePlans + " " + OnlySets, (*description).queue, (*painter).setFrames},
	{ProcessingPart, queuePlans + " " + OnlySets, (*description).sets, nil},
	{ChannelPart, queuePlans + " " + OnlySets, (*description).channel, (*painter).zone},
	{LoopPart, queuePlans + " " + OnlySets, (*description).waitingLoop, (*painter).panel},
	{HeapPart, queuePlans + " " + OnlySets, (*description).heap, (*painter).zone},
	{countsPart, Workqueue + " " + Heap, (*description).queueSummary, (*painter).summaryFrame},
	{WorkersPart, queuePlans + " " + FIFO, (*description).workers, boxFrame(flow.ReconcileBox)},
	{closedInformer, All + " " + Workqueue, (*description).closedInformer, boxFrame(flow.InformerBox)},
	{closedQueue, informerPlans, (*description).closedQueue, boxFrame(flow.QueueBox)},
	{factoryPart, boxedPlans, (*description).factory, (*painter).panel},
	{footerPart, boxedPlans, (*description).footer, nil},

	{name: InformerBox, frame: (*painter).informerFrame},
	{name: QueueBox, frame: (*painter).queueFrame},
	{name: indexerBox, frame: (*painter).indexerFrame},
}

func hasPlan(plans, plan string) bool { return strings.Contains(" "+plans+" ", " "+plan+" ") }
