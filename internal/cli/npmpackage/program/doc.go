// Command program is the WebAssembly program of the npm package. web/npm/program.cjs starts it.
package main
