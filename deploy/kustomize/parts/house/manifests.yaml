---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-house-certificates
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-house-certificates
      rules:
      - expr: |-
          # The alerts that were open after the last evaluation, and when each fault was last seen.
          last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-house-certificates"}[1d]) >= 0
        labels:
          alert_group: gjallarhorn-house-certificates
        record: gjallarhorn:alert:open
      - expr: |-
          label_replace(label_join(
            max by (exported_namespace, namespace, name) (time() - certmanager_certificate_renewal_timestamp_seconds) > 86400,
            "alert_id", "/", "exported_namespace", "namespace", "name"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="CertificateNotRenewed",severity="warning"}
            and on (exported_namespace, namespace, name) (
              certmanager_certificate_renewal_timestamp_seconds
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="CertificateNotRenewed",severity="warning"}
            and on () certmanager_certificate_renewal_timestamp_seconds,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-certificates
          alertname: CertificateNotRenewed
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
          last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-certificates"}[1d]) + (
            time() - gjallarhorn:alert:open{alert_group="gjallarhorn-house-certificates"}
            <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-certificates"}[3h]) + 1 or vector(150)))
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-certificates",alert_state=~"fault"}[1ms])
            or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-certificates"}
          )
          # A new fault. If a plain rule of an earlier release had it, its time counts.
          or on (alertname, severity, alert_id) (
            0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-certificates",alert_state=~"fault"}[1ms])))
            + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
          )
          or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-certificates",alert_state=~"fault"}[1ms])))
        labels:
          alert_group: gjallarhorn-house-certificates
        record: gjallarhorn:alert:lasted
      - expr: |-
          # The last value of each fault, until health is seen.
          (
            0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-certificates"} + on (alertname, severity, alert_id) group_left ()
            max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-certificates",alert_state=~"fault"}[1ms]))
            or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-house-certificates"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-certificates"}
          )
          unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-certificates",alert_state=~"healthy"}[1ms])
        labels:
          alert_group: gjallarhorn-house-certificates
        record: gjallarhorn:alert:value
      - expr: |-
          # The state of each alert, with its value, or with the time if it ends now.
          label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-certificates"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-certificates",alert_state=~"healthy"}[1ms]),
            "alert_state", "healthy", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-house-certificates"}
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-certificates",alert_state=~"fault|clearing"}[1ms]),
            "alert_state", "fault", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-certificates"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-certificates",alert_state=~"removed"}[1ms])
            and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-house-certificates",alert_state=~"removed"} offset 5m,
            "alert_state", "removed", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-house-certificates"} < time() - 604800) + time(),
            "alert_state", "expired", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-house-certificates"},
            "alert_state", "no_data", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-certificates
        record: gjallarhorn:alert:state
      - expr: |-
          # When each fault was last seen; -1 if its alert ends now.
          0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-certificates"} + time()
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-certificates",alert_state=~"fault"}[1ms])
          or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-certificates"} - 1
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-house-certificates",alert_state=~"healthy|removed|expired"}[1ms])
          or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-house-certificates"}
        labels:
          alert_group: gjallarhorn-house-certificates
        record: gjallarhorn:alert:last_seen
      - expr: vector(time())
        labels:
          alert_group: gjallarhorn-house-certificates
        record: gjallarhorn:alert:evaluated
      - alert: CertificateNotRenewed
        annotations:
          action: 'Read the reason: `kubectl get challenges -A`, then `kubectl -n {{ or
            $labels.exported_namespace $labels.namespace }} describe certificate {{ $labels.name
            }}`.'
          description: cert-manager tries again and again, and fails. Most often the DNS
            entry or the token of the DNS provider has changed.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="CertificateNotRenewed",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="CertificateNotRenewed",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="CertificateNotRenewed",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} CertificateNotRenewed/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-certificates"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }}:
            certificate alert cleared'
          runbook_url: /runbooks/CertificateNotRenewed
          summary: '{{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name
            }}: certificate {{- with query (printf `(max(certmanager_certificate_expiration_timestamp_seconds{name=%q,namespace=%q,exported_namespace=%q}
            > 0) - time()) / 86400` $labels.name $labels.namespace $labels.exported_namespace)
            }} {{- if lt (first .).Value 0.0 }} expired, browsers refuse it {{- else }}
            is not renewed, expires in {{ printf "%.0f" (first .).Value }} days{{ end }}
            {{- else }} was not issued, browsers refuse the website{{ end -}} . Run kubectl
            get challenges -A'
        expr: |-
          gjallarhorn:alert:value{alertname="CertificateNotRenewed",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="CertificateNotRenewed",severity="warning"} >= 3600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-house-disks
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-house-disks
      rules:
      - expr: |-
          # The alerts that were open after the last evaluation, and when each fault was last seen.
          last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-house-disks"}[1d]) >= 0
        labels:
          alert_group: gjallarhorn-house-disks
        record: gjallarhorn:alert:open
      - expr: |-
          label_replace(label_join(
            max by (job, instance, device) (
              smartctl_device_attribute{attribute_id=~"197|198",attribute_value_type="raw"}
              > min_over_time(smartctl_device_attribute{attribute_id=~"197|198",attribute_value_type="raw"}[1d])
            )
            # With the serial number, the alerts of the smart role can tell that this is the same disk.
            * on (job, instance, device) group_left (serial) (
              topk by (job, instance, device) (1, group by (job, instance, device, serial) (
                label_replace(smartctl_device, "serial", "$1", "serial_number", "(.*)") and on (serial) smart_disk_info
              ))
              or on (job, instance, device) group by (job, instance, device) (smartctl_device_attribute{attribute_id=~"197|198",attribute_value_type="raw"})
            ),
            "alert_id", "/", "job", "instance", "device"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="DiskBadSectors",severity="warning"}
            and on (job, instance, device) (
              smartctl_device_attribute{attribute_id=~"197|198",attribute_value_type="raw"}
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-disks
          alertname: DiskBadSectors
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
          last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-disks"}[1d]) + (
            time() - gjallarhorn:alert:open{alert_group="gjallarhorn-house-disks"}
            <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-disks"}[3h]) + 1 or vector(150)))
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-disks",alert_state=~"fault"}[1ms])
            or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-disks"}
          )
          # A new fault. If a plain rule of an earlier release had it, its time counts.
          or on (alertname, severity, alert_id) (
            0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-disks",alert_state=~"fault"}[1ms])))
            + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
          )
          or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-disks",alert_state=~"fault"}[1ms])))
        labels:
          alert_group: gjallarhorn-house-disks
        record: gjallarhorn:alert:lasted
      - expr: |-
          # The last value of each fault, until health is seen.
          (
            0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-disks"} + on (alertname, severity, alert_id) group_left ()
            max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-disks",alert_state=~"fault"}[1ms]))
            or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-house-disks"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-disks"}
          )
          unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-disks",alert_state=~"healthy"}[1ms])
        labels:
          alert_group: gjallarhorn-house-disks
        record: gjallarhorn:alert:value
      - expr: |-
          # The state of each alert, with its value, or with the time if it ends now.
          label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-disks"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-disks",alert_state=~"healthy"}[1ms]),
            "alert_state", "healthy", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-house-disks"}
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-disks",alert_state=~"fault|clearing"}[1ms]),
            "alert_state", "fault", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-disks"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-disks",alert_state=~"removed"}[1ms])
            and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-house-disks",alert_state=~"removed"} offset 5m,
            "alert_state", "removed", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-house-disks"} < time() - 604800) + time(),
            "alert_state", "expired", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-house-disks"},
            "alert_state", "no_data", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-disks
        record: gjallarhorn:alert:state
      - expr: |-
          # When each fault was last seen; -1 if its alert ends now.
          0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-disks"} + time()
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-disks",alert_state=~"fault"}[1ms])
          or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-disks"} - 1
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-house-disks",alert_state=~"healthy|removed|expired"}[1ms])
          or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-house-disks"}
        labels:
          alert_group: gjallarhorn-house-disks
        record: gjallarhorn:alert:last_seen
      - expr: vector(time())
        labels:
          alert_group: gjallarhorn-house-disks
        record: gjallarhorn:alert:evaluated
      - alert: DiskBadSectors
        annotations:
          action: 'Check the backup of what is on it. Test the disk overnight: `sudo smartctl
            -t long /dev/{{ $labels.device }}`.'
          description: The disk cannot read these sectors. What was in them is lost, unless
            a pool or a backup has it.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="DiskBadSectors",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="DiskBadSectors",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="DiskBadSectors",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} DiskBadSectors/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-disks"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: disk {{ $labels.device }}, new bad sectors
            alert cleared'
          runbook_url: /runbooks/DiskBadSectors
          summary: '{{ stripPort $labels.instance }}: disk {{ $labels.device }} has {{ $value
            }} unreadable {{ if eq $value 1.0 }}sector{{ else }}sectors{{ end }}, more than
            yesterday. Plan a new disk'
        expr: |-
          gjallarhorn:alert:value{alertname="DiskBadSectors",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="DiskBadSectors",severity="warning"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-house-gitops
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-house-gitops
      rules:
      - expr: |-
          # The alerts that were open after the last evaluation, and when each fault was last seen.
          last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-house-gitops"}[1d]) >= 0
        labels:
          alert_group: gjallarhorn-house-gitops
        record: gjallarhorn:alert:open
      - expr: |-
          label_replace(label_join(
            group by (exported_namespace, name) (
              flux_resource_info{ready="False",suspended!="True"}
              or gotk_resource_info{ready="False",suspended!="true"}
            )
            # Once the alert fires, this keeps it firing.
            or on (exported_namespace, name) (
              group by (exported_namespace, name) (
                flux_resource_info{ready="Unknown",suspended!="True"}
                or gotk_resource_info{ready="Unknown",suspended!="true"}
              )
            )
            and on (exported_namespace, name) (
              gjallarhorn:alert:open{alertname="FluxStuck",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="FluxStuck",severity="warning"}[1d]) >= 1800
            ),
            "alert_id", "/", "exported_namespace", "name"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="FluxStuck",severity="warning"}
            and on (exported_namespace, name) (
              flux_resource_info{ready="True"} or gotk_resource_info{ready="True"}
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="FluxStuck",severity="warning"}
            and on () (flux_resource_info or gotk_resource_info)
            unless on (exported_namespace, name) (flux_resource_info{suspended!="True"} or gotk_resource_info{suspended!="true"}),
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-gitops
          alertname: FluxStuck
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (name) (argocd_app_info{autosync_enabled="true",sync_status!="Synced"}) == 1,
            "alert_id", "/", "name"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ArgoAppStuck",severity="warning"}
            and on (name) (
              argocd_app_info{sync_status="Synced"}
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ArgoAppStuck",severity="warning"}
            and on () argocd_app_info,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-gitops
          alertname: ArgoAppStuck
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            min by (exported_namespace, namespace, name) (sealed_secrets_controller_condition_info{condition="Synced"}) == -1,
            "alert_id", "/", "exported_namespace", "namespace", "name"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SealedSecretFailed",severity="warning"}
            and on (exported_namespace, namespace, name) (
              sealed_secrets_controller_condition_info{condition="Synced"} == 1
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SealedSecretFailed",severity="warning"}
            and on () sealed_secrets_controller_condition_info
            unless on (exported_namespace, namespace, name) sealed_secrets_controller_condition_info,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-gitops
          alertname: SealedSecretFailed
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
          last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-gitops"}[1d]) + (
            time() - gjallarhorn:alert:open{alert_group="gjallarhorn-house-gitops"}
            <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-gitops"}[3h]) + 1 or vector(150)))
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-gitops",alert_state=~"fault"}[1ms])
            or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-gitops"}
          )
          # A new fault. If a plain rule of an earlier release had it, its time counts.
          or on (alertname, severity, alert_id) (
            0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-gitops",alert_state=~"fault"}[1ms])))
            + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
          )
          or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-gitops",alert_state=~"fault"}[1ms])))
        labels:
          alert_group: gjallarhorn-house-gitops
        record: gjallarhorn:alert:lasted
      - expr: |-
          # The last value of each fault, until health is seen.
          (
            0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-gitops"} + on (alertname, severity, alert_id) group_left ()
            max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-gitops",alert_state=~"fault"}[1ms]))
            or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-house-gitops"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-gitops"}
          )
          unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-gitops",alert_state=~"healthy"}[1ms])
        labels:
          alert_group: gjallarhorn-house-gitops
        record: gjallarhorn:alert:value
      - expr: |-
          # The state of each alert, with its value, or with the time if it ends now.
          label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-gitops"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-gitops",alert_state=~"healthy"}[1ms]),
            "alert_state", "healthy", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-house-gitops"}
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-gitops",alert_state=~"fault|clearing"}[1ms]),
            "alert_state", "fault", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-gitops"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-gitops",alert_state=~"removed"}[1ms])
            and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-house-gitops",alert_state=~"removed"} offset 5m,
            "alert_state", "removed", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-house-gitops"} < time() - 604800) + time(),
            "alert_state", "expired", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-house-gitops"},
            "alert_state", "no_data", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-gitops
        record: gjallarhorn:alert:state
      - expr: |-
          # When each fault was last seen; -1 if its alert ends now.
          0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-gitops"} + time()
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-gitops",alert_state=~"fault"}[1ms])
          or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-gitops"} - 1
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-house-gitops",alert_state=~"healthy|removed|expired"}[1ms])
          or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-house-gitops"}
        labels:
          alert_group: gjallarhorn-house-gitops
        record: gjallarhorn:alert:last_seen
      - expr: vector(time())
        labels:
          alert_group: gjallarhorn-house-gitops
        record: gjallarhorn:alert:evaluated
      - alert: FluxStuck
        annotations:
          action: 'Read the reason: `flux get all -A --status-selector ready=false`.'
          description: The cluster keeps running as it was.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="FluxStuck",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="FluxStuck",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="FluxStuck",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} FluxStuck/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-gitops"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.exported_namespace }}/{{ $labels.name }}: Flux alert cleared'
          runbook_url: /runbooks/FluxStuck
          summary: '{{ $labels.exported_namespace }}/{{ $labels.name }}: Flux cannot apply
            it, changes in Git have no effect. Run flux get all -A'
        expr: |-
          gjallarhorn:alert:value{alertname="FluxStuck",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="FluxStuck",severity="warning"} >= 1800
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: ArgoAppStuck
        annotations:
          action: 'Read the reason: `argocd app get {{ $labels.name }}`, or open the app
            in Argo CD.'
          description: The cluster keeps running as it was.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ArgoAppStuck",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ArgoAppStuck",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ArgoAppStuck",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ArgoAppStuck/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-gitops"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.name }}: Argo CD alert cleared'
          runbook_url: /runbooks/ArgoAppStuck
          summary: '{{ $labels.name }}: Argo CD cannot apply it, changes in Git have no
            effect. Run argocd app get {{ $labels.name }}'
        expr: |-
          gjallarhorn:alert:value{alertname="ArgoAppStuck",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="ArgoAppStuck",severity="warning"} >= 3600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: SealedSecretFailed
        annotations:
          action: 'Encrypt it again with `kubeseal`. If all secrets fail after a new installation,
            restore the old key instead: the runbook says how.'
          description: The app that needs this secret keeps the old value, or does not start.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SealedSecretFailed",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SealedSecretFailed",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SealedSecretFailed",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SealedSecretFailed/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-gitops"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }}:
            sealed secret alert cleared'
          runbook_url: /runbooks/SealedSecretFailed
          summary: '{{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name
            }}: this cluster cannot decrypt the secret. Encrypt it again with kubeseal'
        expr: |-
          gjallarhorn:alert:value{alertname="SealedSecretFailed",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="SealedSecretFailed",severity="warning"} >= 600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-house-hosts
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-house-hosts
      rules:
      - expr: |-
          # The alerts that were open after the last evaluation, and when each fault was last seen.
          last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-house-hosts"}[1d]) >= 0
        labels:
          alert_group: gjallarhorn-house-hosts
        record: gjallarhorn:alert:open
      - expr: |-
          label_replace(label_join(
            min by (job, instance, device) (
              node_filesystem_avail_bytes{fstype=~"ext4|xfs|btrfs|f2fs",mountpoint!~".*/kubelet/.*|/boot.*"} / 2^30
              and node_filesystem_avail_bytes / node_filesystem_size_bytes < 1 - 90 / 100
            ) < 20
            # Once the alert fires, this keeps it firing.
            or on (job, instance, device) (
              min by (job, instance, device) (
                node_filesystem_avail_bytes{fstype=~"ext4|xfs|btrfs|f2fs",mountpoint!~".*/kubelet/.*|/boot.*"} / 2^30
                and node_filesystem_avail_bytes / node_filesystem_size_bytes < 1.1 * (1 - 90 / 100)
              ) < 1.1 * 20
            )
            and on (job, instance, device) (
              gjallarhorn:alert:open{alertname="HostDiskFilling",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="HostDiskFilling",severity="warning"}[1d]) >= 3600
            ),
            "alert_id", "/", "job", "instance", "device"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="HostDiskFilling",severity="warning"}
            and on (job, instance, device) (
              node_filesystem_avail_bytes{fstype=~"ext4|xfs|btrfs|f2fs"} and node_filesystem_size_bytes
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-hosts
          alertname: HostDiskFilling
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            100 * min by (job, instance, device) (node_filesystem_files_free{fstype=~"ext4|f2fs"} / node_filesystem_files) < 5,
            "alert_id", "/", "job", "instance", "device"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="HostInodesLow",severity="warning"}
            and on (job, instance, device) (
              node_filesystem_files_free{fstype=~"ext4|f2fs"} and node_filesystem_files
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-hosts
          alertname: HostInodesLow
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (job, instance) (resets((node_time_seconds - node_boot_time_seconds)[1h:1m])) >= 3,
            "alert_id", "/", "job", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="HostRebootLoop",severity="warning"}
            and on (job, instance) (
              node_time_seconds and node_boot_time_seconds
              and on (job, instance) node_boot_time_seconds offset 15m
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-hosts
          alertname: HostRebootLoop
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            100 * (
              max by (job, instance) (node_memory_MemAvailable_bytes)
              + (
                max by (job, instance) (clamp_min(node_zfs_arc_size - node_zfs_arc_c_min, 0))
                or 0 * max by (job, instance) (node_memory_MemAvailable_bytes)
              )
            ) / max by (job, instance) (node_memory_MemTotal_bytes) < 5,
            "alert_id", "/", "job", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="HostMemoryLow",severity="warning"}
            and on (job, instance) (
              node_memory_MemAvailable_bytes and node_memory_MemTotal_bytes
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-hosts
          alertname: HostMemoryLow
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            floor(max by (job, instance) (increase(node_vmstat_oom_kill[15m]))) > 0,
            "alert_id", "/", "job", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="HostOutOfMemory",severity="warning"}
            and on (job, instance) (
              node_vmstat_oom_kill
              and on (job, instance) node_vmstat_oom_kill offset 13m
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-hosts
          alertname: HostOutOfMemory
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            sum by (job, instance) (max by (job, instance, controller) (increase(node_edac_uncorrectable_errors_total[1h]))) > 0,
            "alert_id", "/", "job", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            time() - gjallarhorn:alert:open{alertname="EccUncorrected",severity="critical"} < 3600
            and gjallarhorn:alert:open{alertname="EccUncorrected",severity="critical"}
            and on (job, instance) (
              node_edac_uncorrectable_errors_total
              and on (job, instance) node_edac_uncorrectable_errors_total offset 15m
            ),
            "alert_state", "clearing", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="EccUncorrected",severity="critical"}
            and on (job, instance) (
              node_edac_uncorrectable_errors_total
              and on (job, instance) node_edac_uncorrectable_errors_total offset 15m
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-hosts
          alertname: EccUncorrected
          severity: critical
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            floor(sum by (job, instance) (max by (job, instance, controller) (increase(node_edac_correctable_errors_total[1d])))) > 10,
            "alert_id", "/", "job", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            time() - gjallarhorn:alert:open{alertname="EccCorrected",severity="warning"} < 3600
            and gjallarhorn:alert:open{alertname="EccCorrected",severity="warning"}
            and on (job, instance) (
              node_edac_correctable_errors_total
              and on (job, instance) node_edac_correctable_errors_total offset 15m
            ),
            "alert_state", "clearing", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="EccCorrected",severity="warning"}
            and on (job, instance) (
              node_edac_correctable_errors_total
              and on (job, instance) node_edac_correctable_errors_total offset 15m
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-hosts
          alertname: EccCorrected
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (job, instance, chip) (
              node_hwmon_temp_celsius
              >= on (job, instance, chip, sensor) group_left ()
              min by (job, instance, chip, sensor) ((node_hwmon_temp_crit_celsius > 40) < 130) - 5
            )
            # Once the alert fires, this keeps it firing.
            or on (job, instance, chip) (
              max by (job, instance, chip) (
                node_hwmon_temp_celsius
                >= on (job, instance, chip, sensor) group_left ()
                min by (job, instance, chip, sensor) ((node_hwmon_temp_crit_celsius > 40) < 130) - 8
              )
            )
            and on (job, instance, chip) (
              gjallarhorn:alert:open{alertname="HostTooHot",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="HostTooHot",severity="warning"}[1d]) >= 600
            ),
            "alert_id", "/", "job", "instance", "chip"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="HostTooHot",severity="warning"}
            and on (job, instance, chip) (
              node_hwmon_temp_celsius and node_hwmon_temp_crit_celsius
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-hosts
          alertname: HostTooHot
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (job, instance) (node_timex_sync_status == 0 and node_timex_maxerror_seconds >= 16),
            "alert_id", "/", "job", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="HostClockNotSynced",severity="warning"}
            and on (job, instance) (
              node_timex_sync_status == 1
              or node_timex_maxerror_seconds < 16
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-hosts
          alertname: HostClockNotSynced
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (job, instance, name) (
              node_systemd_unit_state{state="failed",name=~".+[.](service|mount)",name!~"(fwupd-refresh|motd-news|apt-news|esm-cache|.*-wait-online)[.]service"}
            ) == 1,
            "alert_id", "/", "job", "instance", "name"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="HostUnitFailed",severity="warning"}
            and on (job, instance) node_systemd_unit_state{state="failed"},
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-hosts
          alertname: HostUnitFailed
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (job, instance, device) (node_network_speed_bytes{device=~"(en|eth).+"} > 0) / 125000
            < max by (job, instance, device) (max_over_time(node_network_speed_bytes{device=~"(en|eth).+"}[7d])) / 125000,
            "alert_id", "/", "job", "instance", "device"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="HostLinkSlow",severity="warning"}
            and on (job, instance, device) (
              node_network_speed_bytes{device=~"(en|eth).+"} > 0
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-hosts
          alertname: HostLinkSlow
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
          last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-hosts"}[1d]) + (
            time() - gjallarhorn:alert:open{alert_group="gjallarhorn-house-hosts"}
            <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]) + 1 or vector(150)))
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-hosts",alert_state=~"fault"}[1ms])
            or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-hosts"}
          )
          # A new fault. If a plain rule of an earlier release had it, its time counts.
          or on (alertname, severity, alert_id) (
            0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-hosts",alert_state=~"fault"}[1ms])))
            + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
          )
          or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-hosts",alert_state=~"fault"}[1ms])))
        labels:
          alert_group: gjallarhorn-house-hosts
        record: gjallarhorn:alert:lasted
      - expr: |-
          # The last value of each fault, until health is seen.
          (
            0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-hosts"} + on (alertname, severity, alert_id) group_left ()
            max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-hosts",alert_state=~"fault"}[1ms]))
            or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-house-hosts"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-hosts"}
          )
          unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-hosts",alert_state=~"healthy"}[1ms])
        labels:
          alert_group: gjallarhorn-house-hosts
        record: gjallarhorn:alert:value
      - expr: |-
          # The state of each alert, with its value, or with the time if it ends now.
          label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-hosts"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-hosts",alert_state=~"healthy"}[1ms]),
            "alert_state", "healthy", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-house-hosts"}
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-hosts",alert_state=~"fault|clearing"}[1ms]),
            "alert_state", "fault", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-hosts"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-hosts",alert_state=~"removed"}[1ms])
            and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-house-hosts",alert_state=~"removed"} offset 5m,
            "alert_state", "removed", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-house-hosts"} < time() - 604800) + time(),
            "alert_state", "expired", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-house-hosts"},
            "alert_state", "no_data", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-hosts
        record: gjallarhorn:alert:state
      - expr: |-
          # When each fault was last seen; -1 if its alert ends now.
          0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-hosts"} + time()
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-hosts",alert_state=~"fault"}[1ms])
          or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-hosts"} - 1
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-house-hosts",alert_state=~"healthy|removed|expired"}[1ms])
          or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-house-hosts"}
        labels:
          alert_group: gjallarhorn-house-hosts
        record: gjallarhorn:alert:last_seen
      - expr: vector(time())
        labels:
          alert_group: gjallarhorn-house-hosts
        record: gjallarhorn:alert:evaluated
      - alert: HostDiskFilling
        annotations:
          action: 'Find where it is mounted: `findmnt {{ $labels.device }}`. Then find what
            is large there: `sudo du -xh FOLDER | sort -h | tail -20`.'
          description: There is still time. HostDiskFull is critical when less than 2 GiB
            is left on the disk of the system.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HostDiskFilling",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HostDiskFilling",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HostDiskFilling",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HostDiskFilling/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^/dev/(mapper/)?" ""
            $labels.device }}, disk space alert cleared'
          runbook_url: /runbooks/HostDiskFilling
          summary: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^/dev/(mapper/)?"
            "" $labels.device }} is more than 90% full, {{ printf "%.1f" $value }} GiB left.
            See what is large with du'
        expr: |-
          gjallarhorn:alert:value{alertname="HostDiskFilling",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="HostDiskFilling",severity="warning"} >= 3600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: HostInodesLow
        annotations:
          action: 'Find folders with many small files: `sudo du -x --inodes / | sort -n
            | tail -20`.'
          description: Nothing can create a file when the inodes are used up, although `df
            -h` still shows free space.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HostInodesLow",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HostInodesLow",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HostInodesLow",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HostInodesLow/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^/dev/(mapper/)?" ""
            $labels.device }}, too many files alert cleared'
          runbook_url: /runbooks/HostInodesLow
          summary: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^/dev/(mapper/)?"
            "" $labels.device }} has too many files ({{ printf "%.0f" $value }}% of inodes
            left), soon no new ones. Delete old ones'
        expr: |-
          gjallarhorn:alert:value{alertname="HostInodesLow",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="HostInodesLow",severity="warning"} >= 1800
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: HostRebootLoop
        annotations:
          action: 'Check the power supply and the cable first. Then read how the last run
            ended: `journalctl -b -1 -n 50`.'
          description: A weak power supply, a watchdog or a kernel panic restarts this host.
            Each time it can damage its disk.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HostRebootLoop",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HostRebootLoop",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HostRebootLoop",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HostRebootLoop/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: repeated reboots alert cleared'
          runbook_url: /runbooks/HostRebootLoop
          summary: '{{ stripPort $labels.instance }}: rebooted {{ $value }} times within
            an hour. Check its power supply, then its log'
        expr: |-
          gjallarhorn:alert:value{alertname="HostRebootLoop",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="HostRebootLoop",severity="warning"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: HostMemoryLow
        annotations:
          action: 'See what uses it: `top -o %MEM`. Restart it, or give it a limit.'
          description: When memory runs out, the kernel kills the largest program, whatever
            that is.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HostMemoryLow",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HostMemoryLow",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HostMemoryLow",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HostMemoryLow/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: low memory alert cleared'
          runbook_url: /runbooks/HostMemoryLow
          summary: '{{ stripPort $labels.instance }}: only {{ printf "%.0f" $value }}% of
            memory left, the kernel kills programs next. Run top -o %MEM'
        expr: |-
          gjallarhorn:alert:value{alertname="HostMemoryLow",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="HostMemoryLow",severity="warning"} >= 900
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: HostOutOfMemory
        annotations:
          action: 'See which program it was: `journalctl -k -g ''killed process''`. Then
            check whether it runs again.'
          description: A program needed more memory than the host had, or more than the
            limit of its container.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HostOutOfMemory",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HostOutOfMemory",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HostOutOfMemory",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HostOutOfMemory/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: out of memory alert cleared'
          runbook_url: /runbooks/HostOutOfMemory
          summary: '{{ stripPort $labels.instance }}: out of memory, the kernel killed {{
            $value }} {{ if eq $value 1.0 }}program{{ else }}programs{{ end }}. Run journalctl
            -k -g ''killed process'''
        expr: |-
          gjallarhorn:alert:value{alertname="HostOutOfMemory",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="HostOutOfMemory",severity="warning"} >= 120
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: EccUncorrected
        annotations:
          action: 'Stop what writes important data, and shut the host down. The log names
            the memory module: `journalctl -k -g EDAC`.'
          description: ECC memory found an error that it could not correct. What was read
            from there is wrong, and may already be on a disk.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="EccUncorrected",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="EccUncorrected",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="EccUncorrected",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} EccUncorrected/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: memory error alert cleared'
          runbook_url: /runbooks/EccUncorrected
          summary: '{{ stripPort $labels.instance }}: memory returned wrong data, files
            may get damaged. Shut down and replace the module'
        expr: |-
          gjallarhorn:alert:value{alertname="EccUncorrected",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="EccUncorrected",severity="critical"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
      - alert: EccCorrected
        annotations:
          action: 'See which module it is: `journalctl -k -g EDAC`. At the next occasion,
            take it out and put it back. If the errors return, replace it.'
          description: ECC memory corrected these errors, so no data is wrong yet.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="EccCorrected",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="EccCorrected",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="EccCorrected",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} EccCorrected/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: corrected memory errors alert cleared'
          runbook_url: /runbooks/EccCorrected
          summary: '{{ stripPort $labels.instance }}: {{ $value }} memory errors corrected
            within a day, a module starts to fail. Reseat it'
        expr: |-
          gjallarhorn:alert:value{alertname="EccCorrected",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="EccCorrected",severity="warning"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: HostTooHot
        annotations:
          action: 'Check that all fans turn and that dust does not block the air. Then see
            what keeps the host busy: `top`.'
          description: At its limit the device slows down or switches itself off.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HostTooHot",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HostTooHot",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HostTooHot",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HostTooHot/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^(platform|nvme|thermal_thermal)_"
            "" $labels.chip }} temperature alert cleared'
          runbook_url: /runbooks/HostTooHot
          summary: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^(platform|nvme|thermal_thermal)_"
            "" $labels.chip }} at {{ printf "%.0f" $value }} °C, close to its limit. Check
            fans and dust'
        expr: |-
          gjallarhorn:alert:value{alertname="HostTooHot",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="HostTooHot",severity="warning"} >= 600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: HostClockNotSynced
        annotations:
          action: 'Run `timedatectl`. If it says `NTP service: inactive`: `sudo timedatectl
            set-ntp true`.'
          description: No time server has set this clock for hours. A clock that is minutes
            off breaks TLS, logins with codes, and the cluster.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HostClockNotSynced",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HostClockNotSynced",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HostClockNotSynced",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HostClockNotSynced/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: clock alert cleared'
          runbook_url: /runbooks/HostClockNotSynced
          summary: '{{ stripPort $labels.instance }}: clock is not synchronised, logins
            and certificates fail when it is wrong. Run timedatectl'
        expr: |-
          gjallarhorn:alert:value{alertname="HostClockNotSynced",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="HostClockNotSynced",severity="warning"} >= 900
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: HostUnitFailed
        annotations:
          action: 'Read why: `journalctl -u {{ $labels.name }} -n 50`. Then start it: `sudo
            systemctl restart {{ $labels.name }}`.'
          description: systemd has given up on this unit. It does not start again by itself.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HostUnitFailed",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HostUnitFailed",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HostUnitFailed",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HostUnitFailed/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: {{ $labels.name }}, failed unit alert
            cleared'
          runbook_url: /runbooks/HostUnitFailed
          summary: '{{ stripPort $labels.instance }}: {{ $labels.name }} failed and does
            not run. See systemctl status {{ $labels.name }}'
        expr: |-
          gjallarhorn:alert:value{alertname="HostUnitFailed",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="HostUnitFailed",severity="warning"} >= 600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: HostLinkSlow
        annotations:
          action: Replace the cable, or try another port of the switch.
          description: One damaged wire in the cable is enough for 100 instead of 1000 Mbit/s.
            Backups and volumes on the network get ten times slower.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HostLinkSlow",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HostLinkSlow",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HostLinkSlow",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HostLinkSlow/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: {{ $labels.device }}, slow network alert
            cleared'
          runbook_url: /runbooks/HostLinkSlow
          summary: '{{ stripPort $labels.instance }}: {{ $labels.device }} runs at {{ $value
            }} {{- with query (printf `max(max_over_time(node_network_speed_bytes{instance=%q,device=%q}[7d]))
            / 125000` $labels.instance $labels.device) }} instead of {{ (first .).Value
            }}{{ end }} Mbit/s. Replace the cable'
        expr: |-
          gjallarhorn:alert:value{alertname="HostLinkSlow",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="HostLinkSlow",severity="warning"} >= 900
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-house-kubernetes
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-house-kubernetes
      rules:
      - expr: |-
          # The alerts that were open after the last evaluation, and when each fault was last seen.
          last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-house-kubernetes"}[1d]) >= 0
        labels:
          alert_group: gjallarhorn-house-kubernetes
        record: gjallarhorn:alert:open
      - expr: |-
          label_replace(label_join(
            max by (instance) (
              label_replace(
                kube_node_status_condition{condition="Ready",status="true"} == 0
                unless on (node) kube_node_spec_unschedulable == 1,
                "instance", "$1", "node", "(.+)"
              )
            ),
            "alert_id", "/", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="KubeNodeDown",severity="warning"}
            and on (instance) (
              label_replace(kube_node_status_condition{condition="Ready",status="true"}, "instance", "$1", "node", "(.+)") == 1
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="KubeNodeDown",severity="warning"}
            and on () label_replace(kube_node_status_condition{condition="Ready",status="true"}, "instance", "$1", "node", "(.+)"),
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-kubernetes
          alertname: KubeNodeDown
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (instance, condition) (
              label_replace(
                kube_node_status_condition{condition=~"DiskPressure|MemoryPressure",status="true"} == 1,
                "instance", "$1", "node", "(.+)"
              )
            ),
            "alert_id", "/", "instance", "condition"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="KubeNodeEvicting",severity="warning"}
            and on (instance, condition) (
              label_replace(
                kube_node_status_condition{status="true"}
                unless on (node, condition) kube_node_status_condition{status="unknown"} == 1,
                "instance", "$1", "node", "(.+)"
              )
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="KubeNodeEvicting",severity="warning"}
            and on () label_replace(kube_node_status_condition{condition="Ready",status="true"}, "instance", "$1", "node", "(.+)")
            unless on (instance) label_replace(kube_node_status_condition{condition="Ready",status="true"}, "instance", "$1", "node", "(.+)"),
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-kubernetes
          alertname: KubeNodeEvicting
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (namespace, app) (
              label_replace(kube_deployment_status_replicas_available == 0 and kube_deployment_spec_replicas > 0, "app", "$1", "deployment", "(.+)")
              or label_replace(kube_statefulset_status_replicas_ready == 0 and kube_statefulset_replicas > 0, "app", "$1", "statefulset", "(.+)")
              or label_replace(kube_daemonset_status_number_available == 0 and kube_daemonset_status_desired_number_scheduled > 0, "app", "$1", "daemonset", "(.+)")
            ),
            "alert_id", "/", "namespace", "app"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            time() - gjallarhorn:alert:open{alertname="AppDown",severity="warning"} < 60
            and (
              gjallarhorn:alert:open{alertname="AppDown",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="AppDown",severity="warning"}[1d]) >= 900
            )
            and on (namespace, app) (
              (
                label_replace(kube_deployment_status_replicas_available, "app", "$1", "deployment", "(.+)")
                or label_replace(kube_statefulset_status_replicas_ready, "app", "$1", "statefulset", "(.+)")
                or label_replace(kube_daemonset_status_number_available, "app", "$1", "daemonset", "(.+)")
              ) > 0
            ),
            "alert_state", "clearing", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="AppDown",severity="warning"}
            and on (namespace, app) (
              (
                label_replace(kube_deployment_status_replicas_available, "app", "$1", "deployment", "(.+)")
                or label_replace(kube_statefulset_status_replicas_ready, "app", "$1", "statefulset", "(.+)")
                or label_replace(kube_daemonset_status_number_available, "app", "$1", "daemonset", "(.+)")
              ) > 0
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="AppDown",severity="warning"}
            and on () kube_deployment_spec_replicas
            unless on (namespace, app) (
              label_replace(kube_deployment_spec_replicas, "app", "$1", "deployment", "(.+)")
              or label_replace(kube_statefulset_replicas, "app", "$1", "statefulset", "(.+)")
              or label_replace(kube_daemonset_status_desired_number_scheduled, "app", "$1", "daemonset", "(.+)")
            ) > 0,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-kubernetes
          alertname: AppDown
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (namespace, app) (
              label_replace(kube_deployment_status_condition{condition="Progressing",status="false"} == 1, "app", "$1", "deployment", "(.+)")
            ),
            "alert_id", "/", "namespace", "app"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="AppUpdateFailed",severity="warning"}
            and on (namespace, app) (
              label_replace(kube_deployment_status_condition{condition="Progressing"}, "app", "$1", "deployment", "(.+)")
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="AppUpdateFailed",severity="warning"}
            and on () kube_deployment_spec_replicas
            unless on (namespace, app) (
              label_replace(kube_deployment_spec_replicas, "app", "$1", "deployment", "(.+)")
              or label_replace(kube_statefulset_replicas, "app", "$1", "statefulset", "(.+)")
              or label_replace(kube_daemonset_status_desired_number_scheduled, "app", "$1", "daemonset", "(.+)")
            ) > 0,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-kubernetes
          alertname: AppUpdateFailed
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (namespace, pod, instance) (label_replace(kube_pod_info, "instance", "$1", "node", "(.+)"))
            and on (namespace, pod)
            (
              increase(kube_pod_container_status_restarts_total[15m]) > 0
              and on (namespace, pod, container)
              kube_pod_container_status_last_terminated_reason{reason="OOMKilled"} == 1
            ),
            "alert_id", "/", "namespace", "pod"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="AppOutOfMemory",severity="warning"}
            and on (namespace, pod) (
              kube_pod_info
              and on (namespace, pod) kube_pod_container_status_restarts_total offset 13m
              and on (namespace, pod) kube_pod_container_status_last_terminated_reason
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="AppOutOfMemory",severity="warning"}
            and on () kube_pod_info
            unless on (namespace, pod) kube_pod_info,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-kubernetes
          alertname: AppOutOfMemory
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            100 * min by (namespace, persistentvolumeclaim) (
              (
                kubelet_volume_stats_available_bytes / kubelet_volume_stats_capacity_bytes
                unless kubelet_volume_stats_used_bytes == 0
              ) < 5 / 100
              and kubelet_volume_stats_available_bytes < 10 * 2^30
            )
            unless on (namespace, persistentvolumeclaim) (
              last_over_time(kube_persistentvolumeclaim_info{storageclass=~".*(hostpath|local-path).*"}[1h])
              or last_over_time(kube_persistentvolumeclaim_access_mode{access_mode="ReadOnlyMany"}[1h])
            )
            # Once the alert fires, this keeps it firing.
            or on (namespace, persistentvolumeclaim) (
              100 * min by (namespace, persistentvolumeclaim) (
                (
                  kubelet_volume_stats_available_bytes / kubelet_volume_stats_capacity_bytes
                  unless kubelet_volume_stats_used_bytes == 0
                ) < 1.2 * 5 / 100
                and kubelet_volume_stats_available_bytes < 1.2 * 10 * 2^30
              )
            )
            and on (namespace, persistentvolumeclaim) (
              gjallarhorn:alert:open{alertname="VolumeFull",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="VolumeFull",severity="warning"}[1d]) >= 300
            ),
            "alert_id", "/", "namespace", "persistentvolumeclaim"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="VolumeFull",severity="warning"}
            and on (namespace, persistentvolumeclaim) (
              kubelet_volume_stats_available_bytes and kubelet_volume_stats_capacity_bytes
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="VolumeFull",severity="warning"}
            and on () kube_pod_info
            unless on (namespace, persistentvolumeclaim) kube_persistentvolumeclaim_info,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-kubernetes
          alertname: VolumeFull
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (namespace, cronjob) (
              (
                kube_cronjob_status_last_schedule_time > kube_cronjob_status_last_successful_time
                or kube_cronjob_status_last_schedule_time unless kube_cronjob_status_last_successful_time
              )
              unless kube_cronjob_spec_suspend == 1
            ),
            "alert_id", "/", "namespace", "cronjob"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="CronJobFailing",severity="warning"}
            and on (namespace, cronjob) (
              kube_cronjob_status_last_successful_time >= kube_cronjob_status_last_schedule_time
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="CronJobFailing",severity="warning"}
            and on () kube_pod_info
            unless on (namespace, cronjob) kube_cronjob_spec_suspend == 0,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-kubernetes
          alertname: CronJobFailing
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            100 * sum(rate(coredns_dns_responses_total{rcode="SERVFAIL"}[5m])) / sum(rate(coredns_dns_responses_total[5m])) > 10
            and sum(rate(coredns_dns_responses_total{rcode="SERVFAIL"}[5m])) > 0.2,
            "alert_id", "/"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ClusterDnsFailing",severity="warning"}
            and on () (
              coredns_dns_responses_total
              and on () coredns_dns_responses_total offset 3m
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-kubernetes
          alertname: ClusterDnsFailing
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
          last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-kubernetes"}[1d]) + (
            time() - gjallarhorn:alert:open{alert_group="gjallarhorn-house-kubernetes"}
            <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-kubernetes"}[3h]) + 1 or vector(150)))
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-kubernetes",alert_state=~"fault"}[1ms])
            or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-kubernetes"}
          )
          # A new fault. If a plain rule of an earlier release had it, its time counts.
          or on (alertname, severity, alert_id) (
            0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-kubernetes",alert_state=~"fault"}[1ms])))
            + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
          )
          or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-kubernetes",alert_state=~"fault"}[1ms])))
        labels:
          alert_group: gjallarhorn-house-kubernetes
        record: gjallarhorn:alert:lasted
      - expr: |-
          # The last value of each fault, until health is seen.
          (
            0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-kubernetes"} + on (alertname, severity, alert_id) group_left ()
            max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-kubernetes",alert_state=~"fault"}[1ms]))
            or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-house-kubernetes"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-kubernetes"}
          )
          unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-kubernetes",alert_state=~"healthy"}[1ms])
        labels:
          alert_group: gjallarhorn-house-kubernetes
        record: gjallarhorn:alert:value
      - expr: |-
          # The state of each alert, with its value, or with the time if it ends now.
          label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-kubernetes"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-kubernetes",alert_state=~"healthy"}[1ms]),
            "alert_state", "healthy", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-house-kubernetes"}
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-kubernetes",alert_state=~"fault|clearing"}[1ms]),
            "alert_state", "fault", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-kubernetes"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-kubernetes",alert_state=~"removed"}[1ms])
            and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-house-kubernetes",alert_state=~"removed"} offset 5m,
            "alert_state", "removed", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-house-kubernetes"} < time() - 604800) + time(),
            "alert_state", "expired", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-house-kubernetes"},
            "alert_state", "no_data", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-kubernetes
        record: gjallarhorn:alert:state
      - expr: |-
          # When each fault was last seen; -1 if its alert ends now.
          0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-kubernetes"} + time()
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-kubernetes",alert_state=~"fault"}[1ms])
          or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-kubernetes"} - 1
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-house-kubernetes",alert_state=~"healthy|removed|expired"}[1ms])
          or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-house-kubernetes"}
        labels:
          alert_group: gjallarhorn-house-kubernetes
        record: gjallarhorn:alert:last_seen
      - expr: vector(time())
        labels:
          alert_group: gjallarhorn-house-kubernetes
        record: gjallarhorn:alert:evaluated
      - alert: KubeNodeDown
        annotations:
          action: 'Check whether the host is up: `ping {{ $labels.instance }}`. If it is,
            see why: `kubectl describe node {{ $labels.instance }}`.'
          description: Kubernetes starts the pods on other nodes, except those with a volume
            on this one.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="KubeNodeDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="KubeNodeDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="KubeNodeDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} KubeNodeDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-kubernetes"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.instance }}: lost node alert cleared'
          runbook_url: /runbooks/KubeNodeDown
          summary: '{{ $labels.instance }}: Kubernetes has lost this node, its pods do not
            run. Check power and network'
        expr: |-
          gjallarhorn:alert:value{alertname="KubeNodeDown",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="KubeNodeDown",severity="warning"} >= 600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: KubeNodeEvicting
        annotations:
          action: 'See which pods were stopped: `kubectl get pods -A --field-selector status.phase=Failed`.
            {{ if eq $labels.condition "DiskPressure" }}Then free space on the node.{{ else
            }}Then give the largest app a limit.{{ end }}'
          description: The node has less {{ if eq $labels.condition "DiskPressure" }}disk
            space{{ else }}memory{{ end }} left than Kubernetes keeps in reserve. The stopped
            pods start elsewhere, and the next node may be full soon.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="KubeNodeEvicting",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="KubeNodeEvicting",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="KubeNodeEvicting",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} KubeNodeEvicting/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-kubernetes"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.instance }}: full {{ if eq $labels.condition "DiskPressure"
            }}disk{{ else }}memory{{ end }}, stopped pods alert cleared'
          runbook_url: /runbooks/KubeNodeEvicting
          summary: '{{ $labels.instance }}: Kubernetes stops pods on this node, because
            its {{ if eq $labels.condition "DiskPressure" }}disk is full. Delete files{{
            else }}memory is full. Move an app away{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="KubeNodeEvicting",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="KubeNodeEvicting",severity="warning"} >= 600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: AppDown
        annotations:
          action: '`kubectl -n {{ $labels.namespace }} get pods`, then `kubectl -n {{ $labels.namespace
            }} describe pod NAME`: the last lines say why it does not run.'
          description: None of its pods is ready, so nobody can use it.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="AppDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="AppDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="AppDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} AppDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-kubernetes"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.namespace }}/{{ $labels.app }}: app down alert cleared'
          runbook_url: /runbooks/AppDown
          summary: '{{ $labels.namespace }}/{{ $labels.app }}: has been down for 15 min
            {{- with query (printf `topk(1, count by (reason) (kube_pod_container_status_waiting_reason{namespace=%q,pod=~"%s-.+"}
            == 1))` $labels.namespace $labels.app) }} ({{ (first .).Labels.reason }}){{
            end -}} . Run kubectl -n {{ $labels.namespace }} get pods'
        expr: |-
          gjallarhorn:alert:value{alertname="AppDown",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="AppDown",severity="warning"} >= 900
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: AppUpdateFailed
        annotations:
          action: 'See why the new pod does not start: `kubectl -n {{ $labels.namespace
            }} get pods`. To go back: `kubectl -n {{ $labels.namespace }} rollout undo deployment
            {{ $labels.app }}`, or revert the change in Git.'
          description: Nobody notices yet. If the old pod stops, for example at a reboot,
            the app is down.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="AppUpdateFailed",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="AppUpdateFailed",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="AppUpdateFailed",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} AppUpdateFailed/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-kubernetes"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.namespace }}/{{ $labels.app }}: failed update alert cleared'
          runbook_url: /runbooks/AppUpdateFailed
          summary: '{{ $labels.namespace }}/{{ $labels.app }}: the new version does not
            start, the old one still runs. Run kubectl -n {{ $labels.namespace }} get pods'
        expr: |-
          gjallarhorn:alert:value{alertname="AppUpdateFailed",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="AppUpdateFailed",severity="warning"} >= 600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: AppOutOfMemory
        annotations:
          action: 'Compare its use with its limit: `kubectl -n {{ $labels.namespace }} top
            pod {{ $labels.pod }}`. Then raise `resources.limits.memory`.'
          description: Kubernetes has started it again. If it always needs that much, this
            repeats.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="AppOutOfMemory",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="AppOutOfMemory",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="AppOutOfMemory",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} AppOutOfMemory/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-kubernetes"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.namespace }}/{{ reReplaceAll "-[0-9a-z]{6,10}-[0-9a-z]{5}$"
            "" $labels.pod }}: out of memory alert cleared'
          runbook_url: /runbooks/AppOutOfMemory
          summary: '{{ $labels.namespace }}/{{ reReplaceAll "-[0-9a-z]{6,10}-[0-9a-z]{5}$"
            "" $labels.pod }}: was killed, it needs more memory than its limit. Raise the
            limit'
        expr: |-
          gjallarhorn:alert:value{alertname="AppOutOfMemory",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="AppOutOfMemory",severity="warning"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: VolumeFull
        annotations:
          action: 'Delete something in the app, or make the volume larger: `kubectl -n {{
            $labels.namespace }} edit pvc {{ $labels.persistentvolumeclaim }}`, `spec.resources.requests.storage`.'
          description: A database on a full volume stops, and may not start again before
            there is space.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="VolumeFull",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="VolumeFull",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="VolumeFull",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} VolumeFull/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-kubernetes"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.namespace }}/{{ $labels.persistentvolumeclaim }}: full volume
            alert cleared'
          runbook_url: /runbooks/VolumeFull
          summary: '{{ $labels.namespace }}/{{ $labels.persistentvolumeclaim }}: volume
            is almost full ({{ printf "%.0f" $value }}% left), its app stops next. Make
            it larger'
        expr: |-
          gjallarhorn:alert:value{alertname="VolumeFull",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="VolumeFull",severity="warning"} >= 300
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: CronJobFailing
        annotations:
          action: 'Read the log of the last run: `kubectl -n {{ $labels.namespace }} get
            jobs`, then `kubectl -n {{ $labels.namespace }} logs job/NAME`.'
          description: This CronJob was started, and has not succeeded since.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="CronJobFailing",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="CronJobFailing",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="CronJobFailing",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} CronJobFailing/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-kubernetes"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.namespace }}/{{ $labels.cronjob }}: failing job alert cleared'
          runbook_url: /runbooks/CronJobFailing
          summary: '{{ $labels.namespace }}/{{ $labels.cronjob }}: {{- with query (printf
            `(time() - max(kube_cronjob_status_last_successful_time{namespace=%q,cronjob=%q}))
            / 3600` $labels.namespace $labels.cronjob) }} last success {{ printf "%.0f"
            (first .).Value }} h ago {{- else }} has never succeeded{{ end -}} . Run kubectl
            -n {{ $labels.namespace }} get jobs'
        expr: |-
          gjallarhorn:alert:value{alertname="CronJobFailing",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="CronJobFailing",severity="warning"} >= 21600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: ClusterDnsFailing
        annotations:
          action: 'Read the log: `kubectl -n kube-system logs -l k8s-app=kube-dns --tail
            50`. Most often the server that it forwards to does not respond.'
          description: CoreDNS cannot answer (SERVFAIL). Apps that need another name than
            those in the cluster fail or get slow.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ClusterDnsFailing",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ClusterDnsFailing",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ClusterDnsFailing",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ClusterDnsFailing/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-kubernetes"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: 'cluster: failing DNS alert cleared'
          runbook_url: /runbooks/ClusterDnsFailing
          summary: 'cluster: {{ printf "%.0f" $value }}% of DNS queries fail, apps lose
            their connections. Check the DNS server of your network'
        expr: |-
          gjallarhorn:alert:value{alertname="ClusterDnsFailing",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="ClusterDnsFailing",severity="warning"} >= 600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-house-stores
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-house-stores
      rules:
      - expr: |-
          # The alerts that were open after the last evaluation, and when each fault was last seen.
          last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-house-stores"}[1d]) >= 0
        labels:
          alert_group: gjallarhorn-house-stores
        record: gjallarhorn:alert:open
      - expr: |-
          label_replace(label_join(
            100 * max by (job) (
              minio_cluster_capacity_usable_free_bytes / minio_cluster_capacity_usable_total_bytes
              or minio_cluster_health_capacity_usable_free_bytes / minio_cluster_health_capacity_usable_total_bytes
            ) < 5
            # Once the alert fires, this keeps it firing.
            or on (job) (
              100 * max by (job) (
                minio_cluster_capacity_usable_free_bytes / minio_cluster_capacity_usable_total_bytes
                or minio_cluster_health_capacity_usable_free_bytes / minio_cluster_health_capacity_usable_total_bytes
              ) < 6
            )
            and on (job) (
              gjallarhorn:alert:open{alertname="MinioFull",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="MinioFull",severity="warning"}[1d]) >= 1800
            ),
            "alert_id", "/", "job"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="MinioFull",severity="warning"}
            and on (job) (
              100 * max by (job) (
                minio_cluster_capacity_usable_free_bytes / minio_cluster_capacity_usable_total_bytes
                or minio_cluster_health_capacity_usable_free_bytes / minio_cluster_health_capacity_usable_total_bytes
              )
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-stores
          alertname: MinioFull
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (job) (minio_cluster_drive_offline_total or minio_cluster_health_drives_offline_count) > 0,
            "alert_id", "/", "job"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="MinioDriveOffline",severity="warning"}
            and on (job) (
              minio_cluster_drive_offline_total or minio_cluster_health_drives_offline_count or minio_cluster_health_drives_online_count
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-stores
          alertname: MinioDriveOffline
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
          last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-stores"}[1d]) + (
            time() - gjallarhorn:alert:open{alert_group="gjallarhorn-house-stores"}
            <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-stores"}[3h]) + 1 or vector(150)))
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-stores",alert_state=~"fault"}[1ms])
            or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-stores"}
          )
          # A new fault. If a plain rule of an earlier release had it, its time counts.
          or on (alertname, severity, alert_id) (
            0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-stores",alert_state=~"fault"}[1ms])))
            + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
          )
          or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-stores",alert_state=~"fault"}[1ms])))
        labels:
          alert_group: gjallarhorn-house-stores
        record: gjallarhorn:alert:lasted
      - expr: |-
          # The last value of each fault, until health is seen.
          (
            0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-stores"} + on (alertname, severity, alert_id) group_left ()
            max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-stores",alert_state=~"fault"}[1ms]))
            or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-house-stores"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-stores"}
          )
          unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-stores",alert_state=~"healthy"}[1ms])
        labels:
          alert_group: gjallarhorn-house-stores
        record: gjallarhorn:alert:value
      - expr: |-
          # The state of each alert, with its value, or with the time if it ends now.
          label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-stores"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-stores",alert_state=~"healthy"}[1ms]),
            "alert_state", "healthy", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-house-stores"}
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-stores",alert_state=~"fault|clearing"}[1ms]),
            "alert_state", "fault", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-stores"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-stores",alert_state=~"removed"}[1ms])
            and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-house-stores",alert_state=~"removed"} offset 5m,
            "alert_state", "removed", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-house-stores"} < time() - 604800) + time(),
            "alert_state", "expired", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-house-stores"},
            "alert_state", "no_data", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-stores
        record: gjallarhorn:alert:state
      - expr: |-
          # When each fault was last seen; -1 if its alert ends now.
          0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-stores"} + time()
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-stores",alert_state=~"fault"}[1ms])
          or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-stores"} - 1
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-house-stores",alert_state=~"healthy|removed|expired"}[1ms])
          or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-house-stores"}
        labels:
          alert_group: gjallarhorn-house-stores
        record: gjallarhorn:alert:last_seen
      - expr: vector(time())
        labels:
          alert_group: gjallarhorn-house-stores
        record: gjallarhorn:alert:evaluated
      - alert: MinioFull
        annotations:
          action: 'See which bucket is large: `mc du --depth 2 ALIAS`. Delete old backups
            with the tool that made them.'
          description: Whatever is stored there cannot be written when it is full.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="MinioFull",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="MinioFull",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="MinioFull",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} MinioFull/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-stores"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.job }}: full MinIO alert cleared'
          runbook_url: /runbooks/MinioFull
          summary: '{{ $labels.job }}: MinIO is almost full ({{ printf "%.0f" $value }}%
            left), backups fail next. Delete old ones'
        expr: |-
          gjallarhorn:alert:value{alertname="MinioFull",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="MinioFull",severity="warning"} >= 1800
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: MinioDriveOffline
        annotations:
          action: 'See which drive it is: `mc admin info ALIAS`. Then check whether its
            disk is mounted.'
          description: MinIO spreads data over its drives and survives the loss of some.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="MinioDriveOffline",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="MinioDriveOffline",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="MinioDriveOffline",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} MinioDriveOffline/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-stores"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.job }}: MinIO drive alert cleared'
          runbook_url: /runbooks/MinioDriveOffline
          summary: '{{ $labels.job }}: MinIO has lost {{ $value }} {{ if eq $value 1.0 }}drive{{
            else }}drives{{ end }}, backups may become unreadable. Run mc admin info'
        expr: |-
          gjallarhorn:alert:value{alertname="MinioDriveOffline",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="MinioDriveOffline",severity="warning"} >= 300
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-house-watchers
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-house-watchers
      rules:
      - expr: |-
          # The alerts that were open after the last evaluation, and when each fault was last seen.
          last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-house-watchers"}[1d]) >= 0
        labels:
          alert_group: gjallarhorn-house-watchers
        record: gjallarhorn:alert:open
      - expr: |-
          label_replace(label_join(
            min by (job, instance) (prometheus_config_last_reload_successful or alertmanager_config_last_reload_successful) == 0,
            "alert_id", "/", "job", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ConfigRejected",severity="warning"}
            and on (job, instance) (
              prometheus_config_last_reload_successful or alertmanager_config_last_reload_successful
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-watchers
          alertname: ConfigRejected
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (job, instance) (up{job!~".*gjallarhorn-.*|kube-(controller-manager|scheduler|proxy|etcd)"}) == 0
            unless on (job) up{job=~"kubelet|apiserver"} == 1
            # Once the alert fires, this keeps it firing.
            or on (job, instance) (
              up == 0
            )
            and on (job, instance) (
              gjallarhorn:alert:open{alertname="ScrapeFailing",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="ScrapeFailing",severity="warning"}[1d]) >= 900
            ),
            "alert_id", "/", "job", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ScrapeFailing",severity="warning"}
            and on (job, instance) (
              up
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ScrapeFailing",severity="warning"}
            and on () up,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-watchers
          alertname: ScrapeFailing
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
          last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-watchers"}[1d]) + (
            time() - gjallarhorn:alert:open{alert_group="gjallarhorn-house-watchers"}
            <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-watchers"}[3h]) + 1 or vector(150)))
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-watchers",alert_state=~"fault"}[1ms])
            or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-watchers"}
          )
          # A new fault. If a plain rule of an earlier release had it, its time counts.
          or on (alertname, severity, alert_id) (
            0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-watchers",alert_state=~"fault"}[1ms])))
            + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
          )
          or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-watchers",alert_state=~"fault"}[1ms])))
        labels:
          alert_group: gjallarhorn-house-watchers
        record: gjallarhorn:alert:lasted
      - expr: |-
          # The last value of each fault, until health is seen.
          (
            0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-watchers"} + on (alertname, severity, alert_id) group_left ()
            max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-watchers",alert_state=~"fault"}[1ms]))
            or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-house-watchers"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-watchers"}
          )
          unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-watchers",alert_state=~"healthy"}[1ms])
        labels:
          alert_group: gjallarhorn-house-watchers
        record: gjallarhorn:alert:value
      - expr: |-
          # The state of each alert, with its value, or with the time if it ends now.
          label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-watchers"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-watchers",alert_state=~"healthy"}[1ms]),
            "alert_state", "healthy", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-house-watchers"}
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-watchers",alert_state=~"fault|clearing"}[1ms]),
            "alert_state", "fault", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-watchers"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-watchers",alert_state=~"removed"}[1ms])
            and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-house-watchers",alert_state=~"removed"} offset 5m,
            "alert_state", "removed", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-house-watchers"} < time() - 604800) + time(),
            "alert_state", "expired", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-house-watchers"},
            "alert_state", "no_data", "", ""
          )
        labels:
          alert_group: gjallarhorn-house-watchers
        record: gjallarhorn:alert:state
      - expr: |-
          # When each fault was last seen; -1 if its alert ends now.
          0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-watchers"} + time()
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-watchers",alert_state=~"fault"}[1ms])
          or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-watchers"} - 1
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-house-watchers",alert_state=~"healthy|removed|expired"}[1ms])
          or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-house-watchers"}
        labels:
          alert_group: gjallarhorn-house-watchers
        record: gjallarhorn:alert:last_seen
      - expr: vector(time())
        labels:
          alert_group: gjallarhorn-house-watchers
        record: gjallarhorn:alert:evaluated
      - alert: ConfigRejected
        annotations:
          action: 'Find the mistake: `promtool check config /etc/prometheus/prometheus.yml`,
            or `amtool check-config /etc/prometheus/alertmanager.yml`.'
          description: New rules and targets are not in use. After a restart, the program
            will not start at all.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ConfigRejected",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ConfigRejected",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ConfigRejected",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ConfigRejected/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-watchers"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: {{ $labels.job }}, rejected configuration
            alert cleared'
          runbook_url: /runbooks/ConfigRejected
          summary: '{{ stripPort $labels.instance }}: {{ $labels.job }} rejected its new
            configuration, the old one is in use. Read its log'
        expr: |-
          gjallarhorn:alert:value{alertname="ConfigRejected",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="ConfigRejected",severity="warning"} >= 600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: ScrapeFailing
        annotations:
          action: The targets page of Prometheus (`/targets`) has the error. Start the exporter,
            or remove the target from `prometheus.yml`.
          description: Prometheus has had no metrics from this target for 15 min.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ScrapeFailing",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ScrapeFailing",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ScrapeFailing",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ScrapeFailing/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-watchers"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: {{ $labels.job }}, failing scrape alert
            cleared'
          runbook_url: /runbooks/ScrapeFailing
          summary: '{{ stripPort $labels.instance }}: {{ $labels.job }} does not respond
            to Prometheus, its alerts cannot fire. Is it running?'
        expr: |-
          gjallarhorn:alert:value{alertname="ScrapeFailing",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="ScrapeFailing",severity="warning"} >= 900
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
