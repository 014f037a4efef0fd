package judge

import "regexp"

// What Terraform and OpenTofu print.
var (
	// decoration matches colours, and the frame of a warning.
	decoration     = regexp.MustCompile(`(?m)^(\x1b\[[0-9;]*m)*│(\x1b\[[0-9;]*m)* ?|\x1b\[[0-9;]*m`)
	startOfPlan    = regexp.MustCompile(`(?m)^\w+ will perform the following actions:$`)
	movedLine      = regexp.MustCompile(`^  # [^(].* has moved to (.+)$`)
	headingLine    = regexp.MustCompile(`^  # ([^(].*?) (?:\(deposed object (\w+)|will|must|is tainted|has)\b`)
	resourceLine   = regexp.MustCompile(`^(.{2,3}) resource "(\w+)" "[^"]*" \{$`)
	attributeLine  = regexp.MustCompile(`^ {6}([-+~ ]) (\w+) += (.*)$`)
	removedElement = regexp.MustCompile(`^ {10}- "([^"]+)",$`)
	quotedText     = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)
	sourceLine     = regexp.MustCompile(`^  with (.*),$`)
	endOfWarning   = regexp.MustCompile(`^(Error: |─|╵|Apply complete|Destroy complete|\S+: (Creating|Modifying|Destroying|Importing)\.\.\.)`)
	foldedWarnings = regexp.MustCompile(`\(and \w+ more similar warnings? elsewhere\)`)
	refreshLine    = regexp.MustCompile(`: Refreshing state\.\.\.`)
	testAction     = regexp.MustCompile(`\baction( "|\.)component_test\b`)
	restartAction  = regexp.MustCompile(`\baction( "|\.)component_restart\b`)
)

const (
	unknownValue   = "(known after apply)"
	maskedWord     = "(sensitive)"
	endOfResources = "\nPlan: "
	warningPrefix  = "Warning: "
)

// Entries of the attribute "changes".
var (
	entryRecreates = regexp.MustCompile(`^(recreated|ran again|updated or recreated|kept absent)\b`)
	entryCreates   = regexp.MustCompile(`^created\b`)
	entryWrites    = regexp.MustCompile(`^(updated|recreated|ran again|applied again|patched)\b`)
	entryAdopts    = regexp.MustCompile(`^adopted\b`)
	entryOfDrift   = regexp.MustCompile(`^(drifted|missing)\b`)
	entryRestarts  = regexp.MustCompile(`; (restarts|may restart) `)
	countedRestart = regexp.MustCompile(`; (restarts|may restart) \d+ pods?$`)
	// entryKnowsFormer is for an object whose former manifest the plan has.
	entryKnowsFormer = regexp.MustCompile(`^(updated|recreated|ran again|applied again|patched \(\d+\):)`)
	// sureRestart is also in overviews and warnings. It has the number of pods, or "its".
	sureRestart = regexp.MustCompile(`(?:; (?:each )?|   )restarts (\d+|its) pods?\b`)
	// entryOfOthers is for an object that the component need not own, so that its deletion says nothing about it.
	entryOfOthers = regexp.MustCompile(`^(waited for|kept absent|created if absent|patched)\b`)
	// entryIdle is for a hook that the apply does not write, although "details" shows its next manifest.
	entryIdle = regexp.MustCompile(`^(not run|taken over)\b`)
	// policyWasOnce is the attribute "reconcile_policy" of a component whose refresh has left the entries alone.
	policyWasOnce = regexp.MustCompile(`(?i)^"once" -> `)
	// statusUnfinished is the attribute "status" after an apply that has not reached its end.
	statusUnfinished = regexp.MustCompile(`^"(Error|Interrupted|Processing|Pending)"`)
)

