//! Parses the tree of vdevs, and gives them the names that `zpool status` shows.

use std::collections::HashSet;

use super::super::activity::Activity;
use super::super::layout::{CopyStats, VdevStats};
use super::super::model::{Class, Copying, Pool, ScanResult, Vdev, VdevKind, VdevState};
use super::super::nvlist::List;
use super::{Notes, copying};

/// Fills the tree, the spares and the caches of `pool`.
pub(super) fn read(tree: &List<'_>, pool: &mut Pool, notes: &mut Notes) {
    let mut reader = Reader {
        notes,
        names: HashSet::new(),
        resilvering: pool.is_resilvering(),
    };
    pool.spares = reader.devices(tree.lists("spares"), Class::Spare);
    pool.caches = reader.devices(tree.lists("l2cache"), Class::Cache);
    reader.names.clear();
    pool.root = Some(reader.root(tree));
}

struct Reader<'n> {
    notes: &'n mut Notes,
    /// The names in use. A second device of the same short name gets its guid as a suffix.
    names: HashSet<String>,
    resilvering: bool,
}

/// What a vdev inherits from the vdevs above it.
#[derive(Clone, Copy)]
struct Inherited<'a> {
    /// Name of the parent; empty for a top-level vdev.
    name: &'a str,
    class: Class,
    /// A sequential rebuild is running at the top-level vdev.
    rebuilding: bool,
    /// A distributed spare is in use below the top-level vdev, so writes to it go to all its disks.
    has_distributed_spare: bool,
}

impl Reader<'_> {
    fn root(&mut self, tree: &List<'_>) -> Vdev {
        let mut root = self.node(tree, String::new(), Class::Normal);
        root.children = tree
            .lists("children")
            .iter()
            .map(|top| self.top(top))
            .collect();
        root
    }

    fn top(&mut self, list: &List<'_>) -> Vdev {
        let class = class(list);
        let rebuild = self.rebuild(list);
        let rebuilding = rebuild
            .as_ref()
            .is_some_and(|rebuild| rebuild.result == ScanResult::Running);
        let has_distributed_spare = has_distributed_spare(list);
        let mut top = self.vdev(
            list,
            Inherited {
                name: "",
                class,
                rebuilding,
                has_distributed_spare,
            },
        );
        top.rebuild = rebuild;
        top
    }

    /// Spares or caches, which are not part of the tree.
    fn devices(&mut self, lists: &[List<'_>], class: Class) -> Vec<Vdev> {
        let above = Inherited {
            name: "",
            class,
            rebuilding: false,
            has_distributed_spare: false,
        };
        lists.iter().map(|list| self.vdev(list, above)).collect()
    }

    /// A vdev with everything below it. The depth is limited by the decoder.
    fn vdev(&mut self, list: &List<'_>, above: Inherited<'_>) -> Vdev {
        let mut vdev = self.node(list, name(own_name(list), above.name), above.class);
        let name = match vdev.guid.filter(|_| has_lost_name(list, &vdev)) {
            Some(guid) => name(guid.to_string(), above.name),
            None => std::mem::take(&mut vdev.name),
        };
        vdev.name = self.unique(name, list);
        let children = list.lists("children");
        if children.is_empty() {
            vdev.incomplete = self.incomplete(&vdev, above);
            vdev.activity = Activity::read(list);
        }
        let below = Inherited {
            name: &vdev.name,
            ..above
        };
        vdev.children = children
            .iter()
            .map(|child| self.vdev(child, below))
            .collect();
        vdev
    }

    /// A vdev without its children.
    fn node(&mut self, list: &List<'_>, name: String, class: Class) -> Vdev {
        let stats = list.words("vdev_stats").map(VdevStats::read);
        match &stats {
            Some(stats) => self.notes.layout("vdev_stats", stats.fit),
            None => self.notes.problem(format!("no `vdev_stats` of `{name}`")),
        }
        Vdev {
            kind: self.kind(list, &name),
            name,
            class,
            id: list.number("id"),
            guid: list.number("guid"),
            path: list.text("path").map(|path| whole_disk(list, path)),
            phys_path: list.text("phys_path").map(str::to_owned),
            devid: list.text("devid").map(str::to_owned),
            whole_disk: list.number("whole_disk") == Some(1),
            stats,
            activity: Activity::default(),
            incomplete: false,
            attached: list.get("resilver_txg").is_some() || list.get("rebuild_txg").is_some(),
            rebuild: None,
            children: Vec::new(),
        }
    }

    fn kind(&mut self, list: &List<'_>, name: &str) -> VdevKind {
        let kind = list.text("type").unwrap_or_default();
        match kind {
            "root" => VdevKind::Root,
            "disk" => VdevKind::Disk,
            "file" => VdevKind::File,
            "mirror" => VdevKind::Mirror,
            "raidz" => VdevKind::Raidz(list.number("nparity")),
            "draid" => VdevKind::Draid(list.number("nparity")),
            "dspare" => VdevKind::DistributedSpare,
            "replacing" => VdevKind::Replacing,
            "spare" => VdevKind::Sparing,
            "hole" | "indirect" => VdevKind::Gone,
            "missing" => VdevKind::Missing,
            other => {
                self.notes
                    .problem(format!("`{name}`: unknown type `{other}`"));
                VdevKind::Other
            }
        }
    }

    /// Whether a device lacks data. One that was attached has a mark until it is complete
    /// (`vdev_dtl_reassess` in OpenZFS `vdev.c`). One that came back has no mark, but is written to
    /// while a resilver is running; `zpool status` prints "(resilvering)" for it. This does not
    /// apply to a healthy disk that contains a part of a distributed spare.
    fn incomplete(&self, vdev: &Vdev, above: Inherited<'_>) -> bool {
        let Some(stats) = &vdev.stats else {
            return vdev.attached;
        };
        let own = !above.has_distributed_spare || vdev.kind == VdevKind::DistributedSpare;
        let written = |bytes: Option<u64>| own && bytes.is_some_and(|bytes| bytes > 0);
        let catching_up = stats.state == Some(VdevState::Online)
            && (stats.resilver_deferred == Some(true)
                || self.resilvering && written(stats.scan_processed)
                || above.rebuilding && written(stats.rebuild_processed));
        vdev.attached || catching_up
    }

    /// `vdev_rebuild_state_t`: 0 none, 1 active, 2 canceled, 3 complete.
    fn rebuild(&mut self, list: &List<'_>) -> Option<Copying> {
        let stats = CopyStats::rebuild(list.words("org.openzfs:rebuild_stats")?);
        self.notes.layout("rebuild_stats", stats.fit);
        let result = match stats.state? {
            1 => ScanResult::Running,
            2 => ScanResult::Canceled,
            3 => ScanResult::Finished,
            _ => return None,
        };
        Some(copying(&stats, result))
    }

    /// The name, with the guid as a suffix if the name is in use, and also a number if even that is
    /// in use in a damaged reply.
    fn unique(&mut self, name: String, list: &List<'_>) -> String {
        if self.names.insert(name.clone()) {
            return name;
        }
        let identity = format!("{name}#{}", list.number("guid").unwrap_or_default());
        let counted = (2..).map(|count| format!("{identity}.{count}"));
        let free = std::iter::once(identity.clone())
            .chain(counted)
            .find(|name| self.names.insert(name.clone()));
        free.unwrap_or(identity)
    }
}

