//go:build priority

package main

import "sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"

func init() { newQueue = func() queue { return priorityqueue.New[any]("") } }
