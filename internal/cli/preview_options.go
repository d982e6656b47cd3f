package cli

import (
	"errors"
	"flag"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/plan/forecast"
)

// previewOptions are the command line of preview, and of preview drain.
type previewOptions struct {
	commonOptions
	policy string
	zone   *time.Location // of kube-controller-manager
	output string
	watch  bool

	// A change by manifests.
	manifests   []string
	base        []string // manifests of what runs
	lastRelease []string
	isRecursive bool
	applyWith   string

	// A change by flags.
	target   *target
	images   []string
	replicas *int32
	restart  bool

	// A drain.
	isDrain  bool
	nodes    []string
	selector string // of nodes
	drain    forecast.Options

	// What decides the verdict.
	accepted        []selection
	failing         []selection
	failsOnWarnings bool
	minAvailable    *intstr.IntOrString
	within          time.Duration
}

func (o *previewOptions) addFlags(flags *flag.FlagSet) {
	o.commonOptions.addFlags(flags)
	o.addDrainFlags(flags)
	addOutputFlag(flags, &o.output, "text", "json", "markdown", "svg", "html", "report")
	flags.BoolVar(&o.restart, "restart", false, "")
	flags.BoolVar(&o.watch, "watch", false, "")
	flags.StringVar(&o.policy, "policy", "", "")
	flags.DurationVar(&o.within, "within", 0, "")
	addListFlag(flags, &o.manifests, "f", "filename")
	addListFlag(flags, &o.base, "base")
	addListFlag(flags, &o.lastRelease, "last-release")
	flags.Func("image", "", func(value string) error {
		if container, image, ok := strings.Cut(value, "="); !ok || container == "" || image == "" {
			return errors.New("must be CONTAINER=IMAGE, as in app=shop:2.6.0")
		}
		o.images = append(o.images, value)
		return nil
	})
	flags.BoolVar(&o.isRecursive, "R", false, "")
	flags.BoolVar(&o.isRecursive, "recursive", false, "")
	flags.Func("apply-with", "", func(value string) error {
		o.applyWith = value
		_, err := release.Parse(value)
		return err
	})
	flags.Func("accept", "", func(value string) error {
		accepted, err := parseSelection(value)
		o.accepted = append(o.accepted, accepted)
		return err
	})
	flags.Func("fail-on", "", func(value string) error {
		if strings.EqualFold(value, string(forecast.Warning)) {
			o.failsOnWarnings = true
			return nil
		}
		failing, err := parseSelection(value)
		o.failing = append(o.failing, failing)
		return err
	})
	flags.Func("time-zone", "", func(name string) (err error) {
		o.zone, err = time.LoadLocation(name)
		return err
	})
	flags.Func("replicas", "", func(value string) error {
		n, err := strconv.ParseInt(value, 10, 32)
		if o.replicas = new(int32(n)); err != nil || n < 0 {
			return errors.New("must be a whole number (0 or more)")
		}
		return nil
	})
	flags.Func("min-available", "", func(value string) error {
		number, isPercentage := strings.CutSuffix(value, "%")
		n, err := strconv.ParseInt(number, 10, 32)
		if o.minAvailable = new(intstr.Parse(value)); err != nil || n < 0 || isPercentage && n > 100 {
			return errors.New("must be a whole number (0 or more), or a percentage such as 75%")
		}
		return nil
	})
}

func (o *previewOptions) addDrainFlags(flags *flag.FlagSet) {
	flags.StringVar(&o.selector, "l", "", "")
	flags.StringVar(&o.selector, "selector", "", "")
	flags.BoolVar(&o.drain.OneByOne, "one-by-one", false, "")
	flags.BoolVar(&o.drain.Force, "force", false, "")
	flags.BoolVar(&o.drain.DeleteEmptyDirData, "delete-emptydir-data", false, "")
}

func (o *previewOptions) check() error {
	isEdited := len(o.images) > 0 || o.replicas != nil || o.restart
	switch {
	case len(o.args) > 0 && o.args[0] == "drain":
		o.isDrain, o.nodes = true, o.args[1:]
		if (len(o.nodes) > 0) == (o.selector != "") {
			return errors.New("name the nodes to drain, or select them with -l")
		}
		if isEdited || o.watch || o.within != 0 || o.output == "svg" || o.output == "report" || len(o.manifests) > 0 {
			return errors.New("preview drain supports only --one-by-one, --force, --delete-emptydir-data, --min-available, --accept, --fail-on, --from, --base and -o text|json|markdown|html")
		}
		return nil
	case o.selector != "" || o.drain.OneByOne || o.drain.Force || o.drain.DeleteEmptyDirData:
		return errors.New("-l, --one-by-one, --force and --delete-emptydir-data can only be used with preview drain")
	case len(o.args) > 0:
		kind, name, err := o.splitTarget()
		if err != nil {
			return err
		}
		if o.target, err = newTarget(kind, o.Namespace, name); err != nil {
			return err
		}
	}
	switch {
	case o.target != nil && len(o.manifests) > 0:
		return errors.New("give a workload or -f, not both")
	case o.target != nil && !isEdited:
		return fmt.Errorf("say what changes, for example: %s preview %s --restart", o.programName, strings.Join(o.args, " "))
	case len(o.base) > 0 && len(o.lastRelease) > 0:
		return errors.New("give --base or --last-release, not both: --base already counts as the last release")
	case len(o.manifests) == 0 && (o.applyWith != "" || len(o.lastRelease) > 0):
		return fmt.Errorf("--apply-with and --last-release need manifests: %s preview -f FILE",
			o.programName)
	case readsStdin(o.manifests, o.base, o.lastRelease, o.from) > 1:
		return errors.New("only one of -f, --base, --last-release and --from can read standard input (-)")
	case len(o.base) > 0 && len(o.from) > 0:
		return errors.New("give --base or --from, not both: both flags describe the current state of the cluster")
	case o.watch && (len(o.from) > 0 || len(o.base) > 0 || o.target == nil && len(o.manifests) == 0):
		return errors.New("--watch follows a real cluster: it needs a workload or -f, and cannot be used with --from or --base")
	case o.target == nil && len(o.manifests) == 0 && (len(o.from) > 0 || len(o.base) > 0 || o.minAvailable != nil || o.within != 0):
		return fmt.Errorf("say what changes: %[1]s preview -f FILE, or %[1]s preview deploy/NAME --restart",
			o.programName)
	case o.target == nil && isEdited:
		return fmt.Errorf("--image, --replicas and --restart need a workload: %s preview deploy/NAME ...",
			o.programName)
	}
	return nil
}

func (o *previewOptions) run(p program) (int, error) { return p.preview(*o) }

func readsStdin(files ...[]string) int {
	return len(slices.DeleteFunc(slices.Concat(files...), func(file string) bool { return file != "-" }))
}
