//! A server with claims and datasets, and what its backups have of them.

use super::*;
use crate::model::coverage::{Location, Reason, State};
use crate::model::original::{Usage, Volume};
use crate::model::read_back::ReadBack;
use crate::model::{Backup, Content, Excludes, Folders, Held, Item, Outcome, Schedule, Storage};
use crate::state::Plan;

mod folders;
mod lasting;
mod places;
mod proven;

const HOUR: i64 = 3600;
const NOW: i64 = 10_000 * HOUR;
/// When the last backups ran.
const NIGHT: i64 = NOW - 9 * HOUR;
const GIB: u64 = 1 << 30;
const MOUNTS: &str = "1 0 8:2 / / rw - ext4 /dev/sda2 rw\n2 1 8:3 / /spare rw - ext4 /dev/sda3 rw\n\
                      3 1 8:17 / /usb rw - ext4 /dev/sdb1 rw\n4 1 0:40 / /tank rw - zfs tank rw\n\
                      5 1 0:41 / /mnt/nas rw - nfs4 nas.lan:/backups rw\n";

fn at(seconds: i64) -> jiff::Timestamp {
    jiff::Timestamp::from_second(seconds).unwrap()
}

fn dataset(name: &str, gibibytes: u64) -> Dataset {
    let (size, mount_point) = (Some(gibibytes * GIB), Some(format!("/{name}")));
    Dataset {
        name: name.to_owned(),
        has_data: gibibytes > 0,
        size,
        mount_point,
        ..Dataset::default()
    }
}

fn claim(name: &str, node: &str, volume: Volume) -> Claim {
    Claim {
        name: name.to_owned(),
        uid: format!("uid of {name}"),
        node: Some(node.to_owned()),
        volume,
        ..Claim::default()
    }
}

fn of_claim(name: &str) -> Held {
    Held::Claim {
        name: name.to_owned(),
        uid: Some(format!("uid of {name}")),
    }
}

fn of_dataset(name: &str) -> Held {
    Held::Dataset(name.to_owned())
}

fn of_folders(paths: &[&str], excludes: &[&str], size: Option<u64>) -> Held {
    let owned = |texts: &[&str]| texts.iter().map(|text| (*text).to_owned()).collect();
    let excludes = Excludes {
        patterns: owned(excludes),
        ..Excludes::default()
    };
    Held::Folders(Folders {
        host: "odin".to_owned(),
        paths: owned(paths),
        excludes,
        crosses_mounts: Some(true),
        size,
    })
}

/// An item whose newest backup, of last night, holds these.
fn item(storage: &Storage, held: impl IntoIterator<Item = Held>) -> Item {
    let content = |held| Content {
        held,
        time: at(NIGHT),
        is_current: true,
        storage: storage.clone(),
    };
    Item {
        backups: vec![Backup::new(at(NIGHT), Outcome::Ok)],
        contents: held.into_iter().map(content).collect(),
        ..Item::default()
    }
}

/// The machine `odin`.
struct House {
    folder: tempfile::TempDir,
    coverage: Arc<Coverage>,
    claims: Option<Vec<Claim>>,
    datasets: Vec<Dataset>,
    lacks_datasets: bool,
}

impl House {
    fn new(config: &str, claims: Option<Vec<Claim>>, datasets: Vec<Dataset>) -> House {
        let folder = tempfile::tempdir().unwrap();
        for (file, text) in [
            ("etc/hostname", "Odin.home.lan\n"),
            ("proc/1/mountinfo", MOUNTS),
        ] {
            std::fs::create_dir_all(folder.path().join(file).parent().unwrap()).unwrap();
            std::fs::write(folder.path().join(file), text).unwrap();
        }
        House {
            coverage: House::start(folder.path(), config),
            folder,
            claims,
            datasets,
            lacks_datasets: false,
        }
    }

