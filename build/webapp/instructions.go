package main

import "encoding/binary"

// Opcodes of WebAssembly. A name with "last" ends a range of instructions with the same operands.
const (
	opNop          = 0x01
	opBlock        = 0x02
	opLoop         = 0x03
	opIf           = 0x04
	opElse         = 0x05
	opEnd          = 0x0b
	opBr           = 0x0c
	opBrIf         = 0x0d
	opBrTable      = 0x0e
	opReturn       = 0x0f
	opCall         = 0x10
	opCallIndirect = 0x11
	opDrop         = 0x1a
	opSelect       = 0x1b
	opLocalGet     = 0x20
	opLocalSet     = 0x21
	opLocalTee     = 0x22
	opGlobalSet    = 0x24
	opFirstLoad    = 0x28
	opI32Load      = 0x28
	opI32Load8U    = 0x2d
	opI32Store     = 0x36
	opFirstStore   = 0x36
	opLastStore    = 0x3e
	opMemorySize   = 0x3f
	opI32Const     = 0x41
	opI64Const     = 0x42
	opF32Const     = 0x43
	opF64Const     = 0x44
	opFirstNumeric = 0x45
	opI32Eq        = 0x46
	opI32LtU       = 0x49
	opI32Add       = 0x6a
	opI32Sub       = 0x6b
	opI32Mul       = 0x6c
	opI32Shl       = 0x74
	opI32ShrS      = 0x75
	opI64Add       = 0x7c
	opWrap         = 0xa7
	opExtend       = 0xad // unsigned
	opLastNumeric  = 0xc4
	opPrefix       = 0xfc

	// These follow opPrefix.
	opLastTruncate = 7
	opMemoryCopy   = 10
	opMemoryFill   = 11
)

// Types of WebAssembly.
const (
	typeEmpty    = 0x40
	typeFunction = 0x60
	typeI64      = 0x7e
	typeI32      = 0x7f
)

// instruction is a decoded WebAssembly instruction.
type instruction struct {
	op      byte
	operand int64 // the first one
	encoded []byte
}

func (in instruction) is(op byte, operand int64) bool { return in.op == op && in.operand == operand }

// encode returns an instruction with one operand, which must not be negative.
func encode(op byte, operand int64) instruction {
	encoded := binary.AppendUvarint([]byte{op}, uint64(operand))
	last := len(encoded) - 1
	signed := op == opI32Const || op == opI64Const
	if signed && encoded[last]&signBit != 0 {
		encoded[last] |= moreBit
		encoded = append(encoded, 0)
	}
	return instruction{op, operand, encoded}
}

// Bits of a byte in the LEB128 encoding.
const (
	signBit = 0x40
	moreBit = 0x80
)

// decoder reads the binary format. After a failure it has no input left, and returns zeros.
type decoder struct {
	rest   []byte
	failed bool
}

func (d *decoder) fail() { d.rest, d.failed = nil, true }

func (d *decoder) bytes(n int64) []byte {
	if n < 0 || n > int64(len(d.rest)) {
		d.fail()
		return []byte{0}
	}
	taken := d.rest[:n]
	d.rest = d.rest[n:]
	return taken
}

func (d *decoder) unsigned() int64 { return d.number(false) }

func (d *decoder) number(signed bool) (value int64) {
	for shift := 0; ; shift += 7 {
		b := d.bytes(1)[0]
		value |= int64(b&^moreBit) << shift
		if b&moreBit != 0 {
			continue
		}
		if signed && b&signBit != 0 {
			value |= -1 << (shift + 7)
		}
		return value
	}
}

// vector reads a count, and that many unsigned numbers.
func (d *decoder) vector() (values []int64) {
	for n := d.unsigned(); n > 0 && !d.failed; n-- {
		values = append(values, d.unsigned())
	}
	return values
}

// instruction reads an instruction. It fails for those that Go's compiler does not use.
func (d *decoder) instruction() instruction {
	start := d.rest
	op := d.bytes(1)[0]
	between := func(first, last byte) bool { return first <= op && op <= last }
	var operand int64
	switch {
	case op <= opNop, op == opElse, op == opEnd, op == opReturn:
	case between(opDrop, opSelect), between(opFirstNumeric, opLastNumeric):
	case between(opI32Const, opI64Const):
		operand = d.number(true)
	case between(opBlock, opIf), between(opBr, opBrIf), op == opCall:
		operand = d.unsigned()
	case between(opLocalGet, opGlobalSet), between(opMemorySize, opMemorySize+1):
		operand = d.unsigned()
	case op == opCallIndirect, between(opFirstLoad, opLastStore):
		operand = d.unsigned()
		d.unsigned()
	case op == opBrTable:
		d.vector()
		d.unsigned()
	case op == opF32Const:
		d.bytes(4)
	case op == opF64Const:
		d.bytes(8)
	case op == opPrefix:
		d.prefixed()
	default:
		d.fail()
	}
	return instruction{op, operand, start[:len(start)-len(d.rest)]}
}

func (d *decoder) prefixed() {
	switch op := d.unsigned(); {
	case op == opMemoryCopy:
		d.bytes(2)
	case op == opMemoryFill:
		d.bytes(1)
	case op > opLastTruncate:
		d.fail()
	}
}
