// Package bucket is a storage service outside the cluster. Kubernetes does not garbage collect its buckets.
package bucket

import (
	"context"
	"io/fs"
	"os"
	"path/filepath"
)

// Test for these errors with errors.Is.
var (
	ErrExists   = fs.ErrExist
	ErrNotFound = fs.ErrNotExist
)

// Service creates and deletes buckets. Any call can fail.
type Service interface {
	// Create returns ErrExists if the bucket exists.
	Create(ctx context.Context, name string) error
	// Delete returns ErrNotFound if the bucket does not exist.
	Delete(ctx context.Context, name string) error
}

// Dir is a Service that keeps each bucket as an empty subdirectory.
type Dir string

// Create implements Service.
func (d Dir) Create(_ context.Context, name string) error {
	if err := os.MkdirAll(string(d), 0o755); err != nil {
		return err
	}
	return os.Mkdir(filepath.Join(string(d), name), 0o755)
}

// Delete implements Service.
func (d Dir) Delete(_ context.Context, name string) error {
	return os.Remove(filepath.Join(string(d), name))
}
