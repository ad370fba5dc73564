# Alerts for outbox-runtime. The book's page "Alerts and dashboard" explains the setup.
#
# Each instance reports the gauges of the whole database, so the rules take their maximum. They add up only counters.
# The label `finding` is the code under which `outbox status` reports the same problem.
# The external label `outbox_runbooks` is the URL of your copy of the runbooks. Default: their path in the repository.
#
# One incident pages once: an alert is silent while that of its cause fires, and for 10 minutes after it, in which the
# backlog drains. That works because the alert of a cause has the shorter `for`.
groups:
  - name: outbox-monitoring
    rules:
      # It ends after a day, so that a removed service needs no change here.
      - alert: OutboxMetricsMissing
        expr: |
          max by (service) (max_over_time(outbox_sample_success[1d]))
            unless max by (service) (outbox_sample_success)
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.service }}: no instance reports metrics'
          description: "Its other alerts can't fire. Check that the service runs and that Prometheus scrapes it."
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#metrics-missing'

      - alert: OutboxNoMetrics
        expr: absent_over_time(outbox_sample_success[1d])
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'No service reports outbox metrics'
          description: 'No other alert of this file can fire. Check the scrape configuration.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#metrics-missing'

      - alert: OutboxDatabaseFailed
        expr: min by (service) (outbox_sample_success{source="database"}) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.service }}: an instance can't query its database"
          description: 'Run `outbox check --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#database-down'

      - alert: OutboxBrokerFailed
        expr: |
          min by (service) (outbox_sample_success{source="broker"}) == 0
            unless on (service) ALERTS{alertstate="firing", alertname=~"Outbox(DatabaseFailed|NoRelay)"}
        for: 5m
        labels:
          severity: critical
          finding: broker_failed
        annotations:
          summary: "{{ $labels.service }}: an instance can't query the broker"
          description: 'Run `outbox status --broker URL --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#broker-down'

  - name: outbox-instances
    rules:
      - alert: OutboxLeaseExpired
        expr: max by (service) (outbox_status_findings{code="expired_lease"}) > 0
        for: 2m
        labels:
          severity: warning
          finding: expired_lease
        annotations:
          summary: '{{ $labels.service }}: an instance no longer renews its lease'
          description: 'Run `outbox status --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#expired-lease'

      # `for` is longer than the range, so a single pause fires no alert.
      - alert: OutboxLeaseRenewedLate
        expr: sum by (service) (increase(outbox_relay_lease_changes_total{change="renewed_late"}[10m])) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.service }}: a relay repeatedly renews its lease too late'
          description: 'The process or its database pauses for longer than a lease.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#expired-lease'

      - alert: OutboxDegraded
        expr: |
          max by (service) (outbox_status_findings{code="degraded"}) > 0
            unless on (service) ALERTS{alertstate="firing", alertname=~"Outbox(DatabaseFailed|BrokerFailed|RelayCircuitOpen)"}
        for: 10m
        labels:
          severity: warning
          finding: degraded
        annotations:
          summary: '{{ $labels.service }}: an instance is degraded'
          description: 'Run `outbox status --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#degraded-instance'

  - name: outbox-relay
    rules:
      - alert: OutboxNoRelay
        expr: max by (service) (outbox_status_findings{code="no_relay"}) > 0
        for: 2m
        labels:
          severity: critical
          finding: no_relay
        annotations:
          summary: '{{ $labels.service }}: events are pending, and no relay runs'
          description: 'Start the service, or `outbox relay`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#backlog-grows'

      # Objective: the delay of events. Without a broker, a late consumer holds back the relay, so both have about the
      # same delay. The term with `abs` leaves that to OutboxConsumerLate. The last one leaves the reader of another
      # service to OutboxReaderLate.
      - alert: OutboxOldBacklog
        expr: |
          max by (service) (outbox_relay_oldest_pending_age_seconds) > 300
            unless on (service) max_over_time(ALERTS{alertstate="firing", alertname=~"Outbox(DatabaseFailed|BrokerFailed|NoRelay|RelayStopped|ReusedIds|ChangedBroker)"}[10m])
            unless on (service) abs(
              max by (service) (outbox_relay_oldest_pending_age_seconds) - (max by (service) (outbox_inbox_delay_seconds) > 300)
            ) < 120
            unless on (service) (
              outbox_status_findings{code="late_reader"} > 0 unless on (service) outbox_status_findings{code="old_backlog"} > 0
            )
        for: 2m
        labels:
          severity: critical
          finding: old_backlog
        annotations:
          summary: '{{ $labels.service }}: the oldest pending event is {{ $value | humanizeDuration }} old'
          description: 'Run `outbox check --broker URL --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#backlog-grows'

      - alert: OutboxRelayStopped
        expr: max by (service) (outbox_status_findings{code="relay_stopped"}) > 0
        for: 1m
        labels:
          severity: critical
          finding: relay_stopped
        annotations:
          summary: '{{ $labels.service }}: a setting of the database has stopped the relay'
          description: 'Run `outbox check --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#relay-stopped'

      - alert: OutboxRelayCircuitOpen
        expr: |
          max by (service) (outbox_relay_circuit_state) > 0
            unless on (service) outbox_sample_success{source="broker"} == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.service }}: the broker accepts no messages from a relay'
          description: 'Run `outbox status --broker URL --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#broker-down'

      - alert: OutboxRelayDeadLetters
        expr: max by (service) (outbox_relay_parked_messages{state="dead"}) > 0
        for: 1m
        labels:
          severity: warning
          finding: dead_letters
        annotations:
          summary: '{{ $labels.service }}: {{ $value }} event(s) could not be published and are dead'
          description: 'Run `outbox messages causes --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#dead-letters-after-a-deployment'

      # A counter appears with its first increment, which `increase` does not see. The second term finds it.
      - alert: OutboxEventsWithoutConsumer
        expr: |
          sum by (service) (
            increase(outbox_relay_without_subscription_total[1h]) > 0
            or (outbox_relay_without_subscription_total unless last_over_time(outbox_relay_without_subscription_total[10m] offset 1h))
          ) > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.service }}: the broker drops events that no consumer has subscribed to'
          description: 'Run `outbox status --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#events-without-a-consumer'

  - name: outbox-incidents
    rules:
      - alert: OutboxReusedIds
        expr: max by (service) (outbox_status_findings{code="reused_ids"}) > 0
        for: 1m
        labels:
          severity: critical
          finding: reused_ids
        annotations:
          summary: '{{ $labels.service }}: ids of the outbox are used again'
          description: 'Run `outbox status --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#reused-ids'

      - alert: OutboxReplacedSlot
        expr: max by (service) (outbox_status_findings{code="replaced_slot"}) > 0
        for: 1m
        labels:
          severity: critical
          finding: replaced_slot
        annotations:
          summary: '{{ $labels.service }}: the replication slot may have missed events'
          description: 'Run `outbox status --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#replaced-slot'

      - alert: OutboxChangedBroker
        expr: max by (service) (outbox_status_findings{code="changed_broker"}) > 0
        for: 1m
        labels:
          severity: critical
          finding: changed_broker
        annotations:
          summary: '{{ $labels.service }}: no relay has the broker of the service'
          description: 'Run `outbox status --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#changed-broker'

      - alert: OutboxLostCommits
        expr: max by (service) (outbox_status_findings{code="lost_commits"}) > 0
        for: 1m
        labels:
          severity: critical
          finding: lost_commits
        annotations:
          summary: '{{ $labels.service }}: the database may have lost commits of handlers'
          description: 'Run `outbox status --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#lost-commits'

      - alert: OutboxReplay
        expr: max by (service) (outbox_status_findings{code="replay"}) > 0
        for: 1m
        labels:
          severity: critical
          finding: replay
        annotations:
          summary: '{{ $labels.service }}: the broker delivers old messages again'
          description: 'Run `outbox status --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#replay'

      # The second term is explained at OutboxEventsWithoutConsumer.
      - alert: OutboxMessagesLost
        expr: |
          sum by (service, topic) (
            increase(outbox_inbox_gaps_total[1h]) > 0
            or (outbox_inbox_gaps_total unless last_over_time(outbox_inbox_gaps_total[10m] offset 1h))
          ) > 0
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.service }}: the broker removed unread messages of {{ $labels.topic }}'
          description: 'Run `outbox reconcile`. The alert ends after an hour, even without a repair.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#lost-messages'

      # For kubernetes/reconcile.yaml, with kube-state-metrics. A run that finds lost events fails, so the age of the
      # last success covers findings, errors and a job that no longer runs. A deleted CronJob is reported for 7 days.
      - alert: OutboxReconcileFailed
        expr: |
          time() - (
            max by (namespace, cronjob) (max_over_time(kube_cronjob_status_last_successful_time{cronjob=~"outbox-reconcile.*"}[7d]))
              or max by (namespace, cronjob) (max_over_time(kube_cronjob_created{cronjob=~"outbox-reconcile.*"}[7d]))
          ) > 26 * 3600
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.namespace }}/{{ $labels.cronjob }} has found lost events, fails or no longer runs'
          description: 'Read the log of its last job. It reports a lost event for only 3 days.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#reconcile-failed'

  - name: outbox-consumers
    rules:
      # Objective: the delay of events. Consumers share their subscription, so the service has one alert for all.
      - alert: OutboxConsumerLate
        expr: |
          max by (service) (outbox_inbox_delay_seconds) > 300
            unless on (service) max_over_time(ALERTS{alertstate="firing", alertname=~"Outbox(DatabaseFailed|BrokerFailed|NoRelay|RelayStopped|ReusedIds|ChangedBroker)"}[10m])
        for: 3m
        labels:
          severity: critical
          finding: late_consumer
        annotations:
          summary: '{{ $labels.service }}: a consumer is {{ $value | humanizeDuration }} late'
          description: 'Run `outbox status --broker URL --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#late-consumer'

      # A program reports the consumers of other programs as (other). That counts only if no consumer is named.
      - alert: OutboxDeadLetters
        expr: |
          max by (service, consumer) (outbox_inbox_parked_messages{state="dead", consumer!="(other)"}) > 0
            or on (service)
          max by (service, consumer) (outbox_inbox_parked_messages{state="dead", consumer="(other)"}) > 0
        for: 1m
        labels:
          severity: warning
          finding: dead_letters
        annotations:
          summary: '{{ $labels.service }}: {{ $labels.consumer }} has {{ $value }} dead letter(s)'
          description: 'Run `outbox messages causes --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#dead-letters-after-a-deployment'

      # Objective: the repair time.
      - alert: OutboxOldDeadLetter
        expr: max by (service) (outbox_oldest_dead_letter_age_seconds) > 4 * 3600
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.service }}: a dead letter has waited for {{ $value | humanizeDuration }}'
          description: 'Run `outbox messages causes --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#old-dead-letter'

      - alert: OutboxMessagesFailing
        expr: max by (service) (outbox_status_findings{code="failing"}) > 0
        for: 10m
        labels:
          severity: warning
          finding: failing
        annotations:
          summary: '{{ $labels.service }}: messages fail repeatedly'
          description: 'Run `outbox messages causes --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#failing-messages'

      - alert: OutboxConsumerCircuitOpen
        expr: max by (service, consumer) (outbox_inbox_circuit_state) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.service }}: all messages of {{ $labels.consumer }} fail'
          description: 'Run `outbox messages causes --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#failing-messages'

      - alert: OutboxMessagesStalled
        expr: max by (service) (outbox_status_findings{code="stalled"}) > 0
        for: 10m
        labels:
          severity: warning
          finding: stalled
        annotations:
          summary: '{{ $labels.service }}: parked messages wait for an instance'
          description: 'Run `outbox messages list --state waiting,retrying --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#stalled-messages'

      - alert: OutboxConsumerMissing
        expr: max by (service) (outbox_status_findings{code="missing_consumer"}) > 0
        for: 10m
        labels:
          severity: warning
          finding: missing_consumer
        annotations:
          summary: '{{ $labels.service }}: handlers of a consumer run nowhere'
          description: 'Run `outbox consumers list --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#consumer-removed'

      # Only instances that run the consumer report the first metric.
      - alert: OutboxConsumerPaused
        expr: |
          max by (service, consumer) (outbox_inbox_paused) > 0
            or on (service)
          max by (service) (outbox_status_findings{code="consumer_paused"}) > 0
        for: 30m
        labels:
          severity: warning
          finding: consumer_paused
        annotations:
          summary: '{{ $labels.service }}: {{ or $labels.consumer "a consumer" }} is still paused'
          description: 'Run `outbox status --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#paused-consumer'

      # Objective: the delay of events.
      - alert: OutboxConsumerBehind
        expr: max by (service) (outbox_inbox_unread_messages) > 10000
        for: 10m
        labels:
          severity: warning
          finding: consumer_behind
        annotations:
          summary: '{{ $labels.service }}: {{ $value }} messages wait at the broker'
          description: 'Run `outbox status --broker URL --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#consumer-behind'

      # Objective: the delay of events. The service that owns the outbox reports it, so the reader can be down.
      - alert: OutboxReaderLate
        expr: max by (service, reader) (outbox_reader_delay_seconds) > 300
        for: 2m
        labels:
          severity: warning
          finding: late_reader
        annotations:
          summary: '{{ $labels.service }}: the reader {{ $labels.reader }} is {{ $value | humanizeDuration }} behind'
          description: 'Retention waits for it. Run `outbox consumers list --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#late-reader'

      # Some duplicates are normal. `for` is longer than the range, so the burst after a crash fires no alert.
      - alert: OutboxDuplicateSurge
        expr: |
          sum by (service, consumer) (rate(outbox_inbox_duplicates_total[5m])) > 0.1
            and
          sum by (service, consumer) (rate(outbox_inbox_duplicates_total[5m]))
            > 0.25 * sum by (service, consumer) (
              rate(outbox_inbox_handler_duration_seconds_count{outcome=~"committed|duplicate"}[5m])
            )
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.service }}: more than a quarter of the messages of {{ $labels.consumer }} are duplicates'
          description: 'They have no second effect, but something keeps delivering them again.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#surge-of-duplicates'

  - name: outbox-workflows
    rules:
      # Only instances that have the call or the saga report the first metric of these two rules. Unlike the finding, that
      # of calls includes those in automatic retry.
      - alert: OutboxUnknownCalls
        expr: |
          max by (service, call) (outbox_call_unsettled{state="unknown"}) > 0
            and on (service) outbox_status_findings{code="unknown_calls"} > 0
            or on (service)
          max by (service) (outbox_status_findings{code="unknown_calls"}) > 0
        for: 5m
        labels:
          severity: warning
          finding: unknown_calls
        annotations:
          summary: '{{ $labels.service }}: the result of {{ or $labels.call "an external call" }} is unknown'
          description: 'Run `outbox calls list --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#unknown-call'

      - alert: OutboxOverdueSchedules
        expr: max by (service) (outbox_status_findings{code="overdue_schedules"}) > 0
        for: 5m
        labels:
          severity: warning
          finding: overdue_schedules
        annotations:
          summary: '{{ $labels.service }}: a recurring event is not raised'
          description: 'Run `outbox status --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#overdue-schedule'

      - alert: OutboxOverdueSagas
        expr: |
          max by (service, saga) (outbox_saga_overdue) > 0
            or on (service)
          max by (service) (outbox_status_findings{code="overdue_sagas"}) > 0
        for: 5m
        labels:
          severity: warning
          finding: overdue_sagas
        annotations:
          summary: '{{ $labels.service }}: {{ or $labels.saga "a saga" }} is overdue'
          description: 'Run `outbox sagas list --overdue --service {{ $labels.service }}`.'
          runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#overdue-saga'
