// Package redact finds secrets in texts, and removes them. The provider and the report share it.
//
// # Ordinary inputs
//
// Terraform does not tell a provider which inputs are sensitive. So a plan prints a word only if the source has it;
// see [Censor]. Messages have other words, so [Quotes] searches them for the inputs.
//
// # Guessed secrets
//
// A guess never changes "objects". It only takes words from those that a plan prints, so a better guess causes no
// diff. The words of a password are not stored as public ones, so the next plan hides its former value, too.
//
// # Secret inputs
//
// Only an apply knows the secret inputs. The kubectl plugin, the actions and the data sources know the masked
// fields. So they mask every part of such a field in texts from the cluster.
//
// # Where to look
//
//   - What is printed of a field? free_text.go, inputs.go, origin.go, vocabulary.go, diff/free_fields.go.
//   - What is stored of a long text? stand_ins.go.
//   - What differs in the report? without_source.go, report/privacy.go.
//   - Which inputs and hashes does a message hide? quotes.go, hashed_names.go.
//   - What looks like a secret in a Secret? secret_data.go, words.go.
//   - What looks like a password in any text? passwords.go, setting_value.go, random_words.go,
//     diff/passwords.go.
//   - Which undeclared secrets does a message or log hide? messages.go.
//   - Which words may show inside the names of objects? names.go, report/printed_words.go.
package redact