/// Whether the kernel's name for a device may belong to another disk by now: the device was absent
/// at the import, or is a spare or cache that is gone.
fn has_lost_name(list: &List<'_>, vdev: &Vdev) -> bool {
    let is_apart = matches!(vdev.class, Class::Spare | Class::Cache);
    let is_gone = vdev.serves() == Some(false) && !vdev.is_open();
    vdev.has_kernel_name() && is_gone && (is_apart || list.get("not_present").is_some())
}

/// Whether a distributed spare is in use. It is listed beside the device that it replaces, one
/// level below the other disks.
fn has_distributed_spare(top: &List<'_>) -> bool {
    let places = top
        .lists("children")
        .iter()
        .flat_map(|place| place.lists("children"));
    places
        .into_iter()
        .any(|device| device.text("type") == Some("dspare"))
}

fn class(list: &List<'_>) -> Class {
    match list.text("alloc_bias") {
        Some("special") => Class::Special,
        Some("dedup") => Class::Dedup,
        Some("log") => Class::Log,
        _ if list.number("is_log").is_some_and(|flag| flag != 0) => Class::Log,
        _ => Class::Normal,
    }
}

/// The name of a node under its parent's.
fn name(own: String, above: &str) -> String {
    if above.is_empty() {
        own
    } else {
        format!("{above}/{own}")
    }
}

fn own_name(list: &List<'_>) -> String {
    let kind = list.text("type").unwrap_or("unknown");
    let number = |key| list.number(key).unwrap_or_default();
    match kind {
        "raidz" => format!("raidz{}-{}", number("nparity"), number("id")),
        "draid" => format!(
            "draid{}:{}d:{}c:{}s-{}",
            number("nparity"),
            number("draid_ndata"),
            list.lists("children").len(),
            number("draid_nspares"),
            number("id"),
        ),
        "disk" | "file" | "dspare" => device_name(list),
        _ => format!("{kind}-{}", number("id")),
    }
}

/// The last part of the path, or the guid of a device without a path.
fn device_name(list: &List<'_>) -> String {
    let path = list
        .text("path")
        .map(|path| whole_disk(list, path))
        .unwrap_or_default();
    match path.rsplit('/').next() {
        Some(name) if !name.is_empty() => name.to_owned(),
        _ => list.number("guid").unwrap_or_default().to_string(),
    }
}

/// The path of the device. If ZFS was given a whole disk, this is the path of the disk, not of the
/// partition that ZFS created.
fn whole_disk(list: &List<'_>, path: &str) -> String {
    let whole = list.number("whole_disk") == Some(1);
    let disk = if whole { without_partition(path) } else { path };
    disk.to_owned()
}

/// `…-part1` of the links by name, `sda1`, `nvme0n1p1`.
fn without_partition(path: &str) -> &str {
    let base = path.trim_end_matches(|letter: char| letter.is_ascii_digit());
    if base.len() == path.len() {
        return path;
    }
    if let Some(disk) = base.strip_suffix("-part") {
        return disk;
    }
    let device = base.rsplit('/').next().unwrap_or(base);
    match base.strip_suffix('p') {
        Some(disk) if disk.ends_with(|letter: char| letter.is_ascii_digit()) => disk,
        _ if ["sd", "hd", "vd", "xvd"]
            .iter()
            .any(|kind| device.starts_with(kind)) =>
        {
            base
        }
        _ => path,
    }
}
