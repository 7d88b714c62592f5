//! The I/O of a recorded pool, compared with what `zpool` said at the same moment: `iostat.txt` and
//! `status.txt` of the recording.

use super::*;

const STATE: &str = "2.3.9/io";
const ARCSTATS: &str = "proc/spl/kstat/zfs/arcstats";

fn page_with(root: &Path, config: &str) -> String {
    let stage = Stage::new(root, &parse("zfs", config).unwrap());
    let _ = stage.round(at(0));
    stage.page(at(5))
}

fn of_disk(page: &str, family: &str, disk: usize, label: &str) -> Option<f64> {
    let series =
        format!("{family}{{pool=\"tank\",vdev=\"mirror-0/wwn-0x5000c500a000000{disk}\"{label}}}");
    value(page, &series).map(|value| value.parse().unwrap())
}

#[test]
fn latency_and_bytes_are_those_of_zpool_iostat() {
    let page = page_with(&fixture(STATE), "{}");
    let iostat = bounded::read_text(&fixture(STATE).join("iostat.txt"), 4096).unwrap();
    let rows = iostat.lines().skip(2).map(|line| {
        line.split('\t')
            .skip(3)
            .map_while(|cell| cell.parse().ok())
            .collect()
    });
    let rows: Vec<Vec<f64>> = rows.take(3).collect();
    // zpool divides by the time since the import.
    let seconds =
        of_disk(&page, "zfs_vdev_io_bytes_total", 0, ",op=\"read\"").unwrap() / rows[0][2];
    for (disk, row) in rows.iter().enumerate() {
        for (column, op) in [",op=\"read\"", ",op=\"write\""].into_iter().enumerate() {
            let ours = |family| of_disk(&page, family, disk, op).unwrap();
            let count = ours("zfs_vdev_io_duration_seconds_count");
            assert!(
                (count / seconds - row[column]).abs() < 1.0,
                "requests of {disk}{op}"
            );
            assert!(
                (ours("zfs_vdev_io_bytes_total") / seconds / row[2 + column] - 1.0).abs() < 0.001,
                "{disk}{op}"
            );
            let nanoseconds = ours("zfs_vdev_io_duration_seconds_sum") / count * 1e9;
            assert!(
                (nanoseconds - row[6 + column]).abs() < 1.0,
                "{nanoseconds} ns of {disk}{op}"
            );
        }
    }
}

#[test]
fn trim_initialize_and_dedup_are_those_of_zpool_status() {
    let page = page_with(&fixture(STATE), "{}");
    assert_eq!(
        of_disk(
            &page,
            "zfs_vdev_trim_timestamp_seconds",
            0,
            ",state=\"complete\""
        ),
        Some(1_798_254_566.0)
    );
    let percent =
        |family, disk| of_disk(&page, family, disk, "").map(|ratio| (ratio * 100.0).floor());
    assert_eq!(
        [0, 1, 2].map(|disk| percent("zfs_vdev_trim_progress_ratio", disk)),
        [None, Some(17.0), None]
    );
    assert_eq!(
        [0, 2].map(|disk| percent("zfs_vdev_initialize_progress_ratio", disk)),
        [None, Some(11.0)]
    );
    let dedup = [
        "table_entries",
        "table_disk_bytes",
        "table_memory_bytes",
        "ratio",
    ];
    let dedup = dedup.map(|name| value(&page, &format!("zfs_pool_dedup_{name}{{pool=\"tank\"}}")));
    assert_eq!(dedup, ["32", "35328", "65536", "2"].map(Some));
}

#[test]
fn only_the_named_datasets_and_those_below_them_have_their_io_counted() {
    let written = |config| {
        let page = page_with(&fixture(STATE), config);
        let series = |name| {
            format!("zfs_dataset_io_bytes_total{{pool=\"tank\",dataset=\"{name}\",op=\"write\"}}")
        };
        ["tank", "tank/my", "tank/my files"]
            .map(|name| value(&page, &series(name)).map(|bytes| bytes.parse().unwrap()))
    };
    assert_eq!(written("{}"), [None; 3]);
    assert_eq!(
        written("dataset-io: [tank/my, usb/away]"),
        [None, Some(128 << 10), None]
    );
    assert_eq!(
        written("dataset-io: [tank, tank/my]"),
        [16 << 20, 128 << 10, 8 << 20].map(Some)
    );
}

