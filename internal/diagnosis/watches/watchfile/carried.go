package watchfile

import "bytes"

// CarriedStart starts a line of a trace file that carries one line of a watch, so that the trace keeps
// the diagnosis of the kubectl output that it was made from. Such lines directly follow the header. To other
// readers of traces, each defines an empty list.
const CarriedStart = `{"def":"list","watch":`

// Carry appends a line of a watch to b in the form that a trace carries.
func Carry(b, line []byte) []byte {
	line = bytes.ToValidUTF8(bytes.TrimSpace(line), []byte("\ufffd"))
	return append(append(append(b, CarriedStart...), line...), "}\n"...)
}

// Carried returns the line of a watch in a line that Carry wrote.
func Carried(line []byte) []byte {
	return bytes.TrimSuffix(bytes.TrimPrefix(bytes.TrimSpace(line), []byte(CarriedStart)), []byte("}"))
}
