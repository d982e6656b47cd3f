# Add this job to .gitlab-ci.yml. The job adds a comment to each merge request that says what the
# change does to the workloads. It fails if the API server would refuse an object, or if a rollout
# would not finish. It needs no cluster. It expects a Helm chart in the folder chart/. For other
# manifests, see the step "Render" of github.yml. Set KUBEPLAN_TOKEN, a masked variable of the
# project, to an access token with the scope api. Do not mark the variable as protected, or merge
# requests from unprotected branches do not get it. Anyone who can push a branch can then use the
# token, so take a project access token with the role Reporter. Without the token, as in a fork, the
# report is only in the job log.
kubeplan:
  image: golang:1.26
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
      changes: [chart/**/*] # and the folders of local dependencies
  variables:
    # Charts ask for these. Set the version of your cluster, and the APIs that your chart asks for.
    KUBE_VERSION: 1.34.0
    API_VERSIONS: autoscaling/v2/HorizontalPodAutoscaler,batch/v1/CronJob,networking.k8s.io/v1/Ingress,policy/v1/PodDisruptionBudget,monitoring.coreos.com/v1,monitoring.coreos.com/v1/ServiceMonitor
  before_script:
    - apt-get update -qq && apt-get install -y -qq jq
    - go install helm.sh/helm/v4/cmd/helm@v4.2.0
    - go install github.com/kubeplan/kubeplan/cmd/kubectl-kubeplan@latest
  script:
    # A pipeline for merged results has a merge commit. Its first parent differs from it only by
    # this merge request.
    - |
      base=HEAD^1
      if [ "$CI_MERGE_REQUEST_EVENT_TYPE" = detached ]; then
        base=$CI_MERGE_REQUEST_DIFF_BASE_SHA
        git fetch --depth 1 origin "$base" || git fetch --depth 1 "$CI_MERGE_REQUEST_PROJECT_URL.git" "$base"
      fi
      work=$(mktemp -d)
      git worktree add --detach "$work/old" "$base"
      git worktree add --detach "$work/new" HEAD
      cd "$work"
    # This takes the versions of Chart.lock.
    - |
      for chart in old/chart new/chart; do
        [ -d "$chart" ] || continue
        helm dependency list "$chart" --max-col-width 999 | awk -F'\t' '$3 ~ /^https?:/ {print $3}' | sort -u | while read -r url; do
          helm repo add "${url//[^a-zA-Z0-9]/-}" "$url"
        done
        helm dependency build "$chart"
      done
    - |
      mode=--is-upgrade # some charts render Jobs only in an installation
      [ -d old/chart ] || mode=--include-crds
      for side in old new; do
        mkdir -p "rendered/$side"
        [ -d "$side/chart" ] || continue # before the first deployment, the base is empty
        helm template shop "$side/chart" --namespace shop "$mode" \
          --kube-version "$KUBE_VERSION" --api-versions "$API_VERSIONS" >"rendered/$side/all.yaml"
      done
    - kubectl-kubeplan preview -R -f rendered/new --base rendered/old -n shop --apply-with helm -o markdown >"$CI_PROJECT_DIR/comment.md"
  # This also runs if the script has failed. Then the verdict on an older commit must not stay.
  after_script:
    - |
      [ "$CI_JOB_STATUS" != canceled ] || exit 0
      [ -s comment.md ] || echo '### ❌ There is no preview of this commit. See the log of the job.' >comment.md
      cat comment.md
      if [ -z "${KUBEPLAN_TOKEN:-}" ]; then
        echo 'No comment is posted, because KUBEPLAN_TOKEN is empty. Check that it is set, and not protected.'
        exit 0
      fi
      { echo '<!-- kubeplan -->'; cat comment.md; } >body.md
      api() { curl --fail --silent --show-error --header "PRIVATE-TOKEN: $KUBEPLAN_TOKEN" "$@"; }
      notes=$CI_API_V4_URL/projects/$CI_MERGE_REQUEST_PROJECT_ID/merge_requests/$CI_MERGE_REQUEST_IID/notes
      me=$(api "$CI_API_V4_URL/user" | jq .id)
      own='[.[] | select(.author.id == $me and (.body | startswith("<!-- kubeplan -->")))][0].id // empty'
      for ((page = 1; ; page++)); do
        api --output notes.json "$notes?per_page=100&sort=asc&page=$page" || exit 1
        id=$(jq --argjson me "$me" "$own" notes.json)
        if [ -n "$id" ] || [ "$(jq length notes.json)" = 0 ]; then break; fi
      done
      if [ -n "$id" ]; then
        api --output /dev/null --request PUT --data-urlencode body@body.md "$notes/$id"
      elif ! grep -q '^<!-- kubeplan: no news -->' comment.md; then
        api --output /dev/null --request POST --data-urlencode body@body.md "$notes"
      fi
