# Searches for lost events each night. The alert OutboxReconcileFailed watches the CronJobs named outbox-reconcile*.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: outbox-reconcile
spec:
  schedule: "47 2 * * *"
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 3
  jobTemplate:
    spec:
      backoffLimit: 2
      # A hanging run would block the next ones. If you raise this limit, raise the alert's 26 hours too.
      activeDeadlineSeconds: 3600
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: reconcile
              # Your service, with `outbox` as a subcommand: only that program recognises skipped duplicates.
              # If all handlers have the key "{message_id}", the command's image works too. Remove "outbox" below.
              image: registry.example/ordering:1.0.0
              # The ranges overlap, so a missed night leaves no event unchecked.
              args: ["outbox", "reconcile", "--since=3d", "--grace=1h"]
              envFrom:
                # The service's configuration. OUTBOX_DATABASE adds the databases of the services whose events it handles.
                # Their consumers are checked too. Link their handlers, or a duplicate that they skip fails the job.
                # If a service has a schema, its URL needs it: ?outbox_schema=messaging
                - secretRef: { name: outbox-reconcile }
              securityContext:
                runAsNonRoot: true
                readOnlyRootFilesystem: true
                allowPrivilegeEscalation: false
                capabilities: { drop: [ALL] }
                seccompProfile: { type: RuntimeDefault }
