package check

import (
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/apply"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// noteVersions names the new images that often cannot use what the old ones have stored. A tag
// proves nothing about a program, so this is only a note.
func noteVersions(m *apply.Rollout) (found finding.List) {
	earlier := m.Earlier()
	if earlier == nil {
		return nil
	}
	for old, next := range world.Pairs(&workloads.Template(earlier).Spec, m.Template()) {
		from, to := parseImage(old.Image), parseImage(next.Image)
		shared := min(len(from.version), len(to.version)) // the tag 1.2 is not older than 1.2.5
		if shared == 0 || from.program != to.program {
			continue
		}
		const message = "image %s goes from %s to %s, which is %s. The program's behavior is not checked"
		if slices.Compare(to.version[:shared], from.version[:shared]) < 0 {
			found.Add(finding.Note, reasons.ImageVersionChanged, m.Ref, message, to.program, from.tag, to.tag, "an older version")
		} else if to.version[0] != from.version[0] && hasClaim(earlier) {
			found.Add(finding.Note, reasons.ImageVersionChanged, m.Ref, message, to.program, from.tag, to.tag,
				"another major version, and the workload has a claim with existing data")
		}
	}
	return found
}

func hasClaim(workload plan.Object) bool {
	return len(objects.At(objects.Fields(workload), "spec.volumeClaimTemplates")) > 0 ||
		len(objects.At(objects.Fields(workloads.Template(workload)), "spec.volumes.persistentVolumeClaim")) > 0
}

// image is what the name of an image says.
type image struct {
	program string // without its registry, which may change
	tag     string
	version []int // empty if the tag is a word, a date, a hash or a build number
}

var (
	// versionTag matches 17, v1.2.3 and 15.4-alpine. A year has more digits than a major version.
	versionTag = regexp.MustCompile(`^(?:v|pg)?(\d{1,3}(?:\.\d+)*)(?:$|[-_.])`)
	// shortDate matches 24.04 and 31.12.2025.
	shortDate = regexp.MustCompile(`\b0\d|^\d\d\.\d\d\.20\d\d$`)
	// majorTag matches the images whose single number is a major version: well-known databases, and
	// variants such as 15-alpine. Any other single number may count builds.
	majorTag = regexp.MustCompile(`^(postgres|postgresql|postgis|mysql|mariadb|mongo|mongodb|` +
		`redis|valkey|rabbitmq|cassandra|neo4j|solr):|` +
		`:pg|:\d+-(alpine|slim|debian|ubuntu|bullseye|bookworm|trixie|apache|fpm)`)
)

func parseImage(name string) image {
	name, _, _ = strings.Cut(name, "@")
	repository, tag := world.SplitImage(name)
	parsed := image{program: path.Base(repository), tag: tag}
	match := versionTag.FindStringSubmatch(tag)
	if match == nil || shortDate.MatchString(match[1]) {
		return parsed
	}
	if parts := strings.Split(match[1], "."); len(parts) > 1 || majorTag.MatchString(path.Base(name)) {
		for _, part := range parts {
			number, _ := strconv.Atoi(part) // an overflow gives the largest number
			parsed.version = append(parsed.version, number)
		}
	}
	return parsed
}
