apiVersion: v1
kind: Secret
metadata: {name: shop}
---
kind: {{ .Values.kind }}
metadata: {name: shop}
{{- if eq .Values.kind "Database" }}
apiVersion: example.com/v1
spec: {replicas: 2, image: {{ quote .Values.image }}, storage: 1Gi}
{{- else if eq .Values.kind "App" }}
apiVersion: example.com/v1
spec: {replicas: 2, image: {{ quote .Values.image }}, migration: [migrate]}
{{- else }}
apiVersion: apps/v1
spec:
  replicas: 2
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec: {containers: [{name: main, image: {{ quote .Values.image }}}]}
{{- end }}
