package judges

// shape is an object with variants. Its text has a placeholder for each knob.
type shape struct {
	name       string
	apiVersion string
	kind       string
	text       string
	knobs      map[string][]string
	often      float64 // how likely a release has it
	canBeHook  bool
	// needs is the shape that a release must have too.
	needs string
}

// risky marks a variant that only a change has, since an installation with it may fail.
const risky = "!"

// The first variant of a knob is the most likely. NS, PORT1 and PORT2 belong to one draw.
var shapes = []shape{
	{
		name: "NS-extra", apiVersion: "v1", kind: "Namespace", often: 0.15,
	},
	{
		name: "coupons.NS.example.com", apiVersion: "apiextensions.k8s.io/v1", kind: "CustomResourceDefinition", often: 0.08,
		text: `spec: {group: NS.example.com, scope: Namespaced, names: {kind: Coupon, plural: coupons}, versions: [{name: v1,
			served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}`,
		knobs: map[string][]string{"folder": {"", "folder: crds,", "folder: crds,"}},
	},
	{
		name: "spring", apiVersion: "NS.example.com/v1", kind: "Coupon", often: 0.7, needs: "coupons.NS.example.com", canBeHook: true,
	},
	{
		name: "dashboard", apiVersion: "v1", kind: "ConfigMap", often: 0.8, needs: "NS-extra", canBeHook: true,
		text: "data: {panel: cpu}",
	},
	{
		name: "web", apiVersion: "apps/v1", kind: "Deployment", often: 0.9,
		text: `spec: {$replicas $strategy selector: {matchLabels: {$selector}}, template: {
			metadata: {labels: {app: web, tier: front}}, spec: {$account $volume $nodes containers: [
			{$env $probe $more name: app, image: $image}, $sidecar]}}}`,
		knobs: map[string][]string{
			"replicas": {"replicas: 2,", "", "replicas: 3,"},
			"strategy": {
				"", "strategy: {type: Recreate},", "strategy: {rollingUpdate: {maxSurge: 2}},", "strategy: {type: RollingUpdate},",
				"strategy: {type: Recreate, rollingUpdate: null},", "strategy: {rollingUpdate: {maxSurge: 2, maxUnavailable: 0}},",
			},
			"selector": {"app: web", "app: web, tier: front"},
			"image":    {"'web:1'", "'web:2'"},
			"env": {
				"env: [{name: A, value: a}],", "", "env: [{name: B, value: b}, {name: A, value: b}],",
				"env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}],",
				risky + "env: [{name: C, value: a}, {name: C, value: b}],",
			},
			"probe":  {"", "readinessProbe: {httpGet: {port: 80}},", "readinessProbe: {tcpSocket: {port: 80}},", "readinessProbe: null,"},
			"volume": {"", "volumes: [{name: work, emptyDir: {}}],", "volumes: [{name: work, hostPath: {path: /work}}],"},
			"nodes":  {"", "nodeSelector: {pool: a},", "nodeSelector: {zone: a},", "nodeSelector: null,"},
			// The API server copies each of these fields into the other.
			"account": {
				"serviceAccountName: default,", "", "serviceAccountName: cloud,", "serviceAccount: cloud,",
				"serviceAccountName: cloud, serviceAccount: cloud,",
			},
			"sidecar": {"", "{name: proxy, image: 'proxy:1'}"},
			"more": {
				"", "imagePullPolicy: Always,", "resources: {limits: {memory: 64Mi}},", "ports: [{containerPort: 80}],",
				risky + "pullPolicy: Always,", risky + "ports: [{containerPort: 70000}],",
			},
		},
	},
	{
		name: "db", apiVersion: "apps/v1", kind: "StatefulSet", often: 0.25, canBeHook: true,
		text: `spec: {$replicas $strategy serviceName: $service, selector: {matchLabels: {app: db}}, template: {
			metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: $image}]}}}`,
		knobs: map[string][]string{
			"replicas": {"replicas: 2,", ""},
			"strategy": {
				"", "updateStrategy: {type: OnDelete},", "updateStrategy: {rollingUpdate: {partition: 1}},",
				"updateStrategy: {type: OnDelete, rollingUpdate: null},",
			},
			"service": {"db", "store"},
			"image":   {"'db:1'", "'db:2'"},
		},
	},
	service("front", "PORT1", "PORT2", 0.5),
	service("edge", "PORT2", "PORT1", 0.3),
	{
		name: "settings", apiVersion: "v1", kind: "ConfigMap", often: 0.7, canBeHook: true,
		text: "$immutable data: {$data}",
		knobs: map[string][]string{
			"immutable": {"", "", "immutable: true,"},
			"data":      {"level: info", "level: debug", "level: info, color: red", "color: blue"},
		},
	},
	{
		name: "login", apiVersion: "v1", kind: "Secret", often: 0.4, canBeHook: true,
		text: "$type $data",
		knobs: map[string][]string{
			"type": {"", "type: Opaque,", "type: example.com/token,"},
			"data": {"data: {user: YQ==}", "data: {user: Yg==, key: Yg==}", "stringData: {user: c}", "stringData: {key: d}"},
		},
	},
	{
		name: "robot", apiVersion: "v1", kind: "ServiceAccount", often: 0.3, canBeHook: true,
	},
	{
		name: "reader", apiVersion: "rbac.authorization.k8s.io/v1", kind: "RoleBinding", often: 0.25, canBeHook: true,
		text:  "roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: $role}",
		knobs: map[string][]string{"role": {"view", "edit"}},
	},
	{
		name: "uploads", apiVersion: "v1", kind: "PersistentVolumeClaim", often: 0.3, canBeHook: true,
		text:  "spec: {accessModes: [$mode], resources: {requests: {storage: 1Gi}}}",
		knobs: map[string][]string{"mode": {"ReadWriteOnce", "ReadWriteMany"}},
	},
	{
		name: "schema", apiVersion: "batch/v1", kind: "Job", often: 0.5, canBeHook: true,
		text: "spec: {template: {spec: {restartPolicy: Never, containers: [{$needs name: job, image: $image}]}}}",
		knobs: map[string][]string{
			"image": {"'web:1'", "'web:2'"},
			"needs": {"", risky + "envFrom: [{configMapRef: {name: settings}}],"},
			"name":  {"name", risky + "generateName"},
		},
	},
}

