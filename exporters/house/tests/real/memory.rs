//! What udev makes of the firmware's tables, which say whether the memory has ECC.

use anyhow::Result;
use gjallarhorn_rig::peer::Package;
use gjallarhorn_rig::place::temporary;
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::DEFAULT_TIMEOUT;
use gjallarhorn_role_house::parse::dmi;

/// The bytes before the tables: the entry point, filled up.
const TABLES_AT: u8 = 32;

/// Tables of a machine with one memory module that has `total` wires, of which `data` are for data.
/// Format: SMBIOS 3.3.
fn tables(correction: u8, total: u16, data: u16) -> Vec<u8> {
    // Type 16, the memory controller.
    let mut tables = vec![
        16, 15, 0, 16, 3, 3, correction, 0, 0, 0, 1, 0xfe, 0xff, 1, 0, 0, 0,
    ];
    // Type 17, the module.
    tables.extend([17, 21, 0, 17, 0, 16, 0xfe, 0xff]);
    tables.extend(
        [
            total.to_le_bytes(),
            data.to_le_bytes(),
            16384_u16.to_le_bytes(),
        ]
        .concat(),
    );
    tables.extend([9, 0, 0, 0, 26, 128, 0, 0, 0, 127, 4, 0, 127, 0, 0]);
    let length = u32::try_from(tables.len()).unwrap_or_default();
    let mut entry = b"_SM3_\0\x18\x03\x03\0\x01\0".to_vec();
    entry.extend(length.to_le_bytes());
    entry.extend(u64::from(TABLES_AT).to_le_bytes());
    // All its bytes add up to zero.
    entry[5] = entry
        .iter()
        .fold(0_u8, |sum, byte| sum.wrapping_add(*byte))
        .wrapping_neg();
    entry.resize(TABLES_AT.into(), 0);
    [entry, tables].concat()
}

#[test]
#[ignore = "needs udev"]
fn memory_with_ecc_is_found_in_what_udev_says() -> Result<()> {
    let (udev, folder) = (Package::unpack("udev")?, temporary()?);
    let dump = folder.path().join("dump");
    // The last but one is a virtual machine of QEMU, the last a board that has ECC turned off.
    for (correction, total, data, expected) in [
        (6, 72, 64, true),
        (5, 80, 64, true),
        (6, 64, 64, false),
        (6, 0xffff, 0xffff, false),
        (3, 72, 64, false),
    ] {
        std::fs::write(&dump, tables(correction, total, data))?;
        let program = Program::new("dmi_memory_id", udev.file("lib/udev/dmi_memory_id"))
            .arg("--from-dump")
            .arg(&dump);
        let said = program.run(DEFAULT_TIMEOUT)?;
        assert!(said.contains("MEMORY_DEVICE_0_TYPE=DDR4"), "{said}");
        let stored: String = said.lines().map(|line| format!("E:{line}\n")).collect();
        assert_eq!(dmi::has_ecc(&stored), expected, "{stored}");
    }
    Ok(())
}
