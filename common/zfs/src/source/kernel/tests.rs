use super::*;

/// The root of a machine with one recorded pool.
fn recorded(name: &str, content: &[u8]) -> tempfile::TempDir {
    let root = tempfile::tempdir().unwrap();
    std::fs::create_dir_all(root.path().join("dev/zfs")).unwrap();
    std::fs::write(
        root.path()
            .join("dev/zfs")
            .join(format!("{name}.pool_stats")),
        content,
    )
    .unwrap();
    root
}

fn ask(root: &Path, pool: &str) -> Answer {
    ask_by(POOL_STATS, root, pool)
}

fn ask_by(call: u8, root: &Path, pool: &str) -> Answer {
    super::answer(
        root,
        &[&[call], pool.as_bytes()].concat(),
        b"of the last answer".to_vec(),
    )
}

#[test]
fn a_recording_is_answered_like_a_device() {
    for name in ["tank", "pool with space", "backup-usb.1:x"] {
        let root = recorded(name, b"errno=0 cookie=2\nbytes");
        let reply = Reply {
            errno: 0,
            cookie: 2,
            packed: b"bytes".to_vec(),
        };
        assert_eq!(ask(root.path(), name), Answer::Kernel(reply));
        assert_eq!(
            kind_of(&ask_by(OBJSET_STATS, root.path(), name)),
            FailureKind::Absent,
            "another call, another file"
        );
        std::fs::write(
            root.path().join(format!("dev/zfs/{name}.objset_stats")),
            b"errno=11 cookie=0\n",
        )
        .unwrap();
        let refused = Reply {
            errno: 11,
            ..Reply::default()
        };
        assert_eq!(
            ask_by(OBJSET_STATS, root.path(), name),
            Answer::Kernel(refused)
        );
    }
}

#[test]
fn a_recorded_list_has_one_page() {
    let root = recorded("tank", b"errno=0 cookie=0\n");
    std::fs::create_dir_all(root.path().join("dev/zfs/tank")).unwrap();
    std::fs::write(
        root.path().join("dev/zfs/tank/data.snapshots"),
        b"errno=3 cookie=9\nentries",
    )
    .unwrap();
    std::fs::write(
        root.path().join("dev/zfs/tank/data@a.objset_stats"),
        b"errno=0 cookie=0\nlist",
    )
    .unwrap();
    let ask = |question: &[u8]| super::answer(root.path(), question, vec![]);
    let page = Reply {
        errno: 3,
        cookie: 9,
        packed: b"entries".to_vec(),
    };
    assert_eq!(ask(b"s\0\0\0\0\0\0\0\0tank/data"), Answer::Kernel(page));
    assert_eq!(
        kind_of(&ask(b"d\0\0\0\0\0\0\0\0tank/data")),
        FailureKind::Absent,
        "another list, another file"
    );
    assert_eq!(
        ask(b"otank/data@a"),
        Answer::Kernel(Reply {
            packed: b"list".to_vec(),
            ..Reply::default()
        })
    );
    assert_eq!(
        kind_of(&ask(b"stank")),
        FailureKind::Malformed,
        "a list without a position"
    );
}

fn kind_of(answer: &Answer) -> FailureKind {
    match answer {
        Answer::Unasked { kind, .. } => FailureKind::ALL[usize::from(*kind)],
        Answer::Kernel(reply) => panic!("the kernel answered {reply:?}"),
    }
}

#[test]
fn an_unanswered_question_has_a_reason() {
    let root = recorded("tank", b"nonsense");
    assert_eq!(kind_of(&ask(root.path(), "tank")), FailureKind::Malformed);
    assert_eq!(kind_of(&ask(root.path(), "gone")), FailureKind::Absent);
    assert_eq!(
        kind_of(&ask(root.path(), "../zfs/tank")),
        FailureKind::Refused
    );
    for question in [&b"p\xff"[..], b"tank", b""] {
        assert_eq!(
            kind_of(&super::answer(root.path(), question, vec![])),
            FailureKind::Malformed
        );
    }
    let bare = tempfile::tempdir().unwrap();
    let answer = ask(bare.path(), "tank");
    assert_eq!(kind_of(&answer), FailureKind::Absent);
    assert!(matches!(answer, Answer::Unasked { why, .. } if why.contains("dev/zfs")));
}

/// For a file that is not the ZFS device, the call fails with an error number and without a list.
#[test]
fn another_device_refuses_the_call() {
    let root = tempfile::tempdir().unwrap();
    std::fs::create_dir_all(root.path().join("dev")).unwrap();
    std::fs::write(root.path().join("dev/zfs"), b"no device").unwrap();
    let reply = Reply {
        errno: nix::libc::ENOTTY,
        cookie: 0,
        packed: vec![],
    };
    assert_eq!(ask(root.path(), "tank"), Answer::Kernel(reply.clone()));
    let page = super::answer(
        root.path(),
        b"s\x07\0\0\0\0\0\0\0tank",
        b"of the last answer".to_vec(),
    );
    assert_eq!(page, Answer::Kernel(Reply { cookie: 7, ..reply }));
    let long = Reply {
        errno: nix::libc::ENAMETOOLONG,
        cookie: 0,
        packed: vec![],
    };
    assert_eq!(ask(root.path(), &"x".repeat(256)), Answer::Kernel(long));
}
