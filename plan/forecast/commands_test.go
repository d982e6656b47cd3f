package forecast_test

import (
	"strings"
	"testing"
)

// A command that is a file of a ConfigMap or a Secret has to exist, and to be executable.
func TestScripts(t *testing.T) {
	const mount, fails = "volumeMounts: [{name: v, mountPath: /s/}],", "failure RolloutIncomplete Deployment web"
	const executable, start = "defaultMode: 0755", "command: [/s/a.sh],"
	files := object("v1", "ConfigMap", "name: files", "data: {a.sh: x}")
	volume := func(fields string) string { return "volumes: [{name: v, configMap: {name: files, " + fields + "}}]," }
	runs := func(fields, container string) string { return files + deployment(volume(fields), mount+container) }
	renamed := func(manifests string) string { return strings.Replace(manifests, "{a.sh: x}", "{b.sh: x}", 1) }
	plain := runs("", "")
	expect(t, "helm", []expectation{
		{name: "not executable", base: plain, change: runs("", start), findings: fails, says: "/s/a.sh, which has the mode 0644"},
		{name: "executable", base: plain, change: runs(executable, start), never: "a.sh"},
		{
			name: "only root may run it", base: plain,
			change: runs("defaultMode: 0744", start), says: "can run /s/a.sh, which has the mode 0744",
		},
		{name: "the mode of an item", base: plain, change: runs("items: [{key: a.sh, path: a.sh, mode: 0555}]", start)},
		{
			name: "not an item", base: plain,
			change: runs(executable+", items: [{key: a.sh, path: b.sh}]", start), findings: fails, says: "items",
		},
		{
			name: "a missing key", base: plain,
			change: runs(executable, "command: [/s/b.sh],"), findings: fails, says: "is missing in ConfigMap",
		},
		{
			name: "the key is renamed", base: runs(executable, start), change: next(renamed(runs(executable, start))),
			findings: fails, says: "is missing in ConfigMap",
		},
		{
			name: "the key is renamed under running pods", base: runs(executable, start), change: renamed(runs(executable, start)),
			findings: "warning NextPodCannotStart Deployment web",
		},
		{name: "it runs already", base: runs("", start), change: next(runs("", start))},
		{name: "a shell reads it", base: plain, change: runs("", "command: [/bin/sh], args: [/s/a.sh],")},
		{name: "a shell misses it", base: plain, change: runs("", "command: [bash, /s/b.sh],"), findings: fails},
		{name: "a shell runs it", base: plain, change: runs("", "command: [/bin/sh, -c, exec /s/a.sh --flag],"), findings: fails},
		{
			name: "a shell ignores the failure", base: plain,
			change: runs("", "command: [sh, -c, /s/a.sh || app],"), says: "can run /s/a.sh",
		},
		{
			name: "a later command of a shell", base: plain,
			change: runs("", "command: [sh, -c, cd /tmp && /s/a.sh],"), says: "can run /s/a.sh",
		},
		{name: "an argument on its own line", base: plain, change: runs("", `command: [sh, -c, "app \\\n /s/a.sh"],`), never: "a.sh"},
		{name: "a shell only reads it", base: plain, change: runs("", "command: [sh, -c, cp /s/a.sh /tmp && app],"), never: "a.sh"},
		{
			name: "a projected volume", base: plain, says: "can run /s/a.sh",
			change: files + deployment("volumes: [{name: v, projected: {sources: [{configMap: {name: files}}]}}],", mount+start),
		},
		{name: "its argument is no script", base: plain, change: runs(executable, "command: [/s/a.sh, /s/b.sh],")},
		{name: "the entrypoint is unknown", base: plain, change: runs("", "args: [/s/a.sh],")},
		{name: "a variable in the path", base: plain, change: runs("", "command: ['/s/a$(X)'],")},
		{name: "a working directory", base: plain, change: runs("", "workingDir: /s, command: [./a.sh],"), findings: fails},
		{
			name: "another volume hides it", base: plain,
			change: files + deployment("volumes: [{name: v, configMap: {name: files}}, {name: bin, emptyDir: {}}],",
				"volumeMounts: [{name: bin, mountPath: /s/bin}, {name: v, mountPath: /s/}], command: [/s/bin/app],"),
		},
		{
			name: "a subPath of a Secret in a hook", findings: "failure RolloutIncomplete Job migrate", says: "0644",
			change: secret("name: files", "a.sh: x") + job("name: migrate, annotations: {helm.sh/hook: post-install}",
				"volumes: [{name: v, secret: {secretName: files}}],",
				"volumeMounts: [{name: v, mountPath: /a, subPath: a.sh}], command: [/a],"),
		},
	})
}
