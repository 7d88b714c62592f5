use gjallarhorn_host::root::Root;
use gjallarhorn_host::testing::put;
use gjallarhorn_service::config::parse;
use gjallarhorn_zfs::parse::model::{Class, Vdev};
use gjallarhorn_zfs::parse::{config, reply::Reply};
use proptest::prelude::*;

use super::*;
use crate::config::Config;
use crate::identity::{Udev, bay_of_link, serial_of_page};

fn disk(serial: &str, slot: &str) -> Identity {
    Identity {
        serial: Some(serial.into()),
        slot: Some(slot.into()),
        ..Identity::default()
    }
}

fn bays(text: &str) -> Result<Bays, String> {
    parse::<Config>("zfs", &format!("bays: {text}"))
        .map(|config| config.bays)
        .map_err(|error| error.to_string())
}

/// A device of a pool with this path, about which ZFS knows nothing else.
pub(super) fn vdev(path: &str) -> Vdev {
    let reply =
        include_bytes!("../../../../common/zfs/fixtures/2.3.9/healthy/dev/zfs/tank.pool_stats");
    let pool = config::reply(&Reply::from_recording(reply).unwrap().packed).unwrap();
    let leaf = pool.vdevs().find(|vdev| vdev.is_leaf()).unwrap().clone();
    Vdev {
        path: Some(path.into()),
        devid: None,
        phys_path: None,
        whole_disk: false,
        ..leaf
    }
}

#[test]
fn the_serial_number_is_the_printed_one_on_every_bus() {
    for (file, serial) in [
        (
            "E:ID_BUS=ata\nE:ID_SERIAL_SHORT=WD-WCC7K7PZ\n",
            Some("WD-WCC7K7PZ"),
        ),
        (
            "E:ID_BUS=scsi\nE:ID_SERIAL_SHORT=5000c500a0000000\nE:ID_SCSI_SERIAL=Z1Z0K7PZ\n",
            Some("Z1Z0K7PZ"),
        ),
        ("E:ID_BUS=scsi\nE:ID_SERIAL_SHORT=5000c500a0000000\n", None),
        ("E:ID_BUS=usb\nE:ID_SERIAL_SHORT=000000000000\n", None),
        ("E:ID_SERIAL_SHORT=S4EW\u{1b}[2J\n", None),
        ("E:ID_SERIAL_SHORT=cut o", None),
    ] {
        assert_eq!(
            Udev::parse(file.as_bytes()).identity.serial.as_deref(),
            serial,
            "{file}"
        );
    }
    assert_eq!(
        serial_of_page(b"\0\x80\0\x08    K7PZ").as_deref(),
        Some("K7PZ")
    );
    assert_eq!(serial_of_page(b"\0\x80\0\x09    K7PZ"), None);
    assert_eq!(
        bay_of_link("enclosure_device:Slot 03").as_deref(),
        Some("3")
    );
    assert_eq!(
        bay_of_link("enclosure_device:0:0:3:0").as_deref(),
        Some("0:0:3:0")
    );
}

#[test]
fn a_disk_that_was_never_seen_is_named_by_what_the_pool_knows() {
    let none = Bays::default();
    for (path, name, new) in [
        (
            "/dev/disk/by-id/ata-WDC_WD40EFRX_WD-WCC7K7PZ-part3",
            "serial …K7PZ",
            "/dev/disk/by-id/NEW-part3",
        ),
        (
            "/dev/disk/by-id/nvme-Samsung_SSD_980_S64DNF0R1234_1",
            "serial …1234",
            "/dev/disk/by-id/NEW",
        ),
        (
            "/dev/disk/by-id/wwn-0x5000c500a0000001-part1",
            "WWN …0001",
            "/dev/disk/by-id/NEW-part1",
        ),
        (
            "/dev/disk/by-id/usb-JMicron_Generic_0123456789-0:0",
            "guid 7 (serial unknown)",
            "/dev/disk/by-id/NEW",
        ),
        (
            "/dev/disk/by-path/pci-0000:00:17.0-ata-3-part2",
            "guid 7 (serial unknown)",
            "/dev/disk/by-id/NEW-part2",
        ),
        ("/dev/sde", "guid 7 (serial unknown)", "/dev/disk/by-id/NEW"),
        (
            "/dev/sdp2",
            "guid 7 (serial unknown)",
            "/dev/disk/by-id/NEW-part2",
        ),
        (
            "/dev/nvme0n1",
            "guid 7 (serial unknown)",
            "/dev/disk/by-id/NEW",
        ),
        (
            "/dev/nvme0n1p3",
            "guid 7 (serial unknown)",
            "/dev/disk/by-id/NEW-part3",
        ),
        (
            "/dev/disk/by-partuuid/0a1b-02",
            "guid 7 (serial unknown)",
            "/dev/disk/by-id/NEW-partN",
        ),
        (
            "/dev/mapper/crypt3",
            "guid 7 (serial unknown)",
            "/dev/mapper/NEW",
        ),
    ] {
        let vdev = vdev(path);
        let identity = Identity::of_vdev(&vdev);
        assert_eq!(
            Names::new([], [], &none).of_device(&identity, &vdev, 7),
            name
        );
        assert_eq!(
            command::replace("my pool", &vdev, 7, identity.partition),
            format!("zpool replace 'my pool' 7 {new}")
        );
    }
    let spare = Vdev {
        class: Class::Spare,
        ..vdev("/dev/sde")
    };
    assert_eq!(
        command::replace("t", &spare, 7, None),
        "zpool remove t 7 && zpool add t spare /dev/disk/by-id/NEW"
    );
}

