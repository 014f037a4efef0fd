package notice

// modifiedOutside is the title of the one warning about all edits of a component's own objects.
const modifiedOutside = "{n} {object|objects} of component {component} {was|were} modified outside Terraform"

// adviceWithAdditions ends that warning if it lists an added field. It also covers the changed ones.
const adviceWithAdditions = " An update undoes these edits. To keep an edit, copy it into the manifest, or add it to ignore_fields. " +
	"To keep added fields, you can also give the manifest the annotation PREFIX/update-policy: ssa-merge. " +
	"ignore_changes has no effect on drift."

// Each kind of edit is a topic, so that a long list of one kind does not crowd out the others.
var (
	// topicEditsReset is for changed fields of the manifest.
	topicEditsReset = &topic{
		title: modifiedOutside,
		closing: " The apply resets these fields. If a controller manages them, add them to ignore_fields. " +
			"Otherwise, the controller and the provider keep overwriting each other. " +
			`If a tool manages the whole component, set reconcile_policy = "Once". ignore_changes has no effect on drift.`,
	}
	// topicHookEditsReset is for those that a post- hook has changed.
	topicHookEditsReset = &topic{
		title: "The apply resets the edits of hooks in {n} {object|objects} of component {component}",
		closing: " As with Helm, each upgrade resets these fields before its hooks can set them again. " +
			"To keep their values, add them to ignore_fields.",
	}
	// topicAdditionsRemoved is for added fields that the apply removes.
	topicAdditionsRemoved = &topic{
		title:           modifiedOutside,
		closing:         adviceWithAdditions,
		replacesClosing: true,
		sumUp:           sumUpLostFields,
	}
	// topicAddedByHand is for added fields of objects that the apply does not write.
	topicAddedByHand = &topic{
		title:           modifiedOutside,
		closing:         adviceWithAdditions,
		replacesClosing: true,
	}
)
