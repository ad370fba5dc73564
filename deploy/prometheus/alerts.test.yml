# Run with `promtool test rules alerts.test.yml`.
#
# A series has one value for each minute. The service `shop` has the problem, and the others nearly have it.
rule_files:
  - alerts.yml
evaluation_interval: 1m

tests:
  - name: all instances of a service vanish; not one of two, and not for a restart
    interval: 1m
    input_series:
      - series: 'outbox_sample_success{service="shop", instance="a", source="database"}'
        values: 1x4 stale
      - series: 'outbox_sample_success{service="scaled", instance="a", source="database"}'
        values: 1x4 stale
      - series: 'outbox_sample_success{service="scaled", instance="b", source="database"}'
        values: 1x30
      - series: 'outbox_sample_success{service="restarted", instance="a", source="database"}'
        values: 1x4 stale _x2 1x30
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxMetricsMissing", alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxMetricsMissing", alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxMetricsMissing", alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }

  - name: a service that vanished a day ago counts as removed
    interval: 1m
    input_series:
      - series: 'outbox_sample_success{service="shop", instance="a", source="database"}'
        values: 1 stale
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxMetricsMissing", alertstate="firing"})
        eval_time: 23h
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxMetricsMissing", alertstate="firing"})
        eval_time: 25h
        exp_samples: []

  - name: nothing is scraped
    interval: 1m
    input_series: []
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxNoMetrics", alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxNoMetrics", alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - { labels: '{}', value: 1 }

  - name: something was scraped
    interval: 1m
    input_series:
      - series: 'outbox_sample_success{service="shop", instance="a", source="database"}'
        values: 1 stale
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxNoMetrics", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: one of two instances can't query the database
    interval: 1m
    input_series:
      - series: 'outbox_sample_success{service="shop", instance="a", source="database"}'
        values: 0+0x10
      - series: 'outbox_sample_success{service="shop", instance="b", source="database"}'
        values: 1x10
      - series: 'outbox_sample_success{service="brief", instance="a", source="database"}'
        values: 0+0x1 1x10
      - series: 'outbox_sample_success{service="other", instance="a", source="broker"}'
        values: 0+0x10
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxDatabaseFailed", alertstate="firing"})
        eval_time: 1m
        exp_samples: []
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxDatabaseFailed", alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }

  - name: one of two instances can't query the broker
    interval: 1m
    input_series:
      - series: 'outbox_sample_success{service="shop", instance="a", source="broker"}'
        values: 0+0x10
      - series: 'outbox_sample_success{service="shop", instance="b", source="broker"}'
        values: 1x10
      - series: 'outbox_sample_success{service="brief", instance="a", source="broker"}'
        values: 0+0x4 1x10
      - series: 'outbox_sample_success{service="other", instance="a", source="database"}'
        values: 0+0x10
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxBrokerFailed", alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxBrokerFailed", alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }

  - name: the finding expired_lease lasts, and ends
    interval: 1m
    input_series:
      - series: 'outbox_status_findings{service="shop", instance="a", code="expired_lease"}'
        values: 1x2 0
      - series: 'outbox_status_findings{service="shop", instance="b", code="expired_lease"}'
        values: 1x2 0
      - series: 'outbox_status_findings{service="brief", instance="a", code="expired_lease"}'
        values: 1x1 0+0x2
      - series: 'outbox_status_findings{service="other", instance="a", code="dead_letters"}'
        values: 1x3
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxLeaseExpired", alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxLeaseExpired", alertstate="firing"})
        eval_time: 3m
        exp_samples: []

  - name: the finding degraded lasts, and ends
    interval: 1m
    input_series:
      - series: 'outbox_status_findings{service="shop", instance="a", code="degraded"}'
        values: 1x10 0
      - series: 'outbox_status_findings{service="shop", instance="b", code="degraded"}'
        values: 1x10 0
      - series: 'outbox_status_findings{service="brief", instance="a", code="degraded"}'
        values: 1x9 0+0x2
      - series: 'outbox_status_findings{service="other", instance="a", code="dead_letters"}'
        values: 1x11
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxDegraded", alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxDegraded", alertstate="firing"})
        eval_time: 11m
        exp_samples: []

  - name: the finding no_relay lasts, and ends
    interval: 1m
    input_series:
      - series: 'outbox_status_findings{service="shop", instance="a", code="no_relay"}'
        values: 1x2 0
      - series: 'outbox_status_findings{service="shop", instance="b", code="no_relay"}'
        values: 1x2 0
      - series: 'outbox_status_findings{service="brief", instance="a", code="no_relay"}'
        values: 1x1 0+0x2
      - series: 'outbox_status_findings{service="other", instance="a", code="dead_letters"}'
        values: 1x3
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxNoRelay", alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxNoRelay", alertstate="firing"})
        eval_time: 3m
        exp_samples: []

  - name: the finding relay_stopped lasts, and ends
    interval: 1m
    input_series:
      - series: 'outbox_status_findings{service="shop", instance="a", code="relay_stopped"}'
        values: 1x1 0
      - series: 'outbox_status_findings{service="shop", instance="b", code="relay_stopped"}'
        values: 1x1 0
      - series: 'outbox_status_findings{service="brief", instance="a", code="relay_stopped"}'
        values: 1 0+0x2
      - series: 'outbox_status_findings{service="other", instance="a", code="dead_letters"}'
        values: 1x2
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxRelayStopped", alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxRelayStopped", alertstate="firing"})
        eval_time: 2m
        exp_samples: []

  - name: the finding reused_ids lasts, and ends
    interval: 1m
    input_series:
      - series: 'outbox_status_findings{service="shop", instance="a", code="reused_ids"}'
        values: 1x1 0
      - series: 'outbox_status_findings{service="shop", instance="b", code="reused_ids"}'
        values: 1x1 0
      - series: 'outbox_status_findings{service="brief", instance="a", code="reused_ids"}'
        values: 1 0+0x2
      - series: 'outbox_status_findings{service="other", instance="a", code="dead_letters"}'
        values: 1x2
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxReusedIds", alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxReusedIds", alertstate="firing"})
        eval_time: 2m
        exp_samples: []

  - name: the finding replaced_slot lasts, and ends
    interval: 1m
    input_series:
      - series: 'outbox_status_findings{service="shop", instance="a", code="replaced_slot"}'
        values: 1x1 0
      - series: 'outbox_status_findings{service="shop", instance="b", code="replaced_slot"}'
        values: 1x1 0
      - series: 'outbox_status_findings{service="brief", instance="a", code="replaced_slot"}'
        values: 1 0+0x2
      - series: 'outbox_status_findings{service="other", instance="a", code="dead_letters"}'
        values: 1x2
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxReplacedSlot", alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxReplacedSlot", alertstate="firing"})
        eval_time: 2m
        exp_samples: []

  - name: the finding changed_broker lasts, and ends
    interval: 1m
    input_series:
      - series: 'outbox_status_findings{service="shop", instance="a", code="changed_broker"}'
        values: 1x1 0
      - series: 'outbox_status_findings{service="shop", instance="b", code="changed_broker"}'
        values: 1x1 0
      - series: 'outbox_status_findings{service="brief", instance="a", code="changed_broker"}'
        values: 1 0+0x2
      - series: 'outbox_status_findings{service="other", instance="a", code="dead_letters"}'
        values: 1x2
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxChangedBroker", alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxChangedBroker", alertstate="firing"})
        eval_time: 2m
        exp_samples: []

  - name: the stopped reader of another service pages nobody here
    interval: 1m
    input_series:
      - series: 'outbox_relay_oldest_pending_age_seconds{service="read", instance="a"}'
        values: 400+60x5
      - series: 'outbox_status_findings{service="read", instance="a", code="late_reader"}'
        values: 1x5
      - series: 'outbox_relay_oldest_pending_age_seconds{service="stuck", instance="a"}'
        values: 400+60x5
      - series: 'outbox_status_findings{service="stuck", instance="a", code="late_reader"}'
        values: 1x5
      - series: 'outbox_status_findings{service="stuck", instance="a", code="old_backlog"}'
        values: 1x5
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxOldBacklog", alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - { labels: '{service="stuck"}', value: 1 }

  - name: the finding lost_commits lasts, and ends
    interval: 1m
    input_series:
      - series: 'outbox_status_findings{service="shop", instance="a", code="lost_commits"}'
        values: 1x1 0
      - series: 'outbox_status_findings{service="shop", instance="b", code="lost_commits"}'
        values: 1x1 0
      - series: 'outbox_status_findings{service="brief", instance="a", code="lost_commits"}'
        values: 1 0+0x2
      - series: 'outbox_status_findings{service="other", instance="a", code="dead_letters"}'
        values: 1x2
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxLostCommits", alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxLostCommits", alertstate="firing"})
        eval_time: 2m
        exp_samples: []

  - name: the finding replay lasts, and ends
    interval: 1m
    input_series:
      - series: 'outbox_status_findings{service="shop", instance="a", code="replay"}'
        values: 1x1 0
      - series: 'outbox_status_findings{service="shop", instance="b", code="replay"}'
        values: 1x1 0
      - series: 'outbox_status_findings{service="brief", instance="a", code="replay"}'
        values: 1 0+0x2
      - series: 'outbox_status_findings{service="other", instance="a", code="dead_letters"}'
        values: 1x2
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxReplay", alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxReplay", alertstate="firing"})
        eval_time: 2m
        exp_samples: []

  - name: the finding failing lasts, and ends
    interval: 1m
    input_series:
      - series: 'outbox_status_findings{service="shop", instance="a", code="failing"}'
        values: 1x10 0
      - series: 'outbox_status_findings{service="shop", instance="b", code="failing"}'
        values: 1x10 0
      - series: 'outbox_status_findings{service="brief", instance="a", code="failing"}'
        values: 1x9 0+0x2
      - series: 'outbox_status_findings{service="other", instance="a", code="dead_letters"}'
        values: 1x11
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxMessagesFailing", alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxMessagesFailing", alertstate="firing"})
        eval_time: 11m
        exp_samples: []

  - name: the finding stalled lasts, and ends
    interval: 1m
    input_series:
      - series: 'outbox_status_findings{service="shop", instance="a", code="stalled"}'
        values: 1x10 0
      - series: 'outbox_status_findings{service="shop", instance="b", code="stalled"}'
        values: 1x10 0
      - series: 'outbox_status_findings{service="brief", instance="a", code="stalled"}'
        values: 1x9 0+0x2
      - series: 'outbox_status_findings{service="other", instance="a", code="dead_letters"}'
        values: 1x11
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxMessagesStalled", alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxMessagesStalled", alertstate="firing"})
        eval_time: 11m
        exp_samples: []

  - name: the finding missing_consumer lasts, and ends
    interval: 1m
    input_series:
      - series: 'outbox_status_findings{service="shop", instance="a", code="missing_consumer"}'
        values: 1x10 0
      - series: 'outbox_status_findings{service="shop", instance="b", code="missing_consumer"}'
        values: 1x10 0
      - series: 'outbox_status_findings{service="brief", instance="a", code="missing_consumer"}'
        values: 1x9 0+0x2
      - series: 'outbox_status_findings{service="other", instance="a", code="dead_letters"}'
        values: 1x11
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxConsumerMissing", alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxConsumerMissing", alertstate="firing"})
        eval_time: 11m
        exp_samples: []

  - name: leases are late again and again, across a restart; not once
    interval: 1m
    input_series:
      - series: 'outbox_relay_lease_changes_total{service="shop", instance="a", change="renewed_late"}'
        values: 64+64x8 64+64x20
      - series: 'outbox_relay_lease_changes_total{service="once", instance="a", change="renewed_late"}'
        values: 64 128x30
      - series: 'outbox_relay_lease_changes_total{service="other", instance="a", change="claimed"}'
        values: 0+64x30
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxLeaseRenewedLate", alertstate="firing"})
        eval_time: 15m
        exp_samples: []
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxLeaseRenewedLate", alertstate="firing"})
        eval_time: 16m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }

  - name: the backlog is old; the ages of two instances are not added
    interval: 1m
    input_series:
      - series: 'outbox_relay_oldest_pending_age_seconds{service="shop", instance="a"}'
        values: 301x5
      - series: 'outbox_relay_oldest_pending_age_seconds{service="shop", instance="b"}'
        values: 301x5
      - series: 'outbox_relay_oldest_pending_age_seconds{service="near", instance="a"}'
        values: 300x5
      - series: 'outbox_relay_oldest_pending_age_seconds{service="near", instance="b"}'
        values: 300x5
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxOldBacklog", alertstate="firing"})
        eval_time: 1m
        exp_samples: []
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxOldBacklog", alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }
    alert_rule_test:
      - alertname: OutboxOldBacklog
        eval_time: 2m
        exp_alerts:
          - exp_labels: { service: shop, severity: critical, finding: old_backlog }
            exp_annotations:
              summary: 'shop: the oldest pending event is 5m 1s old'
              description: 'Run `outbox check --broker URL --service shop`.'
              runbook_url: book/src/runbooks.md#backlog-grows

  - name: the circuit of a relay stays open or half-open
    interval: 1m
    input_series:
      - series: 'outbox_relay_circuit_state{service="shop", instance="a"}'
        values: 2 1 2 0
      - series: 'outbox_relay_circuit_state{service="shop", instance="b"}'
        values: 0+0x3
      - series: 'outbox_relay_circuit_state{service="brief", instance="a"}'
        values: 2 1 0 0
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxRelayCircuitOpen", alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxRelayCircuitOpen", alertstate="firing"})
        eval_time: 3m
        exp_samples: []

  - name: a relay has dead letters, which two instances report
    interval: 1m
    input_series:
      - series: 'outbox_relay_parked_messages{service="shop", instance="a", state="dead"}'
        values: 3x2
      - series: 'outbox_relay_parked_messages{service="shop", instance="b", state="dead"}'
        values: 3x2
      - series: 'outbox_relay_parked_messages{service="near", instance="a", state="dead"}'
        values: 0+0x2
      - series: 'outbox_relay_parked_messages{service="near", instance="a", state="retrying"}'
        values: 9x2
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxRelayDeadLetters", alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }
    alert_rule_test:
      - alertname: OutboxRelayDeadLetters
        eval_time: 1m
        exp_alerts:
          - exp_labels: { service: shop, severity: warning, finding: dead_letters }
            exp_annotations:
              summary: 'shop: 3 event(s) could not be published and are dead'
              description: 'Run `outbox messages causes --service shop`.'
              runbook_url: book/src/runbooks.md#dead-letters-after-a-deployment

  - name: an event has no consumer, and the counter is new, increases or is reset
    interval: 1m
    input_series:
      - series: 'outbox_relay_without_subscription_total{service="shop", instance="a"}'
        values: _x90 1x80
      - series: 'outbox_relay_without_subscription_total{service="again", instance="a"}'
        values: 1x89 2x80
      - series: 'outbox_relay_without_subscription_total{service="reset", instance="a"}'
        values: 5x89 1x80
      - series: 'outbox_relay_without_subscription_total{service="earlier", instance="a"}'
        values: 5x170
      - series: 'outbox_relay_without_subscription_total{service="restarted", instance="a"}'
        values: 5x84 stale
      - series: 'outbox_relay_without_subscription_total{service="unscraped", instance="a"}'
        values: 5x28 stale _x3 5x140
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxEventsWithoutConsumer", alertstate="firing"})
        eval_time: 89m
        exp_samples: []
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxEventsWithoutConsumer", alertstate="firing"})
        eval_time: 90m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }
          - { labels: '{service="again"}', value: 1 }
          - { labels: '{service="reset"}', value: 1 }
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxEventsWithoutConsumer", alertstate="firing"})
        eval_time: 155m
        exp_samples: []

  - name: the broker has removed messages, and the counter is new, increases or is reset
    interval: 1m
    input_series:
      - series: 'outbox_inbox_gaps_total{service="shop", instance="a", topic="events"}'
        values: _x90 1x80
      - series: 'outbox_inbox_gaps_total{service="again", instance="a", topic="events"}'
        values: 1x89 2x80
      - series: 'outbox_inbox_gaps_total{service="reset", instance="a", topic="events"}'
        values: 5x89 1x80
      - series: 'outbox_inbox_gaps_total{service="earlier", instance="a", topic="events"}'
        values: 5x170
      - series: 'outbox_inbox_gaps_total{service="restarted", instance="a", topic="events"}'
        values: 5x84 stale
      - series: 'outbox_inbox_gaps_total{service="unscraped", instance="a", topic="events"}'
        values: 5x28 stale _x3 5x140
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxMessagesLost", alertstate="firing"})
        eval_time: 89m
        exp_samples: []
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxMessagesLost", alertstate="firing"})
        eval_time: 90m
        exp_samples:
          - { labels: '{service="shop", topic="events"}', value: 1 }
          - { labels: '{service="again", topic="events"}', value: 1 }
          - { labels: '{service="reset", topic="events"}', value: 1 }
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxMessagesLost", alertstate="firing"})
        eval_time: 155m
        exp_samples: []

  - name: dead letters count once, whichever programs report them
    interval: 1m
    external_labels:
      outbox_runbooks: https://wiki.example/runbooks.html
    input_series:
      - series: 'outbox_inbox_parked_messages{service="shop", instance="a", consumer="mail", state="dead"}'
        values: 3x2
      - series: 'outbox_inbox_parked_messages{service="shop", instance="b", consumer="mail", state="dead"}'
        values: 3x2
      - series: 'outbox_inbox_parked_messages{service="shop", instance="relay", consumer="(other)", state="dead"}'
        values: 3x2
      - series: 'outbox_inbox_parked_messages{service="near", instance="a", consumer="mail", state="dead"}'
        values: 0+0x2
      - series: 'outbox_inbox_parked_messages{service="near", instance="a", consumer="mail", state="waiting"}'
        values: 9x2
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxDeadLetters", alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - { labels: '{service="shop", consumer="mail"}', value: 1 }
    alert_rule_test:
      - alertname: OutboxDeadLetters
        eval_time: 1m
        exp_alerts:
          - exp_labels: { service: shop, consumer: mail, severity: warning, finding: dead_letters }
            exp_annotations:
              summary: 'shop: mail has 3 dead letter(s)'
              description: 'Run `outbox messages causes --service shop`.'
              runbook_url: https://wiki.example/runbooks.html#dead-letters-after-a-deployment

  - name: a consumer that no program has has dead letters
    interval: 1m
    input_series:
      - series: 'outbox_inbox_parked_messages{service="shop", instance="a", consumer="mail", state="dead"}'
        values: 0+0x2
      - series: 'outbox_inbox_parked_messages{service="shop", instance="a", consumer="(other)", state="dead"}'
        values: 3x2
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxDeadLetters", alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - { labels: '{service="shop", consumer="(other)"}', value: 1 }

  - name: a dead letter is older than four hours; the ages of two instances are not added
    interval: 1m
    input_series:
      - series: 'outbox_oldest_dead_letter_age_seconds{service="shop", instance="a"}'
        values: 14401x1 0
      - series: 'outbox_oldest_dead_letter_age_seconds{service="near", instance="a"}'
        values: 14400x2
      - series: 'outbox_oldest_dead_letter_age_seconds{service="near", instance="b"}'
        values: 14400x2
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxOldDeadLetter", alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxOldDeadLetter", alertstate="firing"})
        eval_time: 2m
        exp_samples: []

  - name: the circuit of a consumer stays open
    interval: 1m
    input_series:
      - series: 'outbox_inbox_circuit_state{service="shop", instance="a", consumer="mail"}'
        values: 2x5 0
      - series: 'outbox_inbox_circuit_state{service="brief", instance="a", consumer="mail"}'
        values: 2x4 0+0x1
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxConsumerCircuitOpen", alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - { labels: '{service="shop", consumer="mail"}', value: 1 }
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxConsumerCircuitOpen", alertstate="firing"})
        eval_time: 6m
        exp_samples: []

  - name: a consumer stays paused, also one that no instance runs
    interval: 1m
    input_series:
      - series: 'outbox_inbox_paused{service="shop", instance="a", consumer="mail"}'
        values: 1x30 0
      - series: 'outbox_inbox_paused{service="shop", instance="b", consumer="mail"}'
        values: 1x30 0
      - series: 'outbox_status_findings{service="shop", instance="a", code="consumer_paused"}'
        values: 1x30 0
      - series: 'outbox_status_findings{service="stopped", instance="a", code="consumer_paused"}'
        values: 1x30 0
      - series: 'outbox_inbox_paused{service="brief", instance="a", consumer="mail"}'
        values: 1x29 0+0x1
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxConsumerPaused", alertstate="firing"})
        eval_time: 29m
        exp_samples: []
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxConsumerPaused", alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - { labels: '{service="shop", consumer="mail"}', value: 1 }
          - { labels: '{service="stopped"}', value: 1 }
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxConsumerPaused", alertstate="firing"})
        eval_time: 31m
        exp_samples: []

  - name: messages wait at the broker; the numbers of two instances are not added
    interval: 1m
    input_series:
      - series: 'outbox_inbox_unread_messages{service="shop", instance="a"}'
        values: 10001x10
      - series: 'outbox_inbox_unread_messages{service="shop", instance="b"}'
        values: NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN
      - series: 'outbox_inbox_unread_messages{service="near", instance="a"}'
        values: 10000x10
      - series: 'outbox_inbox_unread_messages{service="near", instance="b"}'
        values: 10000x10
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxConsumerBehind", alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxConsumerBehind", alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }

  - name: a reader holds events back; not the other readers of that outbox
    interval: 1m
    input_series:
      - series: 'outbox_reader_delay_seconds{service="shop", instance="a", reader="billing"}'
        values: 301+60x10
      - series: 'outbox_reader_delay_seconds{service="shop", instance="b", reader="billing"}'
        values: 301+60x10
      - series: 'outbox_reader_delay_seconds{service="shop", instance="a", reader="near"}'
        values: 300x10
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxReaderLate", alertstate="firing"})
        eval_time: 1m
        exp_samples: []
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxReaderLate", alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - { labels: '{service="shop", reader="billing"}', value: 1 }

  - name: duplicates last, across a restart and on two instances; not a small share, a few, a burst or a reset
    interval: 1m
    input_series:
      - series: 'outbox_inbox_duplicates_total{service="shop", instance="a", consumer="mail"}'
        values: 0+60x9 60+60x20
      - series: 'outbox_inbox_handler_duration_seconds_count{service="shop", instance="a", outcome="duplicate", consumer="mail"}'
        values: 0+60x9 60+60x20
      - series: 'outbox_inbox_handler_duration_seconds_count{service="shop", instance="a", outcome="committed", consumer="mail"}'
        values: 0+120x9 120+120x20
      - series: 'outbox_inbox_duplicates_total{service="split", instance="a", consumer="mail"}'
        values: 0+5x30
      - series: 'outbox_inbox_handler_duration_seconds_count{service="split", instance="a", outcome="duplicate", consumer="mail"}'
        values: 0+5x30
      - series: 'outbox_inbox_duplicates_total{service="split", instance="b", consumer="mail"}'
        values: 0+5x30
      - series: 'outbox_inbox_handler_duration_seconds_count{service="split", instance="b", outcome="duplicate", consumer="mail"}'
        values: 0+5x30
      - series: 'outbox_inbox_duplicates_total{service="busy", instance="a", consumer="mail"}'
        values: 0+60x30
      - series: 'outbox_inbox_handler_duration_seconds_count{service="busy", instance="a", outcome="duplicate", consumer="mail"}'
        values: 0+60x30
      - series: 'outbox_inbox_handler_duration_seconds_count{service="busy", instance="a", outcome="committed", consumer="mail"}'
        values: 0+190x30
      - series: 'outbox_inbox_duplicates_total{service="quiet", instance="a", consumer="mail"}'
        values: 0+5x30
      - series: 'outbox_inbox_handler_duration_seconds_count{service="quiet", instance="a", outcome="duplicate", consumer="mail"}'
        values: 0+5x30
      - series: 'outbox_inbox_duplicates_total{service="burst", instance="a", consumer="mail"}'
        values: 1x7 5000x22
      - series: 'outbox_inbox_handler_duration_seconds_count{service="burst", instance="a", outcome="duplicate", consumer="mail"}'
        values: 1x7 5000x22
      - series: 'outbox_inbox_handler_duration_seconds_count{service="burst", instance="a", outcome="committed", consumer="mail"}'
        values: 0+60x30
      - series: 'outbox_inbox_duplicates_total{service="reset", instance="a", consumer="mail"}'
        values: 9000x7 1x22
      - series: 'outbox_inbox_handler_duration_seconds_count{service="reset", instance="a", outcome="duplicate", consumer="mail"}'
        values: 9000x7 1x22
      - series: 'outbox_inbox_handler_duration_seconds_count{service="reset", instance="a", outcome="committed", consumer="mail"}'
        values: 0+1x30
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxDuplicateSurge", alertstate="firing"})
        eval_time: 10m
        exp_samples: []
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxDuplicateSurge", alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - { labels: '{service="shop", consumer="mail"}', value: 1 }
          - { labels: '{service="split", consumer="mail"}', value: 1 }

  - name: the result of a call stays unknown, also of one that no instance has
    interval: 1m
    input_series:
      - series: 'outbox_call_unsettled{service="shop", instance="a", call="charge", state="unknown"}'
        values: 1x5
      - series: 'outbox_call_unsettled{service="shop", instance="b", call="charge", state="unknown"}'
        values: 1x5
      - series: 'outbox_status_findings{service="shop", instance="a", code="unknown_calls"}'
        values: 1x5
      - series: 'outbox_status_findings{service="removed", instance="a", code="unknown_calls"}'
        values: 1x5
      - series: 'outbox_call_unsettled{service="brief", instance="a", call="charge", state="unknown"}'
        values: 1x4 0
      - series: 'outbox_call_unsettled{service="near", instance="a", call="charge", state="running"}'
        values: 9x5
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxUnknownCalls", alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxUnknownCalls", alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - { labels: '{service="shop", call="charge"}', value: 1 }
          - { labels: '{service="removed"}', value: 1 }

  - name: a schedule stays overdue
    interval: 1m
    input_series:
      - series: 'outbox_status_findings{service="shop", instance="a", code="overdue_schedules"}'
        values: 1x5
      - series: 'outbox_status_findings{service="brief", instance="a", code="overdue_schedules"}'
        values: 1x4 0
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxOverdueSchedules", alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxOverdueSchedules", alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - { labels: '{service="shop"}', value: 1 }

  - name: a saga stays overdue, also one that no instance has
    interval: 1m
    input_series:
      - series: 'outbox_saga_overdue{service="shop", instance="a", saga="order"}'
        values: 1x5
      - series: 'outbox_saga_overdue{service="shop", instance="b", saga="order"}'
        values: 1x5
      - series: 'outbox_status_findings{service="shop", instance="a", code="overdue_sagas"}'
        values: 1x5
      - series: 'outbox_status_findings{service="removed", instance="a", code="overdue_sagas"}'
        values: 1x5
      - series: 'outbox_saga_overdue{service="brief", instance="a", saga="order"}'
        values: 1x4 0
    promql_expr_test:
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxOverdueSagas", alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: sum without (alertname, alertstate, severity, finding) (ALERTS{alertname="OutboxOverdueSagas", alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - { labels: '{service="shop", saga="order"}', value: 1 }
          - { labels: '{service="removed"}', value: 1 }

  - name: a slow and a failing consumer page once within 15 minutes; bursts and restarts never do
    interval: 1m
    input_series:
      - series: 'outbox_inbox_delay_seconds{service="slow", instance="a", consumer="mail"}'
        values: 0+30x40
      - series: 'outbox_inbox_delay_seconds{service="slow", instance="a", consumer="ledger"}'
        values: 0+30x40
      - series: 'outbox_inbox_delay_seconds{service="failing", instance="a", consumer="mail"}'
        values: 0+60x40
      - series: 'outbox_inbox_delay_seconds{service="brokerless", instance="a", consumer="mail"}'
        values: 0+60x40
      - series: 'outbox_relay_oldest_pending_age_seconds{service="brokerless", instance="a"}'
        values: 10+60x40
      - series: 'outbox_inbox_delay_seconds{service="bursts", instance="a", consumer="mail"}'
        values: 0 50 110 170 60 0 0 55 100 20 0x30
      - series: 'outbox_inbox_delay_seconds{service="restarted", instance="a", consumer="mail"}'
        values: 0 0 3000 3060 0 0 stale _ 90 0x30
    promql_expr_test:
      - expr: max by (service, alertname) (max_over_time(ALERTS{alertstate="firing", service!=""}[1h]))
        eval_time: 15m
        exp_samples:
          - { labels: '{service="slow", alertname="OutboxConsumerLate"}', value: 1 }
          - { labels: '{service="failing", alertname="OutboxConsumerLate"}', value: 1 }
          - { labels: '{service="brokerless", alertname="OutboxConsumerLate"}', value: 1 }
      - expr: max by (service, alertname) (max_over_time(ALERTS{alertstate="firing", service!=""}[1h]))
        eval_time: 40m
        exp_samples:
          - { labels: '{service="slow", alertname="OutboxConsumerLate"}', value: 1 }
          - { labels: '{service="failing", alertname="OutboxConsumerLate"}', value: 1 }
          - { labels: '{service="brokerless", alertname="OutboxConsumerLate"}', value: 1 }

  - name: an outage of the broker fires one alert; a backlog that stays afterwards fires another
    interval: 1m
    input_series:
      - series: 'outbox_sample_success{service="shop", instance="a", source="broker"}'
        values: 1 0x19 1x20
      - series: 'outbox_relay_circuit_state{service="shop", instance="a"}'
        values: 1x20 0x20
      - series: 'outbox_status_findings{service="shop", instance="a", code="degraded"}'
        values: 1x20 0x20
      - series: 'outbox_relay_oldest_pending_age_seconds{service="shop", instance="a"}'
        values: 0+60x20 600 0x20
      - series: 'outbox_inbox_delay_seconds{service="shop", instance="a", consumer="mail"}'
        values: 0+60x20 1200-200x6 0x14
      - series: 'outbox_sample_success{service="stuck", instance="a", source="broker"}'
        values: 1 0x19 1x20
      - series: 'outbox_relay_circuit_state{service="stuck", instance="a"}'
        values: 1x20 0x20
      - series: 'outbox_status_findings{service="stuck", instance="a", code="degraded"}'
        values: 1x20 0x20
      - series: 'outbox_relay_oldest_pending_age_seconds{service="stuck", instance="a"}'
        values: 0+60x20 600 0x20
      - series: 'outbox_inbox_delay_seconds{service="stuck", instance="a", consumer="mail"}'
        values: 0+60x40
    promql_expr_test:
      - expr: max by (service, alertname) (max_over_time(ALERTS{alertstate="firing", service!=""}[1h]))
        eval_time: 40m
        exp_samples:
          - { labels: '{service="shop", alertname="OutboxBrokerFailed"}', value: 1 }
          - { labels: '{service="stuck", alertname="OutboxBrokerFailed"}', value: 1 }
          - { labels: '{service="stuck", alertname="OutboxConsumerLate"}', value: 1 }

  - name: a late consumer hides no later problem of the relay, and a call in automatic retry has no alert
    interval: 1m
    input_series:
      - series: 'outbox_inbox_delay_seconds{service="shop", instance="a", consumer="mail"}'
        values: 0+60x40
      - series: 'outbox_relay_oldest_pending_age_seconds{service="shop", instance="a"}'
        values: 0x20 60+60x19
      - series: 'outbox_call_unsettled{service="retried", instance="a", call="card.charge", state="unknown"}'
        values: 1x40
    promql_expr_test:
      - expr: max by (service, alertname) (max_over_time(ALERTS{alertstate="firing", service!=""}[1h]))
        eval_time: 40m
        exp_samples:
          - { labels: '{service="shop", alertname="OutboxConsumerLate"}', value: 1 }
          - { labels: '{service="shop", alertname="OutboxOldBacklog"}', value: 1 }

  - name: reconcile fails, never succeeds or is deleted; not a slow run, a new job or another CronJob
    interval: 1h
    input_series:
      - series: 'kube_cronjob_created{namespace="shop", cronjob="outbox-reconcile"}'
        values: 0x28
      - series: 'kube_cronjob_status_last_successful_time{namespace="shop", cronjob="outbox-reconcile"}'
        values: 0x26 97200x1
      - series: 'kube_cronjob_created{namespace="never", cronjob="outbox-reconcile-payment"}'
        values: 0x28
      - series: 'kube_cronjob_status_last_successful_time{namespace="deleted", cronjob="outbox-reconcile"}'
        values: 0x3 stale
      - series: 'kube_cronjob_created{namespace="slow", cronjob="outbox-reconcile"}'
        values: 0x28
      - series: 'kube_cronjob_status_last_successful_time{namespace="slow", cronjob="outbox-reconcile"}'
        values: 0x24 90000x3
      - series: 'kube_cronjob_created{namespace="new", cronjob="outbox-reconcile"}'
        values: _x4 14400x24
      - series: 'kube_cronjob_status_last_successful_time{namespace="shop", cronjob="backup"}'
        values: 0x28
    promql_expr_test:
      - expr: sum by (namespace) (ALERTS{alertname="OutboxReconcileFailed", alertstate="firing"})
        eval_time: 26h10m
        exp_samples: []
      - expr: sum by (namespace) (ALERTS{alertname="OutboxReconcileFailed", alertstate="firing"})
        eval_time: 26h11m
        exp_samples:
          - { labels: '{namespace="shop"}', value: 1 }
          - { labels: '{namespace="never"}', value: 1 }
          - { labels: '{namespace="deleted"}', value: 1 }
      - expr: sum by (namespace) (ALERTS{alertname="OutboxReconcileFailed", alertstate="firing"})
        eval_time: 27h
        exp_samples:
          - { labels: '{namespace="never"}', value: 1 }
          - { labels: '{namespace="deleted"}', value: 1 }
