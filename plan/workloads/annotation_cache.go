package workloads

import (
	"reflect"
	"sync"
)

// Users write the annotations, so the cache needs bounds.
const (
	maxCachedAnnotations = 512
	maxCachedBytes       = 1024 // of an annotation and its JSON
)

type annotationKey struct {
	policy     reflect.Type
	annotation string
}

// annotationCache has the JSON of valid annotations, because reading the YAML can take longer than
// the plan. An entry depends only on its key, so the cache cannot change a plan.
var annotationCache = struct {
	sync.Mutex
	json map[annotationKey]string
}{json: map[annotationKey]string{}}

// cachedPolicyJSON returns the same as [policyJSON].
func cachedPolicyJSON[P any](annotation string) ([]byte, error) {
	key := annotationKey{reflect.TypeFor[P](), annotation}
	annotationCache.Lock()
	cached, isCached := annotationCache.json[key]
	annotationCache.Unlock()
	if isCached {
		return []byte(cached), nil
	}

	data, err := policyJSON[P](annotation)
	if err != nil || len(annotation)+len(data) > maxCachedBytes {
		return data, err
	}
	annotationCache.Lock()
	defer annotationCache.Unlock()
	if len(annotationCache.json) >= maxCachedAnnotations {
		clear(annotationCache.json)
	}
	annotationCache.json[key] = string(data)
	return data, nil
}
