# `outbox relay` removes no published events. Without an app that does, the outbox grows for ever.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: outbox-purge
spec:
  schedule: "17 3 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            # If OUTBOX_DATABASE has several databases, add a container with "--service=NAME" for each.
            - name: purge
              image: registry.example/outbox:0.2.0-dev
              args: ["purge", "--older-than=30d", "--yes", "--by=outbox-purge", "--reason=retention"]
              envFrom:
                - secretRef: { name: outbox-relay }
              securityContext:
                runAsNonRoot: true
                readOnlyRootFilesystem: true
                allowPrivilegeEscalation: false
                capabilities: { drop: [ALL] }
                seccompProfile: { type: RuntimeDefault }
