{{- /* The values are absent after helm upgrade --reuse-values from an older chart. */}}
{{- if (.Values.backup).enabled }}
{{- $backup := .Values.backup }}
{{- $login := required "backup.existingSecret is missing (expected: the name of a Secret with the keys user and password)" $backup.existingSecret }}
apiVersion: batch/v1
kind: CronJob
metadata:
  # The name of a CronJob has at most 52 characters.
  name: {{ include "pharos.name" . | trunc 45 | trimSuffix "-" }}-backup
  labels:
    {{- include "pharos.labels" . | nindent 4 }}
spec:
  schedule: {{ $backup.schedule | default "15 3 * * *" | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # A job that hangs must not block the next backups.
      activeDeadlineSeconds: 3600
      template:
        metadata:
          # These labels differ from the labels of the nodes, so that no Service selects this pod.
          labels:
            app.kubernetes.io/name: pharos-backup
            app.kubernetes.io/instance: {{ .Release.Name | quote }}
        spec:
          restartPolicy: Never
          enableServiceLinks: false
          automountServiceAccountToken: false
          securityContext:
            runAsNonRoot: true
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile:
              type: RuntimeDefault
            {{- with .Values.podSecurityContext }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          {{- with .Values.nodeSelector }}
          nodeSelector:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- with .Values.tolerations }}
          tolerations:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- with .Values.image.pullSecrets }}
          imagePullSecrets:
            {{- range . }}
            - name: {{ . }}
            {{- end }}
          {{- end }}
          containers:
            - name: backup
              image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
              imagePullPolicy: {{ .Values.image.pullPolicy }}
              command: [pharos]
              args:
                - backup
                - /backups/{{ include "pharos.name" . }}.backup
                - --keep={{ $backup.keep | default 14 | int }}
                - --server={{ lower .Values.probeScheme }}://{{ include "pharos.name" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}:{{ .Values.port }}{{ include "pharos.contextPath" . }}
                {{- range $backup.args }}
                - {{ quote . }}
                {{- end }}
              env:
                - name: PHAROS_USER
                  valueFrom:
                    secretKeyRef:
                      name: {{ $login }}
                      key: user
                - name: PHAROS_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: {{ $login }}
                      key: password
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop: [ALL]
              resources:
                {{- toYaml .Values.resources | nindent 16 }}
              volumeMounts:
                - name: backups
                  mountPath: /backups
                - name: tmp
                  mountPath: /tmp
                {{- with .Values.volumeMounts }}
                {{- toYaml . | nindent 16 }}
                {{- end }}
          volumes:
            - name: backups
              persistentVolumeClaim:
                claimName: {{ required "backup.existingClaim is missing (expected: the name of a PersistentVolumeClaim)" $backup.existingClaim }}
            - name: tmp
              emptyDir: {}
            {{- with .Values.volumes }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
{{- end }}
