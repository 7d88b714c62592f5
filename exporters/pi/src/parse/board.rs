//! The properties of the device tree, and the board by its model and revision code.
//!
//! Cells of the device tree are 32-bit and **big-endian** on every machine, texts end with NUL. The
//! revision code gives the size of the memory (`raspirev` manual page:
//! `NOQuuuWuFMMMCCCCPPPPTTTTTTTTRRRR`).

/// The names of all models start with this.
const NAME: &str = "Raspberry Pi";
/// The first entry of `compatible` starts with this on every board.
const MAKER: &str = "raspberrypi,";
/// Masks the warranty and overclocking bits, which are not part of the code.
const CODE: u32 = 0x00ff_ffff;
/// Set in new-style codes, which have fields.
const NEW_STYLE: u32 = 1 << 23;

/// A board. Unknown texts are empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Board {
    /// The full name of the model (`Raspberry Pi 5 Model B Rev 1.0`).
    pub model: String,
    /// Its short name (`5-model-b`).
    pub board: String,
    /// Its chip (`bcm2712`).
    pub soc: String,
    /// Its revision code without the warranty bits.
    pub revision: Option<u32>,
}

impl Board {
    /// The board by the properties `model`, `compatible` and `linux,revision` of the device tree.
    #[must_use]
    pub fn from_device_tree(
        model: Option<&[u8]>,
        compatible: Option<&[u8]>,
        revision: Option<&[u8]>,
    ) -> Board {
        let names = compatible.map(texts).unwrap_or_default();
        let after = |maker: &str| {
            names
                .iter()
                .find_map(|name| name.strip_prefix(maker))
                .unwrap_or_default()
        };
        Board {
            model: model.and_then(text).unwrap_or_default().to_owned(),
            board: after(MAKER).to_owned(),
            soc: after("brcm,").to_owned(),
            revision: revision.and_then(cell).map(|code| code & CODE),
        }
    }

    /// Whether it is a Raspberry Pi.
    #[must_use]
    pub fn is_pi(&self) -> bool {
        self.model.starts_with(NAME) || !self.board.is_empty()
    }

    /// The size of its memory (`8GB`); empty if the code does not say it.
    #[must_use]
    pub fn memory(&self) -> String {
        let Some(code) = self.revision.filter(|code| code & NEW_STYLE != 0) else {
            return String::new();
        };
        match code >> 20 & 0b111 {
            power @ 0..=1 => format!("{}MB", 256 << power),
            power => format!("{}GB", 1 << (power - 2)),
        }
    }

    /// Whether it can detect under-voltage: all boards since the B+ can, the Zero series cannot
    /// (documentation, `power-supplies.adoc`). `None` if that is unknown for the model.
    #[must_use]
    pub fn detects_undervoltage(&self) -> Option<bool> {
        let model = self.model.strip_prefix(NAME)?.trim_start();
        // The first two models have no detector; compute modules are powered by their carrier
        // board.
        let without = ["Zero", "Model A Rev", "Model B Rev"];
        if without.iter().any(|name| model.starts_with(name)) {
            Some(false)
        } else if model.starts_with("Compute Module") {
            None
        } else {
            Some(true)
        }
    }
}

/// One cell. `None` if the property has another length.
#[must_use]
pub fn cell(property: &[u8]) -> Option<u32> {
    <[u8; 4]>::try_from(property).ok().map(u32::from_be_bytes)
}

/// A list of texts (`compatible`). Texts that are not UTF-8 or have control characters are left
/// out.
#[must_use]
pub fn texts(property: &[u8]) -> Vec<&str> {
    let parts = property
        .split(|byte| *byte == 0)
        .filter_map(|part| std::str::from_utf8(part).ok());
    parts
        .filter(|text| !text.is_empty() && !text.contains(char::is_control))
        .collect()
}

