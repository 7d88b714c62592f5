# The health of disks, from the smart role. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/smart.yaml, ../essential/zfs.yaml, ../essential/hosts.yaml]
evaluation_interval: 1m

tests:
  - name: a disk fails, and stays the first to be told when ZFS counts errors later
    interval: 1m
    input_series:
      - {series: 'smart_disk_info{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ",name="serial …K7PZ",device="sda",model="WD40EFRX",medium="hdd",smartctl="/dev/sda"}', values: 1x20}
      - {series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin:19134",pool="tank",vdev="mirror-0/a",serial="WD-K7PZ",guid="42",replace="zpool replace tank 42 /dev/disk/by-id/NEW"}', values: 1x20}
      - {series: 'smart_disk_failing{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ"}', values: 0 0 1x10 0x8}
      - {series: 'zfs_vdev_errors_total{job="gjallarhorn-exporter",instance="odin:19134",pool="tank",vdev="mirror-0/a",type="read"}', values: 0x4 14x15}
      - {series: 'zfs_vdev_info{job="gjallarhorn-exporter",instance="odin:19134",pool="tank",vdev="mirror-0/a",type="disk",disk="a"}', values: 1x20}
      - {series: 'zfs_vdev_state{job="gjallarhorn-exporter",instance="odin:19134",pool="tank",vdev="mirror-0/a",state="online"}', values: 1x20}
    alert_rule_test:
      - {alertname: SmartDiskFailing, eval_time: 1m, exp_alerts: []}
      - alertname: SmartDiskFailing
        eval_time: 12m
        exp_alerts:
          - exp_labels: {job: "gjallarhorn-exporter", instance: "odin:19134", severity: "warning", serial: "WD-K7PZ", name: "serial …K7PZ", pool: "tank", vdev: "mirror-0/a"}
            exp_annotations:
              evidence: "fault 720 720 SmartDiskFailing/warning/gjallarhorn-exporter/odin:19134/WD-K7PZ\ninterval 60"
              summary: "odin: disk (serial …K7PZ) in pool tank reports that it is failing. Replace it"
              over: "odin: disk (serial …K7PZ) in pool tank, failing disk alert cleared"
              action: "Check that there is a good backup of the disk (serial …K7PZ). Then connect a new disk and run `sudo zpool replace tank 42 /dev/disk/by-id/NEW`. Leave the old one in until the resilver has finished."
              description: "Disks that report this often stop within days or weeks. Model: WD40EFRX. ZFS has counted 14 errors on it. Its report: `sudo smartctl -iHA /dev/sda`."
              condition: 'smart_disk_failing == 1'
              guid: "42"
              new_device: "/dev/disk/by-id/NEW"
              runbook_url: "/runbooks/SmartDiskFailing"
      - {alertname: SmartDiskFailing, eval_time: 15m, exp_alerts: []}

  - name: ZFS has told of its errors before, but not of the other disk, which is in a USB enclosure
    interval: 1m
    input_series:
      - {series: 'smart_disk_info{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ",name="serial …K7PZ",device="sda",model="WD40EFRX",medium="hdd",smartctl="/dev/sda"}', values: 1x20}
      - {series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin:19134",pool="tank",vdev="mirror-0/a",serial="WD-K7PZ",guid="42",replace="zpool replace tank 42 /dev/disk/by-id/NEW"}', values: 1x20}
      - {series: 'smart_disk_failing{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ"}', values: 0x7 1x10}
      - {series: 'zfs_vdev_errors_total{job="gjallarhorn-exporter",instance="odin:19134",pool="tank",vdev="mirror-0/a",type="read"}', values: 14x20}
      - {series: 'zfs_vdev_info{job="gjallarhorn-exporter",instance="odin:19134",pool="tank",vdev="mirror-0/a",type="disk",disk="a"}', values: 1x20}
      - {series: 'zfs_vdev_state{job="gjallarhorn-exporter",instance="odin:19134",pool="tank",vdev="mirror-0/a",state="online"}', values: 1x20}
      - {series: 'smart_disk_info{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-0002",name="serial …0002",device="sdb",model="WD40EFRX",medium="hdd",smartctl="/dev/sdb"}', values: 1x20}
      - {series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin:19134",pool="tank",vdev="mirror-0/b",serial="BRIDGE",guid="42",replace="zpool replace tank 42 /dev/disk/by-id/NEW",device="sdb",slot="pci-0-usb-0:1"}', values: 1x20}
      - {series: 'smart_disk_failing{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-0002"}', values: 0x7 1x10}
      - {series: 'smart_disk_problem{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-0002",problem="self_test"}', values: _x8 1x10}
    alert_rule_test:
      - alertname: SmartDiskFailing
        eval_time: 10m
        exp_alerts:
          - exp_labels: {job: "gjallarhorn-exporter", instance: "odin:19134", severity: "warning", serial: "WD-K7PZ", name: "serial …K7PZ", pool: "tank", vdev: "mirror-0/a", told_by: "zfs_errors"}
            exp_annotations:
              evidence: "fault 600 600 SmartDiskFailing/warning/gjallarhorn-exporter/odin:19134/WD-K7PZ\ninterval 60"
              summary: "odin: disk (serial …K7PZ) in pool tank reports that it is failing. Replace it"
              over: "odin: disk (serial …K7PZ) in pool tank, failing disk alert cleared"
              action: "Check that there is a good backup of the disk (serial …K7PZ). Then connect a new disk and run `sudo zpool replace tank 42 /dev/disk/by-id/NEW`. Leave the old one in until the resilver has finished."
              description: "Disks that report this often stop within days or weeks. Model: WD40EFRX. ZFS has counted 14 errors on it. Its report: `sudo smartctl -iHA /dev/sda`."
              condition: 'smart_disk_failing == 1'
              guid: "42"
              new_device: "/dev/disk/by-id/NEW"
              runbook_url: "/runbooks/SmartDiskFailing"
          - exp_labels: {job: "gjallarhorn-exporter", instance: "odin:19134", severity: "warning", serial: "WD-0002", name: "serial …0002", pool: "tank", vdev: "mirror-0/b"}
            exp_annotations:
              evidence: "fault 600 600 SmartDiskFailing/warning/gjallarhorn-exporter/odin:19134/WD-0002\ninterval 60"
              summary: "odin: disk (serial …0002) in pool tank failed its self-test. Replace it"
              over: "odin: disk (serial …0002) in pool tank, failing disk alert cleared"
              action: "Check that there is a good backup of the disk (serial …0002). Then connect a new disk and run `sudo zpool replace tank 42 /dev/disk/by-id/NEW`. Leave the old one in until the resilver has finished."
              description: "Disks that report this often stop within days or weeks. Model: WD40EFRX. Its report: `sudo smartctl -iHA /dev/sdb`."
              condition: 'smart_disk_failing == 1'
              guid: "42"
              new_device: "/dev/disk/by-id/NEW"
              runbook_url: "/runbooks/SmartDiskFailing"

  - name: a disk that ZFS has just lost waits for the alert about its pool
    interval: 1m
    input_series:
      - {series: 'smart_disk_info{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ",name="serial …K7PZ",device="sda",model="WD40EFRX",medium="hdd",smartctl="/dev/sda"}', values: 1x20}
      - {series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin:19134",pool="tank",vdev="mirror-0/a",serial="WD-K7PZ",guid="42",replace="zpool replace tank 42 /dev/disk/by-id/NEW"}', values: 1x20}
      - {series: 'smart_disk_failing{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ"}', values: 0x4 1x10}
      - {series: 'zfs_vdev_damaged{job="gjallarhorn-exporter",instance="odin:19134",pool="tank",vdev="mirror-0/a",state="faulted"}', values: _x5 1x10}
    alert_rule_test:
      - {alertname: SmartDiskFailing, eval_time: 6m, exp_alerts: []}
      - alertname: SmartDiskFailing
        eval_time: 8m
        exp_alerts:
          - exp_labels: {job: "gjallarhorn-exporter", instance: "odin:19134", severity: "warning", serial: "WD-K7PZ", name: "serial …K7PZ", pool: "tank", vdev: "mirror-0/a", told_by: "zfs_state"}
            exp_annotations:
              evidence: "fault 480 480 SmartDiskFailing/warning/gjallarhorn-exporter/odin:19134/WD-K7PZ\ninterval 60"
              summary: "odin: disk (serial …K7PZ) in pool tank reports that it is failing. Replace it"
              over: "odin: disk (serial …K7PZ) in pool tank, failing disk alert cleared"
              action: "Check that there is a good backup of the disk (serial …K7PZ). Then connect a new disk and run `sudo zpool replace tank 42 /dev/disk/by-id/NEW`. Leave the old one in until the resilver has finished."
              description: "Disks that report this often stop within days or weeks. Model: WD40EFRX. Its report: `sudo smartctl -iHA /dev/sda`."
              condition: 'smart_disk_failing == 1'
              guid: "42"
              new_device: "/dev/disk/by-id/NEW"
              runbook_url: "/runbooks/SmartDiskFailing"

  - name: smartctl_exporter has told of a disk in no pool before
    interval: 1m
    input_series:
      - {series: 'smart_disk_info{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ",name="serial …K7PZ",device="sda",model="WD40EFRX",medium="hdd",smartctl="/dev/sda"}', values: 1x20}
      - {series: 'smart_disk_failing{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ"}', values: 0x9 1x10}
      - {series: 'smartctl_device{job="smartctl",instance="10.1.0.7:9633",device="sda",serial_number="WD-K7PZ"}', values: 1x20}
      - {series: 'smartctl_device_smart_status{job="smartctl",instance="10.1.0.7:9633",device="sda"}', values: 0x20}
    alert_rule_test:
      - alertname: SmartDiskFailing
        eval_time: 12m
        exp_alerts:
          - exp_labels: {job: "gjallarhorn-exporter", instance: "odin:19134", severity: "warning", serial: "WD-K7PZ", name: "serial …K7PZ", told_by: "smartctl_exporter"}
            exp_annotations:
              evidence: "fault 720 720 SmartDiskFailing/warning/gjallarhorn-exporter/odin:19134/WD-K7PZ\ninterval 60"
              summary: "odin: disk (serial …K7PZ) reports that it is failing. Replace it"
              over: "odin: disk (serial …K7PZ), failing disk alert cleared"
              action: "Check that there is a good backup of the disk (serial …K7PZ). Then copy what is on it to a new disk."
              description: "Disks that report this often stop within days or weeks. Model: WD40EFRX. Its report: `sudo smartctl -iHA /dev/sda`."
              condition: 'smart_disk_failing == 1'
              guid: ""
              new_device: ""
              runbook_url: "/runbooks/SmartDiskFailing"

  - name: new bad sectors are the disk, CRC errors are the cable, and old ones are nothing
    interval: 1m
    input_series:
      - {series: 'smart_disk_info{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ",name="serial …K7PZ",device="sda",model="WD40EFRX",medium="hdd",smartctl="/dev/sda"}', values: 1x20}
      - {series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin:19134",pool="tank",vdev="mirror-0/a",serial="WD-K7PZ",guid="42",replace="zpool replace tank 42 /dev/disk/by-id/NEW"}', values: 1x20}
      - {series: 'smart_disk_errors_new{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ",kind="pending"}', values: 0x2 8x10}
      - {series: 'smart_disk_errors{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ",kind="pending"}', values: 0x2 8x10}
      - {series: 'smart_disk_errors_new{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ",kind="reallocated"}', values: 0x20}
      - {series: 'smart_disk_errors{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ",kind="reallocated"}', values: 40x20}
      - {series: 'smart_disk_info{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-0002",name="serial …0002",device="sdb",model="WD40EFRX",medium="hdd",smartctl="/dev/sdb"}', values: 1x20}
      - {series: 'smart_disk_errors_new{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-0002",kind="cable"}', values: 1x2 12x10}
      - {series: 'smart_disk_errors_new{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-0002",kind="pending"}', values: 0x20}
    alert_rule_test:
      - {alertname: SmartErrorsGrowing, eval_time: 2m, exp_alerts: []}
      - {alertname: SmartCableErrors, eval_time: 2m, exp_alerts: []}
      - alertname: SmartErrorsGrowing
        eval_time: 5m
        exp_alerts:
          - exp_labels: {job: "gjallarhorn-exporter", instance: "odin:19134", severity: "warning", serial: "WD-K7PZ", name: "serial …K7PZ", pool: "tank", vdev: "mirror-0/a"}
            exp_annotations:
              evidence: "fault 300 300 SmartErrorsGrowing/warning/gjallarhorn-exporter/odin:19134/WD-K7PZ\ninterval 60"
              summary: "odin: disk (serial …K7PZ) in pool tank has 8 new bad sectors. Plan a new disk"
              over: "odin: disk (serial …K7PZ) in pool tank, media errors alert cleared"
              action: "Check the backup, then test the disk (serial …K7PZ) overnight: `sudo smartctl -t long /dev/sda`. If the test fails or the count grows, connect a new disk and run `sudo zpool replace tank 42 /dev/disk/by-id/NEW`. Leave the old one in until the resilver has finished."
              description: "The disk cannot read some sectors, or has counted new errors within three days. In all: 8 pending, 40 reallocated. Model: WD40EFRX."
              count: "48"
              condition: 'smart_disk_errors_new{kind!="cable"} > 0 or smart_disk_errors{kind="pending"} > 0'
              guid: "42"
              new_device: "/dev/disk/by-id/NEW"
              runbook_url: "/runbooks/SmartErrorsGrowing"
      - alertname: SmartCableErrors
        eval_time: 5m
        exp_alerts:
          - exp_labels: {job: "gjallarhorn-exporter", instance: "odin:19134", severity: "warning", serial: "WD-0002", name: "serial …0002"}
            exp_annotations:
              evidence: "fault 300 300 SmartCableErrors/warning/gjallarhorn-exporter/odin:19134/WD-0002\ninterval 60"
              summary: "odin: disk (serial …0002) has 12 new CRC errors. Check its cable"
              over: "odin: disk (serial …0002), cable alert cleared"
              action: "Switch the host off, then reseat or replace the data cable of this disk, or move the disk to another bay."
              description: "Data was damaged between the disk and its controller. A new disk would not help. Model: WD40EFRX."
              condition: 'smart_disk_errors_new{kind="cable"} >= 2'
              runbook_url: "/runbooks/SmartCableErrors"

  - name: nobody is told to start a self-test of an NVMe disk on USB
    interval: 1m
    input_series:
      - {series: 'smart_disk_info{job="gjallarhorn-exporter",instance="pi:19134",serial="K7PZ",name="serial …K7PZ",device="sda",medium="nvme",smartctl="/dev/sda"}', values: 1x20}
      - {series: 'smart_disk_errors_new{job="gjallarhorn-exporter",instance="pi:19134",serial="K7PZ",kind="media"}', values: 2x20}
      - {series: 'smart_disk_errors{job="gjallarhorn-exporter",instance="pi:19134",serial="K7PZ",kind="media"}', values: 2x20}
    alert_rule_test:
      - alertname: SmartErrorsGrowing
        eval_time: 5m
        exp_alerts:
          - exp_labels: {job: "gjallarhorn-exporter", instance: "pi:19134", severity: "warning", serial: "K7PZ", name: "serial …K7PZ"}
            exp_annotations:
              evidence: "fault 300 300 SmartErrorsGrowing/warning/gjallarhorn-exporter/pi:19134/K7PZ\ninterval 60"
              summary: "pi: disk (serial …K7PZ) has 2 new media errors. Plan a new disk"
              over: "pi: disk (serial …K7PZ), media errors alert cleared"
              action: "Check the backup of the disk (serial …K7PZ). If the count grows, copy what is on it to a new disk."
              description: "The disk cannot read some sectors, or has counted new errors within three days. In all: 2 media."
              count: "2"
              condition: 'smart_disk_errors_new{kind!="cable"} > 0 or smart_disk_errors{kind="pending"} > 0'
              guid: ""
              new_device: ""
              runbook_url: "/runbooks/SmartErrorsGrowing"

  - name: a disk is already dying at the installation
    interval: 1m
    input_series:
      - {series: 'smart_disk_info{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ",name="serial …K7PZ",smartctl="/dev/sda"}', values: 1x20}
      - {series: 'smart_disk_errors_new{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ",kind="pending"}', values: 0x20}
      - {series: 'smart_disk_errors{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ",kind="pending"}', values: 600x12 0x7}
      - {series: 'smart_disk_errors{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ",kind="reallocated"}', values: 2900x20}
    alert_rule_test:
      - alertname: SmartErrorsGrowing
        eval_time: 5m
        exp_alerts:
          - exp_labels: {job: "gjallarhorn-exporter", instance: "odin:19134", severity: "warning", serial: "WD-K7PZ", name: "serial …K7PZ"}
            exp_annotations:
              evidence: "fault 300 300 SmartErrorsGrowing/warning/gjallarhorn-exporter/odin:19134/WD-K7PZ\ninterval 60"
              summary: "odin: disk (serial …K7PZ) has 600 unreadable sectors. Plan a new disk"
              over: "odin: disk (serial …K7PZ), media errors alert cleared"
              action: "Check the backup, then test the disk (serial …K7PZ) overnight: `sudo smartctl -t long /dev/sda`. If the test fails or the count grows, copy what is on it to a new disk."
              description: "The disk cannot read some sectors, or has counted new errors within three days. In all: 600 pending, 2900 reallocated."
              count: "3500"
              condition: 'smart_disk_errors_new{kind!="cable"} > 0 or smart_disk_errors{kind="pending"} > 0'
              guid: ""
              new_device: ""
              runbook_url: "/runbooks/SmartErrorsGrowing"
      - {alertname: SmartErrorsGrowing, eval_time: 15m, exp_alerts: []}
      - {alertname: SmartErrorsOld, eval_time: 9m, exp_alerts: []}
      - alertname: SmartErrorsOld
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: "gjallarhorn-exporter", instance: "odin:19134", severity: "info", serial: "WD-K7PZ", name: "serial …K7PZ"}
            exp_annotations:
              evidence: "fault 900 900 SmartErrorsOld/info/gjallarhorn-exporter/odin:19134/WD-K7PZ\ninterval 60"
              summary: "odin: disk (serial …K7PZ) has had 2900 media errors. Test it"
              over: "odin: disk (serial …K7PZ), old errors alert cleared"
              action: "See its counts, and test it as the runbook says: `gjallarhorn-exporter explain smart`."
              description: "A disk with so many errors fails more often than others. New errors get a warning."
              condition: 'smart_disk_errors{kind!~"cable|pending"} >= 50'
              runbook_url: "/runbooks/SmartErrorsOld"

  - name: 58 degrees are hot for a hard disk and not for an SSD, which wears out
    interval: 1m
    input_series:
      - {series: 'smart_disk_info{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ",name="serial …K7PZ",device="sda",model="WD40EFRX",medium="hdd",smartctl="/dev/sda"}', values: 1x40}
      - {series: 'smart_disk_temperature_celsius{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ"}', values: 58x29 53x4 52x5}
      - {series: 'smart_disk_info{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-0002",name="serial …0002",device="sdb",model="WD40EFRX",medium="ssd",smartctl="/dev/sdb"}', values: 1x40}
      - {series: 'smart_disk_temperature_celsius{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-0002"}', values: 58x40}
      - {series: 'smart_disk_wear_ratio{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-0002"}', values: 0.89x29 0.9x10}
    alert_rule_test:
      - {alertname: SmartDiskHot, eval_time: 20m, exp_alerts: []}
      - alertname: SmartDiskHot
        eval_time: 28m
        exp_alerts:
          - exp_labels: {job: "gjallarhorn-exporter", instance: "odin:19134", severity: "warning", serial: "WD-K7PZ", name: "serial …K7PZ"}
            exp_annotations:
              evidence: "fault 1680 1680 SmartDiskHot/warning/gjallarhorn-exporter/odin:19134/WD-K7PZ\ninterval 60"
              summary: "odin: disk (serial …K7PZ) is at 58 °C. Check fans and dust"
              over: "odin: disk (serial …K7PZ), heat alert cleared"
              action: "Check that the fans turn and that air reaches the disk. An NVMe disk may need a heat sink."
              description: "For 25 min the disk has been near or outside the limit of its temperature. That shortens its life. Model: WD40EFRX."
              condition: 'smart_disk_temperature_celsius > 70 or smart_disk_temperature_celsius > 55 and on (job, instance, serial) smart_disk_info{medium="hdd"}'
              runbook_url: "/runbooks/SmartDiskHot"
      - alertname: SmartDiskHot
        eval_time: 33m
        exp_alerts:
          - exp_labels: {job: "gjallarhorn-exporter", instance: "odin:19134", severity: "warning", serial: "WD-K7PZ", name: "serial …K7PZ"}
            exp_annotations:
              evidence: "fault 1980 1980 SmartDiskHot/warning/gjallarhorn-exporter/odin:19134/WD-K7PZ\ninterval 60"
              summary: "odin: disk (serial …K7PZ) is at 53 °C. Check fans and dust"
              over: "odin: disk (serial …K7PZ), heat alert cleared"
              action: "Check that the fans turn and that air reaches the disk. An NVMe disk may need a heat sink."
              description: "For 25 min the disk has been near or outside the limit of its temperature. That shortens its life. Model: WD40EFRX."
              condition: 'smart_disk_temperature_celsius > 70 or smart_disk_temperature_celsius > 55 and on (job, instance, serial) smart_disk_info{medium="hdd"}'
              runbook_url: "/runbooks/SmartDiskHot"
      - {alertname: SmartDiskHot, eval_time: 37m, exp_alerts: []}
      - {alertname: SmartDiskWorn, eval_time: 20m, exp_alerts: []}
      - alertname: SmartDiskWorn
        eval_time: 33m
        exp_alerts:
          - exp_labels: {job: "gjallarhorn-exporter", instance: "odin:19134", severity: "warning", serial: "WD-0002", name: "serial …0002"}
            exp_annotations:
              evidence: "fault 1980 1980 SmartDiskWorn/warning/gjallarhorn-exporter/odin:19134/WD-0002\ninterval 60"
              summary: "odin: disk (serial …0002) is 90 % worn. Plan a new disk"
              over: "odin: disk (serial …0002), wear alert cleared"
              action: "Plan to replace the disk (serial …0002). Within the next weeks, copy what is on it to a new disk."
              description: "This SSD has used 90 % of the writes that it is made for. It may work for longer, or become read-only. Model: WD40EFRX."
              condition: '100 * smart_disk_wear_ratio >= 90'
              guid: ""
              new_device: ""
              runbook_url: "/runbooks/SmartDiskWorn"

  - name: a disk may sleep for a month, but not fail to answer for an hour
    interval: 1m
    input_series:
      - {series: 'smart_disk_info{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ",name="serial …K7PZ",device="sda",model="WD40EFRX",medium="hdd",smartctl="/dev/sda"}', values: 1x70}
      - {series: 'smart_disk_state{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ",state="failed"}', values: 1x70}
      - {series: 'smart_disk_read_timestamp_seconds{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ"}', values: 0x70}
      - {series: 'smart_disk_info{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-0002",name="serial …0002",device="sda",model="WD40EFRX",medium="hdd",smartctl="/dev/sda"}', values: 1x70}
      - {series: 'smart_disk_state{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-0002",state="asleep"}', values: 1x70}
      - {series: 'smart_disk_read_timestamp_seconds{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-0002"}', values: -2592000x70}
      - {series: 'smart_disk_info{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-0003",name="serial …0003",device="sda",model="WD40EFRX",medium="hdd",smartctl="/dev/sda"}', values: 1x70}
      - {series: 'smart_disk_state{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-0003",state="asleep"}', values: 1x70}
      - {series: 'smart_disk_read_timestamp_seconds{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-0003"}', values: -3196800x70}
      - {series: 'smart_disk_info{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-0004",name="serial …0004",device="sda",model="WD40EFRX",medium="hdd",smartctl="/dev/sda"}', values: 1x70}
      - {series: 'smart_disk_state{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-0004",state="idle"}', values: 1x70}
      - {series: 'smart_disk_first_seen_timestamp_seconds{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-0004"}', values: -777600x70}
      - {series: 'smart_disk_info{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-0005",name="serial …0005",device="sda",model="WD40EFRX",medium="hdd",smartctl="/dev/sda"}', values: 1x70}
      - {series: 'smart_disk_state{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-0005",state="unsupported"}', values: 1x70}
      - {series: 'smart_disk_first_seen_timestamp_seconds{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-0005"}', values: -8553600x70}
    alert_rule_test:
      - {alertname: SmartReadingOld, eval_time: 50m, exp_alerts: []}
      - alertname: SmartReadingOld
        eval_time: 65m
        exp_alerts:
          - exp_labels: {job: "gjallarhorn-exporter", instance: "odin:19134", severity: "warning", serial: "WD-K7PZ", name: "serial …K7PZ"}
            exp_annotations:
              evidence: "fault 3900 3900 SmartReadingOld/warning/gjallarhorn-exporter/odin:19134/WD-K7PZ\ninterval 60"
              summary: "odin: no SMART data of disk (serial …K7PZ) for 1h. Run gjallarhorn-exporter explain smart"
              over: "odin: disk (serial …K7PZ), old SMART data alert cleared"
              action: "See the reason: `gjallarhorn-exporter explain smart`. If the disk only sleeps, list it under `smart: wake:` in the configuration."
              description: "The health of this disk is unknown, and its other SMART alerts cannot fire. Model: WD40EFRX."
              condition: 'smart_disk_state{state="failed"} or time() - smart_disk_read_timestamp_seconds > 8 * 86400'
              runbook_url: "/runbooks/SmartReadingOld"
          - exp_labels: {job: "gjallarhorn-exporter", instance: "odin:19134", severity: "warning", serial: "WD-0003", name: "serial …0003"}
            exp_annotations:
              evidence: "fault 3900 3900 SmartReadingOld/warning/gjallarhorn-exporter/odin:19134/WD-0003\ninterval 60"
              summary: "odin: no SMART data of disk (serial …0003) for 37d. Run gjallarhorn-exporter explain smart"
              over: "odin: disk (serial …0003), old SMART data alert cleared"
              action: "See the reason: `gjallarhorn-exporter explain smart`. If the disk only sleeps, list it under `smart: wake:` in the configuration."
              description: "The health of this disk is unknown, and its other SMART alerts cannot fire. Model: WD40EFRX."
              condition: 'smart_disk_state{state="failed"} or time() - smart_disk_read_timestamp_seconds > 8 * 86400'
              runbook_url: "/runbooks/SmartReadingOld"
          - exp_labels: {job: "gjallarhorn-exporter", instance: "odin:19134", severity: "warning", serial: "WD-0004", name: "serial …0004"}
            exp_annotations:
              evidence: "fault 3900 3900 SmartReadingOld/warning/gjallarhorn-exporter/odin:19134/WD-0004\ninterval 60"
              summary: "odin: no SMART data of disk (serial …0004) for 9d. Run gjallarhorn-exporter explain smart"
              over: "odin: disk (serial …0004), old SMART data alert cleared"
              action: "See the reason: `gjallarhorn-exporter explain smart`. If the disk only sleeps, list it under `smart: wake:` in the configuration."
              description: "The health of this disk is unknown, and its other SMART alerts cannot fire. Model: WD40EFRX."
              condition: 'smart_disk_state{state="failed"} or time() - smart_disk_read_timestamp_seconds > 8 * 86400'
              runbook_url: "/runbooks/SmartReadingOld"

  - name: the bay is known only to the role zfs, whose report is missing for the moment
    interval: 1m
    input_series:
      - {series: 'smart_disk_info{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ",name="serial …K7PZ",device="sda",smartctl="/dev/sda"}', values: 1x20}
      - {series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin:19134",pool="tank",vdev="mirror-0/a",serial="WD-K7PZ",bay="5"}', values: 1x4 stale}
      - {series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin:19134",pool="tank",vdev="mirror-0/b",serial="WD-0002",bay="2",device="sdb",slot="pci-0-usb-0:2"}', values: 1x20}
      - {series: 'smart_disk_failing{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ"}', values: 1x20}
    alert_rule_test:
      - alertname: SmartDiskFailing
        eval_time: 12m
        exp_alerts:
          - exp_labels: {job: "gjallarhorn-exporter", instance: "odin:19134", severity: "warning", serial: "WD-K7PZ", name: "serial …K7PZ", pool: "tank", vdev: "mirror-0/a"}
            exp_annotations:
              evidence: "fault 720 720 SmartDiskFailing/warning/gjallarhorn-exporter/odin:19134/WD-K7PZ\ninterval 60"
              summary: "odin: disk (bay 5, serial …K7PZ) in pool tank reports that it is failing. Replace it"
              over: "odin: disk (bay 5, serial …K7PZ) in pool tank, failing disk alert cleared"
              action: "Check that there is a good backup of the disk (bay 5, serial …K7PZ). Then copy what is on it to a new disk."
              description: "Disks that report this often stop within days or weeks. Its report: `sudo smartctl -iHA /dev/sda`."
              condition: 'smart_disk_failing == 1'
              guid: ""
              new_device: ""
              runbook_url: "/runbooks/SmartDiskFailing"

  - name: the timer counts the bays as the enclosure does, and the chart has renamed them
    interval: 1m
    input_series:
      - {series: 'smart_disk_info{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ",name="bay 4, serial …K7PZ",device="sda",smartctl="/dev/sda"}', values: 1x20}
      - {series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin:19134",pool="tank",vdev="mirror-0/a",serial="WD-K7PZ",bay="5"}', values: 1x20}
      - {series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin:19134",pool="tank",vdev="mirror-0/b",serial="WD-0002",bay="2",device="sdb",slot="pci-0-usb-0:2"}', values: 1x20}
      - {series: 'smart_disk_failing{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ"}', values: 1x20}
    alert_rule_test:
      - alertname: SmartDiskFailing
        eval_time: 12m
        exp_alerts:
          - exp_labels: {job: "gjallarhorn-exporter", instance: "odin:19134", severity: "warning", serial: "WD-K7PZ", name: "bay 4, serial …K7PZ", pool: "tank", vdev: "mirror-0/a"}
            exp_annotations:
              evidence: "fault 720 720 SmartDiskFailing/warning/gjallarhorn-exporter/odin:19134/WD-K7PZ\ninterval 60"
              summary: "odin: disk (bay 5, serial …K7PZ) in pool tank reports that it is failing. Replace it"
              over: "odin: disk (bay 5, serial …K7PZ) in pool tank, failing disk alert cleared"
              action: "Check that there is a good backup of the disk (bay 5, serial …K7PZ). Then copy what is on it to a new disk."
              description: "Disks that report this often stop within days or weeks. Its report: `sudo smartctl -iHA /dev/sda`."
              condition: 'smart_disk_failing == 1'
              guid: ""
              new_device: ""
              runbook_url: "/runbooks/SmartDiskFailing"

  - name: ZFS knows the bay of a USB enclosure, and not the serial number of its disk
    interval: 1m
    input_series:
      - {series: 'smart_disk_info{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ",name="serial …K7PZ",device="sda",smartctl="/dev/sda"}', values: 1x20}
      - {series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin:19134",pool="tank",vdev="mirror-0/a",serial="BRIDGE",bay="dock",device="sda",slot="pci-0-usb-0:1"}', values: 1x20}
      - {series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin:19134",pool="tank",vdev="mirror-0/b",serial="WD-0002",bay="2",device="sdb",slot="pci-0-usb-0:2"}', values: 1x20}
      - {series: 'smart_disk_failing{job="gjallarhorn-exporter",instance="odin:19134",serial="WD-K7PZ"}', values: 1x20}
    alert_rule_test:
      - alertname: SmartDiskFailing
        eval_time: 12m
        exp_alerts:
          - exp_labels: {job: "gjallarhorn-exporter", instance: "odin:19134", severity: "warning", serial: "WD-K7PZ", name: "serial …K7PZ", pool: "tank", vdev: "mirror-0/a"}
            exp_annotations:
              evidence: "fault 720 720 SmartDiskFailing/warning/gjallarhorn-exporter/odin:19134/WD-K7PZ\ninterval 60"
              summary: "odin: disk (bay dock, serial …K7PZ) in pool tank reports that it is failing. Replace it"
              over: "odin: disk (bay dock, serial …K7PZ) in pool tank, failing disk alert cleared"
              action: "Check that there is a good backup of the disk (bay dock, serial …K7PZ). Then copy what is on it to a new disk."
              description: "Disks that report this often stop within days or weeks. Its report: `sudo smartctl -iHA /dev/sda`."
              condition: 'smart_disk_failing == 1'
              guid: ""
              new_device: ""
              runbook_url: "/runbooks/SmartDiskFailing"
