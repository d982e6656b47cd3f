package judges

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// draw is a release and its change, in a namespace of their own.
type draw struct {
	*rand.Rand
	namespace string
	firstPort int
	// old is empty if the change is an installation.
	old, next []*unstructured.Unstructured
}

// variant is a shape with a value for each knob.
type variant struct {
	shape
	values map[string]string
}

func newDraw(random *rand.Rand, shapes []shape, namespace string, firstPort int) *draw {
	d := &draw{Rand: random, namespace: namespace, firstPort: firstPort}
	isInstall := d.chance(0.1)
	var old, next []variant
	has := func(all []variant, name string) bool {
		return name == "" || slices.ContainsFunc(all, func(v variant) bool { return v.name == name })
	}
	for _, s := range shapes {
		// Only Flux can install a definition together with its resource.
		wasThere := !isInstall && s.kind != "Coupon" && has(old, s.needs) && d.chance(s.often)
		v := d.variantOf(s, !wasThere)
		if wasThere {
			old = append(old, v)
			v = d.changed(v)
		}
		isAdded := d.chance(s.often) && (isInstall || s.needs != "" || s.often < 0.2 || d.chance(0.6))
		if has(next, s.needs) && (wasThere && d.chance(0.82) || !wasThere && isAdded) {
			if v.values["needs"] != "" && !has(next, "settings") && !has(old, "settings") {
				v.values["needs"] = "" // a base would assume that it exists
			}
			next = append(next, v)
		}
	}
	d.Shuffle(len(next), func(i, j int) { next[i], next[j] = next[j], next[i] })
	d.old, d.next = d.render(old), d.render(next)
	if len(d.next) == 0 {
		return newDraw(random, shapes, namespace, firstPort)
	}
	return d
}

func (d *draw) chance(p float64) bool { return d.Float64() < p }

func (s shape) allKnobs() map[string][]string {
	all := maps.Clone(anyKnobs)
	maps.Copy(all, s.knobs)
	if s.canBeHook {
		maps.Copy(all, hookKnobs)
	}
	return all
}

func (d *draw) variantOf(s shape, mayBeRisky bool) variant {
	v, knobs := variant{s, map[string]string{}}, s.allKnobs()
	for _, knob := range slices.Sorted(maps.Keys(knobs)) {
		value := knobs[knob][d.IntN(len(knobs[knob]))]
		isUsual := d.chance(0.45) && (knob != "hook" || s.kind != "Job")
		if isUsual || strings.HasPrefix(value, risky) && (!mayBeRisky || d.chance(0.5)) {
			value = knobs[knob][0]
		}
		v.values[knob] = value
	}
	return v
}

// rarely is how likely some knobs change. Most such changes fail, and then only the verdict counts.
var rarely = map[string]float64{
	"selector": 0.05, "service": 0.08, "mode": 0.1, "role": 0.12, "type": 0.08, "name": 0.15, "hook": 0.15, "folder": 0.3,
	"variables": 0.6, "containerPorts": 0.6, "servicePorts": 0.6, // these are the point of their shapes
}

func (d *draw) changed(old variant) variant {
	v, knobs := variant{old.shape, maps.Clone(old.values)}, old.allKnobs()
	for _, knob := range slices.Sorted(maps.Keys(knobs)) {
		if d.chance(cmp.Or(rarely[knob], 0.22)) {
			v.values[knob] = knobs[knob][d.IntN(len(knobs[knob]))]
		}
	}
	return v
}

func (d *draw) render(all []variant) (manifests []*unstructured.Unstructured) {
	own := strings.NewReplacer("NS", d.namespace, "PORT1", fmt.Sprint(d.firstPort), "PORT2", fmt.Sprint(d.firstPort+1), "\t", " ")
	for _, v := range all {
		namespace := "NS"
		switch {
		case v.kind == "Namespace" || v.kind == "CustomResourceDefinition":
			namespace = "null"
		case v.needs == "NS-extra":
			namespace = v.needs
		}
		text := fmt.Sprintf("{apiVersion: %s, kind: %s, metadata: {%s: %s, namespace: %s, annotations: {%s}}, %s}",
			v.apiVersion, v.kind, cmp.Or(strings.TrimPrefix(v.values["name"], risky), "name"), v.name, namespace,
			"$folder $note $keep $flux $hook $policy $weight", v.text)
		text = os.Expand(text, func(knob string) string { return strings.TrimPrefix(v.values[knob], risky) })
		manifest := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(own.Replace(text)), manifest); err != nil {
			panic(fmt.Sprint(text, ": ", err))
		}
		manifest.SetNamespace(manifest.GetNamespace()) // it removes null
		if len(manifest.GetAnnotations()) == 0 {
			manifest.SetAnnotations(nil)
		}
		manifests = append(manifests, manifest)
	}
	return manifests
}

// asYAML prints manifests as "helm template" does.
func asYAML(manifests []*unstructured.Unstructured) string {
	var text strings.Builder
	for _, manifest := range manifests {
		data, _ := manifest.MarshalJSON() // it was read from YAML
		fmt.Fprintf(&text, "---\n# Source: %s\n%s", fileOf(manifest), data)
	}
	return text.String()
}

// fileOf returns where a chart has a manifest.
func fileOf(manifest *unstructured.Unstructured) string {
	return "shop/" + cmp.Or(manifest.GetAnnotations()["folder"], "templates") + "/all.yaml"
}

func nameOf(obj *unstructured.Unstructured) string { return obj.GetKind() + " " + obj.GetName() }

func find(all []*unstructured.Unstructured, name string) *unstructured.Unstructured {
	if at := slices.IndexFunc(all, func(obj *unstructured.Unstructured) bool { return nameOf(obj) == name }); at >= 0 {
		return all[at]
	}
	return nil
}