#[test]
fn a_name_fits_no_other_disk() {
    let bays = bays("{a: 1, /dev/disk/by-path/b: bay 2, pci-0-ata-3: top left, ZZZZ9999: sticker}")
        .unwrap();
    let connected = [
        disk("WD-AAA1K7PZ", "a"),
        disk("WD-AAA2K7PZ", "pci-0-ata-3.0"),
        disk("ZZZZ9999", "b"),
        disk("123456789012", "pci-0-usb-0:1"),
        disk("123456789012", "pci-0-usb-0:2"),
    ];
    let names = Names::new(&connected, [], &bays);
    let all = connected
        .each_ref()
        .map(|disk| names.name(disk).unwrap_or_default());
    assert_eq!(
        all,
        [
            "bay 1, serial …1K7PZ",
            "bay top left, serial …2K7PZ",
            "bay sticker, serial …9999",
            "",
            ""
        ]
    );
    // Another disk is in the bay of one that is gone.
    assert_eq!(names.name(&disk("DEAD0001", "a")).unwrap(), "serial …0001");
    assert_eq!(
        bays.unused(&[&connected[0], &connected[1]]),
        ["ZZZZ9999", "b"]
    );
}

#[test]
fn a_seagate_sas_disk_has_the_eight_letters_of_its_label() {
    let bays = bays("{a: 1, ZA101K1Q: 2}").unwrap();
    let disks = [
        disk("ZA101K1Q0000C832WB6A", "a"),
        disk("AA000000000000001234", "b"),
        disk("BTWL1234567800C8WB6A", "c"),
    ];
    let names = disks
        .each_ref()
        .map(|disk| Names::new(&disks, [], &bays).name(disk).unwrap());
    assert_eq!(
        names,
        ["bay 2, serial …1K1Q", "serial …1234", "serial …WB6A"]
    );
}

#[test]
fn bays_that_cannot_be_meant_are_refused() {
    for (text, why) in [
        ("{/dev/sda: 1}", "neither a name in /dev/disk/by-path"),
        ("{3: 'pci-0000:00:17.0-ata-3'}", "write `SLOT: NAME`"),
        ("{a: ''}", "needs a name"),
        ("{a: 1, /dev/disk/by-path/a: 2}", "twice"),
    ] {
        let error = bays(text).unwrap_err();
        assert!(error.contains(why), "{text}: {error}");
    }
}

#[test]
fn a_device_is_followed_down_to_its_disk_without_udev() {
    let root = tempfile::tempdir().unwrap();
    for (path, content) in [
        ("sys/class/enclosure/0:0:9:0/id", "1"),
        ("sys/devices/block/sda/device/vpd_pg80", "unreadable"),
        ("sys/devices/block/sda/serial", "AAAA1111"),
        (
            "sys/devices/block/sda/device/enclosure_device:Slot 07",
            "-> ..",
        ),
        ("sys/devices/block/sda/queue/rotational", "1\n"),
        ("sys/devices/block/sda/size", "8\n"),
        ("sys/devices/block/sda/sda2/partition", "2\n"),
        ("sys/class/block/sda", "-> ../../devices/block/sda"),
        ("sys/class/block/sda2", "-> ../../devices/block/sda/sda2"),
        ("sys/class/block/nvme0n1/device/serial", "BBBB2222    \n"),
        ("sys/class/block/dm-0/slaves/sda2", ""),
        ("sys/class/block/md0/slaves/sda2", ""),
        ("sys/class/block/md0/slaves/nvme0n1", ""),
        ("sys/class/block/dm-1/slaves/dm-1", ""),
    ] {
        put(root.path(), path, content).unwrap();
    }
    let host = Host::read(&Root::new(root.path()));
    let serials =
        ["dm-0", "nvme0n1", "md0", "dm-1"].map(|name| host.drive(name)?.identity.serial.as_deref());
    assert_eq!(serials, [Some("AAAA1111"), Some("BBBB2222"), None, None]);
    let Identity {
        bay, size, medium, ..
    } = host.drive("sda2").unwrap().identity.clone();
    assert_eq!(
        (bay.as_deref(), size, medium),
        (Some("7"), Some(4096), Some(Medium::Hdd))
    );
}

proptest! {
    #[test]
    fn a_name_is_the_end_of_one_serial_number_only(serials in prop::collection::btree_set("[AB]{9}", 1..12)) {
        let disks: Vec<_> = serials.iter().map(|serial| disk(serial, serial)).collect();
        let (connected, remembered) = disks.split_at(disks.len() / 2);
        let none = Bays::default();
        for disk in &disks {
            let name = Names::new(connected, remembered, &none).name(disk).unwrap();
            let end = name.trim_start_matches("serial ").trim_start_matches('…');
            let fitting: Vec<_> = serials.iter().filter(|serial| serial.ends_with(end)).collect();
            prop_assert_eq!(fitting, [disk.serial.as_ref().unwrap()]);
        }
    }

    #[test]
    fn a_cut_file_gives_no_other_serial_number(serial in "[A-Z][A-Z0-9]{3,20}", cut in 0..40_usize) {
        let file = format!("E:ID_SCSI_SERIAL={serial}\n").into_bytes();
        let page = [&[0, 0x80, 0, u8::try_from(serial.len()).unwrap()], serial.as_bytes()].concat();
        let found = Udev::parse(&file[..cut.min(file.len())]).identity.serial;
        prop_assert_eq!(found.as_ref(), (cut >= file.len()).then_some(&serial));
        let found = serial_of_page(&page[..cut.min(page.len())]);
        prop_assert_eq!(found.as_ref(), (cut >= page.len()).then_some(&serial));
    }
}
