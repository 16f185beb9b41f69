package analyze

import (
	"errors"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/report"
)

// The verdict on an API object depends on words that pseudonyms would replace, such as its conditions.
var errAnonymiseObjects = cli.Usagef(`why --anonymise applies only to a recording of a controller; to share a watch, use "analyze --anonymise" or "export --anonymise"`)

// anonymisedAnswerer reads a recording and replaces its names, and those in q. A question that already has
// pseudonyms, as "analyze --anonymise" prints them, does not change.
func (s *source) anonymisedAnswerer(cmd *cobra.Command, name string, q *report.Question) (answerer, error) {
	if err := rejectFlags(cmd, "cannot be used with --anonymise, because source code cannot be anonymised", "field", "source"); err != nil {
		return nil, err
	}
	s.wantsObjects = true
	files, err := s.read(cmd, name)
	if err != nil {
		return nil, err
	}
	original, err := s.analyze(cmd, name, files)
	if err != nil {
		return nil, err
	}
	names := anonymise.New()
	anonymiseProcesses(names, files) // this comes first, so that the pseudonyms are those of analyze
	masked, err := s.analyze(cmd, anonymousRecording, files)
	if err != nil {
		return nil, err
	}
	translated, ok := original.Translate(*q, masked, names.Text)
	if !ok {
		return nil, errors.New("the question does not select one key or test; run it without --anonymise to see the recorded names")
	}
	*q = translated
	return masked, nil
}
