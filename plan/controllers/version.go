package controllers

import (
	"fmt"
	"runtime/debug"

	"k8s.io/apimachinery/pkg/util/version"
)

// newerServer returns a warning if the API server has fields that the module k8s.io/api lacks. Its
// version 0.N has the fields of Kubernetes 1.N. The warning is empty if a version is unknown.
func newerServer(serverVersion, moduleVersion string) string {
	server, errServer := version.ParseGeneric(serverVersion)
	module, errModule := version.ParseGeneric(moduleVersion)
	if errServer != nil || errModule != nil || module.Minor() == 0 {
		return ""
	}
	needed := server.Minor()
	if needed == 38 {
		// The fields that 1.38 adds to a spec are off by default, and workloadtest does not compile
		// with 0.38.
		needed = 37
	}
	if needed <= module.Minor() {
		return ""
	}
	return fmt.Sprintf("warning: the API server has Kubernetes 1.%[1]d, but this program was built with k8s.io/api 0.%[2]d. "+
		"If a workload uses a field that is newer than Kubernetes 1.%[2]d, new pods lack that field, "+
		"and a change of only that field starts no rollout. Build the program with k8s.io/api 0.%[3]d, "+
		"k8s.io/client-go 0.%[3]d, and the controller-runtime for that client-go",
		server.Minor(), module.Minor(), needed)
}

// apiModuleVersion returns the version of k8s.io/api in this program, or "".
func apiModuleVersion() string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return ""
	}
	for _, module := range info.Deps {
		if module.Path != "k8s.io/api" {
			continue
		}
		if module.Replace != nil {
			return module.Replace.Version
		}
		return module.Version
	}
	return ""
}
