// Package redact finds secrets in texts, and removes them. The provider and the report share it.
//
// # Ordinary inputs
//
// Terraform does not tell a provider which inputs are sensitive. So free text prints a word only if the source has it;
// see [Censor]. Messages have other words, so [Quotes] searches them for the inputs.
//
// # Guessed secrets
//
// A guess never changes "objects". What looks like a secret in a component's Secrets is only hidden when it is
// printed, so a better guess causes no diff. The old Secrets are live values. So the refresh stores which
// fields repeat them, and the plan hides the texts of these fields.
//
// # Secret inputs
//
// Only an apply knows the secret inputs. The kubectl plugin, the actions and the data sources know the masked
// fields. So they mask every part of such a field in texts from the cluster.
//
// # Where to look
//
//   - What is printed of free text? free_text.go, inputs.go, vocabulary.go, diff/free_fields.go.
//   - What differs in the report? without_source.go, report/free_text.go.
//   - Which inputs and hashes does a message hide? quotes.go, hashed_names.go.
//   - What looks like a secret in a Secret? secret_data.go, words.go.
//   - What looks like a password in any text? passwords.go, setting_value.go, random_words.go,
//     diff/passwords.go.
//   - Which undeclared secrets does a message or log hide? messages.go.
//   - Which words may show inside the names of objects? names.go, report/printed_words.go.
package redact
