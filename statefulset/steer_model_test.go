package statefulset_test

import (
	"cmp"
	"fmt"
	"math/bits"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/revisions"
	"github.com/kubeplan/kubeplan/internal/plannertest/steertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/statefulset"
)

// This file is a model of a steered application. A state is a small comparable value, so that a
// search can visit millions. Each decision comes from the real code, with objects that are made from
// the state: Steer decides for the operator, and Plan for the controller of Kubernetes.

const (
	slots        = 3 // the most pods of a zone
	firstOrdinal = 9 // as text, 9 comes after 10 and 11
)

// The templates. The pods of those up to fixedTemplate become ready.
const (
	oldTemplate int8 = iota + 1
	newTemplate
	initializes
	startsLate
	fixedTemplate
	cannotStart
	crashes
	breaksSidecar
	neverReady
	hookHangs
	exitsAtOnce
	failsLiveness
	failsAtStart
	missingCommand
	missingConfig
	missingVolume
)

var releases = []steertest.Release{
	oldTemplate:    steertest.Good,
	newTemplate:    steertest.Good,
	initializes:    steertest.Initializes,
	startsLate:     steertest.StartsLate,
	fixedTemplate:  steertest.Good,
	cannotStart:    steertest.CannotStart,
	crashes:        steertest.Crashes,
	breaksSidecar:  steertest.BrokenSidecar,
	neverReady:     steertest.NeverReady,
	hookHangs:      steertest.HookHangs,
	exitsAtOnce:    steertest.ExitsAtOnce,
	failsLiveness:  steertest.FailsLiveness,
	failsAtStart:   steertest.FailsAtStart,
	missingCommand: steertest.MissingCommand,
	missingConfig:  steertest.MissingConfig,
	missingVolume:  steertest.MissingVolume,
}

// phase is what is true of a pod, whatever its status says.
type phase int8

const (
	isMissing phase = iota
	isTerminating

	// In these pods, no container runs.
	isStarting // has never run
	isCrashing
	hasDeadNode // its last status says that it runs
	isRebooting // its node is off or has just booted, and the pod will run again

	// These pods run, and are not ready.
	isFlapping // has failed a probe, and will be ready again
	isSealed   // will never be ready again
	isInHook   // its status does not show that it runs
	awaitsQuorum
	hasBrokenSidecar

	// These pods are ready.
	isWorking
	isBehind
	isSilent // does not say whether it leads
	isBetweenCrashes
	isEvicted // has no deletionTimestamp yet
)

type modelPod struct {
	phase                phase
	template             int8
	born                 int8 // a newer pod has a higher number
	leads, held, restart bool
	isBroken             bool // it has been down for BrokenAfter
	hasRunLong           bool // its main container has run for BrokenAfter

	// These occur only in a history.
	isUnreported   bool // its status says only ContainerCreating
	seemsSteady    bool // its node is away, and its last status shows a run that began BrokenAfter ago
	hidesCrashLoop bool // its status does not show that it keeps crashing
	cannotRecover  bool // it would not be ready even with its node
}

func (p modelPod) isActive() bool  { return p.phase >= isStarting }
func (p modelPod) runs() bool      { return p.phase >= isFlapping }
func (p modelPod) isReady() bool   { return p.phase >= isWorking }
func (p modelPod) isUnready() bool { return p.isActive() && !p.isReady() }

// isViable reports whether the pod runs or will run again, so that its deletion loses something.
func (p modelPod) isViable() bool {
	return releases[p.template].KeepsRunning() && p.phase >= isRebooting && p.phase < isBetweenCrashes
}

// isRefused reports whether the kubelet has refused the image or the configuration of the pod.
func (p modelPod) isRefused() bool {
	return p.phase == isStarting && (p.template == cannotStart || p.template == missingConfig) && !p.isUnreported
}

// isStuck reports whether the pod has been failing for BrokenAfter, in a way that the kubelet
// reports.
func (p modelPod) isStuck() bool {
	crashesAgain := p.phase == isCrashing || p.phase > isStarting && !releases[p.template].KeepsRunning()
	return p.isBroken && !p.isReady() && (crashesAgain || p.phase == isStarting && !p.isUnreported)
}

