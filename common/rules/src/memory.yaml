# The recording rules that remember the alerts of a group. rules/source/README.md lists their series.
#
# All of an alert's state is in series, so it outlasts a restart of Prometheus. Only set operators and `group_left` with a reduced right
# side join them: a rule that fails here would affect every alert of its group.
#
# `last_over_time(…[1ms])` selects what this evaluation has recorded. After a restart, Prometheus does not mark the series of its last run
# as stale.
terms:
  key: (alertname, severity, alert_key)
  # Keeps the series of this group, as `{${group}}` does. Prometheus compiles that long pattern anew at each use and each evaluation.
  own: and on (alert_group, alertname) gjallarhorn:own{alert_part="${name}"}
  open: (gjallarhorn:alert:open ${own})
  current: (gjallarhorn:current ${own})
  lasted: (gjallarhorn:alert:lasted ${own})
  value: (gjallarhorn:alert:value ${own})
  checked: (last_over_time(gjallarhorn:check{alert_state=""}[1ms]) ${own})
  # The alerts that work from both the host role and node_exporter.
  of_both: Host(DiskF|Inodes|Memory|OutOf|Reboot|Link|TooHot|Clock|Unit).*|Ecc.*orrected
  # Their faults. The key is the host and the subject, or else the device, chip or unit.
  of_machine: |-
    label_replace(label_join(
      (last_over_time(gjallarhorn:check{alert_state="",alertname=~"${of_both}"}[1ms]) ${own})
      * on (job, instance) group_left (alert_key) topk by (job, instance) (1, last_over_time(gjallarhorn:term:machines[1ms]) or last_over_time(gjallarhorn:term:house_machines[1ms])),
      "alert_key", "\t", "alert_key", "device", "chip", "name", "alert_subject"
    ), "alert_key", "\t$1\t$2$3", "alert_key", "(?s)(.*?)\t(?:.*?\t.*?\t.*?\t(.+)|(.*?)\t*)")
  # Those that a node_exporter with an address has only just found on a host with a name. The host role may see them an evaluation later.
  too_new: |-
    gjallarhorn:fault{alertname=~"${of_both}",instance=~"${address}",alert_key!~"\t[0-9.]+[:\t].*|\t\\[.*"} and on (job, instance) node_uname_info
    unless gjallarhorn:fault offset 90s
  found: (last_over_time(gjallarhorn:fault[1ms]) ${own})
  healthy: last_over_time(gjallarhorn:alert:observed{alert_state="healthy"}[1ms])
  fault: (${any_fault} ${own})
  # What their old group has recorded of the alerts that are now in another one.
  moved: alertname=~"${moved_names}",alert_group=~"${moved_from}"
  # These two are empty while no alert moves. The first takes an alert from its old group, and the second gives the new one its time.
  unless_moved: " unless last_over_time(gjallarhorn:alert:last_seen{${moved}}[${memory}])"
  lasted_before_move: "\n+ on ${alert} group_left () max by ${alert} (last_over_time(gjallarhorn:alert:lasted{${moved}}[1h]))\nor on ${alert} ${new}"
  new: 0 * group without (alert_state, alert_key, alert_subject) (topk by ${alert} (1, ${fault}))
  # The right side of a join by alert needs no group.
  any_open: gjallarhorn:alert:open
  any_current: gjallarhorn:current
  any_fault: last_over_time(gjallarhorn:alert:observed{alert_state="fault"}[1ms])
  state: last_over_time(gjallarhorn:alert:state[1ms]) ${own}
  interval: idelta(gjallarhorn:alert:evaluated{alert_group="${name}"}[3h])
  address: (?:[0-9.]+|\\[.*\\]):\\d+
  # What Kubernetes appends to the name of a Deployment.
  pod_suffix: -[b-df-hj-np-tv-z2-9]{6,10}-\\w{5}
  # Of our two programs, Prometheus, Alertmanager, node_exporter and smartctl_exporter. Another port may lead to another host.
  usual_ports: 19134|19193|9090|9093|9100|9633
  host: .*\t(.*?)(?::(?:${usual_ports}))?
  # The longest time between two sights of a fault that counts towards its `for`, unless evaluations are further apart.
  longest_step: "150"
  # After a start, a source may list its things late, and a service may start late.
  removed_after: 5m
  # Seven days without data.
  expiry: "604800"

