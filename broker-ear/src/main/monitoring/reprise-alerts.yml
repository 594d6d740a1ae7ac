# Prometheus alert rules for Reprise; see docs/monitoring.md. RepriseDown expects the scrape job to be named "reprise".
# "summary" says what is wrong, "description" what to do first, and "manual" names a section of the manual in the archive.
groups:
  - name: reprise
    interval: 15s
    rules:
      # A node gets four more minutes to restart, as in a rolling upgrade. In order, the terms say: it was a member of a cluster;
      # that cluster runs; a node has left it; no other node is down; and no VPN had to fail over, as it does after a crash.
      - alert: RepriseDown
        expr: >-
          up{job="reprise"} == 0
          unless on (job, instance) (
            max_over_time(reprise_cluster_nodes{state="member"}[4m]) > 0
            and on (job) reprise_cluster_nodes{state="member"} > 0
            and on (job) min by (job) (min_over_time(reprise_cluster_nodes{state="member"}[5m])) < count by (job) (up)
            and on (job) count by (job) (up == 0) == 1
            unless on (job) increase(reprise_cluster_failovers_total[5m]) > 0
          )
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }}."
          description: "Read the target's error in Prometheus. Then check that WildFly runs, and read the end of its log."
          manual: docs/operations.md#symptoms

      - alert: RepriseAbsent
        expr: absent(reprise_vpn_active) unless on () up{job="reprise"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "No Reprise server reports a VPN, so no other alert can fire."
          description: "Check that service discovery lists the servers. If it does, run `reprise status`."
          manual: docs/monitoring.md#alert-rules-and-dashboard

      # A standby, or a cluster node that does not own the VPN, reports 0.
      - alert: RepriseVpnNotServed
        expr: max by (job, vpn) (reprise_vpn_active) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No server serves VPN {{ $labels.vpn }}."
          description: "Run `reprise status`, and check the database."
          manual: docs/operations.md#symptoms

      # These series stay the same when a restart or failover resets the counters or moves the VPN to another node.
      - record: reprise:endpoint_backlog
        expr: max by (job, vpn, kind, endpoint) (reprise_endpoint_backlog_messages)
      - record: reprise:endpoint_backlog_age
        expr: max by (job, vpn, kind, endpoint) (reprise_endpoint_backlog_age_seconds)
      - record: reprise:endpoint_retrying
        expr: max by (job, vpn, kind, endpoint) (reprise_endpoint_retrying_messages)
      - record: reprise:endpoint_replay_left
        expr: >-
          max by (job, vpn, kind, endpoint) (reprise_endpoint_replay_remaining_messages + reprise_endpoint_replay_pending_messages)
          or 0 * reprise:endpoint_backlog

      # The severity is the broker's. An unavailable database affects every endpoint, and is one alarm.
      # The messages of a sleeping MQTT session, and of an endpoint that you have exempted, are meant to wait.
      # A replay may fill its endpoint faster than the consumers work, as long as it will be done in a day.
      - alert: RepriseEndpointCondition
        expr: >-
          max by (job, vpn, kind, endpoint, condition, severity) (
            reprise_endpoint_condition{severity=~"warning|critical", condition!="unavailable"}
            unless reprise_endpoint_condition{condition="no-consumer", endpoint=~"#MQTT/[0-9a-f]+"}
            unless (
              reprise_endpoint_condition{condition=~"no-consumer|no-selector-match|falling-behind"}
              and on (vpn, endpoint) reprise:endpoint_exempt
            )
            unless (
              reprise_endpoint_condition{condition="falling-behind"}
              and on (job, vpn, kind, endpoint) reprise:endpoint_replay_left < 0.9993 * reprise:endpoint_replay_left offset 1m
            )
          ) == 1
        for: 5m
        annotations:
          summary: "{{ $labels.endpoint }} in VPN {{ $labels.vpn }} has the condition {{ $labels.condition }}."
          description: "Run `reprise status`. It gives the reason, and names the consumer or message."
          manual: docs/monitoring.md#conditions-and-alarms

      # Endpoints for which the next three alerts stay quiet: sleeping MQTT sessions, and your exemptions.
      - record: reprise:endpoint_may_wait
        expr: >-
          group by (job, vpn, kind, endpoint) (
            min_over_time(reprise_endpoint_consumers{endpoint=~"#MQTT/[0-9a-f]+"}[8m]) == 0
            or (reprise_endpoint_consumers and on (vpn, endpoint) reprise:endpoint_exempt)
          )

      # Endpoints whose backlog another alert explains, or did until just now.
      - record: reprise:endpoint_explained
        expr: >-
          group by (job, vpn, kind, endpoint) (
            count_over_time(ALERTS{alertname="RepriseEndpointCondition", alertstate="firing"}[2m])
            or reprise_endpoint_condition{condition="unavailable"}
          )

      # Peaks are compared, because a backlog that arrives in batches falls for most of the time, even while it grows.
      # One that falls by 0.2 % in three minutes is gone in a day. In order, the terms say:
      #   - the peak of the last five minutes is no lower than that of the three before;
      #   - the endpoint has been watched for eight minutes, and still exists;
      #   - its consumers have not caught up in that time, and have lagged by half a minute for five minutes;
      #   - no replay is advancing;
      #   - it has not just turned: it falls now, and before it only rose, or the consumers were half as fast.
      - alert: RepriseBacklogNotShrinking
        expr: >-
          last_over_time(reprise:endpoint_backlog[2m]) > 0
          and max_over_time(reprise:endpoint_backlog[5m]) >= 0.998 * max_over_time(reprise:endpoint_backlog[3m] offset 5m)
          and count_over_time(reprise:endpoint_backlog[10m] offset 8m)
          unless min_over_time(reprise:endpoint_backlog_age[8m]) < 5
          unless min_over_time(reprise:endpoint_backlog_age[5m]) < 30
          unless max_over_time(reprise:endpoint_replay_left[5m]) < 0.998 * max_over_time(reprise:endpoint_replay_left[3m] offset 5m)
          unless (
            reprise:endpoint_backlog < 0.999 * reprise:endpoint_backlog offset 1m
            and (
              resets(reprise:endpoint_backlog[3m] offset 5m) == 0
              or sum by (job, vpn, kind, endpoint) (rate(reprise_endpoint_acknowledged_total[2m]))
              > 2 * sum by (job, vpn, kind, endpoint) (rate(reprise_endpoint_acknowledged_total[3m] offset 5m))
            )
          )
          unless reprise:endpoint_may_wait
          unless reprise:endpoint_explained
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.endpoint }} in VPN {{ $labels.vpn }} has a backlog of {{ $value | printf \"%.0f\" }} that is not being worked off."
          description: "Run `reprise queue show`. Enable egress, repair or add consumers, or remove the messages that none of them selects."
          manual: docs/monitoring.md#a-backlog-that-does-not-shrink

      - alert: RepriseRetriesPilingUp
        expr: >-
          min_over_time(reprise:endpoint_retrying[8m]) >= 3
          and count_over_time(reprise:endpoint_retrying[10m] offset 8m)
          and last_over_time(reprise:endpoint_retrying[2m])
          > sum by (job, vpn, kind, endpoint) (increase(reprise_endpoint_acknowledged_total[8m]))
          unless reprise:endpoint_may_wait
          unless reprise:endpoint_explained
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "More messages of {{ $labels.endpoint }} in VPN {{ $labels.vpn }} wait for a retry than have succeeded in eight minutes."
          description: "Read the last failure of a delayed message with `reprise message get`, and repair the consumer."
          manual: docs/redelivery.md#limits-and-delays

      # A time to live or a full endpoint keeps a backlog small, although nobody works it off.
      - alert: RepriseMessagesExpiring
        expr: >-
          sum by (job, vpn, kind, endpoint)
          (increase(reprise_endpoint_expired_total[10m]) + increase(reprise_endpoint_overflowed_total[10m])) >= 3
          and sum by (job, vpn, kind, endpoint)
          (increase(reprise_endpoint_expired_total[3m]) + increase(reprise_endpoint_overflowed_total[3m]))
          > 0.1 * sum by (job, vpn, kind, endpoint) (increase(reprise_endpoint_acknowledged_total[3m]))
          unless reprise:endpoint_may_wait
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Messages of {{ $labels.endpoint }} in VPN {{ $labels.vpn }} expire or are evicted before they are consumed."
          description: "Run `reprise queue show`, and repair or add consumers. If these messages may be lost, exempt the endpoint."
          manual: docs/monitoring.md#a-backlog-that-does-not-shrink

      # The broker counts an endpoint for five minutes after a setback, so a single one raises neither of the next two alerts.
      - alert: RepriseEndpointsOmitted
        expr: max by (job, vpn) (reprise_endpoints_omitted_in_trouble) > 0
        for: 8m
        labels: {severity: warning}
        annotations:
          summary: "VPN {{ $labels.vpn }} has more endpoints in trouble than have metrics, so some raise no alert of their own."
          description: "Run `reprise status`, and list the monitor API's `queues` with `sort=age`."
          manual: docs/monitoring.md#size-of-a-scrape

      - alert: RepriseNonDurableBacklog
        expr: max by (job, vpn) (reprise_temporary_subscriptions_in_trouble) > 0
        for: 8m
        labels: {severity: warning}
        annotations:
          summary: "A non-durable subscriber in VPN {{ $labels.vpn }} is not working its messages off."
          description: "List the monitor API's `topicEndpoints` with `sort=depth`. The `txFlows` of the deepest name the subscriber."
          manual: docs/monitoring.md#a-backlog-that-does-not-shrink

      - alert: RepriseDeadLettering
        expr: sum by (job, vpn, kind, endpoint) (increase(reprise_endpoint_dead_lettered_total[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.endpoint }} in VPN {{ $labels.vpn }} has dead-lettered messages in the last ten minutes."
          description: "Run `reprise dead causes`. Repair the consumer, and then retry the messages."
          manual: docs/dead-letters.md#dead-letters-by-cause

      - alert: RepriseSendsRejected
        expr: sum by (job, vpn) (rate(reprise_messages_rejected_total[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "VPN {{ $labels.vpn }} keeps rejecting sends. See reprise_messages_rejected_by_reason_total."
          description: "Look up that metric's reason in docs/reference/errors.md. The monitor API's `clients` shows the senders."
          manual: docs/monitoring.md#monitor-api

      - alert: RepriseSlowCommits
        expr: histogram_quantile(0.99, sum by (job, vpn, le) (rate(reprise_commit_duration_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "More than 1 % of the commits of VPN {{ $labels.vpn }} take over 500 ms. Check the database."
          description: "Look for a slow disk, locks or a running backup. `reprise status` measures a round trip and a flush."
          manual: docs/sizing.md#rate

      # ACME clients renew when 30 days are left. `reprise status` gives its advice from 31.
      - alert: RepriseCertificateExpiring
        expr: 0 < reprise_wire_certificate_remaining_seconds < 28 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The certificate of the listener {{ $labels.listener }} on {{ $labels.instance }} expires in {{ $value | humanizeDuration }}."
          description: "Replace the key store, and let Elytron load it. No restart is needed."
          manual: docs/listeners.md#renew-a-certificate

      - alert: RepriseCertificateExpired
        expr: reprise_wire_certificate_remaining_seconds <= 0
        labels: {severity: critical}
        annotations:
          summary: "The certificate of the listener {{ $labels.listener }} on {{ $labels.instance }} has expired, so clients cannot connect."
          description: "Replace the key store, and let Elytron load it. No restart is needed."
          manual: docs/listeners.md#renew-a-certificate

  # One alert for each warning or critical alarm. The rest of this file is generated from the broker's list of alarms.
  - name: reprise-alarms
    interval: 15s
    rules:
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="messages-held"}) > 0
        for: 1m
        labels: {alarm: messages-held, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm messages-held. Messages are held because they are corrupt, or their dead message queue is missing, disabled or full. Expired messages are also held while the server has no heap for more dead letters. So are dead letters that keep failing or are rejected.'
          description: 'Run `reprise status` for the detail. Check `heldReason` on the messages in state `held`. Create, enable or drain the dead message queue, and they move automatically. If the heap is the reason, follow `heap-filling`. Retry or delete a held dead letter. Corrupt messages can only be deleted.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="dead-message-queue-filling"}) > 0
        for: 1m
        labels: {alarm: dead-message-queue-filling, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm dead-message-queue-filling. A dead message queue uses more than 80 % of its quota, not counting the part that `spoolReservePercent` reserves.'
          description: 'Run `reprise status` for the detail. Check `deathReason` and `deathEndpointName`, then use `retryMsgs` or `deleteMsgs`, or raise the quota (`maxMsgSpoolBytes` if set, else `maxMsgSpoolUsage`). When the queue is full, dead messages are held on their source endpoints.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="endpoint-filling"}) > 0
        for: 1m
        labels: {alarm: endpoint-filling, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm endpoint-filling. An endpoint uses more than 90 % of its quota.'
          description: 'Run `reprise status` for the detail. Check its `txFlows`, then start or add consumers, or raise the quota (`maxMsgSpoolBytes` if set, else `maxMsgSpoolUsage`). A full endpoint rejects new messages or dead-letters its oldest, depending on its settings.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="vpn-spool-filling"}) > 0
        for: 1m
        labels: {alarm: vpn-spool-filling, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm vpn-spool-filling. The VPN uses more than 90 % of its quota, not counting the part that `spoolReservePercent` reserves.'
          description: 'Run `reprise status` for the detail. Check the consumers and dead letters of the endpoint that the detail names, find other large ones with `where=spooledBytes%3E…`, or raise the VPN''s `maxMsgSpoolUsage`. A full VPN stores no new messages on any endpoint.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="activation-paused"}) > 0
        for: 1m
        labels: {alarm: activation-paused, severity: critical}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm activation-paused. A bean has paused after consecutive failures or an outage. Its messages wait.'
          description: 'Run `reprise status` for the detail. Restore what the bean needs; the server log has its errors. It resumes when a probe succeeds. If the detail names no next probe, call `activations/{activation}/resume`.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="activation-unbound"}) > 0
        for: 1m
        labels: {alarm: activation-unbound, severity: critical}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm activation-unbound. A bean cannot consume. Its endpoint may be missing, disabled or in use, or its replay was rejected.'
          description: 'Run `reprise status` for the detail. Fix the cause given in the detail. The bean retries every `setupInterval`. If it has given up, call `activations/{activation}/resume`.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="rest-consumer-down"}) > 0
        for: 1m
        labels: {alarm: rest-consumer-down, severity: critical}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm rest-consumer-down. A REST delivery point''s target is unreachable or throttling. Messages wait without using up attempts.'
          description: 'Run `reprise status` for the detail. Start the target, or correct `remoteHost`, `remotePort`, `tlsEnabled` or its certificate. The target must be in `reprise.web.push.allowedTargets`. The broker retries every `retryDelay`.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="database-away"}) > 0
        for: 1m
        labels: {alarm: database-away, severity: critical}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm database-away. The database is unavailable, read-only or failing to write.'
          description: 'Run `reprise status` for the detail. Start the database, or fix the cause given in the detail (address, credentials, disk space). Stored messages are safe, and the broker resumes automatically. Sends in progress may end with an unknown outcome.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="database-history-grows"}) > 0
        for: 1m
        labels: {alarm: database-history-grows, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm database-history-grows. InnoDB has more than a million undo records to purge. A long transaction is blocking the purge, so tables grow.'
          description: 'Run `reprise status` for the detail. Find the oldest transaction in `information_schema.innodb_trx` and end it. It is usually a dump or an idle session.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="vpn-not-served"}) > 0
        for: 1m
        labels: {alarm: vpn-not-served, severity: critical}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm vpn-not-served. The VPN cannot start although the database is reachable.'
          description: 'Run `reprise status` for the detail. See the detail and the server log. The broker retries every second. If the stored data is corrupt, use the action `repairLog` or restore a backup.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="clock-refused"}) > 0
        for: 1m
        labels: {alarm: clock-refused, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm clock-refused. The broker is ignoring a clock jump that the database''s clock does not confirm.'
          description: 'Run `reprise status` for the detail. Synchronise the clocks of the broker and the database. Until they agree, the broker continues from its previous time.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="committer-stalled"}) > 0
        for: 1m
        labels: {alarm: committer-stalled, severity: critical}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm committer-stalled. A commit has taken more than ten seconds and is blocking all writes to the VPN.'
          description: 'Run `reprise status` for the detail. Check the database for locks, a full disk, stalled replication or packet loss. If it is healthy, inspect `reprise-committer-<vpn>` in a thread dump.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="checkpoint-lags"}) > 0
        for: 1m
        labels: {alarm: checkpoint-lags, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm checkpoint-lags. The checkpoint is more than 200,000 log entries behind.'
          description: 'Run `reprise status` for the detail. Search the server log for `checkpoint of VPN`, and check the database''s load. Until it catches up, restarts take longer and the log table grows.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="storage-not-reclaimed"}) > 0
        for: 1m
        labels: {alarm: storage-not-reclaimed, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm storage-not-reclaimed. For a minute, the VPN has stored more than twice the bytes that it needs, plus 1 MiB.'
          description: 'Run `reprise status` for the detail. Search the server log for `checkpoint of VPN`, `reclaiming of VPN` and `compaction of VPN`, and check the database''s load.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="message-history-incomplete"}) > 0
        for: 1m
        labels: {alarm: message-history-incomplete, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm message-history-incomplete. In the last 24 hours, events were left out of the message history because they could not be stored. No message was lost.'
          description: 'Run `reprise status` for the detail. The alarm gives the cause. Repair the table `message_history`, or raise `maxMsgHistoryUsage` or `max_allowed_packet`.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="slot-locked"}) > 0
        for: 1m
        labels: {alarm: slot-locked, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm slot-locked. An application''s database transaction has written a slot and not ended, so the messages that it sends or acknowledges are in doubt.'
          description: 'Run `reprise status` for the detail. Resume or stop the frozen server, or end its transaction with `KILL`; `information_schema.innodb_trx` lists it. If `XA RECOVER` lists it, let its transaction manager recover.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="shared-datasource-unusable"}) > 0
        for: 1m
        labels: {alarm: shared-datasource-unusable, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm shared-datasource-unusable. The shared datasource failed its test, so transactions do not commit in one database transaction.'
          description: 'Run `reprise status` for the detail. Fix the cause given in the detail. The test is repeated every two seconds.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="shared-datasource-unvalidated"}) > 0
        for: 1m
        labels: {alarm: shared-datasource-unvalidated, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm shared-datasource-unvalidated. The shared datasource does not validate its connections, so it hands out broken ones after a restart of the database.'
          description: 'Run `reprise status` for the detail. Add the settings given in the detail to the datasource, and reload the server.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="branch-undecided"}) > 0
        for: 1m
        labels: {alarm: branch-undecided, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm branch-undecided. An XA transaction has been in doubt for more than ten minutes.'
          description: 'Run `reprise status` for the detail. Make sure that its transaction manager is running recovery. In WildFly, use `/subsystem=transactions/log-store=log-store:probe`. Its messages stay locked and count towards quotas.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="activation-invalid"}) > 0
        for: 1m
        labels: {alarm: activation-invalid, severity: critical}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm activation-invalid. A message-driven bean is deployed but receives nothing, because its activation properties are invalid.'
          description: 'Run `reprise status` for the detail. Correct the properties that the detail names, and redeploy the application.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="setting-not-honoured"}) > 0
        for: 1m
        labels: {alarm: setting-not-honoured, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm setting-not-honoured. A setting of WildFly''s Artemis applies to a destination in Reprise, but has no effect or a different one.'
          description: 'Run `reprise status` for the detail. The detail gives the destinations, the consequence and the fix. The alarm clears within seconds of the change.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="destination-split"}) > 0
        for: 1m
        labels: {alarm: destination-split, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm destination-split. Senders can reach a destination on Artemis that is consumed from Reprise. In replace mode, a factory that still sends to Artemis raises one alarm, which names the factory or its application.'
          description: 'Run `reprise status` for the detail. The detail names the route to Artemis and its fix: replace mode, another connection factory, a bridge, or leaving the bean on Artemis.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="redelivery-unbounded"}) > 0
        for: 1m
        labels: {alarm: redelivery-unbounded, severity: critical}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm redelivery-unbounded. A message has failed 10 or more times, and no limit will end its redelivery.'
          description: 'Run `reprise status` for the detail. Fix the consumer, dead-letter, move or delete the message (`reprise message`), or set `maxRedelivery` on the endpoint or bean so that the message is dead-lettered.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="database-unsafe"}) > 0
        for: 1m
        labels: {alarm: database-unsafe, severity: critical}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm database-unsafe. A database setting has changed so that a crash could lose commits. Persistent messages are rejected.'
          description: 'Run `reprise status` for the detail. Correct the setting that the detail names. Publishing resumes automatically.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="database-rolled-back"}) > 0
        for: 1m
        labels: {alarm: database-rolled-back, severity: critical}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm database-rolled-back. The database lost commits while the broker ran, as when a lagging replica is promoted. The VPN recovers from the remaining data and takes a new origin.'
          description: 'Run `reprise status` for the detail. Resend what was published shortly before the failover, and expect repeated deliveries. The alarm clears after 24 hours or at a restart.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="owner-unreachable"}) > 0
        for: 1m
        labels: {alarm: owner-unreachable, severity: critical}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm owner-unreachable. The VPN''s owner is alive, but this node cannot reach it and is not ready.'
          description: 'Run `reprise status` for the detail. Check the network between the nodes and their cluster configuration. This node does not take over while the owner''s heartbeat continues.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="commits-lost"}) > 0
        for: 1m
        labels: {alarm: commits-lost, severity: critical}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm commits-lost. A new owner opened the VPN below a commit that this node had seen, so the database has lost commits.'
          description: 'Run `reprise status` for the detail. Check the database cluster''s log. Resend what was published shortly before the failover, and expect repeated deliveries. The alarm clears after 24 hours or at a restart.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="branch-orphaned"}) > 0
        for: 1m
        labels: {alarm: branch-orphaned, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm branch-orphaned. XA transactions are in doubt, and the node that began them is not in the cluster.'
          description: 'Run `reprise status` for the detail. Start that node with its transaction log. If the log is lost, commit or roll back the branches listed under `transactions`.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="commit-outcome-unknown"}) > 0
        for: 1m
        labels: {alarm: commit-outcome-unknown, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm commit-outcome-unknown. An outage outlasted the wait for the outcome of a one-phase commit, so WildFly keeps a heuristic record.'
          description: 'Run `reprise status` for the detail. Run the command in the detail to delete the record, and again if the alarm stays: a recovery scan can write the record back. The broker has applied all of the transaction or none, and holds nothing for it.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="listener-down"}) > 0
        for: 1m
        labels: {alarm: listener-down, severity: critical}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm listener-down. A listener''s port cannot be opened.'
          description: 'Run `reprise status` for the detail. Free the port or create the TLS context that the detail names. The broker retries every second.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="consumers-lost"}) > 0
        for: 1m
        labels: {alarm: consumers-lost, severity: critical}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm consumers-lost. Ten or more remote connections were lost while one message was their oldest open delivery.'
          description: 'Run `reprise status` for the detail. Check whether the message crashes its consumer. Delete it, or set `maxRedelivery` and `countLostDeliveries` so that it is dead-lettered.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="replay-stalled"}) > 0
        for: 1m
        labels: {alarm: replay-stalled, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm replay-stalled. A replay cannot advance, and the endpoint''s live messages wait behind it.'
          description: 'Run `reprise status` for the detail. Fix the cause given in the detail: bind or resume a consumer, raise the quota (`maxMsgSpoolBytes` if set, else `maxMsgSpoolUsage`), or delete the messages that no consumer selects. `cancelReplay` restores the previous backlog.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="upgrade-unfinished"}) > 0
        for: 1d
        labels: {alarm: upgrade-unfinished, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm upgrade-unfinished. The database is still at the previous release''s format level, so features that need the new one are refused.'
          description: 'Run `reprise status` for the detail. When every node runs the new release and you no longer need the way back, run `reprise upgrade finalize`.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="restore-point-at-risk"}) > 0
        for: 1m
        labels: {alarm: restore-point-at-risk, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm restore-point-at-risk. The replay log will soon trim, or has trimmed, messages that a recovery from an endpoint''s newest restore point needs, or that point is not covered for another reason.'
          description: 'Run `reprise status` for the detail. Take a new backup with a restore point, or let the replay log keep more. Delete the points that you no longer need.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="message-skipped"}) > 0
        for: 1m
        labels: {alarm: message-skipped, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm message-skipped. A consumer has skipped a message that is too large for its protocol. The message stays on its endpoint.'
          description: 'Run `reprise status` for the detail. Consume the message inside the server, or download its payload and delete it. The alarm clears when the message is gone.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="messages-left-behind"}) > 0
        for: 1m
        labels: {alarm: messages-left-behind, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm messages-left-behind. Messages wait in Artemis without a consumer, are staged for a drain, or are still in Reprise during a move back.'
          description: 'Run `reprise status` for the detail. Run `reprise migrate drain`, with `--back` if you are moving back. Its notes say what cannot move.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="consumer-at-limit"}) > 0
        for: 1m
        labels: {alarm: consumer-at-limit, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm consumer-at-limit. For ten seconds, a consumer has been at a limit of 1,000 or more unacknowledged messages, and others are waiting.'
          description: 'Run `reprise status` for the detail. Let the application acknowledge or commit more often, or raise the endpoint''s `maxDeliveredUnackedMsgsPerFlow`.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="replay-log-too-small"}) > 0
        for: 1m
        labels: {alarm: replay-log-too-small, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm replay-log-too-small. The replay log''s quota has trimmed messages that were younger than its `maxMsgAge`.'
          description: 'Run `reprise status` for the detail. Raise `maxSpoolUsage`, narrow the topic filter or lower `maxMsgAge`. `reprise retention` shows how far back the log will reach at the present rate.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="delay-too-long"}) > 0
        for: 1m
        labels: {alarm: delay-too-long, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm delay-too-long. A message''s delivery delay is longer than its time to live or its queue''s `maxMsgAge`, so it is removed before it is due.'
          description: 'Run `reprise status` for the detail. Raise the limit that the detail names, or shorten the delay. A higher `maxMsgAge` saves the waiting messages. A time to live is fixed at the send, so send those messages again.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="delivery-threads-exhausted"}) > 0
        for: 1m
        labels: {alarm: delivery-threads-exhausted, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm delivery-threads-exhausted. The beans use all delivery threads. Each bean still gets one, and its other sessions wait.'
          description: 'Run `reprise status` for the detail. See where the beans in the detail wait, with `reprise bean running --stacks`. Fix that, lower their `maxSession`, or raise the system property `reprise.maxDeliveryThreads` and restart the server.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="server-hook-failed"}) > 0
        for: 1m
        labels: {alarm: server-hook-failed, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm server-hook-failed. An internal part of WildFly that the broker uses is missing or has changed. The detail says what depends on it.'
          description: 'Run `reprise status` for the detail. If you need what the detail names, run a supported version of WildFly. Report the failure with `reprise support-bundle`.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="messages-discarded"}) > 0
        for: 1m
        labels: {alarm: messages-discarded, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm messages-discarded. An endpoint with `rejectMsgToSenderOnDiscardBehavior=never` did not take a confirmed message, because of its size or a quota. The publisher was not told.'
          description: 'Run `reprise status` for the detail. Raise the setting that the detail names, or consume faster. To fail such sends instead, set `always`. If a replay log has recorded the messages, replay them. Once there is room, the alarm clears within five minutes.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="aliases-unrestricted"}) > 0
        for: 1m
        labels: {alarm: aliases-unrestricted, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm aliases-unrestricted. An open VPN restricts some users, but their realm does not supply `reprise-username`. Under another name that the realm accepts, such as an email address, they get the ACL profile `default`.'
          description: 'Run `reprise status` for the detail. Give each client a client username and set the VPN''s `closed`, or let the realm supply `reprise-username` and reload the server.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="commit-unfinished"}) > 0
        for: 1m
        labels: {alarm: commit-unfinished, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm commit-unfinished. A transaction that sent or consumed messages has not committed in another resource for 15 seconds. Its rows there are invisible and locked.'
          description: 'Run `reprise status` for the detail. Make the datasource in the detail reachable and writable, and end a database session that has lost its client. XA recovery then commits the transaction. Rolling it back or deleting its record loses the rows.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="heuristic-transaction"}) > 0
        for: 1m
        labels: {alarm: heuristic-transaction, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm heuristic-transaction. WildFly does not know how a transaction ended in another resource, and will not complete it.'
          description: 'Run `reprise status` for the detail. Compare that resource''s data with the messages, and commit or roll back a branch that it still lists. Then run the command in the detail.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="jts-unsupported"}) > 0
        for: 1m
        labels: {alarm: jts-unsupported, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm jts-unsupported. The server uses JTS, which Reprise does not support. After a crash, a bean''s rows can be written twice.'
          description: 'Run `reprise status` for the detail. Set `jts` to `false` in the `transactions` subsystem, and restart the server.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="recovery-failed"}) > 0
        for: 1m
        labels: {alarm: recovery-failed, severity: critical}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm recovery-failed. The recovery of an application''s database has failed. Its endpoints deliver nothing.'
          description: 'Run `reprise status` for the detail. Fix the cause that the detail names, and repeat `reprise recover` with its restore. To resume delivery without the work, run `reprise recovery cancel`.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="snapshots-filling"}) > 0
        for: 1m
        labels: {alarm: snapshots-filling, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm snapshots-filling. The stored snapshots exceed 90 % of `maxSnapshotUsage`. At the quota, retained messages that need more room are refused, or not retained if they are direct.'
          description: 'Run `reprise status` for the detail. Delete snapshots, set `snapshotExpireTime`, or raise the quota.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="application-stopped"}) > 0
        for: 1m
        labels: {alarm: application-stopped, severity: critical}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm application-stopped. The recovery of a database has stopped an application on this server, or could not start it again.'
          description: 'Run `reprise status` for the detail. Finish or cancel the recovery. After a failed start, or on a standby, deploy the application yourself. Removing the deployment also clears the alarm.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="replay-falling-behind"}) > 0
        for: 1m
        labels: {alarm: replay-falling-behind, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm replay-falling-behind. A replay or recovery needs the oldest messages of a replay log that is over 95 % full, or messages that have reached 95 % of its `maxMsgAge`. It fails if they are trimmed.'
          description: 'Run `reprise status` for the detail. Raise the log''s `maxSpoolUsage` or `maxMsgAge`, or let the replay run faster than the senders.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="index-damaged"}) > 0
        for: 1m
        labels: {alarm: index-damaged, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm index-damaged. Rows of the table `entry_block`, which indexes the log, were damaged. The detail says whether the broker could rebuild them from the log. If it could, nothing is lost.'
          description: 'Run `reprise status` for the detail. Check the database''s disk. Then run the action `repairLog`, which checks the rest of the index and clears this alarm. If the log is damaged too, restore a backup.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="task-failing"}) > 0
        for: 1m
        labels: {alarm: task-failing, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm task-failing. A background task, such as expiry or reclaiming, has failed at every attempt for a minute, although the database is reachable. The default VPN also reports the tasks of the whole server.'
          description: 'Run `reprise status` for the detail. Fix the cause that the detail and the server log name. The broker keeps trying, and the alarm clears when the task succeeds.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="heap-filling"}) > 0
        for: 1m
        labels: {alarm: heap-filling, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm heap-filling. Backlogs, keys and subjects take more than 80 % of the heap that `reprise.engine.backlogMemory` allows. At 100 %, sends to the large holders are refused.'
          description: 'Run `reprise status` for the detail. Make room as the detail says, or restart the server with the heap that the detail gives.'
          manual: docs/reference/events.md#alarms
      - alert: RepriseAlarm
        expr: max by (job, vpn) (reprise_alarms{alarm="mqtt-session-ended"}) > 0
        for: 1m
        labels: {alarm: mqtt-session-ended, severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm mqtt-session-ended. The broker ended an MQTT session and deleted its waiting messages, because its queue could not take a message. The client finds no session when it returns.'
          description: 'Run `reprise status` for the detail. Find out why the client does not consume. If it needs more room, raise `reprise.wire.mqtt.sessionQueueSize`. The alarm clears after 24 hours or at a restart, and a node shows the latest 100.'
          manual: docs/reference/events.md#alarms
      # The alarms of later releases.
      - alert: RepriseAlarm
        expr: >-
          max by (job, vpn, alarm) (reprise_alarms{alarm!~"messages-held|dead-message-queue-filling|endpoint-filling|vpn-spool-filling|replay-log-filling|activation-paused|activation-unbound|rest-consumer-down|database-away|database-history-grows|vpn-not-served|vpn-stands-by|clock-refused|committer-stalled|checkpoint-lags|storage-not-reclaimed|message-history-incomplete|slot-locked|shared-datasource-unusable|shared-datasource-unvalidated|branch-undecided|activation-invalid|setting-not-honoured|destination-split|redelivery-unbounded|database-unsafe|database-rolled-back|owner-unreachable|commits-lost|branch-orphaned|commit-outcome-unknown|listener-down|consumers-lost|replay-stalled|upgrade-unfinished|restore-point-at-risk|message-skipped|messages-left-behind|consumer-at-limit|replay-log-too-small|delay-too-long|delivery-threads-exhausted|server-hook-failed|messages-discarded|aliases-unrestricted|commit-unfinished|heuristic-transaction|jts-unsupported|recovery-failed|snapshots-filling|application-stopped|replay-falling-behind|index-damaged|task-failing|heap-filling|mqtt-session-ended"}) > 0
          and on (job, vpn) reprise_alarms_by_severity{severity=~"warning|critical"} > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'VPN {{ $labels.vpn }} has the alarm {{ $labels.alarm }}, which is newer than these rules.'
          description: 'Run `reprise status` for its severity and remedy, and update the rules.'
          manual: docs/reference/events.md#alarms