type modelSet struct {
	template, replicas int8
	updateRevision     int8 // 0 is empty
	isObserved         bool // the status has the generation of the spec
	isGone             bool // a user has deleted the StatefulSet, only in a history

	counted, available, updated int8 // the pods in the status, only in a model with claims
}

// objects are what the API server stores. The pod i belongs to the zone i/slots.
type objects struct {
	sets     [2]modelSet
	pods     [2 * slots]modelPod
	owners   podSet // the pods that own their claims
	isPaused bool
}

func (o objects) inRange(i int) bool { return i%slots < int(o.sets[i/slots].replicas) }

func (o objects) isOutdated(i int) bool {
	pod := o.pods[i]
	return o.inRange(i) && pod.isActive() && (pod.template != o.sets[i/slots].template || pod.restart)
}

// isUpdated reports whether the pod is active, in range, and not outdated.
func (o objects) isUpdated(i int) bool {
	return o.inRange(i) && o.pods[i].isActive() && !o.isOutdated(i)
}

func (o objects) outdated() podSet {
	return o.where(func(i int, _ modelPod) bool { return o.isOutdated(i) })
}

// followers returns the outdated pods, except for the ready leaders.
func (o objects) followers() podSet {
	return o.outdated() &^ o.where(func(_ int, pod modelPod) bool { return pod.leads && pod.isReady() })
}

func (o objects) down() podSet {
	return o.where(func(i int, pod modelPod) bool {
		if pod.phase == isBetweenCrashes {
			return o.isUpdated(i) && o.outdated() != 0
		}
		return o.inRange(i) && pod.phase != isWorking
	})
}

func (o objects) isDone() bool {
	surplus := o.where(func(i int, pod modelPod) bool { return !o.inRange(i) && pod.phase != isMissing })
	return o.down()|o.outdated()|surplus == 0
}

// hasQuorum reports whether the database runs and can vote in more than half of the pods.
func (o objects) hasQuorum() bool {
	voters := o.where(func(_ int, pod modelPod) bool { return pod.runs() && pod.phase != isSealed && pod.phase != isInHook })
	return 2*voters.count() > int(o.sets[0].replicas+o.sets[1].replicas)
}

// podSet has one bit for each pod.
type podSet uint8

func (s podSet) has(i int) bool { return s&(1<<i) != 0 }

func (s podSet) count() int { return bits.OnesCount8(uint8(s)) }

func (s podSet) String() string {
	return fmt.Sprint(generic.Filter(modelPodNames, func(name string) bool { return s&bitOf(name) != 0 }))
}

// zoneOf returns all pods of the zone of a pod.
func zoneOf(i int) podSet { return (1<<slots - 1) << (i / slots * slots) }

func (o objects) where(test func(i int, pod modelPod) bool) (found podSet) {
	for i, pod := range o.pods {
		if test(i, pod) {
			found |= 1 << i
		}
	}
	return found
}

// decision is a plan of Steer.
type decision struct {
	deletes, names podSet
	asksFor        podSet // a person has to look after these pods
	needsVersion   bool   // the deletions have the resourceVersion as a precondition
	isDone         bool
	wakes          bool // the plan has a time Wake
}

func (d decision) String() string {
	return fmt.Sprintf("deletes %s, names %s as held, and asks a person about %s", d.deletes, d.names, d.asksFor)
}

type modelState struct {
	objects
	faults int8 // how many may still happen
	edits  int8 // how often a template has changed

	// The operator.
	cache       objects // if it is stale
	isStale     bool
	missed      podSet // the pods that have changed since the cache stopped
	read        [2]modelSet
	hasReadSets bool
	todo        decision

	// What only the rules know.
	lastLeaders podSet // the pods of todo that are allowed to lead
	lost        podSet // see judgeCost
	takenDown   podSet // the pods that worked, or only flapped with OrderedReady, until their deletion
}

// steeredScope is an application, and the faults that it can meet.
type steeredScope struct {
	name string
	// pods has a word for each zone, and a letter for each pod: o is old, n is new, and L is the old
	// leader.
	pods           string
	from, to       int8 // the templates of the update, by default oldTemplate and newTemplate
	ordered        bool
	maxUnavailable int  // 0 means 1
	hasClaims      bool // with whenScaled: Delete. At the start, each pod owns its claims.
	readsClaims    bool // the operator passes them to Steer
	hasShard       bool // see shard
	needsQuorum    bool // a pod becomes ready only with a quorum
	faults         faultKinds
	depth, deep    int8 // the most faults in the usual search, and in the deep search
}

