package hints

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/endpoints"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/kubelet"
	"github.com/kubeplan/kubeplan/plan/why/internal/network"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

// AddLog names the cause that is in the log of a failing container. Only the log of the pod that
// the answer is about is read.
func AddLog(p subject.Pod, found *finding.Finding) {
	if !found.IsSymptom() || p.Container.Name == "" {
		return
	}
	status, hasEnded := p.ContainerStatus(), found.Ended != nil
	if read := p.Cluster.Logs; read != nil && found.Log == "" && p.Cluster.Get(plan.RefTo(p.Pod)) != nil {
		log := strings.TrimSpace(text.Plain(read(p.Pod, p.Container.Name, hasEnded && status.State.Terminated == nil)))
		if log != "" && hasEnded { // as the kubelet does with the policy FallbackToLogsOnError
			ended := *found.Ended
			ended.Message = log
			again := kubelet.WhyCrashing(p, &ended, max(1, status.RestartCount))
			found.Cause, found.Facts, found.Fixes = again.Cause, again.Facts, again.Fixes
			found.QuotesLog, found.ShortenedLine = again.QuotesLog, again.ShortenedLine
			if !again.IsSymptom() {
				found.Reason = again.Reason
			}
		}
		found.Log = log
	}
	if last := status.LastTerminationState.Terminated; found.Log == "" && last != nil &&
		!kubelet.HasRecovered(p, status) {
		found.Log = strings.TrimSpace(last.Message)
	}
	if found.IsSymptom() {
		kubelet.QuoteLog(found)
	}
}

// AddSettings names the setting of the container that its failure points to.
func AddSettings(p subject.Pod, found *finding.Finding) {
	if !found.IsSymptom() || p.Container.Name == "" {
		return
	}
	complaint, limits := strings.ToLower(words.LastWords(found.Log)), p.Container.Resources.Limits
	security := generic.Deref(p.Container.SecurityContext, corev1.SecurityContext{})
	ofPod := generic.Deref(p.Spec.SecurityContext, corev1.PodSecurityContext{})
	mount := p.MountIn(complaint)
	volume := behindClaim(p, objects.Volume(&p.Spec, mount.Name))
	user := cmp.Or(security.RunAsUser, ofPod.RunAsUser)
	setting, advice := "", ""
	switch isDenied := strings.Contains(complaint, "permission denied") ||
		strings.Contains(complaint, "not permitted") || strings.Contains(complaint, "not writable"); {
	case noCredentials.MatchString(found.Log) && whoDropsToken(p) != "":
		setting = whoDropsToken(p) +
			" sets automountServiceAccountToken: false, so the container has no token for the API server"
		advice = "set automountServiceAccountToken: true in the pod spec"
	case strings.Contains(complaint, "read-only file system") && mount.Name != "":
		setting = fmt.Sprintf("volume %s is mounted at %s", mount.Name, mount.MountPath)
		advice = "mount a writable volume. ConfigMaps and Secrets are always read-only"
	case strings.Contains(complaint, "read-only file system") && generic.Deref(security.ReadOnlyRootFilesystem, false):
		setting, advice = "the container has readOnlyRootFilesystem", "mount an emptyDir where the program writes"
	case changesOwner.MatchString(complaint):
		setting, advice = whyNoChown(user, security)
	case isDenied && volume.HostPath != nil:
		setting = "the mount at " + mount.MountPath +
			" is a hostPath volume, so the file permissions and SELinux labels of the node apply"
	case isDenied && mount.Name != "" && ofPod.FSGroup == nil && mayNeedGroup(complaint, user, volume):
		setting = fmt.Sprintf("%s is the mountPath of volume %s, and the pod sets no fsGroup",
			mount.MountPath, mount.Name)
		advice = "set securityContext.fsGroup, or change the owner of the files"
	case p.IsInit() && leftOver.MatchString(complaint) &&
		(volume.EmptyDir != nil || volume.PersistentVolumeClaim != nil):
		setting = fmt.Sprintf("volume %s keeps its files when the init container runs again", mount.Name)
		advice = "make the init container accept the files of an earlier run"
		if volume.EmptyDir != nil && p.Workload != nil {
			found.Fixes = found.Fixes.
				Then(p.Delete().
					With("the volume is an emptyDir, so the next pod starts without these files"))
		}
	case (isDenied || cannotWrite.MatchString(complaint)) && hasAssignedUser(p):
		setting = fmt.Sprintf("OpenShift runs the container as user %d (SCC %s), who may lack the permission",
			*security.RunAsUser, p.Annotations[sccAnnotation])
		advice = "mount a volume where the program writes, or use an image whose files are writable for group 0"
	case isDenied && user != nil:
		setting = fmt.Sprintf("the container has runAsUser %d", *user)
	case loopbackAddress(found) != "":
		setting = "the program listens only on " + loopbackAddress(found) + ", but the kubelet probes the pod IP"
		advice = "make the program listen on 0.0.0.0"
	case portIsTaken.MatchString(complaint) && p.Spec.HostNetwork:
		setting = "the pod uses hostNetwork, and shares the ports of node " + p.Spec.NodeName
		advice = "if a pod has the port, declare it as a containerPort in both pods, so that they get different nodes. " +
			"Otherwise use another port"
	case network.NoSuchHost.MatchString(complaint) && ownResolver(p) != "":
		setting, advice = ownResolver(p), "check dnsPolicy and dnsConfig"
	case unexpanded.MatchString(found.Log):
		setting = "Kubernetes expands " + unexpanded.FindString(found.Log) +
			" only if an earlier env entry defines the variable"
		advice = "define the variable in env, above the entry that uses it"
	case serviceLink(p, complaint) != "":
		setting, advice = serviceLink(p, complaint), "set the variable yourself, or set enableServiceLinks: false"
	case startsAlone(p):
		setting = "podManagementPolicy is OrderedReady, so the other pods start only after this pod is ready"
	case words.Complaint(found.Log) != "" || found.Reason == reasons.CrashLoopBackOff || found.Reason == reasons.ContainerFailed ||
		kubelet.IsAnswer.MatchString(found.Message):
	// With less than this, common runtimes need minutes to start, or spend their time reclaiming
	// memory.
	case !limits.Memory().IsZero() && limits.Memory().Value() <= 32<<20:
		setting = "the memory limit of the container is only " + limits.Memory().String()
		advice = "if the program is slow, raise the limits of the container"
	case !limits.Cpu().IsZero() && limits.Cpu().MilliValue() <= 100:
		setting = "the cpu limit of the container is only " + limits.Cpu().String()
		advice = "if the program is slow, raise the limits of the container"
	}
	if command := text.OneLine(strings.Join(slices.Concat(p.Container.Command, p.Container.Args),
		" ")); command != "" &&
		(found.Reason == reasons.InitContainerRunning && words.Complaint(found.Log) == "" ||
			found.Ended != nil && found.Ended.ExitCode == 0 && found.Reason == reasons.CrashLoopBackOff) {
		found.Detail = words.Sentences(found.Detail, "the command is "+words.QuotedBegin(command))
	}
	found.Add("%s", setting)
	if advice != "" {
		found.Fixes = found.Fixes.Then(p.Correct(advice))
	}
}