func service(name, ownPort, otherPort string, often float64) shape {
	return shape{
		name: name, apiVersion: "v1", kind: "Service", often: often,
		text: "spec: {selector: {$selector}, $ports}",
		knobs: map[string][]string{
			"selector": {"app: web", "app: web, tier: front"},
			"ports": {
				"type: NodePort, ports: [{port: 80, nodePort: " + ownPort + "}]",
				"ports: [{port: 80}]",
				"ports: [{name: http, port: 80, targetPort: 8080}, {name: admin, port: 81}]",
				"clusterIP: None, ports: [{port: 80}]",
				risky + "type: NodePort, ports: [{port: 80, nodePort: " + otherPort + "}]",
			},
		},
	}
}

const (
	beforeRelease = "helm.sh/hook: 'pre-install,pre-upgrade',"
	afterRelease  = "helm.sh/hook: 'post-install,post-upgrade',"
	toFlux        = "kustomize.toolkit.fluxcd.io/"
)

// These knobs are annotations. Each tool gets all of them, and must ignore those of the others.
var (
	anyKnobs = map[string][]string{
		"note": {"", "note: a,", "note: b,"},
		"keep": {"", "helm.sh/resource-policy: keep,", "helm.sh/resource-policy: Keep,", toFlux + "prune: disabled,"},
		"flux": {
			"", toFlux + "force: enabled,", toFlux + "force: Enabled,", toFlux + "ssa: IfNotPresent,", toFlux + "ssa: merge,",
			risky + toFlux + "reconcile: disabled,",
		},
	}
	hookKnobs = map[string][]string{
		"hook": {
			"", beforeRelease, beforeRelease, afterRelease, "helm.sh/hook: pre-install,", "helm.sh/hook: test,",
			"helm.sh/hook: 'pre-install, post-install, Pre-Upgrade, post-upgrade',", risky + "helm.sh/hook: pre-upgrade,",
		},
		"policy": {
			"", "helm.sh/hook-delete-policy: hook-succeeded,", "helm.sh/hook-delete-policy: hook-failed,",
			"helm.sh/hook-delete-policy: 'before-hook-creation,hook-succeeded',", "helm.sh/hook-delete-policy: before-hook-creation,",
		},
		"weight": {"", "helm.sh/hook-weight: '-1',", "helm.sh/hook-weight: '1',"},
	}
)
