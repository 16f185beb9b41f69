package main

// The variables of the start function.
const (
	localCounter = iota
	localWord
	localTag
	localPredicted // one for each column
)

// restorer returns the function that reverses packRecords and removeBuckets.
func (t *tables) restorer() function {
	f := function{groups: 1, declarations: []byte{localPredicted + columnCount, typeI32}}
	f.emitLoop(t.start, t.end, wordSize, func() {
		f.emit(get(localCounter), access(opI32Load), set(localWord))
		f.emit(get(localWord), constant(deltaBits), plain(opI32ShrS), constant(firstTag), plain(opI32Sub), set(localTag))
		f.emit(get(localTag), constant(columnCount), plain(opI32LtU), encode(opIf, typeEmpty))
		for i, c := range t.columns {
			f.emit(get(localTag), constant(i), plain(opI32Eq), encode(opIf, typeEmpty))
			f.emitUnpack(localPredicted+i, c.strings)
			f.emit(plain(opEnd))
		}
		f.emit(plain(opEnd))
	})
	f.emitLoop(0, t.buckets, 1, func() {
		f.emit(get(localCounter), constant(bucketSize), plain(opI32Mul), constant(t.firstBucket), plain(opI32Add))
		f.emit(get(localCounter), constant(bucketBits), plain(opI32ShrS), access(opI32Store))
	})
	f.emit(plain(opEnd))
	return f
}

// emitUnpack adds the code that reverses packWord, for the column that uses the variable predicted.
func (f *function) emitUnpack(predicted, strings int) {
	f.emit(get(localWord), constant(tagBits), plain(opI32Shl), constant(tagBits), plain(opI32ShrS))
	f.emit(get(predicted), plain(opI32Add), set(predicted))
	f.emit(get(localCounter), get(predicted), access(opI32Store))
	if strings == 0 {
		return
	}
	f.emit(encode(opLoop, typeEmpty)) // until it has passed a zero byte
	f.emit(get(predicted), constant(strings), plain(opI32Add), access(opI32Load8U))
	f.emit(get(predicted), constant(1), plain(opI32Add), set(predicted))
	f.emit(encode(opBrIf, 0), plain(opEnd))
}

// emitLoop adds "for counter = from; counter < to; counter += step" around the code that body adds.
func (f *function) emitLoop(from, to, step int, body func()) {
	if from >= to {
		return
	}
	f.emit(constant(from), set(localCounter), encode(opLoop, typeEmpty))
	body()
	f.emit(get(localCounter), constant(step), plain(opI32Add), set(localCounter))
	f.emit(get(localCounter), constant(to), plain(opI32LtU), encode(opBrIf, 0), plain(opEnd))
}

func (f *function) emit(code ...instruction) { f.code = append(f.code, code...) }

func get(local int) instruction      { return encode(opLocalGet, int64(local)) }
func set(local int) instruction      { return encode(opLocalSet, int64(local)) }
func constant(value int) instruction { return encode(opI32Const, int64(value)) }

// access returns a load or store without an alignment or offset.
func access(op byte) instruction { return instruction{op: op, encoded: []byte{op, 0, 0}} }
