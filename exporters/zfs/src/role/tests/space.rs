//! How much can still be written to a pool, and for which pools the kernel is asked for it.

use super::*;

fn asked(stage: &Stage) -> Vec<String> {
    lock(&stage.datasets).clone()
}

#[test]
fn the_root_dataset_is_only_read_of_open_pools() {
    for (state, pools) in [
        ("healthy", &["tank"][..]),
        ("disk-gone", &["tank"]),
        // The pool `usb` is suspended.
        ("suspended", &["tank"]),
        ("boot-failure", &[]),
    ] {
        let stage = Stage::recorded(&format!("2.3.9/{state}"));
        stage.round(at(0)).unwrap();
        assert_eq!(asked(&stage), pools, "{state}");
    }
}

/// The pool is ONLINE, but a call that needs its disks would hang.
#[test]
fn the_root_dataset_of_a_hung_pool_is_not_read() {
    let files = [
        "proc/uptime",
        "proc/stat",
        "proc/spl/kstat/zfs/slow/state",
        "proc/spl/kstat/zfs/slow/txgs",
    ];
    let files = files.map(|file| {
        (
            file,
            bounded::read_text(&fixture("2.3.9/hung").join(file), 1 << 20).unwrap(),
        )
    });
    let root = machine(
        &files
            .each_ref()
            .map(|(path, content)| (*path, content.as_str())),
    );
    fs::create_dir_all(root.path().join("dev/zfs")).unwrap();
    fs::copy(
        fixture("2.3.9/healthy/dev/zfs/tank.pool_stats"),
        root.path().join("dev/zfs/slow.pool_stats"),
    )
    .unwrap();
    let stage = Stage::new(root.path(), &Config::default());
    stage.round(at(0)).unwrap();
    assert_eq!(asked(&stage), [""; 0]);
}

/// The properties of a root dataset as the kernel encodes them: each is a list with its value.
fn properties(each: &[(&str, u64)]) -> Vec<u8> {
    let mut packed = b"errno=0 cookie=0\n\0\x01\0\0\0\0\0\0\x01\0\0\0".to_vec();
    for (name, value) in each {
        pair(&mut packed, name, 19, &[0; 24]);
        pair(&mut packed, "value", 8, &value.to_le_bytes());
        packed.extend([0; 4]);
    }
    packed.extend([0; 4]);
    packed
}

fn pair(packed: &mut Vec<u8>, name: &str, kind: u32, value: &[u8]) {
    let name = [name.as_bytes(), b"\0"].concat();
    let head = (16 + name.len()).next_multiple_of(8);
    packed.extend(u32::try_from(head + value.len()).unwrap().to_le_bytes());
    packed.extend(u16::try_from(name.len()).unwrap().to_le_bytes());
    packed.extend([0; 2]);
    packed.extend([1_u32.to_le_bytes(), kind.to_le_bytes()].concat());
    packed.extend(&name);
    packed.resize(packed.len() + head - 16 - name.len(), 0);
    packed.extend(value);
}

#[test]
fn the_space_that_can_still_be_written_is_shown() {
    let (root, stage) = failures::reported();
    let space = |stage: &Stage| {
        let page = stage.page(at(1));
        let number =
            |family: &str| value(&page, &format!("{family}{{pool=\"tank\"}}")).map(str::to_owned);
        [
            number("zfs_pool_available_bytes"),
            number("zfs_pool_usable_bytes"),
        ]
    };
    assert_eq!(
        space(&stage),
        [None, None],
        "it is unknown whether the pool hangs"
    );

    for file in ["proc/uptime", "proc/stat", "proc/spl/kstat/zfs/tank/txgs"] {
        fs::copy(fixture("2.3.9/healthy").join(file), root.path().join(file)).unwrap();
    }
    stage.round(at(1)).unwrap();
    assert_eq!(
        space(&stage),
        [None, None],
        "there is no reply for the root dataset"
    );
    assert!(
        !stage.role.explain(at(1)).contains("of data"),
        "{}",
        stage.role.explain(at(1))
    );

    let answers = |available| {
        let properties = properties(&[("used", 42), ("available", available)]);
        fs::write(root.path().join("dev/zfs/tank.objset_stats"), properties).unwrap();
        stage.round(at(1)).unwrap();
        (space(&stage), stage.role.explain(at(1)))
    };
    let (numbers, text) = answers(5 << 30);
    assert_eq!(numbers.map(Option::unwrap), ["5368709120", "3933208576"]);
    assert!(text.contains("used, room for 5.0 GiB of data\n"), "{text}");
    let (numbers, text) = answers(0);
    assert_eq!(numbers.map(Option::unwrap), ["0", "3933208576"]);
    assert!(text.contains("used, no room for more data\n"), "{text}");
}
