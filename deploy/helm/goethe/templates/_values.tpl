{{/* Gives .Values what an earlier release lacked. Each template begins with this, because helm chooses their order. */}}
{{- define "goethe.completeValues" -}}
{{- /*
If helm had the defaults of labels and resources, the user has removed those that are missing. It had them if the
backup has both a claim and a class: they came in the same release, and a user needs at most one of the two.
*/ -}}
{{- $backup := .Values.backup | default dict -}}
{{- $hadDefaults := and (hasKey $backup "claimName") (hasKey ($backup.storage | default dict) "className") -}}
{{- $complete := ternary (list "labels" "resources") (list) $hadDefaults -}}
{{- include "goethe.addMissing" (list .Values (.Files.Get "files/added-values.yaml" | fromYaml) $complete) -}}
{{- end -}}

{{/* `merge` would also replace false and empty values. */}}
{{- define "goethe.addMissing" -}}
{{- $values := first . -}}
{{- $complete := last . -}}
{{- range $key, $default := index . 1 -}}
{{- if not (hasKey $values $key) -}}
{{- $_ := set $values $key $default -}}
{{- else if and (kindIs "map" $default) (kindIs "map" (get $values $key)) (not (has $key $complete)) -}}
{{- include "goethe.addMissing" (list (get $values $key) $default $complete) -}}
{{- end -}}
{{- end -}}
{{- end -}}
