title: "Gjallarhorn: node conformity"
uid: gjallarhorn-node
about: Which hosts are no longer what they were set up to be, and who undid it.
role: node
span: 24h
variables:
  - {label: instance, of: node_conformity_ok}

rows:
  - panels:
      - kind: stat
        title: Problems
        about: Hosts that fail a check, have swap on, turn it on at boot, or share their machine-id with another.
        steps: [green, orange 1]
        ask:
          - {expr: "sum(min by (instance) (node_conformity_ok{@}) == bool 0)", legend: Hosts that fail}
          - {expr: "count(count by (instance) (node_conformity_swap_size_bytes{@})) or 0 * count(node_conformity_ok{@})", legend: Swap is on}
          - {expr: "count(count by (instance) (node_conformity_swap_at_boot{@})) or 0 * count(node_conformity_ok{@})", legend: Swap will return}
          - expr: >-
              sum(count by (machine_id_hash) (group by (instance, machine_id_hash) (node_conformity_info{@,machine_id_hash!=""})) > 1)
              or 0 * count(node_conformity_info{@})
            legend: Copied identities
            steps: [green, red 1]
      - kind: table
        title: Checks that fail
        about: With the host on which they fail.
        size: [8, 9]
        list: check
        ask: [{expr: "min by (instance, check) (node_conformity_ok{@}) == 0"}]
        columns:
          - {of: check, as: Check, fits: 16, steps: [red]}
          - {of: instance, as: Host}
      - kind: matrix
        title: Every check of every host
        about: A check has a dash on a host to which it does not apply, or on which it is ignored.
        size: [16, 9]
        words: {0: "NO red", 1: "ok green"}
        by: [instance, check]
        known: "node_conformity_ok{@}"
        ask: [{expr: "min by (instance, check) (node_conformity_ok{@})"}]
        matrix: [check, instance]
      - kind: timeline
        title: Checks over time
        about: All checks of a host together, and each one that failed in this time.
        size: [24, 8]
        words: {0: "NO red", 1: "ok green"}
        ask:
          - {expr: "min by (instance) (node_conformity_ok{@})", legend: "{{instance}}"}
          - expr: "node_conformity_ok{@} and min_over_time(node_conformity_ok{@}[$__range] @ end()) == 0"
            legend: "{{instance}} {{check}}"

  - row: Swap
    panels:
      - kind: table
        title: On now
        about: Each device that is on, and who brings it back.
        size: [12, 6]
        list: device
        by: [instance, device]
        ask:
          - expr: >-
              max by (instance, device, by) (node_conformity_swap_device_info{@})
              * on (instance, device) group_left max by (instance, device) (node_conformity_swap_size_bytes{@})
              or on (instance, device) max by (instance, device) (node_conformity_swap_size_bytes{@})
          - {expr: "max by (instance, device) (node_conformity_swap_used_bytes{@})"}
        columns:
          - {of: device, as: Device, fits: 12, steps: [orange]}
          - {of: instance, as: Host}
          - {of: by, as: Brought back by}
          - {of: A, as: Size, unit: bytes}
          - {of: B, as: Used, unit: bytes}
      - kind: table
        title: On again after a reboot
        about: Who turns swap on at boot, and the file that says so. The runbook of NodeSwapOn ends each of them.
        size: [12, 6]
        list: by
        ask: [{expr: "node_conformity_swap_at_boot{@} == 1"}]
        columns:
          - {of: by, as: By, fits: 15, steps: [orange]}
          - {of: instance, as: Host}
          - {of: device, as: Device, fits: 12}
          - {of: file, as: File, fits: 20}

  - row: Names
    panels:
      - kind: table
        title: What each host is called
        about: Three names that should be one, the size of a memory page, and a hash that only copied systems share.
        size: [24, 8]
        by: [instance]
        known: "node_conformity_info{@}"
        ask:
          - expr: >-
              group by (instance, hostname, etc_hostname, node, page_size, machine_id_hash) (node_conformity_info{@})
              * on (instance) group_left max by (instance) (time() - node_conformity_boot_timestamp_seconds{@})
              or on (instance) NaN * node_conformity_info{@}
        columns:
          - {of: instance, as: Host}
          - {of: hostname, as: Now}
          - {of: etc_hostname, as: After a reboot}
          - {of: node, as: In the cluster}
          - {of: page_size, as: Page}
          - {of: machine_id_hash, as: Identity, fits: 12}
          - {of: A, as: Up for, unit: dtdurations}
