// +groupName=example.com
// +versionName=v1
// +kubebuilder:object:generate=true

package main

// Run "go generate" after you change a type or a marker, or upgrade k8s.io/api.
//
// The two options of crd matter once your spec has a pod template. Without them, the API server
// drops the labels of the template, and the CRD is too large for "kubectl apply".

//go:generate go tool controller-gen paths=. object rbac:roleName=databases,fileName=rbac.yaml output:rbac:dir=config
//go:generate sh -c "go tool controller-gen paths=. crd:generateEmbeddedObjectMeta=true,maxDescLen=0 output:stdout >config/crd.yaml"
