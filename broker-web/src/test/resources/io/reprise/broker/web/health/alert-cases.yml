# Cases for `promtool test rules`. MonitoringFilesTest puts the rules beside this file.
rule_files: [reprise-alerts.yml]
tests:
  - name: a server is down
    interval: 1m
    input_series:
      - {series: 'up{job="reprise", instance="a"}', values: 1 0x5}
      - {series: 'up{job="other", instance="b"}', values: 0x6}
    alert_rule_test:
      - {eval_time: 1m, alertname: RepriseDown}
      - eval_time: 2m
        alertname: RepriseDown
        exp_alerts:
          - exp_labels: {job: reprise, instance: a, severity: critical}
            exp_annotations: {summary: Prometheus cannot scrape a.}

  - name: a standby is normal, but a VPN without an owner is not
    interval: 1m
    input_series:
      - {series: 'reprise_vpn_active{instance="a", vpn="shop"}', values: 1x4 0x5}
      - {series: 'reprise_vpn_active{instance="b", vpn="shop"}', values: 0x10}
    alert_rule_test:
      - {eval_time: 4m, alertname: RepriseVpnNotServed}
      - eval_time: 6m
        alertname: RepriseVpnNotServed
        exp_alerts:
          - exp_labels: {vpn: shop, severity: critical}
            exp_annotations: {summary: No server serves VPN shop.}

  - name: an alarm on two nodes alerts once, and information does not alert
    interval: 1m
    input_series:
      - {series: 'reprise_alarms_by_severity{instance="a", vpn="shop", severity="critical"}', values: 1x3 0}
      - {series: 'reprise_alarms_by_severity{instance="b", vpn="shop", severity="critical"}', values: 1x3 0}
      - {series: 'reprise_alarms_by_severity{instance="a", vpn="shop", severity="info"}', values: 1x4}
    alert_rule_test:
      - eval_time: 2m
        alertname: RepriseAlarm
        exp_alerts:
          - exp_labels: {vpn: shop, severity: critical}
            exp_annotations: {summary: VPN shop has a critical alarm. Run `reprise status` for its remedy.}
      - {eval_time: 4m, alertname: RepriseAlarm}

  - name: a lasting condition alerts until it clears
    interval: 1m
    input_series:
      - series: reprise_endpoint_condition{vpn="shop", kind="queue", endpoint="orders", condition="blocked", severity="critical"}
        values: 1x6 stale
      - series: reprise_endpoint_condition{vpn="shop", kind="queue", endpoint="mail", condition="ok", severity="ok"}
        values: 1x7
      - series: reprise_endpoint_condition{vpn="bank", kind="queue", endpoint="mail", condition="unavailable", severity="critical"}
        values: 1x7
    alert_rule_test:
      - {eval_time: 4m, alertname: RepriseEndpointCondition}
      - eval_time: 5m
        alertname: RepriseEndpointCondition
        exp_alerts:
          - exp_labels: {vpn: shop, kind: queue, endpoint: orders, condition: blocked, severity: critical}
            exp_annotations: {summary: orders in VPN shop has the condition blocked.}
      - {eval_time: 7m, alertname: RepriseEndpointCondition}

  - name: a new dead letter alerts, but a restart does not
    interval: 1m
    input_series:
      - {series: 'reprise_endpoint_dead_lettered_total{vpn="shop", kind="queue", endpoint="orders"}', values: 7 7 0 0 1x20}
    alert_rule_test:
      - {eval_time: 3m, alertname: RepriseDeadLettering}
      - eval_time: 4m
        alertname: RepriseDeadLettering
        exp_alerts:
          - exp_labels: {vpn: shop, kind: queue, endpoint: orders, severity: warning}
            exp_annotations: {summary: orders in VPN shop has dead-lettered messages in the last ten minutes.}
      - {eval_time: 15m, alertname: RepriseDeadLettering}

  - name: continued rejections alert, but a single one does not
    interval: 1m
    input_series:
      - {series: 'reprise_messages_rejected_total{vpn="shop"}', values: 0+5x12}
      - {series: 'reprise_messages_rejected_total{vpn="bank"}', values: 0 1x11}
    alert_rule_test:
      - eval_time: 11m
        alertname: RepriseSendsRejected
        exp_alerts:
          - exp_labels: {vpn: shop, severity: warning}
            exp_annotations: {summary: VPN shop keeps rejecting sends. See reprise_messages_rejected_by_reason_total.}

  - name: commits are slow in one VPN
    interval: 1m
    input_series:
      - {series: 'reprise_commit_duration_seconds_bucket{vpn="shop", le="0.5"}', values: 0+90x12}
      - {series: 'reprise_commit_duration_seconds_bucket{vpn="shop", le="1.0"}', values: 0+100x12}
      - {series: 'reprise_commit_duration_seconds_bucket{vpn="shop", le="+Inf"}', values: 0+100x12}
      - {series: 'reprise_commit_duration_seconds_bucket{vpn="bank", le="0.5"}', values: 0+100x12}
      - {series: 'reprise_commit_duration_seconds_bucket{vpn="bank", le="+Inf"}', values: 0+100x12}
    alert_rule_test:
      - eval_time: 11m
        alertname: RepriseSlowCommits
        exp_alerts:
          - exp_labels: {vpn: shop, severity: warning}
            exp_annotations: {summary: More than 1 % of the commits of VPN shop take over 500 ms. Check the database.}