/// One text (`model`), the first if there are several.
#[must_use]
pub fn text(property: &[u8]) -> Option<&str> {
    texts(property).into_iter().next()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn named(model: &str) -> Board {
        Board {
            model: model.into(),
            ..Board::default()
        }
    }

    #[test]
    fn a_board_is_read_from_the_device_tree() {
        let tree = Board::from_device_tree(
            Some(b"Raspberry Pi 5 Model B Rev 1.0\0"),
            Some(b"raspberrypi,5-model-b\0brcm,bcm2712\0"),
            Some(&0xd0_4170_u32.to_be_bytes()),
        );
        assert_eq!(
            (&tree.board[..], &tree.soc[..], tree.revision),
            ("5-model-b", "bcm2712", Some(0xd0_4170))
        );
        assert_eq!((tree.memory(), tree.is_pi()), ("8GB".to_owned(), true));
        assert!(!Board::from_device_tree(None, None, None).is_pi());
        assert!(
            !Board::from_device_tree(Some(b"Radxa ROCK 5B\0"), Some(b"radxa,rock-5b\0"), None)
                .is_pi()
        );
    }

    #[test]
    fn memory_is_known_from_new_style_codes() {
        let memory = |code| {
            Board {
                revision: Some(code),
                ..Board::default()
            }
            .memory()
        };
        assert_eq!(
            (
                memory(0xa0_2082),
                memory(0x90_2120),
                memory(0xc0_3111),
                memory(0xe0_4171)
            ),
            ("1GB".into(), "512MB".into(), "4GB".into(), "16GB".into())
        );
        assert_eq!(
            (memory(0x000e), memory(0x0001_000e)),
            (String::new(), String::new())
        );
    }

    #[test]
    fn warranty_bits_are_masked() {
        let tree = Board::from_device_tree(None, None, Some(&0x03a0_2082_u32.to_be_bytes()));
        assert_eq!(tree.revision, Some(0xa0_2082));
    }

    #[test]
    fn only_some_boards_can_detect_undervoltage() {
        for (model, can) in [
            ("Raspberry Pi 5 Model B Rev 1.0", Some(true)),
            ("Raspberry Pi 3 Model B Plus Rev 1.3", Some(true)),
            ("Raspberry Pi Model B Plus Rev 1.2", Some(true)),
            ("Raspberry Pi 500 Rev 1.0", Some(true)),
            ("Raspberry Pi Zero 2 W Rev 1.0", Some(false)),
            ("Raspberry Pi Zero W Rev 1.1", Some(false)),
            ("Raspberry Pi Model B Rev 2", Some(false)),
            ("Raspberry Pi Compute Module 4 Rev 1.0", None),
            ("", None),
        ] {
            assert_eq!(named(model).detects_undervoltage(), can, "{model}");
        }
    }

    #[test]
    fn cells_are_big_endian() {
        assert_eq!(cell(&[0, 0, 0x13, 0x88]), Some(5000));
        assert_eq!(cell(&[0, 0, 0, 0, 0]), None);
        assert_eq!(cell(b""), None);
    }

    #[test]
    fn texts_end_in_nul() {
        assert_eq!(
            text(b"Raspberry Pi 3 Model B\0"),
            Some("Raspberry Pi 3 Model B")
        );
        assert_eq!(
            texts(b"raspberrypi,5-model-b\0brcm,bcm2712\0"),
            ["raspberrypi,5-model-b", "brcm,bcm2712"]
        );
        assert_eq!(texts(b"\xff\0ok\0a\nb\0\0"), ["ok"]);
        assert_eq!(text(b""), None);
    }

    proptest! {
        #[test]
        fn any_bytes_are_parsed_or_rejected(bytes: Vec<u8>) {
            let _ = cell(&bytes);
            prop_assert!(texts(&bytes).iter().all(|text| !text.is_empty() && !text.contains('\n')));
        }

        #[test]
        fn every_cell_reads_back(value: u32) {
            prop_assert_eq!(cell(&value.to_be_bytes()), Some(value));
        }
    }
}
