//! The backups of a cluster, read from a real API server. Only `make prove` runs this.

use std::fmt::Write as _;

use gjallarhorn_suite::contract::golden;

use super::cluster::{KUBECONFIG, Node, rights};
use super::*;

const VELERO: &str =
    "backup: {targets: {cluster: {velero: {kubeconfig: KUBECONFIG}, pool: 'nas:tank'}}}";
const ALL_KINDS: &str = "
backup:
  targets:
    cluster: {velero: {kubeconfig: KUBECONFIG}}
    dumps: {cronjobs: {selector: backup=yes, kubeconfig: KUBECONFIG}}
    snapshots: {volumesnapshots: {kubeconfig: KUBECONFIG}, every: 24h}
";

impl Node {
    /// Puts into the configuration what `discover backup` prints, and does what it says there.
    fn configure_as_proposed(&self) -> Result<()> {
        self.configure("{}")?;
        let found = self.exporter(&["discover", "backup"])?;
        let commands: Vec<&str> = found
            .lines()
            .filter_map(|line| {
                line.trim_start()
                    .strip_prefix("#   ")
                    .filter(|line| line.starts_with("kubectl"))
            })
            .collect();
        assert_eq!(
            commands,
            ["kubectl -n home label cronjob postgres-dump backup=yes"],
            "{found}"
        );
        self.server.shell(&commands.join("\n"))?;
        assert!(
            !found.contains("volumesnapshots"),
            "single snapshots are not expected again: {found}"
        );
        let found =
            found + "\n    volumes: {volumesnapshots: {kubeconfig: KUBECONFIG}, every: 24h}\n";
        // The exporter reads this file on the machine itself.
        self.configure(&found.replace(&format!("/{KUBECONFIG}"), "KUBECONFIG"))
    }

    /// One reading, in an order that does not depend on the deadlines.
    fn sorted_page(&self) -> Result<String> {
        let page = self.exporter(&["once", "--role", "backup"])?;
        let mut lines: Vec<&str> = page.lines().collect();
        lines.sort_unstable();
        Ok(lines.join("\n"))
    }

    /// The labels of the series of each family that are not 0, in one reading.
    fn series<const N: usize>(&self, families: [&str; N]) -> Result<[Vec<String>; N]> {
        let page = self.sorted_page()?.replace('"', "");
        Ok(families.map(|family| {
            let samples = page.lines().filter_map(|line| {
                line.strip_prefix(family)?
                    .strip_prefix('{')?
                    .split_once("} ")
            });
            samples
                .filter(|(_, value)| *value != "0")
                .map(|(labels, _)| labels.to_owned())
                .collect()
        }))
    }

    /// The volumes that are not in their newest backup.
    fn faulty_parts(&self) -> Result<Vec<String>> {
        let [parts] = self.series(["backup_part_state"])?;
        let parts = parts
            .iter()
            .filter_map(|labels| Some(labels.split_once("part=")?.1));
        Ok(parts
            .filter(|part| !part.ends_with("present"))
            .map(|part| part.replace(",state=", " "))
            .collect())
    }

    /// Applies rights, and waits until `explain` has these words or has them no more.
    fn allow(&self, rights: &str, words: &str, are_shown: bool) -> Result<()> {
        self.server.apply(rights)?;
        let is_done = || {
            (self.exporter(&["explain", "backup"]).ok()?.contains(words) == are_shown).then_some(())
        };
        until(words, DEFAULT_TIMEOUT, is_done)
    }

    /// The page of the exporter with times as whole hours before or after now.
    fn page(&self) -> Result<String> {
        let mut out = String::new();
        let text = self.sorted_page()?;
        // Of the four outcomes of a backup, the one that it had.
        let is_shown = |line: &&str| {
            line.starts_with("backup_")
                && !line.starts_with("backup_data_")
                && !(line.contains("result=") && line.ends_with(" 0"))
        };
        for line in text.lines().filter(is_shown) {
            let (series, value) = line.rsplit_once(' ').context("a sample has a value")?;
            let value: f64 = value.parse()?;
            // Added to zero, so that there is no negative one.
            let hours = ((value - self.now as f64) / 3600.0).round() + 0.0;
            let _ = match series.contains("_timestamp_seconds{") && value > 0.0 {
                true => writeln!(out, "{series} now {hours:+} h"),
                false => writeln!(out, "{line}"),
            };
        }
        Ok(out)
    }
}

