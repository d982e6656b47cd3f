package cli

import (
	"errors"
	"flag"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/labels"
)

// waitOptions are the command line of wait.
type waitOptions struct {
	commonOptions
	// One of these three selects the workloads.
	targets   []*target
	manifests []string
	selector  string

	timeout, grace time.Duration
	noLogs         bool
}

func (o *waitOptions) addFlags(flags *flag.FlagSet) {
	o.commonOptions.addFlags(flags)
	o.AddAllNamespacesTo(flags)
	addOutputFlag(flags, new(string), "text")
	addListFlag(flags, &o.manifests, "f")
	flags.DurationVar(&o.timeout, "timeout", 10*time.Minute, "") // the default of progressDeadlineSeconds
	flags.DurationVar(&o.grace, "grace", 0, "")
	flags.StringVar(&o.selector, "l", "", "")
	flags.StringVar(&o.selector, "selector", "", "")
	flags.BoolVar(&o.noLogs, "no-logs", false, "")
}

func (o *waitOptions) check() error {
	ways := slices.DeleteFunc([]bool{len(o.args) > 0, len(o.manifests) > 0, o.selector != ""}, func(isUsed bool) bool { return !isUsed })
	_, invalid := labels.Parse(o.selector)
	switch {
	case len(ways) != 1:
		return errors.New("name the workloads to wait for with exactly one of KIND/NAME..., -f FILE or -l SELECTOR")
	case len(o.from) > 0 || !o.now.IsZero():
		return fmt.Errorf("wait follows a real cluster, so it cannot be used with --from or --now: use %s why for saved objects",
			o.programName)
	case o.AllNamespaces && o.selector == "":
		return errors.New("-A can only be used with -l: name the namespace with -n instead")
	case o.timeout < 0 || o.grace < 0:
		return errors.New("--timeout and --grace cannot be negative")
	case invalid != nil:
		return fmt.Errorf("-l: %w", invalid)
	}
	names := slices.Clone(o.args)
	if len(names) > 1 && !strings.Contains(names[0], "/") { // deploy web api
		for i := range names {
			names[i] = o.args[0] + "/" + o.args[i]
		}
		names = names[1:]
	}
	for _, name := range names {
		parts := strings.Split(name, "/")
		if len(parts) == 2 {
			parts = []string{parts[0], o.Namespace, parts[1]}
		}
		if len(parts) != 3 || parts[0] == "" || parts[2] == "" {
			return fmt.Errorf("%q: name a workload, as in deploy/web", name)
		}
		t, err := newTarget(parts[0], parts[1], parts[2])
		if err != nil {
			return err
		}
		o.targets = append(o.targets, t)
	}
	return nil
}

func (o *waitOptions) run(p program) (int, error) { return p.wait(*o) }
