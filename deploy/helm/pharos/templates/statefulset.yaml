{{- include "pharos.refuseLossOfMajority" . }}
{{- include "pharos.refuseContradictions" . }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "pharos.name" . }}
  labels:
    {{- include "pharos.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ include "pharos.name" . }}-nodes
  # A cluster is founded when all nodes have met, so none may wait for another to be ready. With this
  # policy, Kubernetes may stop a pod for an upgrade while another one is down. The preStop hook
  # protects the majority in that case.
  podManagementPolicy: Parallel
  minReadySeconds: {{ .Values.minReadySeconds }}
  selector:
    matchLabels:
      {{- include "pharos.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "pharos.labels" . | nindent 8 }}
      annotations:
        # Nodes read their settings only when they start.
        checksum/settings: {{ include "pharos.settings" . | sha256sum | quote }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      # The variables for services, such as NACOS_SERVER_PORT=tcp://..., would be taken for settings.
      enableServiceLinks: false
      automountServiceAccountToken: false
      # The three steps of the preStop hook, and the ten seconds that a node may take to stop.
      {{- /* The value is absent after helm upgrade --reuse-values from an older chart. */}}
      {{- $majorityWait := hasKey .Values "majorityWaitSeconds" | ternary .Values.majorityWaitSeconds 43200 }}
      terminationGracePeriodSeconds: {{ add .Values.drainSeconds .Values.minReadySeconds $majorityWait 15 }}
      securityContext:
        runAsNonRoot: true
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
        {{- with .Values.podSecurityContext }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      affinity:
        podAntiAffinity:
          {{- if eq .Values.antiAffinity "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  {{- include "pharos.selector" . | nindent 18 }}
          {{- end }}
          preferredDuringSchedulingIgnoredDuringExecution:
            {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
            - weight: 100
              podAffinityTerm:
                topologyKey: {{ . }}
                labelSelector:
                  matchLabels:
                    {{- include "pharos.selector" $ | nindent 20 }}
            {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ . }}
        {{- end }}
      {{- end }}
      containers:
        - name: pharos
          image: "{{ required "image.repository is missing: no image is published, so build one and push it to your registry" .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: [-m, cluster]
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: NACOS_SERVER_IP
              value: $(POD_NAME).{{ include "pharos.domain" . }}
            - name: SERVER_PORT
              value: {{ .Values.port | quote }}
            - name: SERVER_SERVLET_CONTEXTPATH
              value: {{ .Values.contextPath | quote }}
            - name: PHAROS_CLUSTER_FILE
              value: /home/nacos/init.d/cluster.conf
            - name: PHAROS_CLUSTER_SECRET
              valueFrom:
                secretKeyRef:
                  name: {{ .Values.existingSecret | default (include "pharos.name" .) }}
                  key: cluster-secret
            {{- with .Values.previousSecret }}
            - name: PHAROS_CLUSTER_PREVIOUS_SECRET
              valueFrom:
                secretKeyRef:
                  name: {{ . }}
                  key: cluster-secret
            {{- end }}
            # On the volume, so that they outlast the pod.
            - name: PHAROS_LOGS
              value: /home/nacos/data/logs
            {{- with .Values.mysql }}
            {{- if .host }}
            - name: SPRING_DATASOURCE_PLATFORM
              value: mysql
            - name: MYSQL_SERVICE_HOST
              value: {{ include "pharos.hosts" (list .host (.port | default 3306)) | quote }}
            - name: MYSQL_SERVICE_PORT
              value: {{ .port | quote }}
            - name: MYSQL_SERVICE_DB_NAME
              value: {{ .database | quote }}
            - name: MYSQL_SERVICE_DB_PARAM
              value: {{ .parameters | quote }}
            - name: MYSQL_SERVICE_USER
              value: {{ .user | quote }}
            - name: MYSQL_SERVICE_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: {{ required "mysql.existingSecret is missing (expected: the name of a Secret with the key password)" .existingSecret }}
                  key: password
            {{- end }}
            {{- end }}
            {{- with .Values.postgresql }}
            {{- if .host }}
            - name: SPRING_SQL_INIT_PLATFORM
              value: postgresql
            - name: DB_URL_0
              value: {{ include "pharos.postgresqlUrl" . | quote }}
            - name: DB_USER
              value: {{ .user | default "nacos" | quote }}
            - name: DB_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: {{ required "postgresql.existingSecret is missing (expected: the name of a Secret with the key password)" .existingSecret }}
                  key: password
            {{- end }}
            {{- end }}
            {{- with .Values.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - name: http
              containerPort: {{ .Values.port }}
            - name: grpc
              containerPort: {{ add .Values.port 1000 }}
            - name: peers
              containerPort: {{ sub .Values.port 1000 }}
          # A new pod counts only once it takes writes. Otherwise an upgrade whose pods cannot join, or
          # cannot use the database, would go on to the last working one.
          startupProbe:
            httpGet:
              path: {{ include "pharos.contextPath" . }}/actuator/health/durable
              port: http
              scheme: {{ .Values.probeScheme }}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 1800
            terminationGracePeriodSeconds: 15
          # Depends neither on other nodes nor on the database: a restart brings back neither.
          livenessProbe:
            httpGet:
              path: {{ include "pharos.contextPath" . }}/v1/console/health/liveness
              port: http
              scheme: {{ .Values.probeScheme }}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
            # A node that hangs is restarted without the long wait of the preStop hook.
            terminationGracePeriodSeconds: 15
          # Fails only while another node can take the clients.
          readinessProbe:
            httpGet:
              path: {{ include "pharos.contextPath" . }}/v1/console/health/readiness
              port: http
              scheme: {{ .Values.probeScheme }}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          lifecycle:
            preStop:
              exec:
                # 1. Drain. It exits with 1 while a stop is not safe yet, and with 2 on the last node.
                # 2. Keep voting for minReadySeconds, in case the pod that was upgraded before fails.
                #    Older versions of Kubernetes ignore minReadySeconds with the policy Parallel.
                # 3. Keep voting for as long as the majority needs this node.
                command:
                  - sh
                  - -c
                  - |
                    timeout {{ .Values.drainSeconds | int }} sh -c 'while pharos drain; code=$?; [ $code = 1 ]; do sleep 2; done; exit $code'
                    [ $? = 2 ] || sleep {{ .Values.minReadySeconds | int }}
                    pharos drain --await-majority || true
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /home/nacos/data
            - name: settings
              mountPath: /home/nacos/init.d
              readOnly: true
            - name: start-output
              mountPath: /home/nacos/logs
            - name: tmp
              mountPath: /tmp
            {{- with .Values.volumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: settings
          configMap:
            name: {{ include "pharos.name" . }}
        - name: start-output
          emptyDir: {}
        - name: tmp
          emptyDir: {}
        {{- with .Values.volumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  # Also with a database: services, accounts and the identity of a node are in its data folder.
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.storage.size }}
