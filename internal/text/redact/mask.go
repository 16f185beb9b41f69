package redact

import (
	"hash/maphash"
	"strconv"
)

// maxNumbered limits the credentials in each of a Masker's two generations. A value gets a new number only if that
// many others came since its last use.
const maxNumbered = 1 << 18

// Masker replaces the credentials in the content of a file with marks such as ***7***. Equal values get equal
// marks. The numbers count the values in the order of their appearance, so a mark says nothing about its value.
//
// The zero Masker is ready to use. A nil Masker changes nothing. A Masker is not safe for concurrent use.
type Masker struct {
	// Scope separates values: one value has different marks in two scopes.
	Scope string

	seed           maphash.Seed
	recent, former map[uint64]uint32 // the numbers, by the hash of a value
	count          uint32
	known          *knownTexts
}

// Text masks the credentials that the function Text hides.
func (m *Masker) Text(text string) string { return m.Value(Field{}, text) }

// Value masks the credentials that Field.Text hides.
func (m *Masker) Value(f Field, value string) string {
	if m == nil {
		return value
	}
	if f.hides(value) {
		return m.mark(value)
	}
	s := newCredentialSearch(value)
	s.scan()
	return s.replaced(m.mark)
}

// Change masks the two values of a changed field, whose path FieldAt takes.
func (m *Masker) Change(path []string, before, after string) (_, _ string) {
	f := FieldAt(path).InChange(before, after)
	return m.Value(f, before), m.Value(f, after)
}

// Name is like Text, but keeps a text that can be the name of an object, even if it starts like a token.
func (m *Masker) Name(text string) string {
	if isObjectName(text) {
		return text
	}
	return m.Text(text)
}

func (m *Masker) start() {
	if m.recent == nil {
		m.seed, m.recent = maphash.MakeSeed(), map[uint64]uint32{}
	}
}

func (m *Masker) mark(credential string) string {
	m.start()
	hash := maphash.Comparable(m.seed, [2]string{m.Scope, credential})
	number, isRecent := m.recent[hash]
	if !isRecent {
		if number = m.former[hash]; number == 0 {
			m.count++
			number = m.count
		}
		if len(m.recent) == maxNumbered {
			m.recent, m.former = map[uint64]uint32{}, m.recent
		}
		m.recent[hash] = number
	}
	return Hidden + strconv.FormatUint(uint64(number), 10) + Hidden
}