func (s steeredScope) String() string {
	name := cmp.Or(s.name, "the start")
	return fmt.Sprintf("%s: the pods %q go from %s to %s, with maxUnavailable %d (OrderedReady: %t, claims: %t, veto: %t, quorum: %t)",
		name, s.pods, releases[s.from], releases[s.to], s.maxUnavailable, s.ordered, s.hasClaims, s.hasShard, s.needsQuorum)
}

// shard has the pods a-10 and a-11. A veto keeps one of them.
const shard podSet = 0b110

type model struct {
	steeredScope
	zones int
	start objects

	steer         func(statefulset.Application) (plan.Result, error)
	trustsCache   bool                        // a bug: the operator does not read again
	annotation    string                      // says which zones belong together
	managedFields []metav1.ManagedFieldsEntry // of the StatefulSets, only in a history

	decisions map[objects]decision
	reactions map[objects]reaction
	problems  map[string]string // by guarantee, until they get their history
}

// newModel begins with an update. Kubernetes has not written a status yet.
func newModel(scope steeredScope, bug steerBug) *model {
	m := &model{
		steeredScope: scope, steer: statefulset.Steer, annotation: "{members: [a, b]}",
		decisions: map[objects]decision{}, reactions: map[objects]reaction{}, problems: map[string]string{},
	}
	m.from, m.to, m.maxUnavailable = cmp.Or(m.from, oldTemplate), cmp.Or(m.to, newTemplate), cmp.Or(m.maxUnavailable, 1)
	for z, word := range strings.Fields(scope.pods) {
		m.zones++
		m.start.sets[z] = modelSet{template: m.to, replicas: int8(len(word))}
		for i, letter := range word {
			pod := modelPod{template: m.from, leads: letter == 'L', hasRunLong: true}
			if letter == 'n' {
				pod.template = m.to
			}
			pod.phase = firstPhases[releases[pod.template]]
			m.start.pods[z*slots+i] = pod
		}
	}
	if bug != nil {
		bug(m)
	}
	return m
}

// firstPhases says what becomes of a pod that starts.
var firstPhases = map[steertest.Release]phase{
	steertest.Good:           isWorking,
	steertest.CannotStart:    isStarting,
	steertest.Crashes:        isBetweenCrashes,
	steertest.BrokenSidecar:  hasBrokenSidecar,
	steertest.NeverReady:     isSealed,
	steertest.HookHangs:      isInHook,
	steertest.FailsAtStart:   isCrashing,
	steertest.MissingCommand: isStarting,
}

var modelPodNames = []string{"a-9", "a-10", "a-11", "b-9", "b-10", "b-11"}

func bitOf(name string) podSet {
	return objects{}.where(func(i int, _ modelPod) bool { return modelPodNames[i] == name })
}

// buildSet makes the real StatefulSet of a zone.
func (m *model) buildSet(o objects, z int) *appsv1.StatefulSet {
	set := o.sets[z]
	sts := steeredSet(string(rune('a'+z)), int(set.replicas), start(firstOrdinal))
	sts.Spec.Template, sts.ManagedFields = modelTemplate(set.template), m.managedFields
	if !m.ordered {
		parallel(sts)
	}
	if !set.isObserved {
		sts.Generation++
	}
	if m.hasClaims {
		scaledClaims(sts)
	}
	sts.Status.UpdateRevision = revisionNames[set.updateRevision]
	sts.Status.Replicas, sts.Status.AvailableReplicas = int32(set.counted), int32(set.available)
	sts.Status.UpdatedReplicas = int32(set.updated)
	return sts
}

func (m *model) buildPods(o objects, z int) (pods []*corev1.Pod) {
	sts := m.buildSet(o, z)
	for i, p := range o.pods[z*slots:][:slots] {
		if p.phase != isMissing {
			pods = append(pods, p.build(sts, i))
		}
	}
	return pods
}

