use std::path::Path;

use super::*;

/// A kernel with one dataset of many snapshots, which it returns in pages of two. It records what
/// it is asked.
#[derive(Clone, Default)]
struct Fake {
    snapshots: Vec<&'static str>,
    /// The error number at the end of the list.
    end: i32,
    asked: Arc<Mutex<Vec<u64>>>,
}

impl Ask for Fake {
    fn properties(&mut self, _name: &str) -> Result<Option<Properties>, Failure> {
        lock(&self.asked).push(u64::MAX);
        Ok(None)
    }

    fn page(&mut self, _list: List, _name: &str, cookie: u64) -> Result<Reply, Failure> {
        lock(&self.asked).push(cookie);
        let mut packed = Vec::new();
        let left = self.snapshots.iter().skip(usize::try_from(cookie).unwrap());
        left.clone()
            .take(2)
            .for_each(|name| listing::push(&mut packed, 1, 1, name.as_bytes()));
        let errno = if left.count() > 2 { 0 } else { self.end };
        Ok(Reply {
            errno,
            cookie: cookie + 2,
            packed,
        })
    }
}

/// The kernel files of the pool `tank`.
fn machine(state: &str) -> tempfile::TempDir {
    let root = tempfile::tempdir().unwrap();
    let folder = root.path().join("proc/spl/kstat/zfs/tank");
    std::fs::create_dir_all(&folder).unwrap();
    std::fs::write(folder.join("state"), format!("{state}\n")).unwrap();
    let recorded = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("fixtures/2.3.9/healthy/proc/spl/kstat/zfs/tank/txgs");
    std::fs::copy(recorded, folder.join("txgs")).unwrap();
    std::fs::create_dir_all(root.path().join("dev/zfs")).unwrap();
    std::fs::write(root.path().join("proc/uptime"), "1 1\n").unwrap();
    root
}

fn names(kernel: &Fake, state: &str) -> Result<Vec<String>, Failure> {
    let root = machine(state);
    let mut names = Vec::new();
    let mut datasets = Datasets::new(Machine::new(root.path()), Box::new(kernel.clone()));
    datasets.list(List::Snapshots, "tank/data", |entry| {
        names.push(entry.name.to_owned())
    })?;
    Ok(names)
}

#[test]
fn a_long_list_is_read_in_pages() {
    let kernel = Fake {
        snapshots: vec!["a", "b", "c", "d", "e"],
        end: Errno::ESRCH as i32,
        ..Fake::default()
    };
    assert_eq!(names(&kernel, "ONLINE").unwrap(), ["a", "b", "c", "d", "e"]);
    assert_eq!(*lock(&kernel.asked), [0, 2, 4]);
}

#[test]
fn half_a_list_is_a_failure() {
    let kernel = Fake {
        snapshots: vec!["a", "b", "c"],
        end: Errno::EIO as i32,
        ..Fake::default()
    };
    assert_eq!(
        names(&kernel, "DEGRADED").unwrap_err().kind,
        FailureKind::Refused
    );
}

#[test]
fn a_list_without_an_end_is_given_up() {
    let kernel = Fake::default();
    assert_eq!(
        names(&kernel, "ONLINE").unwrap_err().kind,
        FailureKind::Oversized
    );
    assert_eq!(lock(&kernel.asked).len(), PAGES);
}

#[test]
fn a_pool_that_may_not_answer_is_not_asked() {
    for (state, kind) in [
        ("SUSPENDED", FailureKind::Refused),
        ("TRANSITIONING", FailureKind::Refused),
    ] {
        let kernel = Fake {
            end: Errno::ESRCH as i32,
            ..Fake::default()
        };
        assert_eq!(names(&kernel, state).unwrap_err().kind, kind, "{state}");
        assert_eq!(*lock(&kernel.asked), [0_u64; 0]);
    }
    let kernel = Fake::default();
    let root = machine("ONLINE");
    let mut datasets = Datasets::new(Machine::new(root.path()), Box::new(kernel.clone()));
    assert_eq!(
        datasets.properties("usb/data@a").unwrap_err().kind,
        FailureKind::Absent,
        "the pool is not imported"
    );
    assert_eq!(*lock(&kernel.asked), [0_u64; 0]);
    assert_eq!(datasets.properties("tank/gone").unwrap(), None);
    assert_eq!(*lock(&kernel.asked), [u64::MAX]);
}

#[test]
fn a_missing_dataset_is_told_from_one_that_cannot_be_read() {
    let reply = |errno: Errno| Reply {
        errno: errno as i32,
        ..Reply::default()
    };
    assert_eq!(read("tank/gone", &reply(Errno::ENOENT)).unwrap(), None);
    assert_eq!(
        read("tank/data", &reply(Errno::EAGAIN)).unwrap_err().kind,
        FailureKind::Refused
    );
    let garbage = Reply {
        packed: b"garbage".to_vec(),
        ..Reply::default()
    };
    assert_eq!(
        read("tank/data", &garbage).unwrap_err().kind,
        FailureKind::Malformed
    );
}
