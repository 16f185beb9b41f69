// Command informerscope shows, step by step, how a Kubernetes controller works.
// Run "informerscope serve --demo" to open the web app.
package main

import "github.com/informerscope/informerscope/internal/cli/command"

func main() { command.Main() }
