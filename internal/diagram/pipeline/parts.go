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
	{ServerPart, informerPlans + " " + Workqueue, by(serverParts.server), (*painter).serverFrame},
	{ReflectorPart, informerPlans, by(informerParts.reflector), (*painter).stationZone},
	{FIFOPart, informerPlans + " " + OnlyFIFO, by(informerParts.fifo), (*painter).stationZone},
	{StorePart, indexerPlans, by(informerParts.store), (*painter).zone},
	{IndexPart, indexerPlans, by(informerParts.indexes), (*painter).zone},
	{HandlersPart, indexerPlans, by(informerParts.handlers), (*painter).handlerFrames},
	{QueuePart, queuePlans + " " + OnlySets, by(queueParts.queue), (*painter).setFrames},
	{ProcessingPart, queuePlans + " " + OnlySets, by(queueParts.processing), nil},
	{ChannelPart, queuePlans + " " + OnlySets, by(delayParts.channel), (*painter).zone},
	{LoopPart, queuePlans + " " + OnlySets, by(delayParts.waitingLoop), (*painter).panel},
	{HeapPart, queuePlans + " " + OnlySets, by(delayParts.heap), nil},
	{countsPart, Workqueue + " " + Heap, by(closedParts.queueSummary), (*painter).summaryFrame},
	{WorkersPart, queuePlans + " " + OnlySets, by(queueParts.workers), (*painter).workersFrame},
	{workerListPart, queuePlans + " " + FIFO, by(queueParts.workerList), boxFrame(flow.ReconcileBox)},
	{closedInformer, All + " " + Workqueue, by(closedParts.closedInformer), boxFrame(flow.InformerBox)},
	{closedQueue, informerPlans, by(closedParts.closedQueue), boxFrame(flow.QueueBox)},
	{factoryPart, boxedPlans, by(informerParts.factory), (*painter).panel},
	{footerPart, boxedPlans, by(footerParts.footer), nil},

	{name: InformerBox, frame: (*painter).informerFrame},
	{name: QueueBox, frame: (*painter).queueFrame},
}

// by adapts the method of one group of parts for partTable.
func by[P ~struct{ *description }](describe func(P)) func(*description) {
	return func(d *description) { describe(P{d}) }
}

func hasPlan(plans, plan string) bool { return strings.Contains(" "+plans+" ", " "+plan+" ") }
