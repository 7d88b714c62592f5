# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-house
  rules:

  # DiskErrors, from rules/source/essential/house.yaml
  - alert: DiskErrors
    expr: time() - house_filesystem_last_error_timestamp_seconds < 86400
    labels:
      severity: warning
    annotations:
      action: Copy what you need from it ({{ $labels.device }}) first. Then look at `sudo dmesg | grep -i -e ext4 -e 'I/O error'`, and replace the disk or SD card.
      description: The file system found damaged data within the last day. Many systems then stop all writing, although the disk still looks writable.
      over: |-
        {{ range query (printf `house_filesystem_info{instance=%q,device=%q}` $labels.instance $labels.device) }}{{ $labels = .Labels }}{{ end -}}
        {{ stripPort $labels.instance }}: {{ or $labels.mountpoint (print "disk " $labels.device) | reReplaceAll "^/$" "the system disk" }}, errors alert cleared
      runbook_url: /runbooks/DiskErrors
      subjects: |-
        {{ range query (printf `house_filesystem_info{instance=%q,device=%q}` $labels.instance $labels.device) }}{{ $labels = .Labels }}{{ end -}}
        {{ $labels.mountpoint }}
      summary: |-
        {{ range query (printf `house_filesystem_info{instance=%q,device=%q}` $labels.instance $labels.device) }}{{ $labels = .Labels }}{{ end -}}
        {{ stripPort $labels.instance }}: {{ or $labels.mountpoint (print "disk " $labels.device) | reReplaceAll "^/$" "the system disk" }} has errors, it may be read-only now. Save its data, replace the disk

  # EccNotReported, from rules/source/essential/house.yaml
  - alert: EccNotReported
    expr: house_ecc_reported == 0
    for: 1h
    labels:
      severity: warning
    annotations:
      action: 'Load the driver for the memory controller: `sudo modprobe amd64_edac` on AMD; the runbook has those for Intel. A board may have to show it first, in its firmware settings.'
      description: The memory has ECC, which corrects errors. Without the driver the kernel reports no error, corrected or not.
      over: '{{ stripPort $labels.instance }}: memory driver alert cleared'
      runbook_url: /runbooks/EccNotReported
      summary: '{{ stripPort $labels.instance }}: nobody would notice a failing memory module, its driver is missing. Load the EDAC driver'

  # MainsLost, from rules/source/essential/house.yaml
  - alert: MainsLost
    expr: |-
      max by (ups) (
        house_ups_status{status="OB"} or network_ups_tools_ups_status{flag="OB"} or nut_ups_status{status="OB"}
        or (house_ups_status{status="DISCHRG"} == 1 or network_ups_tools_ups_status{flag="DISCHRG"} == 1) and on (ups) ((house_ups_battery_charge_ratio or network_ups_tools_battery_charge / 100) < 0.8 or (house_ups_status{status="LB"} or network_ups_tools_ups_status{flag="LB"} or nut_ups_status{status="LB"}) == 1 unless on (ups) (house_ups_battery_charge_ratio or network_ups_tools_battery_charge / 100) >= 0.9)
        unless on (ups) (house_ups_status{status="CAL"} or network_ups_tools_ups_status{flag="CAL"}) == 1
      ) == 1
      unless on (ups) house_ups_status{status="CAL"} == 1
    for: 30s
    labels:
      severity: critical
    annotations:
      action: Check whether the whole house has no power or only a fuse is out. If it lasts, shut down servers with disks before the battery is empty. The runbook has the steps.
      description: The UPS supplies its devices from the battery. When that is empty, they stop without a warning.
      over: '{{ or $labels.ups "UPS" }}: power cut alert cleared'
      runbook_url: /runbooks/MainsLost
      summary: |-
        {{ or $labels.ups "UPS" }}: power cut
        {{- with query (printf `min(house_ups_battery_runtime_seconds{ups=%q}) / 60` $labels.ups) }}, the battery lasts {{ printf "%.0f" (first .).Value }} min
        {{- else }}, running on battery{{ end }}. Shut down what can wait

  # UpsBatteryLow, from rules/source/essential/house.yaml
  - alert: UpsBatteryLow
    expr: |-
      max by (ups) (house_ups_status{status="LB"} or network_ups_tools_ups_status{flag="LB"} or nut_ups_status{status="LB"}) == 1
      and
      max by (ups) (
        house_ups_status{status="OB"} or network_ups_tools_ups_status{flag="OB"} or nut_ups_status{status="OB"}
        or (house_ups_status{status="DISCHRG"} == 1 or network_ups_tools_ups_status{flag="DISCHRG"} == 1) and on (ups) ((house_ups_battery_charge_ratio or network_ups_tools_battery_charge / 100) < 0.8 or (house_ups_status{status="LB"} or network_ups_tools_ups_status{flag="LB"} or nut_ups_status{status="LB"}) == 1 unless on (ups) (house_ups_battery_charge_ratio or network_ups_tools_battery_charge / 100) >= 0.9)
        unless on (ups) (house_ups_status{status="CAL"} or network_ups_tools_ups_status{flag="CAL"}) == 1
      ) == 1
    labels:
      severity: critical
    annotations:
      action: Shut down every server that the UPS supplies, those with disks first. The runbook has the command.
      description: There is no mains power, and the battery lasts only for a few minutes.
      over: '{{ or $labels.ups "UPS" }}: low battery alert cleared'
      runbook_url: /runbooks/UpsBatteryLow
      summary: '{{ or $labels.ups "UPS" }}: battery nearly empty, everything on it stops within minutes. Shut down now'

  # UpsBatteryOld, from rules/source/essential/house.yaml
  - alert: UpsBatteryOld
    expr: |-
      max by (ups) (
        house_ups_status{status="RB"} or network_ups_tools_ups_status{flag="RB"} or nut_ups_status{status="RB"}
      ) == 1
    for: 1h
    labels:
      severity: warning
    annotations:
      action: Order the battery for this model; most can be replaced while the UPS runs. Then test the new one, as the runbook says.
      description: The UPS has tested its battery and asks for a new one.
      over: '{{ or $labels.ups "UPS" }}: worn battery alert cleared'
      runbook_url: /runbooks/UpsBatteryOld
      summary: '{{ or $labels.ups "UPS" }}: battery is worn out, the next power cut stops everything. Order a new one'

  # UpsNotProtecting, from rules/source/essential/house.yaml
  - alert: UpsNotProtecting
    expr: |-
      max by (ups) (
        3 * (house_ups_status{status="OFF"} or network_ups_tools_ups_status{flag="OFF"} or nut_ups_status{status="OFF"})
        or 2 * (house_ups_status{status="BYPASS"} or network_ups_tools_ups_status{flag="BYPASS"} or nut_ups_status{status="BYPASS"})
        or house_ups_status{status="OVER"} or network_ups_tools_ups_status{flag="OVER"} or nut_ups_status{status="OVER"}
      ) > 0
    for: 5m
    labels:
      severity: warning
    annotations:
      action: Read the display of the UPS, and check its load. Shut a server down before you unplug it.
      description: In this state the battery does not supply its devices in a power cut.
      over: '{{ or $labels.ups "UPS" }}: UPS protection alert cleared'
      runbook_url: /runbooks/UpsNotProtecting
      summary: |-
        {{ or $labels.ups "UPS" }}: UPS is {{ if eq $value 3.0 }}switched off and protects nothing. Switch it on
        {{- else if eq $value 2.0 }}on bypass and protects nothing. Read its display
        {{- else }}overloaded, a power cut would stop everything. Take a device off it{{ end }}

  # UpsSilent, from rules/source/essential/house.yaml
  - alert: UpsSilent
    expr: house_ups_up == 0
    for: 5m
    labels:
      severity: warning
    annotations:
      action: 'See the reason: `gjallarhorn-exporter explain house` on {{ stripPort $labels.instance }}. Most often unplugging the USB cable and plugging it in again helps.'
      description: Its server (NUT) does not answer or has no current data. It is unknown whether there is mains power.
      over: '{{ $labels.ups }}: silent UPS alert cleared'
      runbook_url: /runbooks/UpsSilent
      summary: '{{ $labels.ups }}: UPS cannot be read, a power cut would go unnoticed. Check its USB cable'

  # GatewayDown, from rules/source/essential/house.yaml
  - alert: GatewayDown
    expr: |-
      max(house_probe_success{layer="gateway"} or probe_success{layer="gateway"}) == 0
      unless
      max(house_probe_success{layer="internet"} or probe_success{layer="internet"}) == 1
    for: 3m
    labels:
      severity: warning
    annotations:
      action: Look at the gateway's lights, then unplug it for ten seconds. If it runs, check the cable between it and the switch.
      description: Neither the gateway nor anything outside of the house answers.
      over: 'home: gateway alert cleared'
      runbook_url: /runbooks/GatewayDown
      summary: 'home: the gateway does not answer, nothing gets in or out. Restart it'

  # InternetDown, from rules/source/essential/house.yaml
  - alert: InternetDown
    expr: |-
      max(house_probe_success{layer="internet"} or probe_success{layer="internet"}) == 0
      unless
      max(house_probe_success{layer="gateway"} or probe_success{layer="gateway"}) == 0
    for: 5m
    labels:
      severity: warning
    annotations:
      action: Look at the lights of the modem and restart it. If that does not help, ask the provider about an outage.
      description: Backups to other places, certificates and updates have to wait, and so do these messages.
      over: 'home: internet alert cleared'
      runbook_url: /runbooks/InternetDown
      summary: 'home: no internet, nothing outside of the house answers. Check the modem, then call the provider'

  # DnsDown, from rules/source/essential/house.yaml
  - alert: DnsDown
    expr: |-
      max(house_probe_success{layer="dns"} or probe_success{layer="dns"}) == 0
      and
      max(house_probe_success{layer="internet"} or probe_success{layer="internet"}) == 1
    for: 3m
    labels:
      severity: warning
    annotations:
      action: 'Restart the DNS server of the house. Until it works, a device can use another one: 9.9.9.9.'
      description: 'For most programs this is the same as no internet: websites do not open, and images are not pulled.'
      over: 'home: DNS alert cleared'
      runbook_url: /runbooks/DnsDown
      summary: 'home: names are not resolved, the internet itself works. Restart the DNS server (gateway, Pi-hole)'

  # WebsiteDown, from rules/source/essential/house.yaml
  - alert: WebsiteDown
    expr: |-
      (max by (target) (
        house_probe_success{layer="web"}
        or
        label_replace(probe_success{layer="web"}, "target", "$1", "instance", "(?:https?://)?(.+)")
      ) or max by (target) (0 * house_website_login_only and on (job, instance, target) house_website_status >= 400)
      and on (target) max_over_time(house_probe_success{layer="web"}[1d]) == 1) == 0
      unless on ()
      min(max by (layer) (house_probe_success{layer=~"internet|dns"} or probe_success{layer=~"internet|dns"})) == 0
    for: 10m
    labels:
      severity: warning
    annotations:
      action: 'See how it fails, on the host that watches it: `gjallarhorn-exporter explain house`. Then read the log of its service or pod. An error 502 or 503 often comes from a proxy whose app does not run.'
      description: It does not answer, or answers with an error or without the text that you expect.
      over: '{{ $labels.target }}: {{ if match "[.:]" $labels.target }}website {{ end }}alert cleared'
      runbook_url: /runbooks/WebsiteDown
      summary: |-
        {{ $status := 0.0 }}{{ range query (printf `max(house_website_status{target=%q}) >= 400` $labels.target) }}{{ $status = .Value }}{{ end -}}
        {{ $labels.target }}:{{ if match "[.:]" $labels.target }} website{{ end }} {{ if $status }}answers with the error {{ $status }}
        {{- else if query (printf `max(house_website_status{target=%q}) < 300 unless on () max(house_probe_success{target=%q}) == 1` $labels.target $labels.target) }}answers without the expected text
        {{- else }}does not work{{ end }}. {{ if eq $status 401.0 403.0 }}Are its files there, or is a login new?{{ else }}Check its service or pod{{ end }}

  # PortDown, from rules/source/essential/house.yaml
  - alert: PortDown
    expr: max by (target) (house_probe_success{layer="tcp"}) == 0
    for: 10m
    labels:
      severity: warning
    annotations:
      action: 'See how it fails, on the host that watches it: `gjallarhorn-exporter explain house`.'
      description: The device is off or cut off, or its service has stopped.
      nodes: '{{ stripPort $labels.target }}'
      over: '{{ $labels.target }}: port alert cleared'
      runbook_url: /runbooks/PortDown
      summary: '{{ $labels.target }}: port takes no connections. Check the device and its service'

  # WebsiteCertExpiring, from rules/source/essential/house.yaml
  - alert: WebsiteCertExpiring
    expr: |-
      (
        max by (target) (
          house_certificate_expiry_timestamp_seconds
          or
          label_replace(probe_ssl_earliest_cert_expiry, "target", "$1", "instance", "(?:https?://)?(.+)")
        ) / 86400 - time() / 86400
      ) < 7
      unless on (target) (
        changes(house_certificate_expiry_timestamp_seconds[4d]) > 0
        and house_certificate_expiry_timestamp_seconds > time()
      )
    for: 1h
    labels:
      severity: warning
    annotations:
      action: 'See why it was not renewed. With cert-manager: `kubectl describe certificate -A`. Without it: `sudo certbot renew`.'
      description: Certificates are renewed weeks before their end. This one was not.
      over: '{{ $labels.target }}: certificate alert cleared'
      runbook_url: /runbooks/WebsiteCertExpiring
      summary: |-
        {{ $labels.target }}: certificate
        {{- if le $value 0.0 }} has expired, browsers refuse the website
        {{- else if lt $value 2.0 }} ends in less than 2 days, then browsers refuse it
        {{- else }} ends in {{ printf "%.0f" $value }} days, then browsers refuse it{{ end }}. Renew it