#[test]
#[ignore = "needs a Kubernetes API server"]
fn the_backups_of_a_cluster_are_read_with_exactly_the_documented_rights() -> Result<()> {
    let node = Node::start()?;
    node.run(include_str!("cluster.sh"))?;
    node.configure_as_proposed()?;
    let write = std::env::var_os("GJALLARHORN_GOLDEN").is_some_and(|word| word == "write");
    let folder = checkout().join("tests/suite/tests/backup");
    let page = node.page()?;
    assert_eq!(
        golden::compare(&folder, "cluster.txt", &page, write)?,
        None,
        "{page}"
    );

    let rights = rights()?;
    let lists = rights
        .lines()
        .filter_map(|line| line.trim().strip_prefix("resources: [")?.strip_suffix(']'));
    let resources: Vec<&str> = lists.flat_map(|list| list.split(", ")).collect();
    assert!(resources.len() > 9, "{resources:?}");
    for resource in resources {
        // As if this one had been forgotten.
        let fewer = ["[", " "].iter().fold(rights.clone(), |text, before| {
            text.replace(&format!("{before}{resource}"), &format!("{before}nothing"))
        });
        node.allow(&fewer, &format!("resources: [{resource}], verbs: ["), true)?;
    }
    node.server.apply(&rights)?;
    until("the same page as before", DEFAULT_TIMEOUT, || {
        node.page().ok().filter(|now| *now == page)
    })
    .map(drop)
}

#[test]
#[ignore = "needs a Kubernetes API server"]
fn a_volume_that_drops_out_of_its_backup_is_named_also_without_the_right_to_list_claims()
-> Result<()> {
    let node = Node::start()?;
    node.configure(VELERO)?;
    node.run(
        "{ claim home/photos zfs tank/k8s/pvc-1; claim home/mail local /var/openebs/local/pvc-2
           location http://nas:9000; schedule nightly '0 2 * * *'; backup nightly 9; backup nightly 8; } | apply
         for name in nightly-9 nightly-8; do
           data_upload $name home/photos 20000000000 7000000000; pod_volume_backup $name home/mail 1000000000
         done | apply",
    )?;
    let [results, parts] = node.series(["backup_last_result", "backup_part_state"])?;
    assert_eq!(
        (results, parts.len()),
        (vec!["target=cluster,item=nightly,result=ok".to_owned()], 2)
    );
    for (night, expected) in [
        (
            "backup nightly 7 | apply; data_upload nightly-7 home/photos 20000000000 | apply",
            &["home/mail missing"][..],
        ),
        (
            "backup nightly 6 | apply; { data_upload nightly-6 home/photos 0; pod_volume_backup nightly-6 home/mail 0; } | apply",
            &["home/mail empty", "home/photos empty"],
        ),
        (
            "backup nightly 5 'warnings: 2' | apply",
            &["home/mail missing", "home/photos missing"],
        ),
        // The backups that had them expire.
        (
            "kubectl -n velero delete backup nightly-9 nightly-8 nightly-7",
            &["home/mail missing", "home/photos missing"],
        ),
    ] {
        node.run(night)?;
        assert_eq!(node.faulty_parts()?, expected, "{night}");
    }
    let text = node.exporter(&["explain", "backup"])?;
    assert!(
        text.contains("nightly-5 has 2 warnings: `velero backup describe nightly-5`"),
        "{text}"
    );

    let (all, note) = (rights()?, "PersistentVolumeClaims may not be listed");
    node.allow(
        &all.replace("[persistentvolumeclaims, persistentvolumes]", "[nothing]"),
        note,
        true,
    )?;
    node.run("delete_claim home/mail")?;
    assert_eq!(
        node.faulty_parts()?,
        ["home/mail missing", "home/photos missing"]
    );
    let [states] = node.series(["gjallarhorn_source_state"])?;
    assert!(
        states
            .iter()
            .any(|labels| labels.contains("source=velero") && labels.ends_with("state=ok")),
        "{states:?}"
    );
    node.allow(&all, note, false)?;
    assert_eq!(node.faulty_parts()?, ["home/photos missing"]);
    Ok(())
}

#[test]
#[ignore = "needs a Kubernetes API server"]
fn only_the_snapshots_of_a_claim_that_still_exists_are_lost() -> Result<()> {
    let node = Node::start()?;
    node.configure(ALL_KINDS)?;
    node.run(
        r#"{ claim home/photos zfs tank/pvc-1; claim home/shop zfs tank/pvc-2; cronjob dump @daily
             location http://nas:9000; schedule nightly @daily; backup nightly 2; } | apply
           take_snapshot home/photos 2; take_snapshot home/shop 2
           kubectl -n home patch cronjob dump --subresource=status --type=merge -p "{\"status\": {\"lastSuccessfulTime\": \"$(ago 2)\"}}""#,
    )?;
    let families = [
        "backup_last_success_timestamp_seconds",
        "backup_lost_total",
        "backup_removed_timestamp_seconds",
    ];
    assert_eq!(node.series(families)?.map(|series| series.len()), [4, 0, 0]);
    node.run(
        "kubectl -n home delete cronjob/dump volumesnapshot/photos volumesnapshot/shop; delete_claim home/shop
         kubectl -n velero delete schedule nightly; { cronjob dump @daily; schedule daily @daily; } | apply",
    )?;
    let [good, lost, removed] = node.series(families)?;
    assert_eq!(lost, ["target=snapshots,item=home/photos"]);
    assert_eq!(
        removed,
        [
            "target=cluster,item=nightly",
            "target=snapshots,item=home/shop"
        ]
    );
    assert_eq!(
        good,
        ["target=cluster,item=none", "target=dumps,item=home/dump"]
    );
    Ok(())
}

