# Prometheus alert rules for Reprise. RepriseDown expects the scrape job to be named "reprise".
groups:
  - name: reprise
    rules:
      - alert: RepriseDown
        expr: up{job="reprise"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }}."

      # A standby, or a cluster node that does not own the VPN, reports 0.
      - alert: RepriseVpnNotServed
        expr: max by (job, vpn) (reprise_vpn_active) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No server serves VPN {{ $labels.vpn }}."

      # This rule and the next take their severity from the broker.
      - alert: RepriseAlarm
        expr: max by (job, vpn, severity) (reprise_alarms_by_severity{severity=~"warning|critical"}) > 0
        for: 1m
        annotations:
          summary: "VPN {{ $labels.vpn }} has a {{ $labels.severity }} alarm. Run `reprise status` for its remedy."

      - alert: RepriseEndpointCondition
        # An unavailable database affects every endpoint, and is one alarm.
        expr: >-
          max by (job, vpn, kind, endpoint, condition, severity)
          (reprise_endpoint_condition{severity=~"warning|critical", condition!="unavailable"}) == 1
        for: 5m
        annotations:
          summary: "{{ $labels.endpoint }} in VPN {{ $labels.vpn }} has the condition {{ $labels.condition }}."

      - alert: RepriseDeadLettering
        expr: sum by (job, vpn, kind, endpoint) (increase(reprise_endpoint_dead_lettered_total[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.endpoint }} in VPN {{ $labels.vpn }} has dead-lettered messages in the last ten minutes."

      - alert: RepriseSendsRejected
        expr: sum by (job, vpn) (rate(reprise_messages_rejected_total[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "VPN {{ $labels.vpn }} keeps rejecting sends. See reprise_messages_rejected_by_reason_total."

      - alert: RepriseSlowCommits
        expr: histogram_quantile(0.99, sum by (job, vpn, le) (rate(reprise_commit_duration_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "More than 1 % of the commits of VPN {{ $labels.vpn }} take over 500 ms. Check the database."
