# The configuration and the targets of Prometheus. What keeps all alerts from firing or arriving is in ../essential/prometheus.yaml.
groups:
  - name: gjallarhorn-house-watchers
    rules:
      - alert: ConfigRejected
        for: 10m
        expr: min by (job, instance) (prometheus_config_last_reload_successful or alertmanager_config_last_reload_successful) == 0
        identity: [job, instance]
        healthy: prometheus_config_last_reload_successful or alertmanager_config_last_reload_successful
        tile: "{job} rejects its configuration"
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: {{ $labels.job }} rejected its new configuration, the old one is in use. Read its log
          over: >-
            {{ stripPort $labels.instance }}: {{ $labels.job }}, rejected configuration alert cleared
          action: >-
            Find the mistake: `promtool check config /etc/prometheus/prometheus.yml`, or
            `amtool check-config /etc/prometheus/alertmanager.yml`.
          description: >-
            New rules and targets are not in use. After a restart, the program will not start at all.
          runbook_url: /runbooks/ConfigRejected

      - alert: ScrapeFailing
        # Our own programs have ExporterDown and RouterDown. MicroK8s has no separate processes for the parts of the control plane, which
        # kube-prometheus-stack expects. It names kubelets and API servers by address, so that a node that is down cannot explain them: they
        # only count if all of them fail.
        for: 15m
        expr: |-
          max by (job, instance) (up{job!~".*gjallarhorn-.*|kube-(controller-manager|scheduler|proxy|etcd)"}) == 0
          unless on (job) up{job=~"kubelet|apiserver"} == 1
        while: up == 0
        identity: [job, instance]
        healthy: up
        tile: "{job} does not answer"
        router:
          kinds: [about_any_program]
          explains_no_data: 3
          explained_by:
            - {alerts: [QuorumNoTolerance, VoterDown, GhostMember, ExporterDown], same_node: true}
            # A target that is named by its address may be on that node.
            - alerts: [QuorumNoTolerance, VoterDown, GhostMember, ApiServerDown, NodeNotReady, KubeNodeDown, KubeNodeNotReady,
                KubeNodeUnreachable]
              if: ['instance=~"[0-9.]+:[0-9]+"']
              cause_is_a_node: true
              same_start: true
            - alerts: [KubernetesDown, QuorumLost, StoreFrozen]
              if: [job=~"apiserver|kube.*|.*node-exporter|.*gjallarhorn-exporter.*"]
              same_start: true
            # The exporter that Prometheus cannot scrape has stopped.
            - {alerts: [HostUnitFailed], with: ['name=~".*exporter[.]service"'], same: [instance], same_start: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: {{ $labels.job }} does not respond to Prometheus, its alerts cannot fire. Is it running?
          over: >-
            {{ stripPort $labels.instance }}: {{ $labels.job }}, failing scrape alert cleared
          action: >-
            The targets page of Prometheus (`/targets`) has the error. Start the program. If it is gone for good, remove its target: with `setup --remove`, or from `prometheus.yml`.
          description: >-
            Prometheus has had no metrics from this target for ${for}.
          runbook_url: /runbooks/ScrapeFailing