#[test]
fn a_file_of_counters_that_is_cut_off_is_reported_and_gives_no_number() {
    let whole = bounded::read_text(&fixture(STATE).join(ARCSTATS), 1 << 16).unwrap();
    for (text, state, size) in [
        (&whole[..], "ok", Some("26027464")),
        (whole.trim_end(), "malformed", None),
    ] {
        let root = machine(&[(ARCSTATS, text)]);
        let stage = Stage::new(root.path(), &Config::default());
        stage.round(at(0)).unwrap();
        assert_eq!(
            (
                stage.state_of("counters", ""),
                value(&stage.page(at(5)), "zfs_arc_size_bytes")
            ),
            (Some(state), size)
        );
    }
}

#[test]
fn explain_has_a_row_for_each_disk() {
    let stage = Stage::recorded(STATE);
    stage.round(at(0)).unwrap();
    let text = stage.role.explain(at(5));
    let rows: Vec<_> = text
        .lines()
        .map(|line| line.split_whitespace().collect::<Vec<_>>().join(" "))
        .collect();
    let slow = "online - WWN …0002 0/0/0 - 41.4 ms 40.6 ms mirror-0/wwn-0x5000c500a0000002";
    assert!(rows.iter().any(|row| row == slow), "{text}");
    assert_eq!(
        rows.iter().filter(|row| row.starts_with("online")).count(),
        5,
        "{text}"
    );
}

#[test]
fn explain_has_the_command_for_a_lost_disk_once() {
    let stage = Stage::recorded("2.3.9/exhausted");
    stage.round(at(0)).unwrap();
    let text = stage.role.explain(at(5));
    let mut commands: Vec<_> = text
        .lines()
        .filter_map(|line| Some(line.split_once("zpool replace")?.1))
        .collect();
    let count = commands.len();
    commands.sort_unstable();
    commands.dedup();
    assert!(count > 0 && commands.len() == count, "{text}");
}

#[test]
fn explain_names_a_dead_spare_and_a_dead_cache_but_no_spare_in_use() {
    let stage = Stage::recorded("2.3.9/spare-resilvered");
    stage.round(at(0)).unwrap();
    let text = stage.role.explain(at(5));
    assert!(
        !text.contains("  failed  ")
            && text.contains("A spare has taken over. Replace the disk (WWN …0003)"),
        "{text}"
    );
    let mut reports = lock(&stage.role.reports);
    let pool = &mut Arc::get_mut(reports.get_mut("tank").unwrap()).unwrap().pool;
    for stats in pool
        .spares
        .iter_mut()
        .chain(&mut pool.caches)
        .filter_map(|vdev| vdev.stats.as_mut())
    {
        (stats.state, stats.aux) = (
            Some(gjallarhorn_zfs::parse::model::VdevState::Faulted),
            None,
        );
    }
    drop(reports);
    let text = stage.role.explain(at(5));
    assert!(
        text.contains("  failed      spare (WWN …0008): `sudo zpool add"),
        "{text}"
    );
    assert!(
        text.contains("  failed      cache (WWN …0007): `sudo zpool add"),
        "{text}"
    );
}

#[test]
fn a_pool_that_is_hidden_by_a_user_namespace_has_that_reason() {
    for (namespace, is_told) in [("user:[4026532200]", true), ("user:[4026531837]", false)] {
        let root = machine(&[
            ("proc/spl/kstat/zfs/tank/state", "ONLINE\n"),
            ("proc/self/ns/mnt", ""),
        ]);
        let recorded = fixture(STATE).join("dev");
        std::os::unix::fs::symlink(recorded, root.path().join("dev")).unwrap();
        std::os::unix::fs::symlink(namespace, root.path().join("proc/self/ns/user")).unwrap();
        let stage = Stage::new(root.path(), &Config::default());
        stage.set_behaviour(Behaviour::Errno(2));
        assert_eq!(stage.round(at(0)).unwrap_err().kind, FailureKind::Absent);
        let text = stage.role.explain(at(0));
        assert_eq!(
            text.contains("user namespace") && text.contains("on the host"),
            is_told,
            "{text}"
        );
    }
}