    fn start(root: &Path, config: &str) -> Arc<Coverage> {
        let mut config: crate::config::Config =
            gjallarhorn_service::config::parse("backup", config).unwrap();
        config.coverage.get_or_insert_default().claims = Some(true);
        let results = Results::new("backup", &gjallarhorn_service::health::Health::new("test"));
        Coverage::new(&config, root, &root.join("state"), &results)
            .unwrap()
            .unwrap()
    }

    fn restart(&mut self, config: &str) {
        self.coverage.store(Timestamp::at(
            Duration::from_secs(NOW.unsigned_abs()),
            Duration::ZERO,
        ));
        self.coverage = House::start(self.folder.path(), config);
    }

    /// A target with these items is read.
    fn read(&self, target: &str, items: impl IntoIterator<Item = Item>) {
        self.read_with(target, items, None);
    }

    fn wanted(&self, target: &str) -> Wanted {
        let claims = self.claims.clone().map(|all| (Timestamp::now(), all));
        lock(&self.coverage.known).claims = claims;
        self.coverage.wanted(target)
    }

    fn read_with(
        &self,
        target: &str,
        items: impl IntoIterator<Item = Item>,
        read_back: Option<ReadBack>,
    ) {
        let items = items
            .into_iter()
            .enumerate()
            .map(|(index, item)| (index.to_string(), item))
            .collect();
        let (mut reading, mut state) = (
            Reading {
                items,
                read_back,
                ..Reading::default()
            },
            TargetState::default(),
        );
        let (default, forget_after) = (Schedule::Every(Duration::from_secs(86_400)), Duration::MAX);
        let plan = Plan {
            schedule: None,
            default,
            grace: None,
            max_runtime: None,
            forget_after,
            retired: Vec::new(),
            usual_since: None,
        };
        let found = self.coverage.find(target, &mut reading);
        state.read(reading, &plan, at(NOW));
        self.coverage.learn(
            target,
            found,
            &state,
            Timestamp::at(Duration::from_secs(NOW.unsigned_abs()), Duration::ZERO),
        );
    }

    fn rows(&self, now: i64) -> Vec<Row> {
        let Known {
            holders, memory, ..
        } = &mut *lock(&self.coverage.known);
        let file_systems = self.coverage.machine.mounts();
        let (host, claims) = (self.coverage.machine.host.as_str(), self.claims.as_deref());
        let places = &self
            .coverage
            .machine
            .places(claims.unwrap_or_default(), &file_systems);
        let originals = Originals {
            host,
            places,
            file_systems: &file_systems,
            claims,
            datasets: &self.datasets,
        };
        Judge {
            config: &self.coverage.config,
            holders,
            originals,
            lacks_datasets: self.lacks_datasets,
            lasts: 32 * HOUR,
            now,
        }
        .rows(memory)
    }

    fn row(&self, name: &str, now: i64) -> Row {
        self.rows(now)
            .into_iter()
            .find(|row| row.name == name)
            .unwrap()
    }

    fn verdict(&self, name: &str) -> (State, Reason) {
        let row = self.row(name, NOW);
        (row.state, row.reason)
    }
}

