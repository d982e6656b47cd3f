// Package snapshot holds a cluster as it was at one moment. Read a snapshot from the output of
// kubectl, or build a snapshot from the caches of a program:
//
//	cluster, err := snapshot.Read(saved)
//	cluster := snapshot.New(time.Now(), objects...)
//
// Package [github.com/kubeplan/kubeplan/plan/why] says what is wrong in a cluster, and package
// [github.com/kubeplan/kubeplan/plan/forecast] says what a change does to the cluster.
//
// # Dumps
//
// [Read] and the flag --from of the command-line tool share one reader. Only the tool reads folders
// and archives.
//
//   - Tools that collect support bundles alter the objects. If an object has a uid or a
//     resourceVersion, the reader corrects these changes: a missing kind, beta API versions, the
//     format of times, numbers for strings, and masks such as ***HIDDEN***. A masked spec.replicas
//     is an error. Errors never show the values of a Secret.
//   - Files may be UTF-8 or UTF-16, and may be compressed with gzip. Nested archives are skipped.
//   - In a folder or an archive, files that are no Kubernetes objects are skipped and counted. Such
//     a file is an error if you name it directly.
//   - It is an error if two inputs have the same object in different states. Nodes and events are
//     exempt, and so are the files of one folder or archive: there the newer state counts.
//   - Without the flag -n, the command "why" searches all namespaces of a dump.
package snapshot
