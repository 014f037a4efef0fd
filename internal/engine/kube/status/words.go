package status

import (
	"regexp"
	"slices"
	"strings"
)

// vocabulary is a set of words in lower case. It only contains words that many operators use in the
// same sense. Any other word says nothing about readiness.
type vocabulary []string

var (
	// summaries are conditions that describe the whole object.
	summaries = vocabulary{"ready", "available", "healthy", "succeeded", "complete", "completed"}
	// essentials must be true even if a summary is. Such a summary often describes the former spec.
	essentials = vocabulary{"ready", "available", "healthy", "synced", "reconciled", "accepted", "programmed"}
	// troubles are conditions that should be false, and words in phases.
	troubles = vocabulary{
		"degraded", "failed", "failing", "failure", "error", "errors", "errored", "invalid", "unhealthy", "unavailable", "unready",
		"notready", "rejected",
	}
	// activities are phases that an object leaves by itself.
	activities = vocabulary{
		"pending", "creating", "provisioning", "initializing", "installing", "deploying", "starting", "restarting", "configuring",
		"progressing", "inprogress", "processing", "reconciling", "updating", "upgrading", "scaling",
	}
	// goals are phases of an object that works, or has done its work.
	goals = vocabulary{"ready", "available", "healthy", "running", "active", "succeeded", "successful", "success", "complete", "completed"}
	// pauses say that somebody has told the operator to leave the object alone.
	pauses    = vocabulary{"paused", "suspended"}
	negations = vocabulary{"no", "not"}
)

// name is the type of a condition, a reason or a phase, as words in lower case.
type name []string

var word = regexp.MustCompile(`[A-Z]?[a-z]+|[A-Z]+`)

// nameOf splits texts such as "SpecError", "IN_PROGRESS" and "Creating cluster".
func nameOf(text string) name {
	words := word.FindAllString(text, -1)
	for i := range words {
		words[i] = strings.ToLower(words[i])
	}
	return words
}

// is reports whether the whole name is in a vocabulary.
func (n name) is(v vocabulary) bool { return slices.Contains(v, strings.Join(n, "")) }

// beginsWith reports whether the first word, or the whole name, is in a vocabulary.
func (n name) beginsWith(v vocabulary) bool { return n.is(v) || (len(n) > 0 && n[:1].is(v)) }

// endsWith reports whether the last words are in a vocabulary, and no word before negates them. So "ReconcilePaused"
// ends with a pause, and "NotPaused" does not.
func (n name) endsWith(v vocabulary) bool {
	for i := range n {
		if n[i:].is(v) {
			return true
		}
		if n[i : i+1].is(negations) {
			break
		}
	}
	return false
}

// isTrouble reports whether a phase such as "InvalidSpec" or "SyncFailed" describes a problem.
func (n name) isTrouble() bool { return n.beginsWith(troubles) || n.endsWith(troubles) }
