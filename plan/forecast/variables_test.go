package forecast_test

import (
	"strings"
	"testing"
)

func TestExpansionOfVariables(t *testing.T) {
	const node, file = "{name: NODE, value: a},", "{name: FILE, value: '/state/$(NODE)'},"
	const escaped, args = "{name: FILE, value: '$$(NODE)'},", "args: ['$(NODE)'],"
	const from, broken = "envFrom: [{secretRef: {name: db}}],", "warning ReferenceBroken Deployment web"
	env := func(variables string, more ...string) string {
		return deployment("", "env: ["+variables+"],"+strings.Join(more, ""))
	}
	inInit := func(variables string) string {
		return deployment("initContainers: [{name: first, image: a, env: ["+variables+"]}],", "")
	}
	provider, other := secret("name: db", "NODE: a"), secret("name: db", "USER: a")
	expect(t, "kubectl", []expectation{
		{name: "it moves down", base: env(node + file), change: env(file + node), findings: broken, says: "$(NODE) in the variable FILE"},
		{name: "in an init container", base: inInit(node + file), change: inInit(file + node), findings: broken},
		{name: "it is removed", base: env(node, args), change: env("", args), findings: broken + ", " + restricted, says: "the command"},
		{name: "it leaves envFrom", base: provider + env(file, from), change: provider + env(file+node), findings: broken},
		{name: "envFrom lacks it", base: other + env(node+file, from), change: other + env(file+node, from), findings: broken},
		{name: "envFrom is unknown", base: env(node+file, from), change: env(file+node, from), says: "Secret default/db provides NODE"},
		{name: "envFrom has it", base: provider + env(node+file), change: provider + env(file+node, from), never: "expanded"},
		{name: "it moves up", base: env(file + node), change: env(node + file)},
		{name: "it was never expanded", base: env(file + node), change: next(env(file + node))},
		{name: "the reference is new", base: env(node), change: env(file + node)},
		{name: "the reference is escaped", base: env(node + escaped), change: env(escaped + node)},
		{name: "args see all variables", base: env(node+"{name: B}", args), change: env("{name: B},"+node, args)},
	})
}
