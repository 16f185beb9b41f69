package player

import (
	"reflect"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/screen/stage"
)

const internalPath = "github.com/informerscope/informerscope/internal/"

// plainMessage returns the app's own message in m, or nil. A program can also pass a pointer to a message, or a
// struct that embeds one, but the screens recognise a message by its exact type.
func plainMessage(m Msg) Msg {
	v := reflect.Indirect(reflect.ValueOf(m))
	switch {
	case !v.IsValid():
		return nil
	case strings.HasPrefix(v.Type().PkgPath(), internalPath):
		return v.Interface()
	case v.Kind() != reflect.Struct:
		return nil
	}
	for i := range v.NumField() {
		if field := v.Type().Field(i); !field.Anonymous || !field.IsExported() {
			continue
		}
		if embedded := plainMessage(v.Field(i).Interface()); embedded != nil {
			return embedded
		}
	}
	return nil
}

// forwardVariables gives the screens the slices that a program has assigned to this package's variables.
func forwardVariables() {
	forwardSlice(&router.Keyboard, Keyboard)
	forwardSlice(&share.Frames, Frames)
	forwardSlice(&share.Ways, Ways)
	forwardSlice(&stage.CodeTabs, CodeTabs)
	forwardSlice(&stage.Speeds, Speeds)
}

// forwardSlice writes only after an assignment, because separate players can run concurrently.
func forwardSlice[T any](to *[]T, from []T) {
	isSame := len(*to) == len(from) && (len(from) == 0 || &(*to)[0] == &from[0])
	if !isSame {
		*to = from
	}
}
