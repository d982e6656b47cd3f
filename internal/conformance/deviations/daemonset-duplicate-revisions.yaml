title: Two ControllerRevisions have the same template
kubernetes: All pods get the hash label of the newer revision, even if that revision is being deleted. This includes pods of other templates, which then count as updated. In that one sync, a surge still takes the relabeled pods for old pods.
ours: >-
  Only the pods of the deleted duplicate get the new hash label. With maxSurge, a node can have a
  pod of each revision. The older pod then stays, even if only the other one is available.
ourRisk: too few pods run
advice: Delete the pod that does not work. It is then replaced.
why: The hash label must identify the template from which the pod was created.
explains:
  '- .*|[+] (?:(?:create|delete) Pod |delete ControllerRevision |Pod web-\* |DaemonSet \S+ status|event ).*|[+] (?:Pod \S+ metadata.labels|ControllerRevision \S+ revision).*': ['ControllerRevision \S+ holds the same as another', 'delete ControllerRevision .*']
difference: |
  - DaemonSet web status.updatedNumberScheduled: 1
  - Pod old metadata.labels.controller-revision-hash: 2
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: web, uid: uid-of-web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: web}]}
  updateStrategy: {type: OnDelete}
  revisionHistoryLimit: 10
---
apiVersion: apps/v1
kind: ControllerRevision
metadata:
  name: web-1
  labels: {app: web, controller-revision-hash: "1"}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: web, uid: uid-of-web, controller: true}]
revision: 1
data:
  spec:
    template:
      $patch: replace
      metadata: {labels: {app: web}}
      spec: {containers: [{name: main, image: web, resources: {}}]}
---
apiVersion: apps/v1
kind: ControllerRevision
metadata:
  name: web-2
  labels: {app: web, controller-revision-hash: "2"}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: web, uid: uid-of-web, controller: true}]
revision: 2
data:
  spec:
    template:
      $patch: replace
      metadata: {labels: {app: web}}
      spec: {containers: [{name: main, image: web, resources: {}}]}
---
apiVersion: v1
kind: Node
metadata: {name: node-1}
---
apiVersion: v1
kind: Pod
metadata:
  name: old
  labels: {app: web, controller-revision-hash: old}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: web, uid: uid-of-web, controller: true}]
spec: {nodeName: node-1}
