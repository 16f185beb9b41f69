package main

import (
	"encoding/binary"
	"slices"
)

// plain returns an instruction without operands.
func plain(op byte) instruction { return instruction{op: op, encoded: []byte{op}} }

// matches reports whether code starts with the opcodes ops.
func matches(code []instruction, ops ...byte) bool {
	return len(code) >= len(ops) && slices.EqualFunc(code[:len(ops)], ops, func(in instruction, op byte) bool { return in.op == op })
}

// returnDirectly rewrites the branch that follows every call. If the goroutine must pause, Go leaves the outermost
// block and returns 1. That block's label differs from call to call, whereas a return always reads the same.
func (f *function) returnDirectly() {
	exit := len(f.code) - 3
	if exit < 0 || !matches(f.code[exit:], opEnd, opI32Const, opEnd) {
		return
	}
	var out []instruction
	var depth int64
	for i, in := range f.code {
		switch in.op {
		case opBlock, opLoop, opIf:
			if depth == 0 && !in.is(opBlock, typeEmpty) {
				return
			}
			depth++
		case opEnd:
			depth--
			if depth == 0 && i != exit {
				return
			}
		}
		if in.is(opBrIf, depth-1) {
			out = append(out, encode(opIf, typeEmpty), f.code[exit+1], plain(opReturn))
			in = plain(opEnd)
		}
		out = append(out, in)
	}
	f.code = out
}

// maxOffset is the largest constant that foldOffsets moves.
const maxOffset = 1 << 20

// foldOffsets moves a constant from an address into the load or store that uses it. Go reaches an argument by
// extending the stack pointer to 64 bits, adding a constant and wrapping the sum, which never exceeds the memory.
func (f *function) foldOffsets() {
	out := f.code[:0]
	for rest := f.code; len(rest) > 0; {
		isSum := matches(rest, opExtend, opI64Const, opI64Add, opWrap)
		if isSum && addOffset(rest[4:], rest[1].operand) {
			rest = rest[4:]
			continue
		}
		out = append(out, rest[0])
		rest = rest[1:]
	}
	f.code = out
}

// addOffset adds to the offset of the load or store whose address is on top of the stack when code starts.
// It reports whether it found that instruction.
func addOffset(code []instruction, offset int64) bool {
	if offset < 0 || offset > maxOffset {
		return false
	}
	above := 0 // the number of values on top of the address
	for i, in := range code {
		loads := opFirstLoad <= in.op && in.op < opFirstStore
		stores := opFirstStore <= in.op && in.op <= opLastStore
		usesAddress := loads && above == 0 || stores && above == 1
		pushes := in.op == opLocalGet || opI32Const <= in.op && in.op <= opF64Const
		converts := loads || in.op == opExtend || in.op == opWrap
		switch {
		case usesAddress:
			d := decoder{rest: in.encoded[1:]}
			code[i] = encode(in.op, d.unsigned()) // the alignment
			code[i].encoded = binary.AppendUvarint(code[i].encoded, uint64(d.unsigned()+offset))
			return true
		case pushes:
			above++
		case converts && above > 0:
		case in.op == opI64Add && above > 1:
			above--
		default:
			return false
		}
	}
	return false
}
