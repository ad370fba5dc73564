apiVersion: apps/v1
kind: Deployment
metadata:
  name: outbox-relay
spec:
  replicas: 2
  selector:
    matchLabels: { app: outbox-relay }
  template:
    metadata:
      labels: { app: outbox-relay }
    spec:
      # Longer than the relay's shutdown deadline.
      terminationGracePeriodSeconds: 30
      containers:
        - name: relay
          image: registry.example/outbox:0.2.0-dev
          envFrom:
            # With the keys OUTBOX_DATABASE and OUTBOX_BROKER.
            # If a service has a schema, its URL needs it: ?outbox_schema=messaging
            - secretRef: { name: outbox-relay }
          env:
            - { name: OUTBOX_RELAY_SHUTDOWN_DEADLINE, value: 20s }
          ports:
            - { name: monitoring, containerPort: 9464 }
          startupProbe:
            httpGet: { path: /health/live, port: monitoring }
            periodSeconds: 2
            failureThreshold: 30
          livenessProbe:
            httpGet: { path: /health/live, port: monitoring }
          readinessProbe:
            httpGet: { path: /health/ready, port: monitoring }
          securityContext:
            runAsNonRoot: true
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            seccompProfile: { type: RuntimeDefault }