// Lines of the attribute "details".
var (
	hookLine    = regexp.MustCompile(`^[a-z-]+ hook: (.+?)(, unless already run)?$`)
	labelsLine  = regexp.MustCompile(`^Version labels of \d+ objects?: (.*)$`)
	labelChange = regexp.MustCompile(`(?:^|, )(\S+) (?:"([^"]*)" -> "([^"]*)")?`)
	objectLine  = regexp.MustCompile(`^([A-Z][^ /]*/.*?)(?:: (.*))?$`)
	verbOfField = regexp.MustCompile(`^(\..*): (added|changed|removed|a sensitive value changes|only white space .*|no field is added, .*)$`)
	// summaryOfField stands for the lines of a schema, or of a long text.
	summaryOfField = regexp.MustCompile(`^(removed|stricter|new default|added): |^only white space differs$`)
	// referenceLine has the path of a field, and the object whose lines it shares. Their path follows if it differs.
	referenceLine = regexp.MustCompile(`^(\..*): as shown for (.*?)(?: at (\..*))?$`)
	manifestLine  = regexp.MustCompile(`^kind: `)
	// omittedSpecs counts the new objects for whose specs an update has no room.
	omittedSpecs = regexp.MustCompile(`^Not shown: \d+ specs? of `)
	// remarkLine is not about a field.
	remarkLine = regexp.MustCompile(`^may be deleted with its data$`)
	// permissionsLine stands for the fields that permissionField matches.
	permissionsLine = regexp.MustCompile(`^permissions:`)
	permissionField = regexp.MustCompile(`^\.(rules|subjects|roleRef)\b`)
	versionLabel    = regexp.MustCompile(`\.metadata\.labels\.(helm\.sh/chart|app\.kubernetes\.io/version|chart)$`)
	placeholder     = regexp.MustCompile(`^\([^()]*\)`)
	addedBefore     = regexp.MustCompile(`^\(added by (.*)\)$`)
	omittedDiff     = regexp.MustCompile(`^and \d+ more changed line`)
	// hiddenText matches what stands for free text that may come from an input.
	hiddenText = regexp.MustCompile(`\((from (values|set|set_list|post_build|source)\b|checksum\)|hidden text\))`)
	// hiddenChange has the path of a field of which only hidden text changes.
	hiddenChange = regexp.MustCompile(
		`^(\..*?): (.* )?((changes with|differs from) (values|set|post_build|source).*|` +
			`gets another (checksum|hash)|changes, but the text is hidden)$`)
	// mask matches what stands for a value, or for a part of it.
	mask = regexp.MustCompile(hiddenText.String() + `|\((sensitive|write-only|ignored once created|generated|known after apply|[\d.]+ KiB, sha256:)`)
	// ignoredPointer finds the last name in each pointer of the attribute "ignore_fields".
	ignoredPointer = regexp.MustCompile(`/([^/"]*[^/"*\d][^/"]*)(?:/[*\d]+)*"`)
)

const (
	stayingRemark = "leaves the component, but stays in the cluster"
	goneRemark    = "leaves the component, and is already gone"
	absentBefore  = "(none)"
	absentAfter   = "(removed)"
	removedVerb   = "removed"
	ignoredMask   = "(ignored once created)"
	hiddenKey     = ".(hidden key)"
	generatedName = "(generated)"
	// ellipsis begins the rest of a long line, and stands for what an excerpt leaves out.
	ellipsis = "…"
)

// What "details" says about a whole object, and the parts of an entry that it stands for.
var (
	effectPhrase = regexp.MustCompile(`^(to [a-z ]+|\w+ outside Terraform|(restarts|may restart) \w+ pods?)$`)
	// neededPhrase is for an object that is created, recreated or restarted.
	neededPhrase = regexp.MustCompile(`^to (add|create if absent|recreate|update or recreate|run again)$|^(restarts|may restart) `)
	// hookPhrase is what the line of a hook also says.
	hookPhrase     = regexp.MustCompile(`^to (add|recreate|run again)$`)
	entryRunsAgain = regexp.MustCompile(`^ran again\b`)
	entryVerb      = regexp.MustCompile(`^[a-z ]*[a-z]`)
	restartOfEntry = regexp.MustCompile(`; ((?:restarts|may restart) \w+ pods?)$`)
)

const (
	addPhrase    = "to add"
	deletePhrase = "to delete"
	keptAbsent   = "kept absent"
)

// phrasesOfRefresh has the phrase for the verb of an entry before the plan.
var phrasesOfRefresh = map[string]string{"drifted": "changed outside Terraform", "missing": "deleted outside Terraform"}

// phrasesOfApply has the phrase for the verb of a planned entry.
var phrasesOfApply = map[string]string{
	"created":                              addPhrase,
	"adopted":                              addPhrase,
	"created if absent":                    "to create if absent",
	"updated":                              "to update",
	"recreated":                            "to recreate",
	"updated or recreated":                 "to update or recreate",
	"ran again":                            "to run again",
	"applied again":                        "to apply again",
	"patched":                              "to patch",
	"taken over":                           "to take over",
	"kept for running pods":                "to keep for now",
	"kept for running pods and taken over": "to keep for now",
	"used again":                           "to use again",
	"not run":                              "to skip",
	"waited for":                           "to wait for",
	"imported":                             "to import",
	keptAbsent:                             "to keep absent",
}

// The attribute "overwrites", and its warning.
var (
	overwritesLines   = regexp.MustCompile(`(?m)^ {6}\+ overwrites += (<<-EOT\n(?s:.*?)^ +EOT|.*)\n`)
	unknownOverwrites = regexp.MustCompile(`(?m)^ {6}\+ overwrites += \(known after apply\)$`)
	titleOverwrites   = regexp.MustCompile(`overwrites only what you have approved$`)
)

