package notice

// destroyAdvice says how data survives a destroy.
func destroyAdvice(prefix string) string {
	return ` To keep the data, first apply delete_policy = "Orphan", or the annotation ` + prefix + "/delete-policy: orphan."
}

// pruneAdvice says how data survives an update, which only deletes it on request.
func pruneAdvice(prefix string) string {
	return " To keep the data, first apply the former manifests without the annotation " + prefix + "/delete-policy."
}