func buildClaims(o objects, sts *appsv1.StatefulSet, pods []*corev1.Pod) (claims []*corev1.PersistentVolumeClaim) {
	for _, pod := range pods {
		claim := &corev1.PersistentVolumeClaim{}
		claim.Namespace, claim.Name = pod.Namespace, sts.Spec.VolumeClaimTemplates[0].Name+"-"+pod.Name
		if o.owners&bitOf(pod.Name) != 0 {
			claim.OwnerReferences = []metav1.OwnerReference{{Kind: "Pod", Name: pod.Name, UID: pod.UID}}
		}
		claims = append(claims, claim)
	}
	return claims
}

func (p modelPod) build(sts *appsv1.StatefulSet, slot int) *corev1.Pod {
	pod := steeredPod(sts, slot, 'o')
	pod.CreationTimestamp.Time = pod.CreationTimestamp.Add(time.Duration(p.born) * time.Minute)
	p.label(pod)
	if p.isBroken {
		notReadyFor(time.Hour)(pod)
	} else if p.isUnready() {
		notReadyFor(time.Minute)(pod)
	}
	if p.hasRunLong {
		runningFor(time.Hour)(pod)
	} else {
		runningFor(time.Minute)(pod)
	}
	if shown := p.shownAs(); shown != nil {
		pod.Status.Phase, pod.Status.ContainerStatuses = shown.Status.Phase, shown.Status.ContainerStatuses
	} else if edit := statusOfPhase[p.phase]; edit != nil {
		edit(pod)
	}
	return pod
}

// shownAs returns a pod that has the containers of this one, if its status is not obvious.
func (p modelPod) shownAs() *corev1.Pod {
	age := 30 * time.Second
	if p.isBroken {
		age = time.Hour
	}
	switch release := releases[p.template]; {
	case p.phase == isStarting && firstPhases[release] != isStarting:
		return steertest.PodAt(now, release, 0).Pod
	case p.phase == isStarting, p.phase == isInHook:
		return steertest.PodAt(now, release, age).Pod
	case p.phase == isCrashing:
		return steertest.BackingOff(now, age).Pod
	case p.phase == isRebooting:
		return steertest.JustBooted(now, 24*time.Hour, age).Pod
	}
	return nil
}

var statusOfPhase = map[phase]func(*corev1.Pod){
	isTerminating:    deleting,
	hasDeadNode:      markedAsNotReady,
	hasBrokenSidecar: crashingSidecar,
	isBetweenCrashes: justRestarted,
	isEvicted:        evictionGranted,
}

// markedAsNotReady gives the pod the last status of a dead node, in which Kubernetes changes only
// Ready.
func markedAsNotReady(pod *corev1.Pod) {
	runningFor(time.Hour)(pod)
	stale := corev1.PodCondition{Type: corev1.ContainersReady, Status: corev1.ConditionTrue}
	pod.Status.Conditions = append(pod.Status.Conditions, stale)
}

// label writes the revision and the facts into the labels of a pod.
func (p modelPod) label(pod *corev1.Pod) {
	pod.Labels = map[string]string{"app": "db", appsv1.StatefulSetRevisionLabel: revisionNames[p.template]}
	for fact, isTrue := range map[string]bool{
		"leads": p.leads && p.phase != isSilent, "held": p.held, "restart": p.restart,
		"behind": p.phase == isBehind, "silent": p.phase == isSilent,
	} {
		if isTrue {
			pod.Labels[fact] = "yes"
		}
	}
}

func modelFacts(pod *corev1.Pod) statefulset.PodFacts {
	is := func(fact string) bool { return pod.Labels[fact] != "" }
	return statefulset.PodFacts{
		Leader: is("leads"), Restart: is("restart"), Behind: is("behind"), Unknown: is("silent"), Hold: pod.Labels["held"],
	}
}

func modelVeto(pod *corev1.Pod, down []*corev1.Pod) string {
	isInShard := func(pod *corev1.Pod) bool { return bitOf(pod.Name)&shard != 0 }
	if isInShard(pod) && slices.ContainsFunc(down, isInShard) {
		return "it has the last replica"
	}
	return ""
}

var revisionNames = strings.Split(" 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16", " ")

func modelTemplate(number int8) (template corev1.PodTemplateSpec) {
	template.Labels = map[string]string{"app": "db"}
	template.Spec = releases[number].Spec()
	return template
}

