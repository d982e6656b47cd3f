package steering

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/kubeplan/kubeplan/plan/controllers/internal/permissions"
)

// This file keeps steering going if one of several namespaces is deleted, and its Role with it.

// tolerantCache marks a cache of [NewTolerantCache].
type tolerantCache struct{ cache.Cache }

// NewTolerantCache returns a cache in which a forbidden namespace is empty, until it can be read
// again. The usual cache would never be filled, so no controller would start.
func NewTolerantCache(config *rest.Config, options cache.Options) (cache.Cache, error) {
	options.NewInformer = func(
		source toolscache.ListerWatcher, example runtime.Object, resync time.Duration, indexers toolscache.Indexers,
	) toolscache.SharedIndexInformer {
		// Nodes have no namespace. Without them, the pods of a DaemonSet would not count.
		if _, isNode := example.(*corev1.Node); !isNode {
			source = emptyIfForbidden(toolscache.ToListerWatcherWithContext(source))
		}
		return toolscache.NewSharedIndexInformer(source, example, resync, indexers)
	}
	created, err := cache.New(config, options)
	return tolerantCache{created}, err
}

// emptyIfForbidden lets the watch fail as usual, so the informer lists again within a minute.
func emptyIfForbidden(source toolscache.ListerWatcherWithContext) toolscache.ListerWatcher {
	return &toolscache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
			list, err := source.ListWithContext(ctx, options)
			if apierrors.IsForbidden(err) {
				return &metav1.List{}, nil
			}
			return list, err
		},
		WatchFuncWithContext: source.WatchWithContext,
	}
}

var namespaceForbidden = prometheus.NewGaugeVec(prometheus.GaugeOpts{
	Name: "kubeplan_steer_namespace_forbidden",
	Help: "1 if a namespace of --namespaces is not steered, because it is deleted or lacks the Role, and 0 otherwise.",
}, []string{"namespace"})

var registerNamespaceForbidden = sync.OnceValue(func() error { return metrics.Registry.Register(namespaceForbidden) })

// permittedNamespaces returns the namespaces that can be steered now. With a tolerant cache, one of
// them is enough, and the others are reported for as long as the manager runs.
func permittedNamespaces(mgr ctrl.Manager, clients kubernetes.Interface, namespaces []string, dryRun bool) ([]string, error) {
	access := &namespaceAccess{clients: clients, namespaces: namespaces, dryRun: dryRun, logger: mgr.GetLogger()}
	refusals, err := access.refusals()
	if err != nil {
		return nil, err
	}
	permitted := slices.DeleteFunc(slices.Clone(namespaces), func(namespace string) bool { return refusals[namespace] != "" })
	_, isTolerant := mgr.GetCache().(tolerantCache)
	if len(permitted) == 0 || len(refusals) > 0 && !isTolerant {
		var errs []error
		for _, refusal := range slices.Sorted(maps.Values(refusals)) {
			errs = append(errs, errors.New(refusal))
		}
		return nil, errors.Join(errs...)
	}
	if !isTolerant {
		return permitted, nil
	}
	access.report(refusals)
	return permitted, errors.Join(registerNamespaceForbidden(), mgr.Add(access))
}

// namespaceAccess tells users which namespaces are not steered.
type namespaceAccess struct {
	clients    kubernetes.Interface
	namespaces []string
	dryRun     bool
	logger     logr.Logger
	reported   map[string]string
}

// NeedLeaderElection is false, so that a standby shows what it would lack after a failover.
func (a *namespaceAccess) NeedLeaderElection() bool { return false }

// Start checks the permissions once a minute. An open watch does not notice that its Role is gone.
func (a *namespaceAccess) Start(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(time.Minute):
		}
		if refusals, err := a.refusals(); err != nil {
			a.logger.Error(err, "the permissions cannot be checked")
		} else {
			a.report(refusals)
		}
	}
}

// report sets the gauge, and logs each change.
func (a *namespaceAccess) report(refusals map[string]string) {
	for _, namespace := range a.namespaces {
		refusal, value := refusals[namespace], 0.0
		if refusal != "" {
			value = 1
		}
		namespaceForbidden.WithLabelValues(namespace).Set(value)
		if refusal == "" && a.reported[namespace] != "" {
			a.logger.Info("the namespace is steered again", "namespace", namespace)
		} else if refusal != a.reported[namespace] {
			a.logger.Error(errors.New(refusal), "the namespace is not steered. If it is deleted, remove it from --namespaces",
				"namespace", namespace)
		}
	}
	a.reported = refusals
}

// refusals says what is missing, for each namespace that cannot be steered.
func (a *namespaceAccess) refusals() (map[string]string, error) {
	refusals := map[string]string{}
	for _, namespace := range a.namespaces {
		in := []string{namespace}
		needed := permissions.List{
			{Verb: "list", Group: appsv1.GroupName, Resource: "statefulsets", Namespaces: in},
			{Verb: "watch", Group: appsv1.GroupName, Resource: "statefulsets", Namespaces: in},
			{Verb: "list", Resource: "pods", Namespaces: in},
			{Verb: "watch", Resource: "pods", Namespaces: in},
		}
		if !a.dryRun {
			needed = append(needed, permissions.Permission{Verb: "delete", Resource: "pods", Namespaces: in})
		}
		switch missing, err := permissions.Denied(a.clients, needed); {
		case err != nil:
			return nil, fmt.Errorf("connect to the API server: %w", err)
		case len(missing) > 0 && namespace == metav1.NamespaceAll:
			refusals[namespace] = fmt.Sprintf("no permission to %s in all namespaces: grant the ClusterRole of "+
				"manifests/kubeplan-steer.yaml, or use Roles with --namespaces", missing)
		case len(missing) > 0:
			refusals[namespace] = fmt.Sprintf("no permission to %s: grant the Role of "+
				"manifests/kubeplan-steer-namespaced.yaml there", missing)
		}
	}
	return refusals, nil
}
