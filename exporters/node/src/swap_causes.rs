//! Finds the cause of a swap device: the service, unit or file that turns it on at boot.

use crate::labels::{Kind, Restorer};
use crate::parse::swaps::Device;

/// Something that turns swap on at boot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Cause {
    /// The kind of cause.
    pub by: Restorer,
    /// The device that it turns on.
    pub activates: Activates,
    /// The file that configures it, such as `/etc/fstab`.
    pub file: String,
}

/// Which device a cause turns on, as far as its files say.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Activates {
    /// The device or file of this path.
    Device(String),
    /// Some device of this kind.
    Some(Kind),
    /// An unknown device.
    Anything,
}

impl Activates {
    /// The path, if it is known.
    #[must_use]
    pub(crate) fn device(&self) -> Option<&str> {
        match self {
            Activates::Device(path) => Some(path),
            Activates::Some(_) | Activates::Anything => None,
        }
    }

    /// How well a device matches; 0 is best.
    fn distance(&self, device: &Device) -> Option<u8> {
        match self {
            Activates::Device(path) => (*path == device.path).then_some(0),
            Activates::Some(kind) => (*kind == device.kind).then_some(1),
            Activates::Anything => Some(2),
        }
    }
}

/// The cause of a device: one that names it, otherwise one for devices of its kind. If several
/// match, the first in the order of [`Restorer`].
#[must_use]
pub(crate) fn activated_by<'c>(
    device: &Device,
    causes: impl Iterator<Item = &'c Cause>,
) -> Option<Restorer> {
    let fitting = causes.filter_map(|cause| Some((cause.activates.distance(device)?, cause.by)));
    fitting.min().map(|(_, by)| by)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn device(path: &str, kind: Kind) -> Device {
        Device {
            path: path.into(),
            kind,
            size: 1,
            used: 0,
            deleted: false,
        }
    }

    fn cause(by: Restorer, activates: Activates) -> Cause {
        Cause {
            by,
            activates,
            file: "/etc/x".into(),
        }
    }

    #[test]
    fn a_cause_that_names_the_device_is_preferred() {
        let causes = [
            cause(Restorer::Service, Activates::Anything),
            cause(Restorer::ZramTools, Activates::Some(Kind::Zram)),
            cause(
                Restorer::ZramGenerator,
                Activates::Device("/dev/zram1".into()),
            ),
            cause(Restorer::RpiSwap, Activates::Device("/dev/zram0".into())),
            cause(Restorer::Fstab, Activates::Device("/dev/zram0".into())),
        ];
        let by = |path, kind| activated_by(&device(path, kind), causes.iter());
        assert_eq!(by("/dev/zram0", Kind::Zram), Some(Restorer::RpiSwap));
        assert_eq!(by("/dev/zram1", Kind::Zram), Some(Restorer::ZramGenerator));
        assert_eq!(by("/dev/zram2", Kind::Zram), Some(Restorer::ZramTools));
        assert_eq!(by("/swap.img", Kind::File), Some(Restorer::Service));
        assert_eq!(
            activated_by(&device("/swap.img", Kind::File), causes[1..].iter()),
            None
        );
    }
}
