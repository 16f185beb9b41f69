//go:build !before33

package oracle

import "errors"

func errRequeue() error { return errors.New("this version has no ErrRequeue") }
