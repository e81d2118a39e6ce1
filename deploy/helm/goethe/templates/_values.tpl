{{/* Gives .Values what an earlier release lacked. Each template begins with this, because helm chooses their order. */}}
{{- define "goethe.completeValues" -}}
{{- include "goethe.addMissing" (list .Values (.Files.Get "files/added-values.yaml" | fromYaml)) -}}
{{- end -}}

{{/* `merge` would also replace false and empty values. A user may have removed single labels or resources. */}}
{{- define "goethe.addMissing" -}}
{{- $values := first . -}}
{{- range $key, $default := last . -}}
{{- if not (hasKey $values $key) -}}
{{- $_ := set $values $key $default -}}
{{- else if and (kindIs "map" $default) (kindIs "map" (get $values $key)) (not (has $key (list "labels" "resources"))) -}}
{{- include "goethe.addMissing" (list (get $values $key) $default) -}}
{{- end -}}
{{- end -}}
{{- end -}}
