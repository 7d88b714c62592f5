# What a house depends on: disks with ext4, memory, mains, internet and websites.
#
# How these rules are made:
# - One cause gives one alert: each layer of the network is only reported if the one below it works, and these alerts are about the
#   house, so they name no host. The router keeps only the power cut.
# - They also take the metrics of blackbox_exporter, if its targets have the label `layer` (gateway, internet, dns or web), and
#   those of two exporters for NUT.
groups:
  - name: gjallarhorn-house
    roles: [house]
    terms:
      # One exporter for NUT leaves out the flags that are not set.
      ups_status: house_ups_status or network_ups_tools_ups_status or nut_ups_status
      discharges: house_ups_status{status="DISCHRG"} == 1 or network_ups_tools_ups_status{flag="DISCHRG"} == 1
      charge: house_ups_battery_charge_ratio or network_ups_tools_battery_charge / 100
      is_low: house_ups_status{status="LB"} or network_ups_tools_ups_status{flag="LB"} or nut_ups_status{status="LB"}
      # Some models say "OL DISCHRG" in a power cut, and others with a full battery, also with LB. `explain house` has the same limits.
      on_battery: |-
        max by (ups) (
          house_ups_status{status="OB"} or network_ups_tools_ups_status{flag="OB"} or nut_ups_status{status="OB"}
          or (${discharges}) and on (ups) ((${charge}) < 0.8 or (${is_low}) == 1 unless on (ups) (${charge}) >= 0.9)
          unless on (ups) (house_ups_status{status="CAL"} or network_ups_tools_ups_status{flag="CAL"}) == 1
        ) == 1
      # Without the charge, it is unknown what DISCHRG means. A UPS that has run empty and switched off is no longer on battery.
      power_known: |-
        (${ups_status}) unless on (ups) ((${discharges}) unless on (ups) (${charge}))
        unless on (ups) (house_ups_status{status="OFF"} or network_ups_tools_ups_status{flag="OFF"} or nut_ups_status{status="OFF"}) == 1
      gateway: max(house_probe_success{layer="gateway"} or probe_success{layer="gateway"})
      internet: max(house_probe_success{layer="internet"} or probe_success{layer="internet"})
      dns: max(house_probe_success{layer="dns"} or probe_success{layer="dns"})
      websites: |-
        max by (target) (
          house_probe_success{layer="web"}
          or
          label_replace(probe_success{layer="web"}, "target", "$1", "instance", "(?:https?://)?(.+)")
        )
      # A web server refuses everybody if its files are gone or closed to it. One that always had a login was never up.
      refused: |-
        max by (target) (0 * house_website_login_only and on (job, instance, target) house_website_status >= 400)
        and on (target) max_over_time(${served}[1d]) == 1
      served: ${websites}
      ports: max by (target) (house_probe_success{layer="tcp"})
      certificate_days: |-
        max by (target) (
          house_certificate_expiry_timestamp_seconds
          or
          label_replace(probe_ssl_earliest_cert_expiry, "target", "$1", "instance", "(?:https?://)?(.+)")
        ) / 86400 - time() / 86400
      # Every exporter that could probe it answers, and none does.
      website_gone: |-
        on () (house_probe_success or probe_success or gjallarhorn_build_info and on () present_over_time(house_probe_success[1h]))
        unless on () (up{job=~".*gjallarhorn-exporter.*"} == 0 or up{layer="web"} == 0)
        unless on (target) (${websites} or house_website_login_only)
      # A file system is known by its mount point, because its device may have another name after a reboot.
      mounts: label_replace(house_filesystem_info, "alert_subject", "$1", "mountpoint", "(.*)")
      find_mount: ${current_labels}
      mount_point: $labels.alert_subject
      all_answer: unless on () up{job=~".*(gjallarhorn-exporter|nut|ups|blackbox).*"} == 0
      # Every exporter that could read it answers, and none has a UPS of this name.
      ups_gone: |-
        on () (${ups_status} or gjallarhorn_build_info and on () present_over_time(house_ups_up[1h]))
        unless on (ups) (house_ups_up or ${ups_status})
        ${all_answer}
      # The network is no longer probed.
      probes_gone: |-
        on () gjallarhorn_build_info
        unless on () (house_probe_success{layer!~"web|tcp"} or up{layer=~"gateway|internet|dns"})
        ${all_answer}
    plain_terms:
      find_mount: >-
        {{ range query (printf `house_filesystem_info{instance=%q,device=%q}` $labels.instance $labels.device) }}{{ $labels = .Labels }}{{ end -}}
      mount_point: $labels.mountpoint
      served: house_probe_success{layer="web"}
    recorded: [websites, certificate_days]
    rules:
      - alert: DiskErrors
        # Not the number of errors: it stays until the disk is repaired.
        numbers: {seconds: 86400}
        settings: {thing: {kind: mountpoint, label: alert_subject}}
        expr: time() - house_filesystem_last_error_timestamp_seconds < ${seconds}
        identity: [job, instance, device]
        subject: ${mounts} or 0 * house_filesystem_last_error_timestamp_seconds
        healthy: |-
          on (job, instance, alert_subject) (${mounts} and on (job, instance, device) (house_filesystem_last_error_timestamp_seconds or house_filesystem_errors == 0))
          or ${open} and on (job, instance, device, alert_subject) (house_filesystem_last_error_timestamp_seconds or house_filesystem_errors == 0)
        # A disk that has stopped writing cannot note its errors, and the check at a boot clears them.
        unproven: {when: "${booted}", why: a reboot has cleared the errors}
        removed: |-
          on (job, instance) house_filesystem_errors
          unless on (job, instance, alert_subject) ${mounts}
          unless on (job, instance, device, alert_subject) house_filesystem_errors
          unless on (instance, alert_subject) label_replace(host_filesystem_mounted == 0, "alert_subject", "$1", "mountpoint", "(.*)")
        tile: "{filesystem} has errors"
        placeholders: {NODE: host_name}
        router:
          explains:
            # ext4 stops writing after an error. The two alerts have different names for the file system.
            - {alerts: [HostDiskReadOnly], same: [instance], same_start: true, router_only: true}
            # A disk that drops off has errors first, or at the same time.
            - {alerts: [HostDiskMissing], same: [instance], same_start: true, router_only: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            ${find_mount}
            {{ stripPort $labels.instance }}: {{ or ${mount_point} (print "disk " $labels.device) | reReplaceAll "^/$" "the system disk" }} has errors, it may be read-only now. Save its data, replace the disk
          over: >-
            ${find_mount}
            {{ stripPort $labels.instance }}: {{ or ${mount_point} (print "disk " $labels.device) | reReplaceAll "^/$" "the system disk" }}, errors alert cleared
          action: >-
            Copy what you need from it ({{ $labels.device }}) first. Then look at
            `sudo dmesg | grep -i -e ext4 -e 'I/O error'`, and replace the disk or SD card.
          description: >-
            The file system found damaged data within the last day. Many systems then stop all writing, although the disk still looks
            writable.
          subjects: ${find_mount} {{ ${mount_point} }}
          runbook_url: /runbooks/DiskErrors

      - alert: EccNotReported
        for: 1h
        expr: house_ecc_reported == 0
        identity: [job, instance]
        healthy: house_ecc_reported
        removed: on (job, instance) gjallarhorn_build_info
        tile: memory errors go unnoticed
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: nobody would notice a failing memory module, its driver is missing. Load the EDAC driver
          over: >-
            {{ stripPort $labels.instance }}: memory driver alert cleared
          action: >-
            Load the driver for the memory controller: `sudo modprobe amd64_edac` on AMD; the runbook has those for Intel. A board may have
            to show it first, in its firmware settings.
          description: >-
            The memory has ECC, which corrects errors. Without the driver the kernel reports no error, corrected or not.
          runbook_url: /runbooks/EccNotReported

      - alert: MainsLost
        # A UPS that measures the runtime of its battery (CAL) is on battery on purpose.
        settings: {thing: {kind: ups, label: ups}}
        urgent: true
        for: 30s
        expr: |-
          ${on_battery}
          unless on (ups) house_ups_status{status="CAL"} == 1
        condition: house_ups_status{status="OB"} == 1 or house_ups_status{status="DISCHRG"} == 1 and on (ups) house_ups_battery_charge_ratio < 0.8
        identity: [ups]
        healthy: ${power_known}
        removed: ${ups_gone}
        tile: power cut
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ or $labels.ups "UPS" }}: power cut
            {{- with query (printf `min(house_ups_battery_runtime_seconds{ups=%q}) / 60` $labels.ups) }}, the battery lasts {{ printf "%.0f" (first .).Value }} min
            {{- else }}, running on battery{{ end }}. Shut down what can wait
          over: >-
            {{ or $labels.ups "UPS" }}: power cut alert cleared
          action: >-
            Check whether the whole house has no power or only a fuse is out. If it lasts, shut down servers with disks before the
            battery is empty. The runbook has the steps.
          description: >-
            The UPS supplies its devices from the battery. When that is empty, they stop without a warning.
          runbook_url: /runbooks/MainsLost

      - alert: UpsBatteryLow
        # After a power cut the battery is low too, but is being charged.
        settings: {thing: {kind: ups, label: ups}}
        urgent: true
        expr: |-
          max by (ups) (${is_low}) == 1
          and
          ${on_battery}
        condition: house_ups_status{status="LB"} == 1
        identity: [ups]
        healthy: ${power_known}
        removed: ${ups_gone}
        tile: battery nearly empty
        graph:
          title: Battery charge
          unit: "%"
          hours: 2
          labels: [ups]
          value: 100 * min(house_ups_battery_charge_ratio{@})
        router:
          explains:
            - {alerts: [MainsLost], same: [ups]}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ or $labels.ups "UPS" }}: battery nearly empty, everything on it stops within minutes. Shut down now
          over: >-
            {{ or $labels.ups "UPS" }}: low battery alert cleared
          action: >-
            Shut down every server that the UPS supplies, those with disks first. The runbook has the command.
          description: >-
            There is no mains power, and the battery lasts only for a few minutes.
          runbook_url: /runbooks/UpsBatteryLow

      - alert: UpsBatteryOld
        settings: {thing: {kind: ups, label: ups}}
        for: 1h
        expr: |-
          max by (ups) (
            house_ups_status{status="RB"} or network_ups_tools_ups_status{flag="RB"} or nut_ups_status{status="RB"}
          ) == 1
        condition: house_ups_status{status="RB"} == 1
        identity: [ups]
        healthy: ${ups_status}
        removed: ${ups_gone}
        tile: battery is worn out
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ or $labels.ups "UPS" }}: battery is worn out, the next power cut stops everything. Order a new one
          over: >-
            {{ or $labels.ups "UPS" }}: worn battery alert cleared
          action: >-
            Order the battery for this model; most can be replaced while the UPS runs. Then test the new one, as the runbook says.
          description: >-
            The UPS has tested its battery and asks for a new one.
          runbook_url: /runbooks/UpsBatteryOld

      - alert: UpsNotProtecting
        # Some models say OFF or BYPASS for seconds during their self-test. The value is 3 for OFF, 2 for BYPASS and 1 for OVER.
        settings: {thing: {kind: ups, label: ups}}
        urgent: true
        for: 5m
        expr: |-
          max by (ups) (
            3 * (house_ups_status{status="OFF"} or network_ups_tools_ups_status{flag="OFF"} or nut_ups_status{status="OFF"})
            or 2 * (house_ups_status{status="BYPASS"} or network_ups_tools_ups_status{flag="BYPASS"} or nut_ups_status{status="BYPASS"})
            or house_ups_status{status="OVER"} or network_ups_tools_ups_status{flag="OVER"} or nut_ups_status{status="OVER"}
          ) > 0
        condition: house_ups_status{status=~"OFF|BYPASS|OVER"} == 1
        identity: [ups]
        healthy: ${ups_status}
        removed: ${ups_gone}
        tile: protects nothing
        router:
          explained_by:
            # A UPS that has run empty is off.
            - {alerts: [MainsLost, UpsBatteryLow], same: [ups]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ or $labels.ups "UPS" }}: UPS is
            {{ if eq $value 3.0 }}switched off and protects nothing. Switch it on
            {{- else if eq $value 2.0 }}on bypass and protects nothing. Read its display
            {{- else }}overloaded, a power cut would stop everything. Take a device off it{{ end }}
          over: >-
            {{ or $labels.ups "UPS" }}: UPS protection alert cleared
          action: >-
            Read the display of the UPS, and check its load. Shut a server down before you unplug it.
          description: >-
            In this state the battery does not supply its devices in a power cut.
          runbook_url: /runbooks/UpsNotProtecting

      - alert: UpsSilent
        settings: {thing: {kind: ups, label: ups}}
        urgent: true
        for: 5m
        expr: house_ups_up == 0
        identity: [job, instance, ups]
        healthy: house_ups_up
        removed: on (job, instance) gjallarhorn_build_info
        tile: UPS cannot be read
        router:
          explains_no_data: 8
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.ups }}: UPS cannot be read, a power cut would go unnoticed. Check its USB cable
          over: >-
            {{ $labels.ups }}: silent UPS alert cleared
          action: >-
            See the reason: `gjallarhorn-exporter explain house` on {{ stripPort $labels.instance }}. Most often unplugging the USB cable
            and plugging it in again helps.
          description: >-
            Its server (NUT) does not answer or has no current data. It is unknown whether there is mains power.
          runbook_url: /runbooks/UpsSilent

      - alert: GatewayDown
        # Some gateways ignore pings. As long as something outside answers, the gateway works.
        for: 3m
        expr: |-
          ${gateway} == 0
          unless
          ${internet} == 1
        condition: max(house_probe_success{layer="gateway"}) == 0
        identity: []
        healthy: ${gateway} or ${internet} == 1
        removed: ${probes_gone}
        tile: gateway does not answer
        router:
          explained_by:
            # A power cut stops the gateway too. These alerts are about the house and name no host.
            - {alerts: [MainsLost, UpsBatteryLow], same: [instance], lingers: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            home: the gateway does not answer, nothing gets in or out. Restart it
          over: >-
            home: gateway alert cleared
          action: >-
            Look at the gateway's lights, then unplug it for ten seconds. If it runs, check the cable between it and the switch.
          description: >-
            Neither the gateway nor anything outside of the house answers.
          runbook_url: /runbooks/GatewayDown

      - alert: InternetDown
        for: 5m
        expr: |-
          ${internet} == 0
          unless
          ${gateway} == 0
        condition: max(house_probe_success{layer="internet"}) == 0
        while: ${internet} == 0
        identity: []
        healthy: ${internet}
        answers: ${internet}
        removed: ${probes_gone}
        tile: no internet
        router:
          explained_by:
            - {alerts: [MainsLost, UpsBatteryLow], same: [instance], lingers: true}
            - {alerts: [GatewayDown], same: [instance], lingers: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            home: no internet, nothing outside of the house answers. Check the modem, then call the provider
          over: >-
            home: internet alert cleared
          action: >-
            Look at the lights of the modem and restart it. If that does not help, ask the provider about an outage.
          description: >-
            Backups to other places, certificates and updates have to wait, and so do these messages.
          runbook_url: /runbooks/InternetDown

      - alert: DnsDown
        for: 3m
        expr: |-
          ${dns} == 0
          and
          ${internet} == 1
        condition: max(house_probe_success{layer="dns"}) == 0
        while: ${dns} == 0
        identity: []
        healthy: ${dns}
        removed: ${probes_gone}
        tile: names are not resolved
        router:
          explained_by:
            - {alerts: [MainsLost, UpsBatteryLow], same: [instance], lingers: true}
            - {alerts: [GatewayDown], same: [instance], lingers: true}
            - {alerts: [InternetDown], same: [instance], lingers: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            home: names are not resolved, the internet itself works. Restart the DNS server (gateway, Pi-hole)
          over: >-
            home: DNS alert cleared
          action: >-
            Restart the DNS server of the house. Until it works, a device can use another one: 9.9.9.9.
          description: >-
            For most programs this is the same as no internet: websites do not open, and images are not pulled.
          runbook_url: /runbooks/DnsDown

      - alert: WebsiteDown
        # An app that keeps crashing answers for a moment after each start. That is no health, and does not start the wait anew.
        settings: {thing: {kind: website, label: target}}
        for: 10m
        expr: |-
          (${websites} or ${refused}) == 0
          unless on ()
          min(max by (layer) (house_probe_success{layer=~"internet|dns"} or probe_success{layer=~"internet|dns"})) == 0
        condition: house_probe_success{layer="web"} == 0
        while: (${websites} or ${refused}) == 0
        identity: [target]
        healthy: ${websites} or house_website_login_only
        answers: ${websites}
        # A login shows nothing about the app behind it. The alert ends, so that the next outage rings.
        unproven: {when: "house_website_login_only unless on (target) ${websites}", why: only a login answers}
        removed: ${website_gone}
        tile: "{target} is down"
        router:
          explained_by:
            # One that was down before the power cut has a fault of its own.
            - {alerts: [MainsLost, UpsBatteryLow], same: [instance], same_start: true}
            - {alerts: [GatewayDown, InternetDown, DnsDown], same: [instance], same_start: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $status := 0.0 }}{{ range query (printf `max(house_website_status{target=%q}) >= 400` $labels.target) }}{{ $status = .Value }}{{ end -}}
            {{ $labels.target }}:{{ if match "[.:]" $labels.target }} website{{ end }}
            {{ if $status }}answers with the error {{ $status }}
            {{- else if query (printf `max(house_website_status{target=%q}) < 300 unless on () max(house_probe_success{target=%q}) == 1` $labels.target $labels.target) }}answers without the expected text
            {{- else }}does not work{{ end }}.
            {{ if eq $status 401.0 403.0 }}Are its files there, or is a login new?{{ else }}Check its service or pod{{ end }}
          over: >-
            {{ $labels.target }}: {{ if match "[.:]" $labels.target }}website {{ end }}alert cleared
          action: >-
            See how it fails, on the host that watches it: `gjallarhorn-exporter explain house`. Then read the log of its service or pod.
            An error 502 or 503 often comes from a proxy whose app does not run.
          description: >-
            It does not answer, or answers with an error or without the text that you expect.
          runbook_url: /runbooks/WebsiteDown

      - alert: PortDown
        # Most are in the house, so it does not wait for the internet.
        settings: {thing: {kind: website, label: target}}
        for: 10m
        expr: ${ports} == 0
        identity: [target]
        healthy: ${ports}
        answers: ${ports}
        removed: |-
          on () gjallarhorn_build_info
          unless on (target) ${ports}
          ${all_answer}
        tile: "{target} is down"
        router:
          explained_by:
            - {alerts: [MainsLost, UpsBatteryLow], same: [instance], same_start: true}
            # A port of a host that is down, or behind a network that is.
            - {alerts: [ExporterDown, QuorumNoTolerance, VoterDown], same_node: true}
            - {alerts: [GatewayDown, InternetDown, DnsDown], same_start: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.target }}: port takes no connections. Check the device and its service
          over: >-
            {{ $labels.target }}: port alert cleared
          action: >-
            See how it fails, on the host that watches it: `gjallarhorn-exporter explain house`.
          description: >-
            The device is off or cut off, or its service has stopped.
          runbook_url: /runbooks/PortDown
          nodes: '{{ stripPort $labels.target }}'

      - alert: WebsiteCertExpiring
        # Some certificates are valid for six days and replaced every few days. Those are only reported if that stops, or if the new one
        # has expired.
        numbers: {days: 7}
        settings: {threshold: days, limits: {days: 1 to 90 days left}, thing: {kind: website, label: target}}
        for: 1h
        expr: |-
          ${certificate_days} < ${days}
          unless on (target) (
            changes(house_certificate_expiry_timestamp_seconds[4d]) > 0
            and house_certificate_expiry_timestamp_seconds > time()
          )
        condition: house_certificate_expiry_timestamp_seconds - time() < ${days} * 86400
        identity: [target]
        healthy: ${certificate_days}
        removed: ${website_gone}
        tile: renew the certificate of {target}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.target }}: certificate
            {{- if le $value 0.0 }} has expired, browsers refuse the website
            {{- else if lt $value 2.0 }} ends in less than 2 days, then browsers refuse it
            {{- else }} ends in {{ printf "%.0f" $value }} days, then browsers refuse it{{ end }}. Renew it
          over: >-
            {{ $labels.target }}: certificate alert cleared
          action: >-
            See why it was not renewed. With cert-manager: `kubectl describe certificate -A`. Without it: `sudo certbot renew`.
          description: >-
            Certificates are renewed weeks before their end. This one was not.
          runbook_url: /runbooks/WebsiteCertExpiring
