apiVersion: apps/v1
kind: Deployment
metadata:
  name: outbox-console
spec:
  selector:
    matchLabels: { app: outbox-console }
  template:
    metadata:
      labels: { app: outbox-console }
    spec:
      containers:
        - name: console
          image: registry.example/outbox:0.2.0-dev
          # Add "--operators=NAME,NAME" for the users who may make changes.
          args: ["console", "--listen=0.0.0.0:8080", "--user-header=X-Forwarded-Email"]
          envFrom:
            # With the keys OUTBOX_DATABASE and OUTBOX_CONSOLE_SECRET.
            # If a service has a schema, its URL needs it: ?outbox_schema=messaging
            - secretRef: { name: outbox-console }
          ports:
            - { name: http, containerPort: 8080 }
          readinessProbe:
            tcpSocket: { port: http }
          securityContext:
            runAsNonRoot: true
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            seccompProfile: { type: RuntimeDefault }
---
# The upstream of your authenticating proxy. The console refuses each request without the secret.
apiVersion: v1
kind: Service
metadata:
  name: outbox-console
spec:
  selector: { app: outbox-console }
  ports:
    - { name: http, port: 80, targetPort: http }
