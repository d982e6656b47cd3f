title: Pods, ControllerRevisions, ReplicaSets or Jobs are being deleted
kubernetes: The controllers release a pod, a ControllerRevision or a ReplicaSet that no longer matches the selector, even if it is terminating. They also adopt a terminating ControllerRevision, and use it for new pods. So up-to-date pods can later count as outdated. Terminating ControllerRevisions, Jobs and ReplicaSets count toward the history limit, so another object is deleted in their place. A ReplicaSet that is deleted in this way may have to be created again.
ours: A terminating object keeps its owner, and does not count toward the history limit. A terminating orphan is not used. If it is the current revision of a StatefulSet, missing pods below the partition get the new template, which may be broken.
why: No controller should adopt a terminating object.
ourRisk: too few pods run
advice: Do not delete the ControllerRevision that status.currentRevision of a StatefulSet names.
allKinds: true
explains:
  '- (Pod|ControllerRevision|ReplicaSet) (\S+) metadata.ownerReferences.*': ['${1} ${2} metadata.deletionTimestamp: .*']
  '- (?:delete ControllerRevision .*|breaks a rule: guarantee Partition: pod \S+ is deleted, and no update replaces it)|[+] create ControllerRevision .*|[-+] (?:ControllerRevision \S+ revision|Pod \S+ metadata.labels.controller-revision-hash|StatefulSet \S+ status.(?:current|update)d?(?:Revision|Replicas)): .*': ['ControllerRevision \S+ metadata.deletionTimestamp: .*']
  '- delete (?:Job|ReplicaSet) .*|- event Normal SuccessfulDelete: Deleted job .*': ['(?:Job|ReplicaSet) \S+ metadata.deletionTimestamp: .*']
  '- (?:create ReplicaSet|event Warning ReplicaSetCreateError:) .*': ['ReplicaSet \S+ metadata.deletionTimestamp: .*', 'delete ReplicaSet .*']
  '. (?:create|delete) Pod \S+|. event Normal Successful(?:Create|Delete): (?:Create|Delete) Pod \S+ in StatefulSet .*': ['ControllerRevision \S+ metadata.deletionTimestamp: .*', 'update ControllerRevision .*']
  '. (?:(?:create|delete) Pod \S+|event Normal Successful(?:Create|Delete): (?:Created|Deleted) pod: .*|event Warning FailedDaemonPod: .*|DaemonSet \S+ status.updatedNumberScheduled: .*)': ['ControllerRevision \S+ metadata.deletionTimestamp: .*', 'ControllerRevision \S+ holds the same as another']
difference: |
  - Pod web-0 metadata.ownerReferences[web].apiVersion: none
  - Pod web-0 metadata.ownerReferences[web].controller: none
  - Pod web-0 metadata.ownerReferences[web].kind: none
  - Pod web-0 metadata.ownerReferences[web].name: none
  - Pod web-0 metadata.ownerReferences[web].uid: none
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: web, uid: uid-of-web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: web}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-0
  deletionTimestamp: "2026-03-01T12:00:00Z"
  deletionGracePeriodSeconds: 30
  finalizers: [example.com/keep]
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: web, uid: uid-of-web, controller: true}]
