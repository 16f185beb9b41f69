// Command server is the same program as cmd/informerscope. It keeps "go run ./server" working.
package main

import "github.com/informerscope/informerscope/internal/cli/command"

func main() { command.Main() }
