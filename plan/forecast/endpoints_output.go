package forecast

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/check"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/play"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/timeline"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/words"
)

// showServices adds the Services that lead to a workload to its pictures.
func (f *Forecast) showServices(services []check.Followed, workload *play.Outcome) {
	for i := range services {
		if service := &services[i]; slices.Contains(service.Behind, workload) {
			f.showEndpoints(service.Traffic)
		}
	}
}

// showEndpoints adds a Service to the pictures of a workload if it has fewer ready endpoints than
// the workload has available pods at some time. A Service for a single pod always has fewer.
func (f *Forecast) showEndpoints(t timeline.Traffic) {
	if len(f.timeline.Moments) < 2 || t.Before < f.timeline.Moments[0].Available || f.Workload.Kind == "Job" {
		return
	}
	isShown := slices.ContainsFunc(f.endpoints, func(other timeline.Traffic) bool { return slices.Equal(other.Levels, t.Levels) })
	if !isShown && slices.ContainsFunc(f.timeline.Moments[1:], func(m timeline.Moment) bool { return t.At(m.After) < m.Available }) {
		f.endpoints = append(f.endpoints, t)
	}
}

// endpointsAt continues the line of a moment after the change.
func (f *Forecast) endpointsAt(m timeline.Moment) (line string) {
	for _, t := range f.endpoints {
		if ready := t.At(m.After); ready < m.Available {
			line += fmt.Sprintf("   Service %s: %s", words.OneLine(t.Service.Name), text.Count(ready, "endpoint"))
		}
	}
	return line
}

// endpointBounds names the Services that have fewer endpoints than there are available pods.
func (f *Forecast) endpointBounds() (bounds []string) {
	for _, t := range f.endpoints {
		if t.Lowest() < f.Lowest {
			bounds = append(bounds, fmt.Sprintf("Service %s drops to %s", words.OneLine(t.Service.Name), text.Count(t.Lowest(), "ready endpoint")))
		}
	}
	return bounds
}

// drawEndpoints draws a small chart for each Service, and returns where they end.
func (f *Forecast) drawEndpoints(b *strings.Builder, top int) (bottom int) {
	const height, space = 36, 16
	for _, t := range f.endpoints {
		most := t.Before
		for _, l := range t.Levels {
			most = max(most, l.Ready)
		}
		y := func(ready int) float64 { return float64(top+height) - float64(ready*height)/float64(most) }
		line := fmt.Sprintf("M%.1f %.1f", f.x(0), y(t.Before))
		for _, l := range t.Levels {
			line += fmt.Sprintf("H%.1fV%.1f", f.x(l.After), y(l.Ready))
		}
		for i, l := range t.Levels {
			if right := float64(chartRight); l.Ready == 0 {
				if i+1 < len(t.Levels) {
					right = f.x(t.Levels[i+1].After)
				}
				fmt.Fprintf(b, `<rect class="gap" x="%.1f" y="%d" width="%.1f" height="%d"><title>no ready endpoint</title></rect>`+"\n",
					f.x(l.After), top, right-f.x(l.After), height)
			}
		}
		drawCurve(b, line, y(0))
		span := fmt.Sprintf("%d to %s", t.Lowest(), text.Count(most, "ready endpoint"))
		for i, label := range []string{"Service " + words.OneLine(t.Service.Name), span} {
			fmt.Fprintf(b, `<text x="%d" y="%d" text-anchor="end">%s</text>`+"\n", chartLeft-8, top+14+i*16, text.XML(fmt.Sprintf("%.28s", label)))
		}
		top += height + space
	}
	return top
}

// endpointsData is followed in JSON.
type endpointsData struct {
	Object  plan.Ref    `json:"object"`
	Port    int32       `json:"port,omitempty"`
	Before  int         `json:"before"`
	Moments []levelData `json:"moments"`
}

type levelData struct {
	Seconds float64 `json:"seconds"`
	Ready   int     `json:"ready"`
}

func endpointsAsData(all []check.Followed) (list []endpointsData) {
	for _, f := range all {
		data := endpointsData{Object: f.Object, Before: f.Before}
		if data.Object.UID = ""; f.Port != nil {
			data.Port = f.Port.Port
		}
		for _, l := range f.Levels {
			data.Moments = append(data.Moments, levelData{l.After.Seconds(), l.Ready})
		}
		list = append(list, data)
	}
	return list
}
