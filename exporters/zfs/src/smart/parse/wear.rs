//! How many percent of its rated writes a SATA SSD has used.

use super::wire::{Attribute, Output};

/// The page and offset of the "Percentage Used Endurance Indicator" in the device statistics of
/// ACS-3.
const INDICATOR: (u8, u16) = (7, 8);
/// smartctl gives these names to the attributes of any SSD. Only with these makers is it known that
/// they fall from 100.
const DEFAULT_NAMES: [(&str, &str); 2] = [
    ("Wear_Leveling_Count", "SAMSUNG"),
    ("Media_Wearout_Indicator", "INTEL"),
];

/// From the standard indicator, or else from an attribute.
pub(super) fn percent(output: &Output, attributes: &[Attribute]) -> Option<u8> {
    if let Some(percent) = indicator(output) {
        return Some(percent);
    }
    if let Some(attribute) = life_left(output, attributes) {
        let used = 100_u8.checked_sub(attribute.value?)?;
        // If the raw value says the opposite, it is not known which of the two counts down.
        let is_unclear = attribute.name == "SSD_Life_Left"
            && !attribute.flags.prefailure
            && attribute.raw.string == used.to_string();
        return if is_unclear { None } else { Some(used) };
    }
    // smartctl 7.5 takes it from this attribute even if it does not know the disk.
    let is_guess = output.in_smartctl_database != Some(true)
        && attributes
            .iter()
            .any(|one| one.name.starts_with("Wear_Leveling"));
    if is_guess {
        return None;
    }
    output.endurance_used.as_ref()?.current_percent
}

fn indicator(output: &Output) -> Option<u8> {
    let page = output
        .ata_device_statistics
        .as_ref()?
        .pages
        .iter()
        .find(|page| page.number == INDICATOR.0)?;
    page.table
        .iter()
        .find(|entry| entry.offset == INDICATOR.1 && entry.flags.valid)?
        .value?
        .try_into()
        .ok()
}

/// The attribute whose value falls from 100 as the disk wears.
fn life_left<'a>(output: &Output, attributes: &'a [Attribute]) -> Option<&'a Attribute> {
    let model = output
        .model_name
        .as_deref()
        .unwrap_or_default()
        .to_uppercase();
    let says_so =
        |name: &str| name.contains("Life") && (name.contains("Left") || name.contains("Remain"));
    let is_known = |name: &str| {
        DEFAULT_NAMES
            .iter()
            .any(|(known, maker)| name == *known && model.contains(maker))
    };
    attributes
        .iter()
        .find(|one| says_so(&one.name) || is_known(&one.name))
}