// behindClaim adds to a volume whether its claim is bound to a hostPath or an NFS volume. The
// kubelet applies no fsGroup to these.
func behindClaim(p subject.Pod, volume corev1.Volume) corev1.Volume {
	if claim := p.Claim(pods.ClaimName(p.Pod, volume)); claim != nil {
		if bound, isKnown := p.Cluster.Get(p.Ref("PersistentVolume", claim.Spec.VolumeName)).(*corev1.PersistentVolume); isKnown {
			volume.HostPath, volume.NFS = bound.Spec.HostPath, bound.Spec.NFS
		}
	}
	return volume
}

var (
	portIsTaken = regexp.MustCompile(`(?i)address (?:already )?in use`)
	leftOver    = regexp.MustCompile(`already exists|file exists|not empty`)
	cannotWrite = regexp.MustCompile(`(?:unable to|cannot|can't|could not|failed to) (?:open|create|write)[^/]*/[^:]*$`) // without another reason
)

// changesOwner finds the complaint of a chown that the kernel has refused.
var changesOwner = regexp.MustCompile(`(?:chown|ownership).*not permitted|not permitted.*chown`)

// whyNoChown names the setting that keeps a container from giving a file to another user. That
// takes the capability CHOWN, which only root has. No fsGroup changes that.
func whyNoChown(user *int64, security corev1.SecurityContext) (setting, advice string) {
	capabilities := generic.Deref(security.Capabilities, corev1.Capabilities{})
	hasChown := func(name corev1.Capability) bool { return name == "CHOWN" || name == "ALL" }
	switch {
	case user != nil && *user != 0:
		return fmt.Sprintf("only root may change the owner of a file, and the container has runAsUser %d", *user),
			"remove the chown, or run it in an init container with runAsUser: 0"
	case slices.ContainsFunc(capabilities.Drop, hasChown) && !slices.ContainsFunc(capabilities.Add, hasChown):
		return "the container drops the capability CHOWN", "remove the chown, or add the capability CHOWN"
	}
	return "only root may change the owner of a file, and some volumes, such as NFS exports, forbid it even to root", ""
}

// mayNeedGroup reports whether an fsGroup could give a container access to a volume. Root needs no
// group, the kubelet sets none on an NFS volume, and "not permitted" takes the owner or root.
func mayNeedGroup(complaint string, user *int64, volume corev1.Volume) bool {
	return (user == nil || *user != 0) && volume.NFS == nil && !strings.Contains(complaint, "not permitted")
}

// listening finds the host and the port in a line such as "listening on 127.0.0.1:8080".
var listening = regexp.MustCompile(`(?i)\b(?:listen|running|serving|bound|started)\w* (?:on|at|to):? (?:\w+://)?(\S*):(\d+)\b`)

