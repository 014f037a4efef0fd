package judge

// Exception is the sentence that allows an apply to differ from its plan.
type Exception string

const noException Exception = ""

// These are sentences of the guides. A test checks that they are still there.
const (
	recordIsNoObject       Exception = "The record is the Secret `component.NAME` in the component's namespace, split into several if it is large."
	blueprintHasVersion    Exception = "Each content of a blueprint is an immutable version"
	takeoverEndsRelease    Exception = "When the objects are ready, it deletes Helm's release Secrets."
	purgeDeletes           Exception = "An object with a `terraform-provider-component/purge-order` is deleted when all objects up to this wave are ready."
	hookIsDeleted          Exception = "`hook-succeeded` deletes the object after the last hook of its event"
	stuckPodIsDeleted      Exception = "So an apply or a rollback deletes unready pods of a superseded, unfinished revision, and warns."
	testHookIsReplaced     Exception = "It replaces finished test hooks of the same name"
	keptForPods            Exception = "A prune keeps the ConfigMaps, Secrets, ServiceAccounts and PVCs that old pods may still need"
	unnamedDataStays       Exception = "No request destroys data that the approved plan has not named."
	lostOwnerStays         Exception = "Objects that have [lost their owner](moving-to-component.md#ownership) stay, too, with a warning."
	unreachableIsForgotten Exception = "If it no longer exists, set `on_unreachable"
	adoptedJobStays        Exception = "follows `adoption_policy`, and does not rerun an adopted Job"
	deleteHooksUnlisted    Exception = "The plan of a deletion does not list them"
	noneIsNotSet           Exception = "`(none)` means that the provider has not set the field"
	unrecordedIsCreated    Exception = "If neither record nor state has an object's manifest, the plan lists it as new, without its changed fields."
	replacementIsNew       Exception = "In a replacement, the overview describes the new component as if none of the old one's objects existed."
	helmHasUnknownField    Exception = "In a takeover, the old side includes fields of Helm's manifest that the API server has dropped as unknown."
	formerVersion          Exception = "If `apiVersion` changes, the old side has the fields of the former version."
	defaultsFollow         Exception = "The plan does not list defaults that come or go with another change"
	hooksContinue          Exception = "The next apply waits for a running hook, or continues with the failed one."
	createFirstSkipsHooks  Exception = "With `create_before_destroy` and the same name, the apply may skip the hooks that it lists."
	unchangedNotWritten    Exception = "If a dry run shows that a server-side apply would change nothing, the object is not written"
	editDuringApply        Exception = "An edit during an apply is drift, and the apply warns. What admission or a controller sets during the apply is not drift"
	defaultsStay           Exception = "Defaults that are still valid stay as stored, as with kubectl."
	startRestores          Exception = "Starting restores it if the manifest omits the field, or `ignore_fields` names it."
	autoscalerDecides      Exception = "`replicas` counts as in `ignore_fields`, even after the field leaves the manifest."
	leftToOthers           Exception = "stays if another tool has set it, too. The plan then warns, except for ignored fields, defaults and `replicas`."
)

// These allow a fact that only a warning tells. Add one only for what no refresh can know.
const (
	notYetRefreshed    Exception = "the live values of newly adopted or patched objects"
	destroyHasNoValues Exception = "`details` and the overview lack the effects of a destroy"
	editAfterRefresh   Exception = "edits after the last refresh"
	onlyDryRunKnows    Exception = "They also lack what admission changes, and which of Helm's fields return as defaults."
)

// These allow pods to keep their former settings although the plan does not name their workload.
const (
	otherComponentsData   Exception = "only ConfigMaps and Secrets of the same component"
	repairRestartsNothing Exception = "A repair of drift restarts nothing."
	writeOnlyIsWritten    Exception = "But **the component's next update writes it**, whatever that update is for."
)

// unknownHidesEffects allows the printed plan to name fewer objects than its entries do.
const (
	unknownHidesEffects Exception = "If `details` is known only after apply, the plan does not say which objects are created or deleted"
)
