// Package source presents any kind of source as a file system. [Select] copies the files that a
// rendering needs into memory. So the rendering, the digest and the record are based on the same
// content, even if the files change in the meantime.
//
// The files are selected before they are rendered: manifest/render/needs.go names them. So templates can know
// the digest, and it does not depend on what the values are. Only their presence counts, because
// that turns manifests into templates.
//
// # Requests
//
// Components with the same credentials share one request for the index of a Helm repository, in each plan and
// each apply. The provider only asks again if the index lacks a wanted chart or version.
//
// As in kustomize, the HTTP URL of a base without "//", ".git" or "_git" is first tried as a single file.
//
// # Map
//
// Begin with source.go, then selection.go. Each kind of source has its own files.
//
//   - What is read from the machine or the configuration? directory.go, chart.go, files.go, blueprint.go.
//   - What is downloaded? git*.go, http*.go, oci*.go, bucket*.go, flux.go, and repository*.go for charts.
//   - Where does the reference to a chart lead, and which version does it keep? chart_reference.go, version.go,
//     moving.go, manifest/inputs/pin.go.
//   - How does a chart get its subcharts? dependencies.go.
//   - Which login does a server get? registry.go, logins.go, oci_logins.go. For a chart in a bucket, see
//     repository_bucket_login.go. An unknown certificate gets its advice in registry_certificate.go.
//   - Is the content signed? signature.go, cosign.go, provenance.go.
//   - How are archives unpacked? archive.go, zip.go, links.go.
//   - What is downloaded only once? cache*.go, shared.go.
//   - Which differences between checkouts count? portable.go, manifest/render/file_uses.go,
//     manifest/inputs/digests.go.
package source
