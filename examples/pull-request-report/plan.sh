#!/bin/sh
# Plans the configuration in the current folder, and writes a report about the plan: report.md for a
# comment, and report.html for a browser. Arguments are passed to terraform plan. If there is a folder
# "policy", Open Policy Agent checks the plan, and report.md begins with its verdicts.
#
# If the plan fails or the policy denies it, the script fails after it has written the report.
# It leaves plan.tfplan only if it succeeds, so a later step cannot apply anything else.
set -eu

# Both files contain secrets in plain text.
trap 'code=$?; rm -f plan.json; [ "$code" = 0 ] || rm -f plan.tfplan' EXIT
trap 'exit 1' HUP INT TERM
rm -f plan.tfplan report.md report.html

# A deployment holds the lock of the state until its pods are ready.
status=0
terraform plan -json -input=false -lock-timeout=30m -out=plan.tfplan "$@" >plan.log || status=$?

set --
if [ "$status" = 0 ]; then
  terraform show -json plan.tfplan >plan.json
  set -- plan.json
fi

# With --fail, a policy without the rule "deny" is an error, and passes no plan.
ask_policy() { opa eval --fail --format=raw --data policy --input plan.json "concat(\"\\n\", $1)"; }

# print_verdicts HEADING LINES prints as many lines as fit into a comment. They are indented, so that
# Markdown does not interpret them.
print_verdicts() {
  [ -n "$2" ] || return 0
  printf '## %s\n\n' "$1"
  printf '%s\n' "$2" | awk 'NR <= 20 { print "    " substr($0, 1, 300) } END { if (NR > 20) print "    and " NR - 20 " more" }'
  echo
}

denials='' warnings=''
if [ "$status" = 0 ] && [ -d policy ]; then
  if ! denials=$(ask_policy data.component.deny) || ! warnings=$(ask_policy '[text | data.component.warn[text]]'); then
    printf '%s\n' "$denials" "$warnings" >&2
    denials='The policy cannot be evaluated. It needs opa, and a rule "deny" in the package "component".' warnings=''
  fi
  [ -z "$denials" ] || status=1
fi

{
  print_verdicts 'The policy denies this plan' "$denials"
  print_verdicts 'The policy asks for a review' "$warnings"
} >report.md
# A comment on GitHub has at most 65536 characters, and the pipeline adds a line to recognize its own.
room=$((65400 - $(wc -c <report.md)))
component-report -log plan.log -limit "$room" "$@" >>report.md
component-report -log plan.log -format html "$@" >report.html

# The log of the job gets a summary, and all verdicts.
component-report -log plan.log -format text "$@"
[ -z "$denials" ] || printf '\nThe policy denies this plan:\n%s\n' "$denials" >&2
[ -z "$warnings" ] || printf '\nThe policy asks for a review:\n%s\n' "$warnings" >&2
exit "$status"
