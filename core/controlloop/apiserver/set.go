package apiserver

import "sort"

// maxBlock limits the objects that one change of an ObjectSet moves.
const maxBlock = 512

// ObjectSet is sorted by kind, namespace and name, and identifies objects by those three. The zero value is empty.
type ObjectSet struct {
	blocks [][]*Object // none is empty
	size   int
}

func before(a, b *Object) bool {
	if a.Kind != b.Kind {
		return a.Kind < b.Kind
	}
	if a.Namespace != b.Namespace {
		return a.Namespace < b.Namespace
	}
	return a.Name < b.Name
}

// find returns the block and the index at which o is or belongs.
func (s *ObjectSet) find(o *Object) (b, i int, found bool) {
	if s.size == 0 {
		return 0, 0, false
	}
	b = sort.Search(len(s.blocks)-1, func(b int) bool { return before(o, s.blocks[b+1][0]) })
	block := s.blocks[b]
	i = sort.Search(len(block), func(i int) bool { return !before(block[i], o) })
	return b, i, i < len(block) && !before(o, block[i])
}

func (s *ObjectSet) get(o *Object) *Object {
	if b, i, found := s.find(o); found {
		return s.blocks[b][i]
	}
	return nil
}

// List returns the objects of a kind, or all objects if kind is empty. A nil set has none.
func (s *ObjectSet) List(kind string) (list []*Object) {
	if s == nil {
		return nil
	}
	b, i, _ := s.find(&Object{Kind: kind})
	for _, block := range s.blocks[b:] {
		for _, o := range block[i:] {
			if kind != "" && o.Kind != kind {
				return list
			}
			list = append(list, o)
		}
		i = 0
	}
	return list
}

// Put adds or replaces an object.
func (s *ObjectSet) Put(o *Object) {
	b, i, found := s.find(o)
	if s.size == 0 {
		s.blocks = [][]*Object{nil}
	}
	if !found {
		s.size++
		s.blocks[b] = append(s.blocks[b], nil)
		copy(s.blocks[b][i+1:], s.blocks[b][i:])
	}
	block := s.blocks[b]
	block[i] = o
	if len(block) > maxBlock {
		const half = maxBlock / 2
		s.blocks = append(s.blocks, nil)
		copy(s.blocks[b+1:], s.blocks[b:])
		s.blocks[b], s.blocks[b+1] = block[:half:half], block[half:]
	}
}

// Remove removes an object if the set has it.
func (s *ObjectSet) Remove(o *Object) {
	b, i, found := s.find(o)
	if !found {
		return
	}
	s.size--
	s.blocks[b] = append(s.blocks[b][:i], s.blocks[b][i+1:]...)
	if len(s.blocks[b]) == 0 {
		s.blocks = append(s.blocks[:b], s.blocks[b+1:]...)
	}
}