// loopbackAddress returns the address on which a program says that it listens, if that has the port
// which refuses a probe, and only the pod itself can reach it.
func loopbackAddress(found *finding.Finding) (address string) {
	for _, match := range listening.FindAllStringSubmatch(found.Log, -1) {
		if !strings.Contains(found.Message, ":"+match[2]+": connect: connection refused") {
			continue
		}
		if !kubelet.Loopback.MatchString(match[1]) || kubelet.Loopback.MatchString(found.Message) {
			return ""
		}
		address = match[1] + ":" + match[2]
	}
	return address
}

const sccAnnotation = "openshift.io/scc"

// hasAssignedUser reports whether OpenShift has chosen the user of the container. The ranges of its
// namespaces begin at 1,000,000,000.
func hasAssignedUser(p subject.Pod) bool {
	security := p.Container.SecurityContext
	return p.Annotations[sccAnnotation] != "" && security != nil && generic.Deref(security.RunAsUser, 0) >= 1e9
}

// noCredentials finds what kubectl and the client libraries say in a pod without a token.
var noCredentials = regexp.MustCompile(`(?i)kubernetes\.io/serviceaccount|no configuration has been provided|in-?[ _]?cluster ?config|` +
	`service ?(?:account )?token|invalid kube-?config|system:anonymous|(?:server |http://)(?:localhost|127\.0\.0\.1):8080(?: was refused|/api|/version)`)

// whoDropsToken names the object that keeps the token of the ServiceAccount from the container. The
// result is empty if the container has a token, or if the input does not show the object.
func whoDropsToken(p subject.Pod) string {
	if slices.ContainsFunc(p.Container.VolumeMounts, func(m corev1.VolumeMount) bool {
		return strings.Contains(m.MountPath, "kubernetes.io/serviceaccount")
	}) {
		return ""
	}
	who, mounts := "the pod", p.Spec.AutomountServiceAccountToken
	name := cmp.Or(p.Spec.ServiceAccountName, "default")
	if accounts := objects.Decoded[*corev1.ServiceAccount]([]plan.Object{p.Cluster.Get(p.Ref("ServiceAccount",
		name))}); mounts == nil && len(accounts) > 0 {
		who, mounts = "ServiceAccount "+name, accounts[0].AutomountServiceAccountToken
	}
	if generic.Deref(mounts, true) {
		return ""
	}
	return who
}

// startsAlone reports whether the pod is the only one of a StatefulSet that has had more: the claim
// of the next pod exists. A member of a cluster may wait for its peers.
func startsAlone(p subject.Pod) bool {
	sts, ok := p.Workload.(*appsv1.StatefulSet)
	return ok && sts.Spec.PodManagementPolicy != appsv1.ParallelPodManagement && objects.Replicas(sts) > 1 &&
		len(p.Cluster.PodsOf(sts)) == 1 && len(sts.Spec.VolumeClaimTemplates) > 0 &&
		p.Claim(fmt.Sprintf("%s-%s-1", sts.Spec.VolumeClaimTemplates[0].Name, sts.Name)) != nil
}

var unexpanded = regexp.MustCompile(`\$\([A-Z][A-Z0-9_]+\)`)

// badPort finds the complaints of a program that has read "tcp://10.0.0.1:80" as a port number.
var badPort = regexp.MustCompile(`tcp://\d|(?:invalid|bad)[ _]port|port.*(?:nan|not a (?:valid )?(?:number|integer))`)

// serviceLink names the variable NAME_PORT that the kubelet sets for a Service, if the container
// seems to take it for a setting of its own.
func serviceLink(p subject.Pod, words string) string {
	if !badPort.MatchString(words) || !generic.Deref(p.Spec.EnableServiceLinks, true) {
		return ""
	}
	env := p.Cluster.Environment(p.Namespace, p.Container)
	for _, service := range objects.List[*corev1.Service](p.Cluster, p.Namespace) {
		name := strings.ToUpper(strings.ReplaceAll(service.Name, "-", "_")) + "_PORT"
		isMeant := strings.Contains(words, "tcp://"+service.Spec.ClusterIP+":") ||
			!strings.Contains(words, "tcp://") && endpoints.Selects(service, p.Labels)
		if _, isSet := env[name]; isMeant && !isSet && !endpoints.IsHeadless(service) {
			return fmt.Sprintf("the kubelet sets %s to a tcp:// URL because of Service %s", name, service.Name)
		}
	}
	return ""
}

// ownResolver names the setting with which a pod resolves names in another way than other pods.
func ownResolver(p subject.Pod) string {
	policy, config := cmp.Or(p.Spec.DNSPolicy, corev1.DNSClusterFirst), p.Spec.DNSConfig
	switch {
	case config != nil && len(config.Nameservers) > 0:
		return fmt.Sprintf("the pod has dnsPolicy %s and its own dnsConfig, with the %s",
			policy, words.Named("name server", config.Nameservers))
	case policy == corev1.DNSDefault:
		return "the pod has dnsPolicy Default, so it uses the name servers of its node, which know no Services"
	case policy == corev1.DNSClusterFirst && p.Spec.HostNetwork:
		return "the pod uses hostNetwork, so it can resolve Services only with dnsPolicy ClusterFirstWithHostNet"
	case config != nil:
		return "the pod has its own dnsConfig"
	}
	return ""
}