/// Twelve claims and twenty datasets.
#[expect(clippy::too_many_lines, reason = "a list of data")]
fn house() -> House {
    let in_velero = [
        "home/postgres",
        "home/mqtt",
        "home/grafana",
        "media/sonarr",
        "media/radarr",
        "media/jellyfin",
        "git/forge",
        "git/runner",
    ];
    let on_zfs = |name: &str| {
        claim(
            name,
            "odin",
            Volume::Dataset(format!("fast/pvc-{}", name.replace('/', "-"))),
        )
    };
    let mut claims: Vec<Claim> = in_velero
        .into_iter()
        .chain(["lab/notebook"])
        .map(on_zfs)
        .collect();
    claims.push(claim(
        "home/paperless",
        "pi-2",
        Volume::HostPath("/var/snap/microk8s/common/default-storage/paperless".to_owned()),
    ));
    claims.push(Claim {
        is_scratch: true,
        ..on_zfs("media/transcodes")
    });
    claims.push(claim(
        "home/nextcloud",
        "odin",
        Volume::Local("/tank/data/cloud/files".to_owned()),
    ));
    let replicated = [
        "tank/data",
        "tank/data/cloud",
        "tank/data/documents",
        "tank/data/mail",
        "tank/data/photos",
    ];
    let in_restic = [
        "tank/srv/books",
        "tank/srv/music",
        "tank/srv/scans",
        "tank/srv/wiki",
    ];
    let mut datasets: Vec<Dataset> = replicated
        .iter()
        .chain(&in_restic)
        .map(|name| dataset(name, 10))
        .collect();
    datasets.extend(replicated.map(|name| dataset(&name.replace("tank", "usb"), 10)));
    datasets.extend(
        ["tank/data/videos", "tank/srv/films", "tank/vms"].map(|name| Dataset {
            has_snapshots: true,
            ..dataset(name, 50)
        }),
    );
    datasets.extend([
        Dataset {
            usage: Usage::Scratch,
            ..dataset("tank/tmp", 3)
        },
        dataset("tank/downloads", 9),
        dataset("tank/dumps", 1),
    ]);
    assert_eq!((claims.len(), datasets.len()), (12, 20));
    datasets.extend(["tank", "tank/srv"].map(|name| dataset(name, 0)));
    let volumes = claims.iter().filter_map(|claim| {
        if let Volume::Dataset(name) = &claim.volume {
            Some(name)
        } else {
            None
        }
    });
    datasets.extend(volumes.map(|name| Dataset {
        mount_point: None,
        ..dataset(name, 1)
    }));
    let config = "{coverage: {scratch: tank/downloads}, targets: {cluster: {velero: {}}, snapshots: {zfs: {dataset: tank, recursive: true}},
        usb: {zfs: {dataset: usb/data, replica-of: tank/data, recursive: true}}, nas: {restic: {repository: /mnt/nas/restic}},
        rsync: {runs: {}, covers: tank/dumps, offsite: true}}}";
    let house = House::new(config, Some(claims), datasets);
    house.read("cluster", [item(&Storage::Cloud, in_velero.map(of_claim))]);
    house.read(
        "snapshots",
        ["tank/vms", "tank/data"].map(|name| item(&Storage::WithOriginal, [of_dataset(name)])),
    );
    house.read(
        "usb",
        replicated.map(|name| item(&Storage::Pool("usb".to_owned()), [of_dataset(name)])),
    );
    let folders = of_folders(&["/tank/srv"], &["/tank/srv/films"], Some(39 * GIB));
    house.read(
        "nas",
        [item(
            &Storage::Folder("/mnt/nas/restic".to_owned()),
            [folders],
        )],
    );
    house.read("rsync", [item(&Storage::Unknown, [])]);
    house
}

#[test]
fn the_golden_report_names_the_five_without_a_copy() {
    let rows = house().rows(NOW);
    let named = rows.iter().filter(|row| row.state < State::Covered);
    assert_eq!(
        named
            .map(|row| (row.name.as_str(), row.state, row.reason))
            .collect::<Vec<_>>(),
        [
            ("home/paperless", State::None, Reason::HostPath),
            ("lab/notebook", State::None, Reason::NotIncluded),
            ("tank/data/videos", State::None, Reason::NotReplicated),
            ("tank/srv/films", State::None, Reason::Excluded),
            ("tank/vms", State::None, Reason::SamePool),
        ]
    );
    let count = |state| rows.iter().filter(|row| row.state == state).count();
    assert_eq!(
        [State::Covered, State::Copy, State::Scratch].map(count),
        [19, 5, 3]
    );
    insta::with_settings!({description => "Generated by `cargo xtask generate`."}, {
        insta::assert_snapshot!(report::board(&rows) + &report::table(&rows, NOW));
    });
}
