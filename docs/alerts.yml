# Alert rules for Prometheus: see operate/monitoring.md.
groups:
  - name: systole
    rules:
      - alert: SystoleVmRunsTwice
        expr: max by (cluster) (systole_vms_running_twice) > 0
        labels: {severity: critical}
        annotations:
          summary: A VM runs on two hosts, which can ruin its disks. See `systole status` at once.
      - alert: SystoleVmStray
        expr: max by (cluster) (systole_vms_stray) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: A VM runs where the cluster can neither monitor nor move it. See `systole status`.
      - alert: SystoleVmUnhealthy
        expr: max by (cluster) (systole_vms_unhealthy) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: A VM runs, but the check of its service has not passed. See `systole status`.
      - alert: SystoleServiceNotChecked
        expr: max by (cluster) (systole_services{state="not-checked"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Nothing shows whether a service with a regular check answers. See `systole status`.
      - alert: SystoleResourceDown
        expr: max by (cluster) (systole_resources{state=~"down|failed|unknown"}) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: A resource should run, and is not known to. See `systole status`, then `systole why`.
      - alert: SystoleHostLost
        expr: max by (cluster) (systole_hosts{state="lost"}) > 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: A host is lost and not fenced, so its VMs are not recovered. See `systole fence status`.
      - alert: SystoleNoQuorum
        expr: max by (cluster) (systole_quorum) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No host that answers has quorum. See `systole status`.
      - alert: SystoleDrainBlocked
        expr: max by (cluster) (systole_hosts{state="blocked"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: A host cannot be emptied. See `systole why HOST`.
      - alert: SystoleNotProtected
        expr: min by (cluster) (systole_protected) == 0
        for: 2h
        labels: {severity: warning}
        annotations:
          summary: The cluster is at risk, or a maintenance takes long. See `systole status`.
      - alert: SystoleSilent
        expr: up{job="systole"} == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: systoled does not answer on {{ $labels.instance }}. See `systemctl status systoled` there.
