package engine_test

import (
	"context"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

const (
	// commandLimit is the time after which a command counts as hanging.
	commandLimit = 90 * time.Second
	// mostRefusals is how often the user lets one command be refused.
	mostRefusals = 4
)

var printedCommand = regexp.MustCompile(`(?m)^ +(kubectl (\w+) .*)$`)

// commandsIn returns the different commands with a verb that a message prints.
func commandsIn(message, verb string) (commands []string) {
	for _, found := range printedCommand.FindAllStringSubmatch(message, -1) {
		if found[2] == verb && !slices.Contains(commands, found[1]) {
			commands = append(commands, found[1])
		}
	}
	return commands
}

// runCommand pastes a command into a shell.
func (l *ledgerStory) runCommand(line string) {
	l.Helper()
	l.note("   $ %s", line)
	testneed.Program(l.T, "kubectl")
	ctx, cancel := context.WithTimeout(l.Context(), commandLimit)
	defer cancel()

	command := exec.CommandContext(ctx, "sh", "-ec", "exec "+line)
	command.Env = append(os.Environ(), "KUBECONFIG="+l.kubeconfigFile(), "HOME="+l.userHome)
	out, err := command.CombinedOutput()
	switch {
	case ctx.Err() != nil:
		l.Fatalf("%s: this command hangs: %s\n%s", lawOfCommands, line, out)
	case err != nil:
		l.Fatalf("%s: this command fails: %s\n%s", lawOfCommands, line, out)
	}
}

// consentAsPrinted runs the commands of a refusal that delete nothing, and reports whether there are any.
func (l *ledgerStory) consentAsPrinted(refusal string) bool {
	l.Helper()
	commands := commandsIn(refusal, "annotate")
	for _, command := range commands {
		l.runCommand(command)
		l.consents.add(command)
	}
	return len(commands) > 0
}

// deleteAsPrinted runs the commands of a refusal that delete databases, and reports whether there are any.
func (l *ledgerStory) deleteAsPrinted(refusal string) bool {
	l.Helper()
	commands := commandsIn(refusal, "delete")
	if !l.operatorRuns(l.Context()) {
		commands = append(commandsIn(refusal, "patch"), commands...)
	}
	for _, command := range commands {
		l.runCommand(command)
	}
	l.awaitDeletedDatabases()
	return len(commands) > 0
}

// awaitDeletedDatabases waits as kubectl delete does, so that the next command is not blamed for the lost data.
func (l *ledgerStory) awaitDeletedDatabases() {
	l.Helper()
	isDeleted := func(database unstructured.Unstructured) bool { return database.GetDeletionTimestamp() != nil }
	for _, namespace := range l.targets() {
		l.eventuallyIn(commandLimit, lawOfCommands+": the deletion of a database ends", func() bool {
			return !slices.ContainsFunc(l.listedWithDeleted(l.databases(), namespace), isDeleted)
		})
	}
	if l.plot.chart.store == storeOfOperator {
		l.awaitDeletedClaims()
	}
}

// answerUpdate reacts to the refusal of an apply. It returns false if the user reverts instead of repeating the apply.
func (l *ledgerStory) answerUpdate(run ledgerRun, refusal string) (repeats bool) {
	l.Helper()
	l.note("   %s", refusal)
	if l.adoptOrphansAsAdvised(refusal) {
		return true
	}
	if !printedCommand.MatchString(refusal) {
		l.Fatalf("the apply fails, and prints no command: %s", refusal)
	}
	if run.isMistake {
		// Nobody gives up data for a mistake.
		return !l.plot.heedsRefusals && l.consentAsPrinted(refusal)
	}

	// The first volume has data, so only a database that a mistake has added can be in the way.
	l.wantOmits(refusal, startsEmpty)
	if deletes := l.plot.discards && l.deleteAsPrinted(refusal); !deletes && !l.consentAsPrinted(refusal) {
		l.deleteAsPrinted(refusal)
	}
	l.stopIfFailed()
	return true
}

var existingObject = regexp.MustCompile(`Object already exists: ([^\s,]+)`)

// adoptOrphansAsAdvised sets the adoption policy for what the user has orphaned. All else must return without that.
func (l *ledgerStory) adoptOrphansAsAdvised(refusal string) bool {
	l.Helper()
	existing := existingObject.FindAllStringSubmatch(refusal, -1)
	if len(existing) == 0 || slices.ContainsFunc(existing, func(found []string) bool { return !l.consents.covers(found[1]) }) {
		return false
	}
	l.component.Defaults.Adoption = component.AdoptIfUnowned
	l.wantSays(refusal, `set adoption_policy = "IfUnowned"`)
	return true
}

// answerDestroy reacts to the refusal of a destroy.
func (l *ledgerStory) answerDestroy(refusal string) {
	l.Helper()
	l.note("   %s", refusal)
	defer l.excuseDeletionsSince(l.look())

	if l.hasTenant && strings.Contains(refusal, "/"+tenantName) {
		l.moveTenantOut()
		return
	}

	offersDeletion := len(commandsIn(refusal, "delete")) > 0
	if keeps := !l.plot.discards || !offersDeletion; keeps && l.consentAsPrinted(refusal) {
		return
	}

	l.gaveUpData = true
	l.deleteAsPrinted(refusal)
	if !offersDeletion {
		l.wantSays(refusal, "still in use", "delete these objects first")
		l.stopIfFailed()
	}
	l.deleteObstacles(refusal)
}

// obstacles matches the objects that a refusal lists for a Namespace or a CRD.
var obstacles = regexp.MustCompile(`(?m)^ +\w\S*/(\S+) +\d+ (objects? in it|objects? to keep|custom resources?): (.*)$`)

// deleteObstacles deletes the objects that a refusal lists.
func (l *ledgerStory) deleteObstacles(refusal string) {
	l.Helper()
	// The error omits the group, which kubectl finds by itself.
	groups := map[string]string{"Database": "." + l.group, "Deployment": ".apps", "StatefulSet": ".apps", "NetworkPolicy": ".networking.k8s.io"}
	for _, found := range obstacles.FindAllStringSubmatch(refusal, -1) {
		for listed := range strings.SplitSeq(found[3], ", ") {
			id := listed
			switch {
			case strings.HasPrefix(found[2], "custom"):
				id = "Database." + l.group + "/" + listed
			case strings.HasSuffix(found[2], "in it"):
				kind, name, _ := strings.Cut(listed, "/")
				id = kind + groups[kind] + "/" + found[1] + "/" + name
			}
			l.note("   the user deletes %s", id)
			l.removeIfPresent(id)
		}
	}
	l.awaitDeletedDatabases()
}

// tidyUp runs the commands with which warnings find what has stayed, and deletes all that they find.
func (l *ledgerStory) tidyUp(warnings []fault.Warning) {
	l.Helper()
	commands := commandsIn(text(warnings), "get")
	commands = slices.DeleteFunc(commands, func(command string) bool { return !strings.Contains(command, " -l ") })
	for _, command := range commands {
		l.runCommand(command)
	}

	if !l.operatorRuns(l.Context()) {
		for _, command := range commandsIn(text(warnings), "patch") {
			l.runCommand(command)
		}
	}

	// After the deletion of a CRD, kubectl would not know its kind.
	hasCRDs := func(command string) int { return strings.Count(command, "customresourcedefinition") }
	slices.SortStableFunc(commands, func(a, b string) int { return hasCRDs(a) - hasCRDs(b) })
	for _, command := range commands {
		l.runCommand(strings.Replace(command, "kubectl get", "kubectl delete --ignore-not-found", 1))
	}
	l.awaitDeletedClaims()
}
