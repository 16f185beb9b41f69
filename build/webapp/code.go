package main

import (
	"encoding/binary"
	"slices"
)

// simplifyCode returns an equivalent module whose functions contain fewer unique numbers, and so compress
// better. Go's program counters do not depend on byte offsets, so its tables and stack traces stay valid.
func simplifyCode(wasm []byte) ([]byte, error) {
	parameters, err := parameterCounts(wasm)
	if err != nil {
		return nil, err
	}
	return rewriteSection(wasm, codeSection, func(section []byte) ([]byte, error) {
		d := decoder{rest: section}
		if d.unsigned() != int64(len(parameters)) {
			return nil, errLayout
		}
		out := binary.AppendUvarint(nil, uint64(len(parameters)))
		for i, count := range parameters {
			f, ok := decodeFunction(d.bytes(d.unsigned()), count)
			if !ok || d.failed {
				return nil, errLayout
			}
			f.jumpDirectly()
			f.joinBranches()
			f.returnDirectly()
			f.foldOffsets()
			f.shareAddress(int64(firstFunction+i) << blockBits)
			out = appendSized(out, f.encode())
		}
		return out, nil
	})
}

// parameterCounts returns the number of parameters of each function in the code section.
func parameterCounts(wasm []byte) ([]int64, error) {
	var types, functions decoder
	types.rest, _, _ = findSection(wasm, typeSection)
	functions.rest, _, _ = findSection(wasm, functionSection)
	byType := map[int64]int64{}
	for i, n := int64(0), types.unsigned(); i < n && !types.failed; i++ {
		types.bytes(1) // the marker of a function type
		byType[i] = int64(len(types.vector()))
		types.vector() // the results
	}
	var counts []int64
	for _, index := range functions.vector() {
		counts = append(counts, byType[index])
	}
	if types.failed || functions.failed {
		return nil, errLayout
	}
	return counts, nil
}

// function is the body of a WebAssembly function.
type function struct {
	groups       int64  // of local variables with one type
	declarations []byte // of those groups
	parameters   int64
	code         []instruction
}

func decodeFunction(body []byte, parameters int64) (f function, ok bool) {
	d := decoder{rest: body}
	f.groups, f.parameters = d.unsigned(), parameters
	start := d.rest
	for n := f.groups; n > 0 && !d.failed; n-- {
		d.unsigned() // the count
		d.bytes(1)   // the type
	}
	f.declarations = start[:len(start)-len(d.rest)]
	for len(d.rest) > 0 {
		f.code = append(f.code, d.instruction())
	}
	return f, !d.failed
}

func (f *function) encode() []byte {
	body := append(binary.AppendUvarint(nil, uint64(f.groups)), f.declarations...)
	for _, in := range f.code {
		body = append(body, in.encoded...)
	}
	return body
}

// blockLocal is the variable in which a Go function holds the number of its next basic block.
const blockLocal = 0

// dispatcher finds the sequence "loop, block…, local.get 0, br_table" with which a Go function selects a
// basic block. It returns the indexes of the loop and the table. It fails if other code depends on that number.
func (f *function) dispatcher() (loop, table int, ok bool) {
	readsBlock := func(in instruction) bool { return in.is(opLocalGet, blockLocal) }
	read := slices.IndexFunc(f.code, readsBlock)
	table = read + 1
	if read < 1 || table == len(f.code) || f.code[table].op != opBrTable {
		return 0, 0, false
	}
	loop = read - 1
	for loop > 0 && f.code[loop].is(opBlock, typeEmpty) {
		loop--
	}
	for i := table; i < len(f.code); i++ {
		justSet := f.code[i-2].is(opLocalSet, blockLocal) && f.code[i-1].op == opI32Const // as in an indirect call
		if readsBlock(f.code[i]) && !justSet {
			return 0, 0, false
		}
	}
	return loop, table, loop == slices.IndexFunc(f.code, func(in instruction) bool { return in.op == opLoop })
}

// jumpDirectly shortens the forward jumps. Go compiles every jump to "i32.const N, local.set 0, br loop",
// after which the dispatcher branches to the end of a block. If that block is still open, one br does the same.
func (f *function) jumpDirectly() {
	loop, table, ok := f.dispatcher()
	if !ok {
		return
	}
	d := decoder{rest: f.code[table].encoded[1:]}
	labels := append(d.vector(), d.unsigned())
	blocks := int64(table - loop - 2)
	depth := blocks // the number of open blocks inside the loop, which is also the loop's label
	open := blocks  // how many of them are the dispatcher's
	out := slices.Clone(f.code[:table+1])
	for _, in := range f.code[table+1:] {
		switch in.op {
		case opBlock, opLoop, opIf:
			depth++
		case opEnd:
			depth--
			open = min(open, depth)
		}
		branches := in.op == opBr || in.op == opBrIf
		toLoop := branches && in.operand == depth && open >= 0
		number, set := out[len(out)-2], out[len(out)-1]
		isJump := in.op == opBr && number.op == opI32Const && set.is(opLocalSet, blockLocal)
		if in.op == opBrTable || toLoop && !isJump {
			return // the dispatcher could read a number that an earlier jump has set
		}
		if toLoop {
			target := blocks - labels[min(uint64(number.operand), uint64(len(labels)-1))]
			if 0 < target && target <= open {
				out = out[:len(out)-2]
				in = encode(opBr, depth-target)
			}
		}
		out = append(out, in)
	}
	f.code = out
}

// joinBranches replaces "if, br, end" with br_if.
func (f *function) joinBranches() {
	out := f.code[:0]
	for _, in := range f.code {
		n := len(out)
		endsShortIf := in.op == opEnd && n >= 2 && out[n-2].is(opIf, typeEmpty)
		if endsShortIf && out[n-1].op == opBr && out[n-1].operand > 0 {
			in = encode(opBrIf, out[n-1].operand-1)
			out = out[:n-2]
		}
		out = append(out, in)
	}
	f.code = out
}

// A Go program counter is the number of a function, followed by the bits of a position in it.
const (
	firstFunction = 0x1000
	blockBits     = 16
)

// minSharedAddresses is the number of uses from which a variable is smaller than constants.
const minSharedAddresses = 3

// shareAddress keeps the function's own address in a new first variable. Every call stores its return address,
// which then is a sum that reads the same in all functions.
func (f *function) shareAddress(address int64) {
	local := f.parameters
	out := []instruction{encode(opI64Const, address), encode(opLocalSet, local)}
	add := instruction{op: opI64Add, encoded: []byte{opI64Add}}
	uses := 0
	for _, in := range f.code {
		if opLocalGet <= in.op && in.op <= opLocalTee && in.operand >= local {
			in = encode(in.op, in.operand+1)
		}
		if in.op != opI64Const || in.operand>>blockBits != address>>blockBits {
			out = append(out, in)
			continue
		}
		out = append(out, encode(opLocalGet, local), encode(opI64Const, in.operand-address), add)
		uses++
	}
	if uses < minSharedAddresses {
		return
	}
	f.code = out
	f.groups++
	f.declarations = append([]byte{1, typeI64}, f.declarations...)
}
