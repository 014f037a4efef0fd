run "name" {
  assert {
    condition     = helm_release.web.name == "app"
    error_message = "The name has changed."
  }
}
