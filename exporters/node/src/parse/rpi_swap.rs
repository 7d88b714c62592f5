//! The kind of swap that `rpi-swap` of Raspberry Pi OS creates at boot. Format: swap.conf(5) of the
//! package.

use gjallarhorn_host::ini::Ini;

/// The kind of swap.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mechanism {
    /// `zram0`, with or without a backing file.
    Zram,
    /// A file of this path.
    File(String),
    /// No swap.
    Off,
}

/// The kind of swap by the merged settings. A missing or unknown value means `auto`, which is
/// `zram+file`.
#[must_use]
pub fn mechanism(settings: &Ini) -> Mechanism {
    match settings.get("Main", "Mechanism").unwrap_or("auto") {
        "none" => Mechanism::Off,
        "swapfile" if settings.get("File", "FixedSizeMiB") == Some("0") => Mechanism::Off,
        "swapfile" => Mechanism::File(
            settings
                .get("File", "Path")
                .unwrap_or("/var/swap")
                .to_owned(),
        ),
        _ => Mechanism::Zram,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_value_except_none_creates_swap() {
        for (text, expected) in [
            ("", Mechanism::Zram),
            ("[Main]\n#Mechanism=none\n", Mechanism::Zram),
            ("[Main]\nMechanism=auto\n", Mechanism::Zram),
            ("[Main]\nMechanism=zram+file\n", Mechanism::Zram),
            ("[Main]\nMechanism=off\n", Mechanism::Zram),
            ("[Main]\nMechanism=none\n", Mechanism::Off),
            (
                "[Main]\nMechanism=swapfile\n",
                Mechanism::File("/var/swap".into()),
            ),
            (
                "[Main]\nMechanism=swapfile\n[File]\nPath=/data/swap\n",
                Mechanism::File("/data/swap".into()),
            ),
            (
                "[Main]\nMechanism=swapfile\n[File]\nFixedSizeMiB=0\n",
                Mechanism::Off,
            ),
        ] {
            assert_eq!(mechanism(&Ini::parse(text)), expected, "{text}");
        }
    }
}