// Lines of an overview.
var (
	startOfOverview = regexp.MustCompile(`^( *)Overview:`)
	countOfHeading  = regexp.MustCompile(`(\d+) to ([a-z ]+)`)
	imagesSection   = regexp.MustCompile(`^Images:`)
	// imageChange has the repository if it stays, and both sides.
	imageChange   = regexp.MustCompile(`^(?:([^ (]+) )?([^ (]+) -> ([^ ;(]+)(?:;|$)`)
	newImage      = regexp.MustCompile(`^([^ (]+) \(new\)`)
	restartedPods = regexp.MustCompile(`, (possibly )?(\d+|its) pods?$`)
	fieldsSection = regexp.MustCompile(`^(Restarts|Changed|Other changes):`)
	// settingsSection is for the workloads that keep their former settings, or may do so.
	settingsSection = regexp.MustCompile(`^(Not restarted|May restart) for changed settings:`)
	keptPodsSection = regexp.MustCompile(`^Not restarted `)
	changedSection  = regexp.MustCompile(`^(Changed|Other changes):`)
	valuesOfField   = regexp.MustCompile(`([^ ]+) ([^ ]+ -> [^ ,;]+)`)
	orderSection    = regexp.MustCompile(`^Order:`)
	purgedInOrder   = regexp.MustCompile(`(\w+ \S+) \((?:then deleted|deleted after wave \d+)\)`)
	deletedLine     = regexp.MustCompile(`^Deleted: (.*)$`)
	lostDataLine    = regexp.MustCompile(`^Data deleted: (.*)$`)
	editsSection    = regexp.MustCompile(`^Manual edits removed:`)
	downtimeLine    = regexp.MustCompile(`^Downtime: (possibly )?(.*)$`)
	hooksSection    = regexp.MustCompile(`^Hooks:`)
	hooksOfEvent    = regexp.MustCompile(`\b(?:pre|post)-[a-z]+: ([^;\n]*?)(?:, unless already run)?(?:, with \d+ other objects?)?(?:;|\n|$)`)
	aboutRestart    = regexp.MustCompile(`(?i)\brestart`)
	countedRest     = regexp.MustCompile(` ?\band \d+ more\b`)
	estimate        = regexp.MustCompile(`This is an estimate`)
	rendersAtApply  = regexp.MustCompile(`With render_at_apply`)
)

// The lines of an overview about privileges.
var privilegesSection = regexp.MustCompile(`^Privileges:`)

const capabilityPrefix = "capability "

// countedOutcomes has the meaning of the counts in the first line of an overview.
var countedOutcomes = map[string]outcome{
	"create": created, "adopt": adopted, "update": written, "run again": written,
	"delete": deleted, "leave in the cluster": left,
}

// shortKinds are the kinds that an overview abbreviates.
var shortKinds = map[string]string{"CRD": "CustomResourceDefinition"}

// Titles of warnings.
var (
	titleDeletes   = regexp.MustCompile(`be deleted with \w+ data$|deleted and recreated$|that must be absent$|of an unfinished run$|may lose data$`)
	titleDataGoes  = regexp.MustCompile(`will be deleted with \w+ data$`)
	titleDataMayGo = regexp.MustCompile(`may be deleted with \w+ data$`)
	titlePrunes    = regexp.MustCompile(`^The existing component .* will be taken over$|will be resumed$`)
	titleResumes   = regexp.MustCompile(`will be resumed$`)
	titleStays     = regexp.MustCompile(`will stay in the cluster$|as long as its namespace$|no longer belongs? to component|will restore \d+ patched`)
	// titleDataAtRisk is for all warnings that allow an apply to delete data.
	titleDataAtRisk = regexp.MustCompile(`be deleted with \w+ data$|may lose data$`)
	// These are about a whole component.
	titleNotDeleted = regexp.MustCompile(`will not be deleted$`)
	titleSuperseded = regexp.MustCompile(`was not deleted$`)
	titleForgotten  = regexp.MustCompile(`was only removed from state$`)

	titleLostOwner   = regexp.MustCompile(`no longer belongs? to component`)
	titleSpared      = regexp.MustCompile(`^The data of component .* stays in the cluster$`)
	titleKeptForPod  = regexp.MustCompile(`for running pods$`)
	titleStuckPod    = regexp.MustCompile(`^A stuck pod of component`)
	titleRestarts    = regexp.MustCompile(`will restart \w+ pods$`)
	titleNoRestart   = regexp.MustCompile(`will not restart \w+ pods$`)
	titleTakeover    = regexp.MustCompile(`^(The|A) Helm release .*will be taken over`)
	titleUnchecked   = regexp.MustCompile(`(could not be|were not) checked$|without permission to write$|be used yet$|is not known yet$`)
	titleOfAnyReader = regexp.MustCompile(`^A component was planned without permission to write$`)
	countedWords     = regexp.MustCompile(`\b(\d+ (existing |generated )?\w+|has|have|is|are|was|were|its|their|manifests?)\b`)
	// titleChanges is for the warnings about changes that only the cluster knows.
	titleChanges = regexp.MustCompile(`adopted by|will lose fields|will get changes that are not in|will differ from|will be resumed$|` +
		`^The existing component .* will be taken over$|will (patch|restore) \d+ |changes that the plan cannot show$|` +
		`will be replaced by generated ones$`)
	// titleEdits is for changed and added fields. Only the rows that match removedRow say what the apply removes.
	titleEdits   = regexp.MustCompile(`modified outside Terraform$`)
	titleResumed = regexp.MustCompile(`will be resumed$`)
	// titleOtherValues is for the warnings that say that a field does not get the value in "details".
	titleOtherValues = regexp.MustCompile(`will keep (secret )?values|will differ from|will get changes that are not in|` +
		`will not be updated to match|keys of others|will stay as in the cluster$|will not be downgraded$`)
)

