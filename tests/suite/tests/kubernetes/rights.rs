//! Each role's pod with one permission less says what it lacks. `rights.md` has the messages.

use std::fmt::Write as _;

use gjallarhorn_suite::contract::golden;

use super::*;

/// A pod of the chart that lacks a permission.
struct Case {
    role: &'static str,
    lacks: &'static str,
    /// The template of the chart, and more values.
    template: &'static str,
    values: &'static str,
    /// What differs in the specification of the pod.
    pod: &'static str,
    /// A part of the line in the log.
    says: &'static str,
}

const fn case(role: &'static str, lacks: &'static str, template: &'static str) -> Case {
    Case {
        role,
        lacks,
        template,
        values: "",
        pod: "{}",
        says: "",
    }
}

/// A pod of the DaemonSet `exporter` without one of the folders of the host.
macro_rules! without_mount {
    ($container:literal, $path:literal) => {
        concat!(
            "{containers: [{name: ",
            $container,
            ", volumeMounts: [{$patch: delete, mountPath: ",
            $path,
            "}]}]}"
        )
    };
}

const CASES: &[Case] = &[
    Case {
        values: ",exporter.privileged=false",
        says: "open /host/dev/zfs",
        ..case("zfs", "`privileged`", "exporter")
    },
    Case {
        pod: without_mount!("exporter", "/host/dev"),
        says: "open /host/dev/zfs",
        ..case("zfs", "the mount of `/dev`", "exporter")
    },
    Case {
        pod: without_mount!("exporter", "/host/proc"),
        says: "/proc",
        ..case("all", "the mount of `/proc`", "exporter")
    },
    Case {
        pod: without_mount!("exporter", "/host/etc"),
        says: "no etc",
        ..case("node", "the mount of `/etc`", "exporter")
    },
    Case {
        pod: without_mount!("exporter", "/host/usr/lib"),
        says: "no usr/lib",
        ..case("node", "the mount of `/usr/lib`", "exporter")
    },
    Case {
        pod: without_mount!("exporter", "/host/run/systemd"),
        says: "no run/systemd",
        ..case("node", "the mount of `/run/systemd`", "exporter")
    },
    Case {
        pod: without_mount!("exporter", "/host/run/dbus"),
        says: "ask systemd",
        ..case("host", "the mount of `/run/dbus`", "exporter")
    },
    Case {
        values: ",exporter.privileged=false",
        says: "open /dev/vcio_gencmd",
        ..case("pi", "`privileged`", "exporter")
    },
    Case {
        values: ",exporter.deviceGroup=1",
        says: "open /dev/vcio_gencmd",
        ..case("pi", "the group `video`", "exporter")
    },
    Case {
        pod: without_mount!("exporter", "/host/sys"),
        says: "class/thermal",
        ..case("pi", "the mount of `/sys`", "exporter")
    },
    Case {
        pod: "{securityContext: {runAsUser: 65534}}",
        says: "info.yaml",
        ..case("quorum", "the user root", "quorum")
    },
    Case {
        pod: "{containers: [{name: quorum, volumeMounts: [{$patch: delete, mountPath: /host/var/snap/microk8s}, {$patch: delete, mountPath: /host/var/snap/microk8s/common}]}]}",
        says: "list /host/var/snap",
        ..case("quorum", "the mount of `/var/snap/microk8s`", "quorum")
    },
    Case {
        pod: "{automountServiceAccountToken: false}",
        says: "serviceaccount",
        ..case("backup", "the token of its service account", "backup")
    },
    Case {
        pod: "{serviceAccountName: default}",
        says: "velero.io",
        ..case("backup", "`list` for the objects of Velero", "backup")
    },
    Case {
        pod: "{securityContext: {fsGroup: null}}",
        says: "read /etc",
        ..case("router", "the group that may read its Secret", "router")
    },
    Case {
        pod: "{containers: [{name: router, volumeMounts: [{mountPath: /var/lib/gjallarhorn-router, readOnly: true}]}]}",
        says: "journal cannot be written",
        ..case("router", "a volume that it can write to", "router")
    },
];

