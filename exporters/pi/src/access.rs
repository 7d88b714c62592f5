//! Which device of the firmware the exporter needs, and how it gets access.

use std::path::Path;

use crate::parse::answer::Device;

/// The device to give access to, of those in `folder` (`/dev`); `None` if the kernel has none.
#[must_use]
pub(crate) fn device(folder: &Path) -> Option<Device> {
    [Device::Gencmd, Device::Vcio]
        .into_iter()
        .find(|device| folder.join(device.name()).exists())
}

/// The rule of udev that gives a device to the group video.
#[must_use]
pub(crate) fn udev_rule(device: Device) -> String {
    format!(
        "KERNEL==\"{}\", GROUP=\"video\", MODE=\"0660\"",
        device.name()
    )
}

/// What a person should know before that.
#[must_use]
pub(crate) fn warning(device: Device) -> Option<&'static str> {
    (device == Device::Vcio)
        .then_some("Whoever may open this device can also change the firmware's settings.")
}

/// How to give access to a device, for `explain`.
pub(crate) fn advice(device: Device) -> String {
    let (name, rule) = (device.name(), udev_rule(device));
    let lines = [
        "For the service of the package: sudo gjallarhorn-exporter setup".to_owned(),
        format!("Otherwise give /dev/{name} to the group video, on the host:"),
        format!("echo '{rule}' | sudo tee /etc/udev/rules.d/99-vcio.rules"),
        format!("sudo udevadm control --reload && sudo udevadm trigger --name-match={name}"),
        format!(
            "The exporter must be in that group. A unit needs DeviceAllow=/dev/{name} r and BindPaths=/dev/{name},"
        ),
        "a pod `privileged` or a device plugin.".to_owned(),
    ];
    lines
        .into_iter()
        .chain(warning(device).map(str::to_owned))
        .collect::<Vec<_>>()
        .join("\n    ")
}
