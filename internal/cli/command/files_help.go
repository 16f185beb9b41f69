package command

import "github.com/spf13/cobra"

// filesHelp compares the outputs of three commands that are easy to confuse.
const filesHelp = `record, watch -o and run write different files:
  record     a trace: one resource's changes, passed through a simulated informer and workqueue.
             Step through it with play, draw it with render, or serve it with serve --replay.
  watch -o   a saved watch: the changes to many resources, and who made them.
             See it with open, or print its findings with analyze.
  run        a recording: a directory with your own controller's reconciles, reads and writes.
             See it with open, or print its findings with analyze.
open, analyze, why and export read all three.
An earlier file with the same name is kept, with its date in the name. An earlier directory is added to.`

func addFilesHelp(root *cobra.Command) {
	for _, cmd := range root.Commands() {
		switch cmd.Name() {
		case "record", "watch", "run":
			cmd.Long += "\n\n" + filesHelp
		}
	}
}
