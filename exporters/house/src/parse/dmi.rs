//! `/run/udev/data/+dmi:id`: what udev read of the firmware's tables, which only root may read.
//! Written by `dmi_memory_id` of systemd 248 and newer; the lines are `E:KEY=VALUE`.

/// Whether the memory modules have ECC.
///
/// Two things must say so. Virtual machines claim a memory controller with ECC, and boards without
/// ECC modules sometimes do too; a module with ECC has more wires than data.
#[must_use]
pub fn has_ecc(text: &str) -> bool {
    let values = || {
        text.lines()
            .filter_map(|line| line.strip_prefix("E:MEMORY_")?.split_once('='))
    };
    let has_type = values().any(|(key, value)| key == "ARRAY_EC_TYPE" && value.ends_with("ECC"));
    let widths = |end: &str| -> Vec<(String, u16)> {
        let width = |(key, value): (&str, &str)| {
            Some((key.strip_suffix(end)?.to_owned(), value.parse().ok()?))
        };
        values().filter_map(width).collect()
    };
    let data = widths("_DATA_WIDTH");
    let is_wider = |(module, total): &(String, u16)| {
        data.iter()
            .any(|(other, data)| other == module && total > data)
    };
    has_type && widths("_TOTAL_WIDTH").iter().any(is_wider)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// What udev writes for one module, here with the values of an Epyc board with registered
    /// DIMMs.
    fn table(kind: &str, total: u16, data: u16) -> String {
        format!(
            "I:5137846\nE:MEMORY_ARRAY_LOCATION=System Board Or Motherboard\nE:MEMORY_ARRAY_EC_TYPE={kind}\n\
             E:MEMORY_ARRAY_NUM_DEVICES=8\nE:MEMORY_DEVICE_0_PRESENT=0\nE:MEMORY_DEVICE_1_TOTAL_WIDTH={total}\n\
             E:MEMORY_DEVICE_1_DATA_WIDTH={data}\nE:MEMORY_DEVICE_1_TYPE=DDR4\nG:x\n"
        )
    }

    #[test]
    fn ecc_needs_a_controller_and_modules_for_it() {
        assert!(has_ecc(&table("Multi-bit ECC", 72, 64)));
        assert!(has_ecc(&table("Single-bit ECC", 80, 64)));
        assert!(
            !has_ecc(&table("Multi-bit ECC", 64, 64)),
            "modules without ECC"
        );
        assert!(!has_ecc(&table("Unknown", 72, 64)));
        assert!(
            !has_ecc("E:MEMORY_ARRAY_EC_TYPE=Multi-bit ECC\nE:MEMORY_DEVICE_0_SIZE=4294967296\n"),
            "a virtual machine"
        );
        assert!(!has_ecc(""));
    }

    proptest! {
        #[test]
        fn no_text_makes_it_panic(text in "(E:MEMORY_[A-Z_0-9=]{0,30}\n|.*\n){0,9}") {
            let _ = has_ecc(&text);
        }
    }
}
