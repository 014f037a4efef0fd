// Package template evaluates the files of a folder as Go templates before they are read as plain
// manifests or by kustomize (kustomize-and-yaml.md). It follows the kustomize generator of
// component-operator, with some differences. These are the rules:
//
//   - All files of the folder, at any depth, are one set of templates. A file can use the templates
//     of all others, which have the names of their paths in the folder. If two files define the same
//     name, the last one in the order of the paths is used.
//   - The dot contains the values: {{ .replicas }}, not {{ .Values.replicas }}. The values of the
//     user take precedence over those of .component-config.yaml.
//   - A field that does not exist is an error that names file and line. It can be missing where a
//     template asks whether it exists: in if, with, range and assignments, and as an argument of
//     functions such as default and required (see optional.go). Printing null is an error, too,
//     where text/template would print "<no value>".
//   - Whole numbers are int64 and print their digits.
//   - The time stands still during one evaluation, and is in UTC.
//   - Files named by .component-ignore are not evaluated, and are no resources of a folder without
//     kustomization.yaml. readFile and kustomizations can still read them. That is how a script
//     with {{ }} gets into a generated ConfigMap.
//   - .component-config.yaml only applies in the rendered folder and in included
//     kustomizations. In a subfolder, it has no effect, and there is a note about it.
//   - Templates see no files outside the folder, except those that .component-config.yaml includes.
//     includedFiles are for readFile. includedKustomizations are evaluated as separate folders, with
//     the values of the folder that includes them. Kustomize finds them at their original paths. If a
//     kustomization is included twice, it must get the same values both times.
//   - A kustomization can name single files outside these folders. They are not evaluated.
//   - lookup with an empty name returns a list, as in Helm. The last argument of lookupList is a
//     label selector, and its result are the objects.
//   - apiResources returns the known kinds of each known group and version, without names, verbs and
//     scopes.
//   - env, expandenv and getHostByName do not exist, because plans would depend on the machine.
//
// Every evaluation ends, because recursion, loops, and the sizes of results are limited.
package template

// A missing field is an error in templates, unless the template asks whether the field exists. The
// package text/template can only allow all missing fields or none. So the provider rewrites parsed
// templates. This also lets it count steps, refuse to print null, and trace each line of the output
// to a line of the template. So an error shows what the author wrote, and never the result.