/// A host with a pool, the firmware of a Raspberry Pi and MicroK8s. Its devices have no driver, but
/// can be opened or not.
const HOST: &str = "
python3 benches/lib/tree.py exporters/pi/fixtures/pi4.tree /var/lib/pi
cp -r /var/lib/pi/. /var/lib/machine
cd /var/lib/machine
rm -r dev/*
mknod -m 666 dev/zfs c 10 249
mknod -m 660 dev/vcio_gencmd c 10 250
chgrp 44 dev/vcio_gencmd
snap=snap/microk8s/current data=var/snap/microk8s/current
mkdir -p $snap/meta $data/var/lock $data/var/kubernetes/backend var/snap/microk8s/common/run
echo 'version: v1.32.3' >$snap/meta/snap.yaml
touch $data/var/lock/ha-cluster
printf 'Address: 10.90.0.1:19001\\nID: 1\\nRole: 0\\n' >$data/var/kubernetes/backend/info.yaml
chgrp -R 998 $data/var/kubernetes/backend
chmod -R o= $data/var/kubernetes/backend
kubectl label node odin node.kubernetes.io/microk8s-controlplane=microk8s-controlplane
kubectl create namespace rights
kubectl -n rights create secret generic discord --from-literal=url=https://discord.com/api/webhooks/1/token
";

/// Starts the pod of a case instead of the one before.
const START: &str = r#"
rm -rf /var/lib/case
mkdir /var/lib/case
kubectl -n rights delete daemonset,deployment,statefulset --all --wait
kubectl -n rights delete pod --all --grace-period=1 --wait
helm template gjallarhorn deploy/helm/gjallarhorn -n rights --show-only "templates/$template.yaml" \
  --set "discordSecret=discord,backup.enabled=true,backup.config.targets.home.velero.namespace=velero$values" |
  /var/lib/on-machine >/var/lib/case/manifests.yaml
cat >/var/lib/case/kustomization.yaml <<END
namespace: rights
resources: [manifests.yaml]
patches:
  - target: {kind: DaemonSet|Deployment|StatefulSet}
    patch: '{kind: any, metadata: {name: any}, spec: {template: {spec: $pod}}}'
END
kubectl apply -k /var/lib/case
"#;

/// What the pod of a case says.
fn message(node: &Node, case: &Case) -> Result<String> {
    let Case {
        template,
        values,
        pod,
        says,
        ..
    } = case;
    node.shell(&format!(
        "template={template}\nvalues={values}\npod='{pod}'\n{START}"
    ))?;
    let mut log = String::new();
    let found = until(says, PODS, || {
        log = node
            .shell("kubectl -n rights logs --tail=-1 -l app.kubernetes.io/name=gjallarhorn")
            .ok()?;
        log.lines().find(|line| line.contains(says)).map(error_of)
    });
    found.map_err(|error| error.context(format!("{log}\n{}", pods(node))))
}

/// The text of the error in a line of the log, otherwise the whole line without its time.
fn error_of(line: &str) -> String {
    let error = line
        .split_once("error=\"")
        .map(|(_, error)| error.trim_end_matches('"'));
    error
        .or_else(|| Some(line.strip_prefix("ts=")?.split_once(' ')?.1))
        .unwrap_or(line)
        .replace('|', "\\|")
        .replace("\\\"", "\"")
}

/// The head of the table in `rights.md`.
const TABLE: &str = "| role | without | message |\n|---|---|---|\n";

#[test]
#[ignore = "needs root and a Kubernetes node"]
fn a_pod_that_lacks_a_permission_says_which() -> Result<()> {
    let node = start_node()?;
    set_pool(&node, "healthy")?;
    node.shell(HOST)?;
    node.shell(&format!(
        "kubectl apply --server-side -f '{}/backups'",
        provide("manifests.sh", &[])?
    ))?;
    let mut page = TABLE.to_owned();
    for case in CASES {
        writeln!(
            page,
            "| {} | {} | `{}` |",
            case.role,
            case.lacks,
            message(&node, case)?.replace('`', "'")
        )?;
    }
    let write = std::env::var_os("GJALLARHORN_GOLDEN").is_some_and(|word| word == "write");
    let folder = checkout().join("tests/suite/tests/kubernetes");
    let difference = golden::compare(&folder, "rights.md", &page, write)?;
    assert_eq!(difference, None, "{page}");
    Ok(())
}
