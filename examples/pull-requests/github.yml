# Copy this file to .github/workflows/kubeplan.yml. The workflow adds a comment to each pull
# request that says what the change does to the workloads. It fails if the API server would refuse
# an object, or if a rollout would not finish. It needs no cluster. It expects a Helm chart in the
# folder chart/. If there is nothing to say, it posts no new comment.
# For Kustomize or plain manifests, see the step "Render".
name: kubeplan
on:
  pull_request:
    paths: [chart/**] # and the folders of local dependencies
permissions:
  contents: read
  pull-requests: write
jobs:
  preview:
    runs-on: ubuntu-latest
    env:
      # Charts ask for these. Set the version of your cluster, and the APIs that your chart asks for.
      KUBE_VERSION: 1.34.0
      API_VERSIONS: autoscaling/v2/HorizontalPodAutoscaler,batch/v1/CronJob,networking.k8s.io/v1/Ingress,policy/v1/PodDisruptionBudget,monitoring.coreos.com/v1,monitoring.coreos.com/v1/ServiceMonitor
    steps:
      - uses: actions/checkout@v6
        with: {path: new, fetch-depth: 2}
      - uses: actions/setup-go@v6
        with: {go-version: stable, cache: false}
      - name: Install
        run: go install github.com/kubeplan/kubeplan/cmd/kubectl-kubeplan@latest
      - name: Base
        # The checkout is a merge commit. Its first parent differs from it only by this pull request.
        run: git -C new worktree add --detach ../old HEAD^1
      - name: Dependencies
        # This takes the versions of Chart.lock.
        run: |
          for chart in old/chart new/chart; do
            [ -d "$chart" ] || continue
            helm dependency list "$chart" --max-col-width 999 | awk -F'\t' '$3 ~ /^https?:/ {print $3}' | sort -u | while read -r url; do
              helm repo add "${url//[^a-zA-Z0-9]/-}" "$url"
            done
            helm dependency build "$chart"
          done
      - name: Render
        # Argo CD:         always use --include-crds, and preview with --apply-with argocd
        # Kustomize:       kubectl kustomize "$side/deploy" >"rendered/$side/all.yaml"
        # Plain manifests: cp -R "$side/deploy" "rendered/$side"
        run: |
          mode=--is-upgrade # some charts render Jobs only in an installation
          [ -d old/chart ] || mode=--include-crds
          for side in old new; do
            mkdir -p "rendered/$side"
            [ -d "$side/chart" ] || continue # before the first deployment, the base is empty
            helm template shop "$side/chart" --namespace shop "$mode" \
              --kube-version "$KUBE_VERSION" --api-versions "$API_VERSIONS" >"rendered/$side/all.yaml"
          done
      - name: Preview
        # To fail on more, add --fail-on warning, --fail-on DataDeleted or --min-available 1.
        run: kubectl-kubeplan preview -R -f rendered/new --base rendered/old -n shop --apply-with helm -o markdown >comment.md
      - name: Summary
        if: ${{ !cancelled() }}
        run: test ! -s comment.md || cat comment.md >>"$GITHUB_STEP_SUMMARY"
      - name: Comment
        # A pull request from a fork has no permission to comment. Its report is in the job summary.
        if: ${{ !cancelled() && github.event.pull_request.head.repo.full_name == github.repository }}
        env:
          GH_TOKEN: ${{ github.token }}
          ISSUES: repos/${{ github.repository }}/issues
          NUMBER: ${{ github.event.pull_request.number }}
        run: |
          # If an earlier step has failed, the verdict on an older commit must not stay.
          [ -s comment.md ] || echo '### ❌ There is no preview of this commit. See the log of the job.' >comment.md
          { echo '<!-- kubeplan -->'; cat comment.md; } >body.md
          own='.[] | select(.user.login == "github-actions[bot]" and (.body | startswith("<!-- kubeplan -->"))) | .id'
          id=$(gh api --paginate "$ISSUES/$NUMBER/comments" --jq "$own" | tail -n 1)
          if [ -n "$id" ]; then
            gh api --silent --method PATCH "$ISSUES/comments/$id" --field body=@body.md
          elif ! grep -q '^<!-- kubeplan: no news -->' comment.md; then
            gh api --silent "$ISSUES/$NUMBER/comments" --field body=@body.md
          fi
