//! `/proc/swaps`: the swap devices that are on.
//!
//! Format: `swap_show` of the kernel (mm/swapfile.c). A header line, then a line for each device:
//! the path with octal escapes, `partition` or `file`, size and used size in KiB, priority. If the
//! file was deleted, ` (deleted)` follows the path.

use gjallarhorn_host::octal;
use gjallarhorn_text::is_digits;

use super::Malformed;
use crate::labels::Kind;

/// The swap devices.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Swaps {
    /// The devices in the order of the file.
    pub devices: Vec<Device>,
    /// The problem of each line that could not be parsed. Each of them is also a device that is on.
    pub problems: Vec<Malformed>,
}

/// A swap device that is on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Device {
    /// Its path without escapes: `/dev/zram0`, `/swap.img`.
    pub path: String,
    /// Its kind.
    pub kind: Kind,
    /// Its size in bytes.
    pub size: u64,
    /// The used size in bytes.
    pub used: u64,
    /// Whether its file was deleted while it is in use.
    pub deleted: bool,
}

impl Swaps {
    /// Whether no swap is on. A line that cannot be parsed counts as swap.
    #[must_use]
    pub fn is_off(&self) -> bool {
        self.devices.is_empty() && self.problems.is_empty()
    }
}

/// Parses the file.
///
/// # Errors
/// The first line is not the kernel's header. Other lines that cannot be parsed are in
/// [`Swaps::problems`].
pub fn swaps(bytes: &[u8]) -> Result<Swaps, Malformed> {
    let mut lines = bytes.split(|byte| *byte == b'\n');
    let header = lines.next().unwrap_or_default();
    if header.split(u8::is_ascii_whitespace).next() != Some(b"Filename") {
        return Err(Malformed::new(
            "the header of /proc/swaps",
            &String::from_utf8_lossy(header),
        ));
    }
    let mut swaps = Swaps::default();
    for line in lines.filter(|line| !line.trim_ascii().is_empty()) {
        match device(line) {
            Some(device) => swaps.devices.push(device),
            None => swaps.problems.push(Malformed::new(
                "a swap device",
                &String::from_utf8_lossy(line),
            )),
        }
    }
    Ok(swaps)
}

fn device(line: &[u8]) -> Option<Device> {
    let mut fields = line
        .split(u8::is_ascii_whitespace)
        .filter(|field| !field.is_empty());
    let path = octal::unescape(fields.next()?);
    let form = fields.next()?;
    let (size, used) = (kibibytes(fields.next()?)?, kibibytes(fields.next()?)?);
    let _priority: i64 = std::str::from_utf8(fields.next()?).ok()?.parse().ok()?;
    let (path, deleted) = match path.strip_suffix(" (deleted)") {
        Some(path) => (path.to_owned(), true),
        None => (path, false),
    };
    let kind = kind(&path, form)?;
    fields.next().is_none().then_some(Device {
        path,
        kind,
        size,
        used,
        deleted,
    })
}

fn kind(path: &str, form: &[u8]) -> Option<Kind> {
    match form {
        b"file" => Some(Kind::File),
        b"partition" if is_zram(path) => Some(Kind::Zram),
        b"partition" => Some(Kind::Partition),
        _ => None,
    }
}

/// Whether a path is that of a zram device.
#[must_use]
pub(crate) fn is_zram(path: &str) -> bool {
    let number = path.strip_prefix("/dev/zram");
    number.is_some_and(is_digits)
}

fn kibibytes(field: &[u8]) -> Option<u64> {
    let digits = std::str::from_utf8(field)
        .ok()
        .filter(|text| is_digits(text))?;
    digits.parse::<u64>().ok()?.checked_mul(1024)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const HEADER: &str = "Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n";

    fn of(lines: &str) -> Swaps {
        swaps(format!("{HEADER}{lines}").as_bytes()).unwrap()
    }

    #[test]
    fn a_header_without_devices_is_no_swap() {
        assert!(of("").is_off());
        assert!(
            swaps(b"Filename\t\t\t\tType\t\tSize\tUsed\tPriority")
                .unwrap()
                .is_off(),
            "as kernels before 5.9"
        );
    }

    #[test]
    fn every_kind_of_device_is_parsed() {
        let swaps = of(
            "/dev/zram0                              partition\t242480\t\t4\t\t100\n\
                        /dev/sda2                               partition\t1000\t\t0\t\t-2\n\
                        /swap\\040file\\040(deleted)            file\t\t8388604\t\t0\t\t-3\n\
                        /dev/zramp/zram1 partition 1 0 -4\n",
        );
        let devices: Vec<_> = swaps
            .devices
            .iter()
            .map(|one| (one.path.as_str(), one.kind, one.deleted))
            .collect();
        assert_eq!(
            devices,
            [
                ("/dev/zram0", Kind::Zram, false),
                ("/dev/sda2", Kind::Partition, false),
                ("/swap file", Kind::File, true),
                ("/dev/zramp/zram1", Kind::Partition, false),
            ]
        );
        assert_eq!(
            (swaps.devices[0].size, swaps.devices[0].used),
            (242_480 * 1024, 4096)
        );
        assert_eq!(swaps.problems, []);
    }

    #[test]
    fn a_line_that_cannot_be_parsed_is_swap() {
        for line in [
            "/dev/sda2\n",
            "/dev/sda2 partition 1\n",
            "/dev/sda2 partition x 0 -2\n",
            "/dev/sda2 partition -1 0 -2\n",
            "/dev/sda2 partition 18446744073709551615 0 -2\n",
            "/dev/sda2 ramdisk 1 0 -2\n",
            "/dev/sda2 partition 1 0 -2 more\n",
            "\u{1F984}\n",
        ] {
            let swaps = of(line);
            assert_eq!(
                (swaps.devices.len(), swaps.problems.len()),
                (0, 1),
                "{line}"
            );
            assert!(!swaps.is_off());
        }
    }

    #[test]
    fn a_file_with_another_format_is_rejected() {
        for text in ["", "\n", "/dev/sda2 partition 1 0 -2\n", "\0\0\0"] {
            assert!(swaps(text.as_bytes()).is_err(), "{text:?}");
        }
    }

    proptest! {
        #[test]
        fn devices_are_parsed_as_the_kernel_writes_them(name in "/[a-z\\\\ \t]{1,30}", size in 0..u64::MAX / 1024, used in 0..9_u64) {
            let escaped: String = name
                .chars()
                .map(|one| if " \t\\".contains(one) { format!("\\{:03o}", u32::from(one)) } else { one.to_string() })
                .collect();
            let swaps = of(&format!("{escaped:<39} file\t\t{size}\t\t{used}\t\t-2\n"));
            prop_assert_eq!(&swaps.problems, &[]);
            prop_assert_eq!(&swaps.devices[0].path, &name);
            prop_assert_eq!((swaps.devices[0].size, swaps.devices[0].used), (size * 1024, used * 1024));
        }

        #[test]
        fn anything_is_read_without_a_panic(bytes in proptest::collection::vec(any::<u8>(), 0..300)) {
            let lines = bytes.split(|byte| *byte == b'\n').filter(|line| !line.trim_ascii().is_empty()).count();
            let whole = [HEADER.as_bytes(), &bytes].concat();
            let swaps = swaps(&whole).unwrap();
            prop_assert_eq!(swaps.devices.len() + swaps.problems.len(), lines, "no line is lost");
            let _ = super::swaps(&bytes);
        }
    }
}