// Lines of warnings.
var (
	promisesNoRestart = regexp.MustCompile(`No workload starts a rolling update`)
	listsRestarts     = regexp.MustCompile(`starts? a rolling update: |may cause a rolling update of |which may restart its pods`)
	possibleRestart   = regexp.MustCompile(`may cause a rolling update of `)
	// lostWithOwner is for a PVC whose deletion is left to Kubernetes, which takes its time.
	lostWithOwner = regexp.MustCompile(`^ \S+   of `)
	// summedCRDs has the number and the groups of CRDs that stay.
	summedCRDs = regexp.MustCompile(`^ (\d+) CRDs of (.*?)   `)
	// removedRow begins the added fields that an object loses.
	removedRow = regexp.MustCompile(`   set by .*, not in the manifest:$`)
	// changedObject begins the fields that a resumed installation changes.
	changedObject = regexp.MustCompile(`^ ~ `)
	fieldLine     = regexp.MustCompile(`^ {5}(?:keeps )?(\.(?:[^ \[]|\[[^\]]*\])*?):?(?: |$)`)
	omittedFields = regexp.MustCompile(`^ {5}and \d+ more fields?$`)
	omittedObject = regexp.MustCompile(`^ and \d+ more objects?$`)
)

// The provider's annotations, without their prefix, and its own objects.
const (
	ownerMark   = "owner-id"
	leftByMark  = "left-by"
	stoppedMark = "stopped"
	purgeMark   = "purge-order"
)

var (
	recordName    = regexp.MustCompile(`^(component|backup)\.`)
	blueprintName = regexp.MustCompile(`^blueprint\.`)
	// blueprintKind also matches the plural, which stands for the kind if the apply has deleted the CRD.
	blueprintKind   = regexp.MustCompile(`^[Bb]lueprint`)
	helmRecordName  = regexp.MustCompile(`^sh\.helm\.release\.v1\.`)
	restoredByStart = regexp.MustCompile(`^\.spec\.(replicas|suspend|persistentVolumeClaimRetentionPolicy)`)
)

// The annotations that only the laws read, and the entries of the Secrets of a record.
const (
	deletePolicyMark   = "delete-policy"
	updatePolicyMark   = "update-policy"
	adoptionPolicyMark = "adoption-policy"
	releaseAnnotation  = "meta.helm.sh/release-name"
	recordEntry        = "record"
	chunksEntry        = "chunks"
)

var (
	// entryUnwanted is for an object with the reconcile policy "absent", also if the refresh has found it.
	entryUnwanted = regexp.MustCompile(`^(kept absent|present)\b`)
	// phaseUnfinished matches the phase in the record after an apply that has failed or was killed.
	phaseUnfinished = regexp.MustCompile(`^(Processing|Error)$`)
	// titleWriteOnly is for the warning about fields that derive from values_wo.
	titleWriteOnly = regexp.MustCompile(`changes that the plan cannot show$`)
	// randomFunction matches the functions of templates whose result can be a password.
	randomFunction = regexp.MustCompile(`^(rand|uuid)`)
	// markOfTool matches the labels and annotations in which the provider, kubectl and Kubernetes keep their books.
	markOfTool = regexp.MustCompile(`/(owner-id|digest|adopted|password-of|left-by|last-applied-configuration)$|^deployment\.kubernetes\.io/revision$`)
)
