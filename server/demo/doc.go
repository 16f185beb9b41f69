// Package demo is a cluster that needs no cluster: core/cluster's API server in memory, with a workload
// that keeps it busy, as package hub follows one.
//
// The workload has four nodes, twelve Deployments with about 60 Pods, a StatefulSet, a DaemonSet, and a CronJob
// that runs every 30 seconds. Most Deployments are rolled out now and then, and one crash-loops. It simulates the
// scheduler, the kubelet and the controllers, so Pods go through the same phases as in a real cluster. It depends
// only on a seed, the time and the user's actions.
//
// Objects are kept as core/cluster's small Object and rendered as real Kubernetes JSON when asked for.
// client-go's informers and kubectl read it like any other cluster.
package demo
