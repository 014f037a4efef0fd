#!/bin/sh
# Posts report.md on the pull request with the given number, in a job of GitHub Actions. A later run edits
# that comment. Each workflow, job and folder has its own. The script needs GH_TOKEN.
set -eu
number=${1:?name the number of the pull request}

# All workflows comment as the same user, so a hidden first line tells their comments apart.
sum=$(printf '%s\n' "$GITHUB_WORKFLOW" "$GITHUB_JOB" "${PWD#"$GITHUB_WORKSPACE"}" | cksum)
mark="<!-- component-report ${sum%% *} -->"
body=$(echo "$mark" && cat report.md)

issues=repos/$GITHUB_REPOSITORY/issues
own=$(gh api --paginate "$issues/$number/comments" \
  --jq ".[] | select(.user.login == \"github-actions[bot]\" and (.body | startswith(\"$mark\"))) | .id")

if [ -n "$own" ]; then
  method=PATCH address=$issues/comments/$(echo "$own" | tail -n 1)
else
  method=POST address=$issues/$number/comments
fi
printf '%s\n' "$body" | gh api --silent --method "$method" "$address" --field body=@-
