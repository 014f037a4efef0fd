package overview

import (
	"regexp"
	"slices"
	"strings"
)

// hostNamespaces are the fields with which a pod shares a namespace of its node.
var hostNamespaces = []string{"hostNetwork", "hostPID", "hostIPC"}

// baselineCapabilities are those that the Pod Security Standard "baseline" allows. Container runtimes grant them by
// default, so a chart only adds them after it has dropped all.
var baselineCapabilities = []string{
	"AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "MKNOD", "NET_BIND_SERVICE",
	"SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT",
}

// capabilityName matches a Linux capability, but no mask. Its group lacks the optional prefix.
var capabilityName = regexp.MustCompile(`^(?:CAP_)?([A-Z_]+)$`)

// newPrivileges names the access to their nodes that the pods of an object gain, such as "privileged" or "hostPID".
// Each name tells a value. So a field does not count if it is masked on either side.
func (s states) newPrivileges() []string {
	if s.hideValues {
		return nil
	}

	var names []string
	for _, volumes := range volumeLists {
		podSpec := volumes[:len(volumes)-1]
		before := maskedAt(s.before, podSpec...)
		after := maskedAt(s.after, podSpec...)

		if turnsOn(securitySettings(before, "privileged"), securitySettings(after, "privileged")) {
			names = append(names, "privileged")
		}
		for _, field := range hostNamespaces {
			if turnsOn([]any{maskedAt(before, field)}, []any{maskedAt(after, field)}) {
				names = append(names, field)
			}
		}
		names = append(names, newCapabilities(before, after)...)
	}
	return names
}

// turnsOn reports whether a setting is true somewhere in a pod, and has surely been so nowhere before.
func turnsOn(before, after []any) bool {
	return slices.Contains(after, true) && !slices.Contains(before, true) && !slices.ContainsFunc(before, isMask)
}

// newCapabilities names the capabilities beyond the baseline that no container of a pod had before.
func newCapabilities(before, after any) []string {
	former, masked := addedCapabilities(before)
	if masked {
		return nil
	}

	var names []string
	added, _ := addedCapabilities(after)
	for _, name := range added {
		if !slices.Contains(former, name) && !slices.Contains(baselineCapabilities, name) {
			names = append(names, "capability "+name)
		}
	}
	return names
}

// addedCapabilities returns the sorted capabilities that the containers of a pod add. masked means that there can be
// more.
func addedCapabilities(podSpec any) (names []string, masked bool) {
	for _, list := range securitySettings(podSpec, "capabilities", "add") {
		for _, item := range listAt(list) {
			masked = masked || isMask(item)
			if match := capabilityName.FindStringSubmatch(strings.ToUpper(asText(item))); match != nil {
				names = append(names, match[1])
			}
		}
	}

	slices.Sort(names)
	return slices.Compact(names), masked
}

// securitySettings returns a field of the securityContext for each container of a pod, or the mask in its place.
func securitySettings(podSpec any, field ...string) []any {
	var values []any
	for _, container := range slices.Concat(listAt(podSpec, "initContainers"), listAt(podSpec, "containers")) {
		values = append(values, maskedAt(maskedAt(container, "securityContext"), field...))
	}
	return values
}