#[test]
#[ignore = "needs a Kubernetes API server"]
fn every_schedule_that_kubernetes_accepts_is_read() -> Result<()> {
    let node = Node::start()?;
    node.configure(
        "backup: {targets: {dumps: {cronjobs: {selector: backup=yes, kubeconfig: KUBECONFIG}}}}",
    )?;
    let entries = "* ? 0 1 7 01 +1 1-5 5-1 */2 ?/2 1/2 0/6 1-5/2 */100 */0 *-3 1,,2 ,1 1,* */2,1 L 1#2 mon MON-fri/2 jan/3 monday";
    let in_field = |entry: &str, field: usize| {
        let mut fields = ["0", "3", "*", "*", "*"];
        fields[field] = entry;
        fields.join(" ")
    };
    let mut all: Vec<String> = entries
        .split(' ')
        .flat_map(|entry| (0..5).map(move |field| in_field(entry, field)))
        .collect();
    all.extend(
        "yearly annually monthly weekly daily midnight hourly reboot"
            .split(' ')
            .map(|word| format!("@{word}")),
    );
    all.extend(
        "1.5h .5h 1h30m +2h 90000ms 1d 5"
            .split(' ')
            .map(|duration| format!("@every {duration}")),
    );
    let objects = all
        .iter()
        .enumerate()
        .map(|(number, times)| format!("cronjob n{number} '{times}'"));
    // Those that it refuses are not created.
    node.run(&format!(
        "{{ {}; }} | apply || true",
        objects.collect::<Vec<_>>().join("; ")
    ))?;
    let accepted = node
        .run("kubectl -n home get cronjobs -o name")?
        .lines()
        .count();
    assert!(
        (90..all.len() - 30).contains(&accepted),
        "{accepted} of {}",
        all.len()
    );
    let [states, intervals] = node.series([
        "gjallarhorn_source_state",
        "backup_expected_interval_seconds",
    ])?;
    let is_read = states
        .iter()
        .any(|labels| labels.contains("source=cronjobs") && labels.ends_with("state=ok"));
    assert!(is_read, "{}", node.exporter(&["explain", "backup"])?);
    assert_eq!(intervals.len(), accepted);
    Ok(())
}

/// The page of an exporter for twelve claims, of which Velero leaves out two, after a check of what
/// it says about each.
pub(crate) fn twelve_claims() -> Result<String> {
    let node = Node::start()?;
    node.configure(VELERO)?;
    // The backup begins after the claims were created.
    node.run(
        r#"{ for number in 1 2 3 4 5 6 7 8 9; do claim home/app-$number zfs tank/pvc-$number; done
             claim home/cache zfs tank/pvc-10 'gjallarhorn/backup: none'; claim home/notebook zfs tank/pvc-11
             claim home/paperless hostPath /var/snap/microk8s/common/default-storage/paperless
             location http://nas.lan:9000; schedule nightly @daily; } | apply
           NOW=$(($(date +%s) + 1)); backup nightly 0 'warnings: 1' | apply
           { for number in 1 2 3 4 5; do pod_volume_backup nightly-0 home/app-$number 1000; done
             for number in 6 7 8 9; do data_upload nightly-0 home/app-$number 1000; done; } | apply"#,
    )?;
    let [states] = node.series(["backup_data_state"])?;
    let (covered, others): (Vec<_>, Vec<_>) = states
        .iter()
        .partition(|labels| labels.contains("state=covered"));
    let expected = [
        "type=claim,data=home/cache,state=scratch,reason=none,target=",
        "type=claim,data=home/notebook,state=none,reason=not-included,target=",
        "type=claim,data=home/paperless,state=none,reason=host-path,target=cluster",
    ];
    assert_eq!(
        (
            covered.len(),
            others
                .iter()
                .map(|labels| labels.as_str())
                .collect::<Vec<_>>()
        ),
        (9, expected.into())
    );
    assert!(
        node.exporter(&["explain", "backup"])?
            .contains("Velero skips hostPath volumes")
    );
    node.sorted_page()
}