before:
  # The alerts that were open after the last evaluation, and when each fault was last seen.
  - record: gjallarhorn:alert:open
    expr: last_over_time(gjallarhorn:alert:last_seen{${group}}[${memory}]) >= 0${unless_moved}

  # The same alerts with the labels that their fault had last, and for how many seconds it was seen. Checks match their data with these.
  - record: gjallarhorn:current
    expr: |-
      0 * (topk by ${alert} (1, last_over_time(gjallarhorn:labels{${group}}[${memory}])) or on ${alert} gjallarhorn:alert:open{${group}})
      + on ${alert} group_left () max by ${alert} (last_over_time(gjallarhorn:alert:lasted{${group}}[${memory}]) and ${any_open})
    labels: {alert_state: open}

  # The same for `while`. If the target of an alert is gone, this has the `instance` of its successor: the same workload or host.
  - record: gjallarhorn:held
    expr: |-
      max without (alert_state, alert_key, alert_subject) (
      topk by ${alert} (1, label_replace(
        label_join(gjallarhorn:current{${group}} unless on (job, instance) up, "alert_key", "\t", "alert_key", "instance"),
        "alert_key", "$1$2$3", "alert_key", "(?s)([^\t]+)\t.*(:\\d+)|${host}"
      ))
      * on (job, alert_key) group_left (instance) topk by (job, alert_key) (1, label_replace(
        label_join(up ^ 0 and on (job) ${any_current}, "alert_key", "\t", "pod", "instance"),
        "alert_key", "$1$2$3", "alert_key", "(.+?)(?:${pod_suffix})?\t(?:[0-9.]+|\\[.*\\])(:\\d+)|${host}"
      ))
      or on ${alert} gjallarhorn:current{${group}})

  # The same with the last value of each fault.
  - record: gjallarhorn:last
    expr: |-
      0 * gjallarhorn:held{${group}}
      + on ${alert} group_left () max by ${alert} (last_over_time(gjallarhorn:alert:value{${group}}[${memory}]) and ${any_open})