// decide asks Steer about a state, and judges the plan.
func (m *model) decide(o objects) decision {
	if d, isKnown := m.decisions[o]; isKnown {
		return d
	}
	var all []*corev1.Pod
	for z := range m.zones {
		all = append(all, m.buildPods(o, z)...)
	}
	d, wake := m.ask(o, all, now)
	d.wakes = !wake.IsZero()
	m.judge(o, d)
	m.decisions[o] = d
	return d
}

// ask calls Steer with the StatefulSets of a state.
func (m *model) ask(o objects, pods []*corev1.Pod, now time.Time) (d decision, wake time.Time) {
	app := statefulset.Application{Now: now, Pods: pods, Facts: modelFacts, MaxUnavailable: m.maxUnavailable}
	for z := range m.zones {
		if !o.sets[z].isGone {
			app.StatefulSets = append(app.StatefulSets, m.buildSet(o, z))
		}
	}
	if len(app.StatefulSets) < m.zones { // only the annotation can tell
		remaining := app.StatefulSets[0]
		remaining.Annotations = map[string]string{workloads.SteerAnnotation: m.annotation}
		if _, err := workloads.Steered(remaining, app.StatefulSets); err != nil {
			return decision{}, time.Time{}
		}
	}
	if o.isPaused {
		app.Pause = "a user has said so"
	}
	if m.readsClaims {
		app.Claims = buildClaims(o, app.StatefulSets[0], pods)
	}
	if m.hasShard {
		app.Veto = modelVeto
	}
	result, err := m.steer(app)
	if err != nil {
		panic(err)
	}
	d.isDone = len(result.Actions) == 0
	for _, a := range result.Actions {
		if deletion, is := a.(plan.Delete); is {
			d.deletes |= bitOf(a.Target().Name)
			d.needsVersion = deletion.ResourceVersion != ""
		} else if a.(plan.Wait).For == plan.WaitPodHeld {
			d.names |= bitOf(a.Target().Name)
		} else if a.(plan.Wait).For == plan.WaitPerson {
			d.asksFor |= bitOf(a.Target().Name)
		}
	}
	return d, result.Wake
}

// reaction is what the controller of Kubernetes does for one zone.
type reaction struct {
	creates, deletes podSet
	template         int8 // of the new pods and of the status
}

// react asks Plan.
func (m *model) react(all objects, z int) reaction {
	var o objects // without what Kubernetes does not see, so that few plans are needed
	o.sets[z] = modelSet{template: all.sets[z].template, replicas: all.sets[z].replicas}
	for i := z * slots; i < (z+1)*slots; i++ {
		switch pod := all.pods[i]; {
		case pod.isReady():
			o.pods[i].phase = isWorking
		case pod.isActive():
			o.pods[i].phase = isSealed
		default:
			o.pods[i].phase = pod.phase
		}
	}
	if r, isKnown := m.reactions[o]; isKnown {
		return r
	}
	sts, pods := m.buildSet(o, z), m.buildPods(o, z)
	sts.Spec.VolumeClaimTemplates = nil // see syncClaims
	data, _ := revisions.Data(&sts.Spec.Template)
	revision := &appsv1.ControllerRevision{Data: runtime.RawExtension{Raw: data}, Revision: 1}
	revision.Namespace, revision.Name, revision.Labels = sts.Namespace, revisionNames[o.sets[z].template], sts.Spec.Template.Labels
	revision.OwnerReferences = append(revision.OwnerReferences,
		*metav1.NewControllerRef(sts, appsv1.SchemeGroupVersion.WithKind("StatefulSet")))
	observed := statefulset.Observed{Now: now, Pods: pods, Revisions: []*appsv1.ControllerRevision{revision}}
	result, err := statefulset.Plan(sts, observed, statefulset.Policy{})
	if err != nil {
		panic(err)
	}
	r := reaction{template: int8(slices.Index(revisionNames, result.Status.UpdateRevision))}
	for _, create := range actionsOf[plan.Create](result.Result, "Pod") {
		r.creates |= bitOf(create.Target().Name)
	}
	for _, deletion := range actionsOf[plan.Delete](result.Result, "Pod") {
		r.deletes |= bitOf(deletion.Target().Name)
	}
	m.reactions[o] = r
	return r
}
