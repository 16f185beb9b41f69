package scenarios

import "github.com/informerscope/informerscope/internal/text/chinese"

// errorClauses holds the translated clauses of error messages, by language.
var errorClauses = map[string]chinese.Patterns{"zh": chinese.ReadPatterns(errorsZH)}

// ErrorText translates the text of an error in a scenario or a command, clause by clause.
// Quoted text, examples and unknown clauses stay as they are.
func ErrorText(lang, text string) string {
	if len(errorClauses[lang]) == 0 || len(text) > 4*maxError {
		return text
	}
	return errorClauses[lang].Clauses(text)
}

// NotInChinese lists translations that the linter rejects because Chinese texts keep the English
// names dirty and worker.
var NotInChinese = []string{"脏", "工作协程", "工作者"}

// MaxChinese is how long a Chinese sentence may be, in Han characters; of others two count as one.
const MaxChinese = 50

// ChineseFaults says what a machine can see to be wrong with a Chinese text: another word than
// everywhere, punctuation of half width, a space too many or one that is missing between Han and
// others, a sentence that is too long. Nil is no praise.
func ChineseFaults(text string) (bad []string) {
	return chinese.Faults(plain(text), NotInChinese, MaxChinese)
}