after:
  # The alerts of this group that are open or have a fault.
  - record: gjallarhorn:own
    expr: group by (alert_group, alertname) (last_over_time(gjallarhorn:check{${group}}[1ms]) or gjallarhorn:alert:open{${group}})
    labels: {alert_part: "${name}"}

  # Each fault with `alert_key`, the name of its thing that outlasts a new device name, a new pod and a new form of `instance`.
  - record: gjallarhorn:fault
    expr: |-
      ${of_machine}
      or ignoring (alert_key) label_replace(label_replace(label_replace(label_join(
      ${checked} * on (job, instance) group_left (alert_key) topk by (job, instance) (
        1, label_replace(up{pod!="",instance=~"${address}"} ^ 0, "alert_key", "$1", "pod", "(.+?)(${pod_suffix})?")
      )
      or ignoring (alert_key) ${checked},
      "alert_key", "\t", "alert_key", "alert_id", "job", "instance", "alert_subject"),
      # The workload and the id. A subject takes the place of the id, together with its target if the alert is about one.
      "alert_key", "$1\t$2$3\t$4", "alert_key", "(?s)(.*?)\t(?:(.*)\t.*\t.*\t|.*\t(?:(.+\t.*)|\t.*)\t(.+))"),
      # The workload stands for the address of its pod.
      "alert_key", "$1$2", "alert_key", "([^\t]+\t.*?[/\t])(?:[0-9.]+|\\[.*?\\])(:\\d+.*)"),
      "alert_key", "$1$2", "alert_key", "(.*?):(?:${usual_ports})([/\t].*)")

  # What is seen of each alert. A fault gets the `alert_id` of the alert that is open for its thing.
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_replace(
      # The same id, unless it is known that another thing has it now.
      ${found} and on ${alert} ${any_current} unless (
        gjallarhorn:fault{alert_subject!=""} and on ${alert} gjallarhorn:current{alert_subject!=""}
        unless on (alertname, severity, alert_id, alert_subject) ${any_current}
      )
      or ignoring (alert_id) ${found} * on ${key} group_left (alert_id) topk by ${key} (1, ${any_current} ^ 0)
      # A new alert. It has the labels of a node_exporter that sees the fault too, unless that is named by its address. If its id is in
      # use, it gets another.
      or on ${key} topk by ${key} (1, ${found} and on (job, instance) node_uname_info{instance!~"${address}"} unless on ${alert} ${any_current})
      or on ${key} topk by ${key} (1, ${found} unless on (job, instance) node_uname_info unless on ${alert} ${any_current})
      or on ${key} (
        topk by ${key} (1, ${found} unless on ${alert} ${any_current})
        or on ${key} label_join(topk by ${key} (1, ${found}), "alert_id", "/", "alert_id", "alert_subject")
      ) unless on ${key} (${too_new})
      or on ${alert} last_over_time(gjallarhorn:check{alert_state=~"open|clearing|unproven"}[1ms]) ${own}
        # Data shows health only if the rule before this one has worked.
        unless on () (${checked} unless on () ${found})
      or on ${alert} last_over_time(gjallarhorn:check{alert_state="removed"}[1ms]) ${own}
      # Prometheus scrapes other targets, and this one no longer. The chart's pod for backups is no target while it waits for a node.
      or on ${alert} label_replace(
        gjallarhorn:current{job!="",job!="gjallarhorn-exporter-backup",instance!=""} ${own} and on () up unless on (job, instance) up,
        "alert_state", "removed", "", ""
      ),
      "alert_state", "fault", "alert_state", ""), "alert_state", "healthy", "alert_state", "open")

  # When each fault was seen with which labels. A count of events still finds a target that is gone, so others come first.
  # Texts name the host by these labels, so a name comes before the address of a node_exporter.
  - record: gjallarhorn:labels
    expr: |-
      ${fault} ^ 0 * time() - 0.5 and on (job, instance) node_uname_info{instance=~"${address}"}
      or ${fault} ^ 0 * time() and on (job, instance) up
      or on ${alert} ${fault} ^ 0 * time() - 86400

  # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
  - record: gjallarhorn:alert:lasted
    expr: |-
      (time() - ${open} <= scalar(max(${interval} + 1 or vector(${longest_step}))) and on ${alert} ${any_fault} or 0 * ${open})
      + on ${alert} group_left () max by ${alert} (${current})
      # A new fault. If a plain rule of an earlier release had it, or its old group, that time counts.
      or on ${alert} (
        ${new}${lasted_before_move}
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE{alert_group="",alert_id=""})
        or on ${alert} ${new}
      ) unless ignoring (alert_id) ${any_open}
      # Two alerts cannot have the same labels, so this one shows its subject.
      or on ${alert} 0 * group without (alert_state, alert_key) (topk by ${alert} (1, ${fault}))

  # The last value of each fault, until health is seen.
  - record: gjallarhorn:alert:value
    expr: |-
      (
        0 * ${lasted} + on ${alert} group_left () max by ${alert} (${any_fault})
        or last_over_time(gjallarhorn:alert:value{${group}}[${memory}]) and gjallarhorn:alert:lasted
      )
      unless on ${alert} ${healthy}

  # The state of each alert, with its value, or with the time if it ends now.
  - record: gjallarhorn:alert:state
    expr: |-
      label_replace(0 * ${open} + time() and on ${alert} ${healthy}, "alert_state", "healthy", "", "")
      or on ${alert} label_replace(
        ${value} and on ${alert} last_over_time(gjallarhorn:alert:observed{alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on ${alert} label_replace(
        0 * ${open} + time()
        and on ${alert} last_over_time(gjallarhorn:alert:observed{alert_state="removed"}[1ms])
        and on ${alert} gjallarhorn:alert:observed{alert_state="removed"} offset ${removed_after},
        "alert_state", "removed", "", ""
      )
      or on ${alert} label_replace(
        0 * ${open} + time()
        and on ${alert} last_over_time(gjallarhorn:alert:observed{alert_state="unproven"}[1ms])
        and on ${alert} gjallarhorn:alert:observed{alert_state="unproven"} offset ${removed_after},
        "alert_state", "unproven", "", ""
      )
      or on ${alert} label_replace(0 * (${open} < time() - ${expiry}) + time(), "alert_state", "expired", "", "")
      or on ${alert} label_replace(${value}, "alert_state", "no_data", "", "")

  # When each fault was last seen; -1 if its alert ends now.
  - record: gjallarhorn:alert:last_seen
    expr: |-
      0 * ${lasted} + time() and on ${alert} ${any_fault}
      or on ${alert} 0 * ${open} - 1
        and on ${alert} last_over_time(gjallarhorn:alert:state{alert_state=~"healthy|removed|off|unproven|expired"}[1ms])
      or on ${alert} ${open}

  # RulesFailing misses a group by this. Where groups are joined, each keeps its own.
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())

  # The value is the time. `format` is the annotation `evidence` for printf, which adds that time,
  # the id, and `since` as a date. It changes only with the state, so there are few series.
  - record: gjallarhorn:evidence
    expr: |-
      label_replace(label_replace(label_replace(label_join(label_replace(label_replace(
      floor(time() * group by (alertname, severity, alert_id, alert_state) (${state}))
      * on ${alert} group_left (seen) topk by ${alert} (
        1, label_replace(${any_fault} ^ 0, "seen", "%.0[1]f", "", "") or on ${alert} count_values by ${alert} ("seen", floor(${open})) ^ 0
      )
      * on () group_left (interval) topk(
        1, label_replace(count_values("interval", ceil(${interval})), "interval", "\ninterval $1", "interval", "(.*)") ^ 0 or on () vector(1)
      ),
      # An id with a line break is quoted, as in the Watchdog alert.
      "format", "%[2]q", "", ""), "format", "%[2]s", "alert_id", "[^[:cntrl:]]*"),
      "format", ",", "alert_state", "seen", "alertname", "severity", "format", "interval"),
      "format", "$1 %.0f $2 $3/$4/$5$6", "format", "(?s)(.*),(.*),(.*),(.*),(.*),(.*)"),
      "format", "$1\nno data since %[3]s", "format", "(?s)(no_data .*)"), "since", "0$1", "seen", "(\\d*).*")
