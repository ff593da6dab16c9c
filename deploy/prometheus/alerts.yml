# The alerts. `severity: page` means that citizens or departments notice the fault now. `ticket` means that they will
# notice it later, or that it may cause such a fault. Every `runbook` is a heading of docs/operate/run/runbook.md. `make check`
# checks that these headings and the metrics exist. tests/contract/test_alerts.py shows that each alert fires, and that
# none fires in an ordinary night. tests/chaos/test_alerts.py shows which ones reach the mail on a running platform.
#
# The label `process` names the process that should do the work. While this process is missing, only ProcessMissing is
# reported (alertmanager.yml). A cause that inhibits other alerts has a shorter `for` than they, and keeps firing a minute
# longer. Otherwise they would be reported just before it, or while the platform catches up.
#
# `X_total and time() - X_created < …` finds a new counter that was above 0 at its first scrape, which `increase` misses.
# Only the process knows that a counter is new: after a gap in Prometheus' data, an old one looks the same.
#
# A rule is silent while its series is absent. So a gauge that may never get a value has a second one that says so, with an
# alert of its own, such as BackupMissing.
groups:
  - name: known
    rules:
      # Every process of onehall/contracts/topology.py. We list them, because Kubernetes forgets a missing pod together with its
      # `up`
      - { record: "onehall:expected", expr: vector(1), labels: { process: relay-identity, source: identity } }
      - { record: "onehall:expected", expr: vector(1), labels: { process: relay-cases, source: cases } }
      - { record: "onehall:expected", expr: vector(1), labels: { process: relay-rating, source: rating } }
      - { record: "onehall:expected", expr: vector(1), labels: { process: webhooks-cases, source: cases } }
      - { record: "onehall:expected", expr: vector(1), labels: { process: logout-identity } }
      - { record: "onehall:expected", expr: vector(1), labels: { process: registries-cases } }
      - { record: "onehall:expected", expr: vector(1), labels: { process: sender-notify } }
      - { record: "onehall:expected", expr: vector(1), labels: { process: identity } }
      - { record: "onehall:expected", expr: vector(1), labels: { process: cases } }
      - { record: "onehall:expected", expr: vector(1), labels: { process: notify } }
      - { record: "onehall:expected", expr: vector(1), labels: { process: rating } }
      - { record: "onehall:expected", expr: vector(1), labels: { process: gateway } }
      - record: onehall:expected
        expr: max(onehall:known{metric="onehall_seals_configured"}) == 1
        labels: { process: seals-cases }

      - record: onehall:missing
        expr: max by (process) (onehall:expected) unless on (process) up{job="onehall"} == 1

      # Every gauge, with its name in the label `metric`. The last values of a missing process are kept until it is
      # back, and those of queues until their relay has checked them again. Otherwise their alerts would end although
      # nothing is better
      - record: onehall:known
        expr: >
          label_replace({__name__=~"onehall_.+", __name__!~".+_(total|created|bucket|count|sum)"},
          "metric", "$1", "__name__", "(.+)")
          or onehall:known and on (process) onehall:missing
          or onehall:known{metric=~"onehall_dead_letters|onehall_queue_oldest_seconds"}
          unless on (process) onehall_relay_looked_timestamp

  # What people do: sign in, file, read, rate, read their news. Of each, one in 200 may fail or take more than eight
  # seconds. `over` is the length of time that was looked at
  - name: felt
    rules:
      - record: onehall:acts_bad
        labels: { over: 5m }
        expr: >
          sum by (act, channel) (rate(onehall_acts_total{outcome!="done"}[5m]))
          / sum by (act, channel) (rate(onehall_acts_total[5m]))

      - record: onehall:acts_bad
        labels: { over: 30m }
        expr: >
          sum by (act, channel) (rate(onehall_acts_total{outcome!="done"}[30m]))
          / sum by (act, channel) (rate(onehall_acts_total[30m]))

      - record: onehall:acts_bad
        labels: { over: 1h }
        expr: >
          sum by (act, channel) (rate(onehall_acts_total{outcome!="done"}[1h]))
          / sum by (act, channel) (rate(onehall_acts_total[1h]))

      - record: onehall:acts_bad
        labels: { over: 6h }
        expr: >
          sum by (act, channel) (rate(onehall_acts_total{outcome!="done"}[6h]))
          / sum by (act, channel) (rate(onehall_acts_total[6h]))

      # In one hour as many failures as are allowed in 14 hours, or in six hours as many as in 36, and they continue.
      # There must be more than ten, because a few failures may all be one person's
      - alert: ActsFailing
        expr: >
          max by (act, channel) (
          onehall:acts_bad{over="1h"} > 14 * 0.005 and on (act, channel) onehall:acts_bad{over="5m"} > 14 * 0.005
          and on (act, channel) sum by (act, channel) (increase(onehall_acts_total{outcome!="done"}[1h])) > 10
          or onehall:acts_bad{over="6h"} > 6 * 0.005 and on (act, channel) onehall:acts_bad{over="30m"} > 6 * 0.005
          and on (act, channel) sum by (act, channel) (increase(onehall_acts_total{outcome!="done"}[6h])) > 30)
        for: 1m
        labels: { severity: page }
        annotations:
          summary: >-
            {{ $value | humanizePercentage }} of attempts have failed or taken too long in the last hours:
            {{ $labels.act }} ({{ $labels.channel }}). In the last five minutes:
            {{ with printf "onehall:acts_bad{act=%q,channel=%q,over=%q}" $labels.act $labels.channel "5m" | query
            }}{{ . | first | value | humanizePercentage }}{{ else }}nobody has tried{{ end }}
          runbook: docs/operate/run/runbook.md#actsfailing

      # One refusal is enough for an alert. A code is tried several times while it is valid, so it may be refused
      # several times
      - alert: CodesRefused
        expr: >
          sum(increase(onehall_deliveries_total{channel="code-sms", outcome="text-refused"}[10m])) > 0
          or sum(onehall_deliveries_total{channel="code-sms", outcome="text-refused"}
          and time() - onehall_deliveries_created < 600) > 0
        labels: { severity: page, process: sender-notify }
        annotations:
          summary: "No provider accepts the text of one-time codes, so people who need a text message cannot sign in"
          runbook: docs/operate/run/runbook.md#codesrefused

      # `notify` measures this, too, so that the value is known while `sender-notify` is gone
      - alert: MailPending
        expr: max(onehall:known{metric="onehall_deliveries_oldest_seconds"}) > 900
        for: 5m
        labels: { severity: page, process: sender-notify }
        annotations:
          summary: "A message has been waiting to be sent for {{ $value | humanizeDuration }}"
          runbook: docs/operate/run/runbook.md#mailpending

  # This alert always fires, and Alertmanager passes it on every few minutes (`heartbeat`). When it stops, nobody is told
  # of anything any more
  - name: watched
    rules:
      - alert: AlertingWorks
        expr: vector(1)
        labels: { severity: none }
        annotations:
          summary: "Alerts reach you"
          runbook: docs/operate/run/runbook.md#alertingworks

  - name: processes
    rules:
      # No replica of the process answers. The alert names the process until it is back
      - alert: ProcessMissing
        expr: onehall:missing
        for: 1m
        keep_firing_for: 1m
        labels: { severity: page }
        annotations:
          summary: "No replica of {{ $labels.process }} answers"
          runbook: docs/operate/run/runbook.md#processmissing

      # Reading still works, so no other alert fires while few people file. A single replica may only have lost its
      # connection
      - alert: DatabaseNotWritable
        expr: max by (service) (onehall:known{metric="onehall_database_writable"}) == 0
        for: 1m
        keep_firing_for: 1m
        labels: { severity: page, process: "{{ $labels.service }}", source: "{{ $labels.service }}" }
        annotations:
          summary: "The database of {{ $labels.service }} accepts no changes"
          runbook: docs/operate/run/runbook.md#databasenotwritable

      - alert: StandbyMissing
        expr: max by (service) (onehall:known{metric="onehall_database_standby_missing"}) == 1
        for: 30s
        keep_firing_for: 2m
        labels: { severity: page, process: "{{ $labels.service }}" }
        annotations:
          summary: "The database of {{ $labels.service }} accepts no changes, because its synchronous standby is missing"
          runbook: docs/operate/run/runbook.md#standbymissing

      # One replica does not answer, but others do
      - alert: ProcessDown
        expr: up{job="onehall"} == 0 unless on (process) onehall:missing
        for: 2m
        labels: { severity: ticket }
        annotations:
          summary: "The replica of {{ $labels.process }} at {{ $labels.instance }} does not answer"
          runbook: docs/operate/run/runbook.md#processdown

      # The failures of a database outage stay in the range for five minutes, even if it was too short for an alert.
      # A timer that runs once an hour never fails for five minutes on end, and the gauges that it should set stay at 0. So
      # the second half finds what has failed hours ago and again now, and has not worked in between
      - alert: EntrypointsFailing
        expr: >
          sum by (service, entrypoint) (rate(onehall_entrypoint_total{outcome="failed"}[5m]))
          / sum by (service, entrypoint) (rate(onehall_entrypoint_total[5m])) > 0.05
          unless on (service) min_over_time(onehall_database_writable[5m]) == 0
          or (group by (service, entrypoint) (increase(onehall_entrypoint_total{outcome="failed"}[65m]) > 0)
          and group by (service, entrypoint) (increase(onehall_entrypoint_total{outcome="failed"}[65m] offset 2h) > 0)
          unless sum by (service, entrypoint) (increase(onehall_entrypoint_total{outcome!="failed"}[185m])) > 0
          unless on (service, entrypoint) time() - onehall_entrypoint_created{outcome!="failed"} < 11100
          unless on (service) min_over_time(onehall_database_writable[185m]) == 0)
        for: 5m
        labels: { severity: ticket, process: "{{ $labels.service }}" }
        annotations:
          summary: >-
            {{ $value | humanizePercentage }} of the calls of {{ $labels.service }}.{{ $labels.entrypoint }} fail
          runbook: docs/operate/run/runbook.md#entrypointsfailing

      # 0 if any replica of a process cannot use the broker. But where one replica leads, the others do not connect
      # again: their failure counts only until the leader has reached the broker. Nobody leads without the database
      - record: onehall:broker_up
        expr: >
          min by (job, process) (onehall_dependency_up{part="broker", process!~"relay-.+|webhooks-.+"})
          or max by (job, process) (onehall_dependency_up{part="broker"}
          unless on (instance) onehall_dependency_up{part="database"} == 0)

      # Pages and the API still work, over HTTP. Events wait in their outboxes
      - alert: BrokerUnreachable
        expr: onehall:broker_up == 0 unless on (process) onehall_broker_blocked == 1
        for: 1m
        keep_firing_for: 1m
        labels: { severity: page }
        annotations:
          summary: "The broker is out of reach for {{ $labels.process }}: pages work, but messages and events wait"
          runbook: docs/operate/run/runbook.md#brokerunreachable

      # The broker takes nothing then, so events and messages wait. Only the relays can name the resource. If none does,
      # it is enough that a process is blocked
      - alert: BrokerAlarm
        expr: >
          max by (resource) (onehall:known{metric="onehall_broker_alarm"}) > 0
          or on () max(onehall_broker_blocked == 1 and on (process) onehall:broker_up == 0)
        for: 1m
        keep_firing_for: 1m
        labels: { severity: page }
        annotations:
          summary: The broker has too little {{ or $labels.resource "memory or disk" }} and accepts no messages
          runbook: docs/operate/run/runbook.md#brokeralarm

      # The gateway checks both while nobody uploads. A scanner that restarts needs minutes to load its signatures
      - alert: FilesUnavailable
        expr: min by (process, part) (onehall_dependency_up{process="gateway", part=~"files|virus scanner"}) == 0
        for: 5m
        keep_firing_for: 1m
        labels: { severity: page }
        annotations:
          summary: "The gateway cannot use its {{ $labels.part }}, so no new upload can be read"
          runbook: docs/operate/run/runbook.md#filesunavailable

      # The store works, so FilesUnavailable does not fire. A loss is noticed only when somebody reads the file
      - alert: FilesLost
        expr: >
          sum(increase(onehall_files_lost_total[2h])) > 0
          or sum(onehall_files_lost_total and time() - onehall_files_lost_created < 7200) > 0
        labels: { severity: ticket }
        annotations:
          summary: "In the last two hours, stored files were found to be missing or damaged"
          runbook: docs/operate/run/runbook.md#fileslost

      # Without internet access, they are copied once a week. ClamAV's image starts with those of the day on which it was
      # built, and then downloads newer ones
      - alert: SignaturesTooOld
        expr: max(onehall:known{metric="onehall_signatures_age_seconds"}) > 10 * 86400
        for: 30m
        labels: { severity: ticket }
        annotations:
          summary: "The virus signatures are {{ $value | humanizeDuration }} old, so newer viruses are not found"
          runbook: docs/operate/run/runbook.md#signaturestooold

      - alert: SignaturesUndated
        expr: max(onehall:known{metric="onehall_signatures_undated"}) == 1
        for: 2h
        labels: { severity: ticket }
        annotations:
          summary: "The virus scanner names no date for its signatures, so it may lack the official ones"
          runbook: docs/operate/run/runbook.md#signaturesundated

      # With Compose this is the disk with all data, on Kubernetes that of a node
      - alert: DiskFilling
        expr: min(onehall:known{metric="onehall_disk_free_ratio"}) < 0.1
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "Only {{ $value | humanizePercentage }} of a disk is free; when it is full, nothing can be saved"
          runbook: docs/operate/run/runbook.md#diskfilling

      - alert: CertificateEnds
        expr: min by (name) (onehall:known{metric="onehall_certificate_ends_timestamp"}) - time() < 14 * 86400
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "In {{ $value | humanizeDuration }}, nobody can connect to {{ $labels.name }}: its certificate ends"
          runbook: docs/operate/run/runbook.md#certificateends

      # A gateway tries once an hour, and one that succeeds is enough
      - alert: CertificateUnread
        expr: min by (name) (onehall:known{metric="onehall_certificate_unread"}) == 1
        for: 3h
        labels: { severity: ticket }
        annotations:
          summary: "No gateway can read the certificate of {{ $labels.name }}, so its end would not be noticed"
          runbook: docs/operate/run/runbook.md#certificateunread

      # People who mistype reach a limit now and then. So many at once mean an attack
      - alert: LimitsReached
        expr: sum by (rule) (rate(onehall_limits_reached_total[5m])) * 60 > 10
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: >-
            The limit {{ $labels.rule }} refuses {{ $value | humanize }} attempts a minute, so somebody may be guessing
          runbook: docs/operate/run/runbook.md#limitsreached

  - name: staff
    rules:
      # Entries are sealed each second. So many wait only if nobody seals them, or if the database cannot keep up
      - alert: AccessLogUnsealed
        expr: max(onehall:known{metric="onehall_access_log_unsealed"}) > 1000
        for: 5m
        labels: { severity: ticket, process: identity }
        annotations:
          summary: >-
            {{ $value | humanize }} entries of the access log are not sealed, so a change to them would not be noticed
          runbook: docs/operate/run/runbook.md#accesslogunsealed

      - alert: AccessLogSealFailed
        expr: max(onehall:known{metric="onehall_access_log_seal_failed"}) > 0
        for: 1m
        labels: { severity: page, process: identity }
        annotations:
          summary: "New entries of the access log cannot be sealed, because the last seal is missing or does not open"
          runbook: docs/operate/run/runbook.md#accesslogsealfailed

      - alert: AccessLogBroken
        expr: max(onehall:known{metric="onehall_access_log_broken"}) > 0
        labels: { severity: page, process: identity }
        annotations:
          summary: "An entry of the access log was altered, moved or removed"
          runbook: docs/operate/run/runbook.md#accesslogbroken

      - alert: AccessLogPruneFailed
        expr: max(onehall:known{metric="onehall_access_log_prune_failed"}) > 0
        for: 2h
        labels: { severity: ticket, process: identity }
        annotations:
          summary: "Old entries of the access log cannot be removed, because the log may have been altered"
          runbook: docs/operate/run/runbook.md#accesslogprunefailed

      - alert: LookReportsLate
        expr: max(onehall:known{metric="onehall_look_reports_late"}) > 0
        for: 1h
        labels: { severity: ticket, process: identity }
        annotations:
          summary: >-
            No auditor has answered citizens' reports about their access log within the promised time ({{ $value }})
          runbook: docs/operate/run/runbook.md#lookreportslate

      - alert: EscalationToNobody
        expr: >
          sum(increase(onehall_escalations_untold_total[2h])) > 0
          or sum(onehall_escalations_untold_total
          and time() - onehall_escalations_untold_created < 7200) > 0
        labels: { severity: ticket }
        annotations:
          summary: "Cases are overdue, and there is nobody to tell, neither in their department nor among the operators"
          runbook: docs/operate/run/runbook.md#escalationtonobody

      - alert: ServiceWithoutOfficer
        expr: max by (department, region) (onehall:known{metric="onehall_unstaffed_services"}) > 0
        for: 5m
        labels: { severity: ticket, process: notify }
        annotations:
          summary: "No officer works on the services of {{ $labels.department }} in {{ $labels.region }} ({{ $value }})"
          runbook: docs/operate/run/runbook.md#servicewithoutofficer

      - alert: LettersLate
        expr: max(onehall:known{metric="onehall_letters_late"}) > 0
        labels: { severity: ticket, process: notify }
        annotations:
          summary: "Letters have been waiting to be posted for some working days ({{ $value }})"
          runbook: docs/operate/run/runbook.md#letterslate

  - name: events
    rules:
      - alert: NoRelayLeader
        expr: >
          max by (source, process) (onehall:expected{process=~"relay-.+"})
          unless on (source) onehall_relay_leader == 1
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "No relay publishes the events of {{ $labels.source }}, so they wait"
          runbook: docs/operate/run/runbook.md#norelayleader

      # The service measures this, too, so that the value is known while the relay is gone
      - alert: OutboxTooOld
        expr: max by (source) (onehall:known{metric="onehall_outbox_oldest_seconds"}) > 60
        for: 1m
        labels: { severity: page, process: "relay-{{ $labels.source }}" }
        annotations:
          summary: >-
            An event of {{ $labels.source }} has been waiting to be published for {{ $value | humanizeDuration }}
          runbook: docs/operate/run/runbook.md#outboxtooold

      # The queues of departments count, too
      - alert: DeadLettersWaiting
        expr: max by (queue) (onehall:known{metric="onehall_dead_letters"}) > 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: >-
            Events that could not be handled wait in {{ $labels.queue }}.dead for somebody to look at them
            ({{ $value }})
          runbook: docs/operate/run/runbook.md#deadletterswaiting

      # The name of a service's queue begins with the name of the service
      - alert: SubscriberLagging
        expr: >
          label_replace(max by (queue) (onehall:known{metric="onehall_queue_oldest_seconds"}) > 900,
          "process", "$1", "queue", "(identity|cases|notify|rating)[.].+")
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "The oldest event in the queue {{ $labels.queue }} is {{ $value | humanizeDuration }} old"
          runbook: docs/operate/run/runbook.md#subscriberlagging

      - alert: QueueRestored
        expr: >
          increase(onehall_queue_restored_total[1h]) > 0
          or (onehall_queue_restored_total and time() - onehall_queue_restored_created < 3600) > 0
        labels: { severity: ticket }
        annotations:
          summary: "The queue {{ $labels.queue }} or a part of it was lost and restored, and its events are sent again"
          runbook: docs/operate/run/runbook.md#queuerestored

      - alert: QueuesUnwatched
        expr: >
          max by (source, process) (onehall:expected{process=~"relay-.+"})
          unless on (source) onehall_relay_looked_timestamp > time() - 60
        for: 2m
        labels: { severity: ticket }
        annotations:
          summary: "Nobody checks the queues for events of {{ $labels.source }}, so a lost queue would not be noticed"
          runbook: docs/operate/run/runbook.md#queuesunwatched

      # A finished replay no longer counts as open. So the number of remaining events grows only because of new replays
      - alert: ReplayStuck
        expr: >
          max by (source) (onehall:known{metric="onehall_replays_open"}) > 0
          and max by (source) (onehall:known{metric="onehall_replays_remaining"})
          >= max by (source) (onehall:known{metric="onehall_replays_remaining"} offset 10m)
        for: 10m
        labels: { severity: ticket, process: "relay-{{ $labels.source }}" }
        annotations:
          summary: "A replay of the events of {{ $labels.source }} makes no progress"
          runbook: docs/operate/run/runbook.md#replaystuck

      - alert: EventsParked
        expr: max by (service) (onehall:known{metric="onehall_inbox_parked"}) > 0
        for: 10m
        labels: { severity: ticket, process: "{{ $labels.service }}" }
        annotations:
          summary: "Events wait in {{ $labels.service }}, because an earlier event has not arrived ({{ $value }})"
          runbook: docs/operate/run/runbook.md#eventsparked

      # Every replica looks for such subscribers, and one is enough
      - alert: SubscribersUnwatched
        expr: >
          max by (process) (onehall:expected{process="identity"})
          unless on () onehall_broker_watched_timestamp > time() - 60
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "Subscribers can stay connected to the broker after their access has expired or was disabled"
          runbook: docs/operate/run/runbook.md#subscribersunwatched

      - alert: ScheduledEventsLate
        expr: max by (service, name) (onehall:known{metric="onehall_schedule_oldest_seconds"}) > 900
        for: 5m
        labels: { severity: ticket, process: "{{ $labels.service }}" }
        annotations:
          summary: >-
            The scheduled event {{ $labels.name }} of {{ $labels.service }} is {{ $value | humanizeDuration }} late
          runbook: docs/operate/run/runbook.md#scheduledeventslate

      - alert: ScheduledEventsFailing
        expr: max by (service, name) (onehall:known{metric="onehall_schedule_failing"}) > 0
        for: 15m
        labels: { severity: ticket, process: "{{ $labels.service }}" }
        annotations:
          summary: "Scheduled events {{ $labels.name }} of {{ $labels.service }} fail at each attempt ({{ $value }})"
          runbook: docs/operate/run/runbook.md#scheduledeventsfailing

      # The metric is missing in the demo, and until the first backup is reported
      - alert: BackupTooOld
        expr: min(onehall:known{metric="onehall_backup_age_seconds"}) > 48 * 3600
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "The last good backup is {{ $value | humanizeDuration }} old"
          runbook: docs/operate/run/runbook.md#backuptooold

      - alert: BackupMissing
        expr: min(onehall:known{metric="onehall_backup_missing_seconds"}) > 48 * 3600
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "No good backup was reported in the {{ $value | humanizeDuration }} since the installation"
          runbook: docs/operate/run/runbook.md#backupmissing

      # The next year's days off are announced in autumn
      - alert: CalendarEnds
        expr: min by (country) (onehall:known{metric="onehall_calendar_known_days"}) < 31
        labels: { severity: ticket }
        annotations:
          summary: "Working days are known for {{ $value }} more days only, so later time limits may be wrong"
          runbook: docs/operate/run/runbook.md#calendarends

  - name: outside
    rules:
      # It ends when all of them have reached people after all
      - alert: DeliveriesGivenUp
        expr: >
          (sum by (channel) (increase(onehall_deliveries_total{outcome="failed"}[1h])) > 0
          or sum by (channel) (onehall_deliveries_total{outcome="failed"}
          and time() - onehall_deliveries_created < 3600) > 0)
          unless on () max(onehall:known{metric="onehall_deliveries_given_up"}) == 0
        labels: { severity: ticket }
        annotations:
          summary: "In the last hour, messages by {{ $labels.channel }} were given up after their last attempt"
          runbook: docs/operate/run/runbook.md#deliveriesgivenup

      - alert: TextRefused
        expr: max by (provider, text, about) (onehall:known{metric="onehall_texts_refused"}) > 0
        labels: { severity: ticket, process: sender-notify }
        annotations:
          summary: "{{ $labels.provider }} refuses to send the text {{ $labels.text }} ({{ $labels.about }})"
          runbook: docs/operate/run/runbook.md#textrefused

      # Until the notice arrives, the session at the client lasts as long as the client allows
      - alert: LogoutNoticesLate
        expr: max(onehall:known{metric="onehall_logout_notice_oldest_seconds"}) > 3600
        for: 5m
        labels: { severity: ticket, process: logout-identity }
        annotations:
          summary: "For {{ $value | humanizeDuration }}, a client could not be told that a session has ended"
          runbook: docs/operate/run/runbook.md#logoutnoticeslate

      - alert: LogoutNoticesGivenUp
        expr: >
          sum by (outcome) (increase(onehall_logout_notices_total{outcome=~"refused|given-up"}[1h])) > 0
          or sum by (outcome) (onehall_logout_notices_total{outcome=~"refused|given-up"}
          and time() - onehall_logout_notices_created < 3600) > 0
        labels: { severity: ticket }
        annotations:
          summary: >-
            Clients will not be told that sessions have ended ({{ $labels.outcome }}, {{ printf "%.0f" $value }} times)
          runbook: docs/operate/run/runbook.md#logoutnoticesgivenup

      # When the time for a question is over, the citizen may upload the document, so nobody waits for ever
      - alert: RegistryQuestionsLate
        expr: max(onehall:known{metric="onehall_registry_question_oldest_seconds"}) > 3600
        for: 5m
        labels: { severity: ticket, process: registries-cases }
        annotations:
          summary: "For {{ $value | humanizeDuration }}, a register has not answered a request for evidence"
          runbook: docs/operate/run/runbook.md#registryquestionslate

      # `cases` counts the enquiries that nobody has sent, so this fires without `registries-cases`, too. A few retries of
      # one broken record are not enough
      - alert: RecordEnquiriesFailing
        expr: >
          (sum by (registry) (
          onehall_record_enquiries_total{outcome=~"invalid|wrong-holder|unavailable|paused|busy|late"}
          and time() - onehall_record_enquiries_created < 900
          or increase(onehall_record_enquiries_total{outcome=~"invalid|wrong-holder|unavailable|paused|busy|late"}[15m])) > 10)
          / sum by (registry) (onehall_record_enquiries_total and time() - onehall_record_enquiries_created < 900
          or increase(onehall_record_enquiries_total[15m])) > 0.2
        for: 2m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the enquiries to the register {{ $labels.registry }} fail"
          runbook: docs/operate/run/runbook.md#recordenquiriesfailing

      # The seal service is away or refuses. People have the document without its seal in the meantime
      - alert: SealsLate
        expr: max(onehall:known{metric="onehall_seal_oldest_seconds"}) > 3600
        for: 5m
        labels: { severity: ticket, process: seals-cases }
        annotations:
          summary: "For {{ $value | humanizeDuration }}, a result has been without its electronic seal, or a seal could not be withdrawn"
          runbook: docs/operate/run/runbook.md#sealslate

      # People can still sign in with their password. Somebody who tries a wrong code does not count
      - alert: UpstreamFails
        expr: >
          sum by (upstream, outcome) (
          onehall_upstream_sign_ins_total{outcome=~"away|slow|unreadable|refuses-us|wrong-token"}
          and time() - onehall_upstream_sign_ins_created < 900
          or increase(onehall_upstream_sign_ins_total{outcome=~"away|slow|unreadable|refuses-us|wrong-token"}[15m])) > 2
          unless on (upstream) sum by (upstream) (
          onehall_upstream_sign_ins_total{outcome="answered"} and time() - onehall_upstream_sign_ins_created < 900
          or increase(onehall_upstream_sign_ins_total{outcome="answered"}[15m])) > 0
        labels: { severity: ticket, process: logout-identity }
        annotations:
          summary: "Nobody can sign in with {{ $labels.upstream }}: {{ $labels.outcome }}"
          runbook: docs/operate/run/runbook.md#upstreamfails

      # Whoever leaves an office keeps their roles here until its list is read again. A list is read every four minutes
      - alert: OfficeNotFollowed
        expr: >
          sum by (upstream, outcome) (increase(onehall_office_reads_total{outcome!="read"}[30m])) > 3
          unless on (upstream) sum by (upstream) (increase(onehall_office_reads_total{outcome="read"}[30m])) > 0
        labels: { severity: ticket, process: logout-identity }
        annotations:
          summary: "Nobody knows who has left the office of {{ $labels.upstream }}: {{ $labels.outcome }}"
          runbook: docs/operate/run/runbook.md#officenotfollowed

  - name: webhooks
    rules:
      - alert: NoWebhookLeader
        expr: >
          max by (source, process) (onehall:expected{process=~"webhooks-.+"})
          unless on (source) onehall_webhook_leader == 1
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "No process sends the events of {{ $labels.source }} to webhooks, so they wait"
          runbook: docs/operate/run/runbook.md#nowebhookleader

      # None of the endpoints that we call accepts anything. Our own way to the internet is probably at fault, and not
      # all of them. A webhook in backoff is its owner's problem, unless most are in backoff, and at least two
      - alert: WebhooksNotDelivered
        expr: >
          sum(onehall:known{metric="onehall_webhook_pending"}
          unless on (queue) onehall:known{metric="onehall_webhook_disabled"} == 1
          unless on (queue) (onehall:known{metric="onehall_webhook_resting"} == 1
          unless on () count(max by (queue) (max_over_time(onehall:known{metric="onehall_webhook_resting"}[5m])) == 1)
          > clamp_min(count(onehall:known{metric="onehall_webhook_disabled"} == 0) / 2, 1))) > 100
          unless on () sum(increase(onehall_webhook_attempts_total{outcome="delivered"}[10m])) > 0
        for: 10m
        labels: { severity: page, process: webhooks-cases }
        annotations:
          summary: "{{ $value }} events wait for webhooks, and no webhook has accepted one in the last ten minutes"
          runbook: docs/operate/run/runbook.md#webhooksnotdelivered

      # A single endpoint fails. Its owner has to mend it, and somebody should tell them
      - alert: WebhookLate
        expr: max by (queue) (onehall:known{metric="onehall_webhook_oldest_seconds"}) > 3600
        for: 5m
        labels: { severity: ticket, process: webhooks-cases }
        annotations:
          summary: "The webhook of {{ $labels.queue }} has not accepted an event for {{ $value | humanizeDuration }}"
          runbook: docs/operate/run/runbook.md#webhooklate

      # WebhookLate ends when an event fails for good, although its owner still lacks it
      - alert: WebhookEventsFailed
        expr: max by (queue) (onehall:known{metric="onehall_webhook_failed"}) > 0
        for: 5m
        labels: { severity: ticket, process: webhooks-cases }
        annotations:
          summary: "{{ $value }} events for the webhook of {{ $labels.queue }} have failed, and are not retried"
          runbook: docs/operate/run/runbook.md#webhookeventsfailed
