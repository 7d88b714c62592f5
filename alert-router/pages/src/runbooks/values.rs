//! The values of an alert for the placeholders of its runbook.
//!
//! Only what its `placeholders` list is filled in. `NODE`, for example, is often another node than
//! that of the alert, and the label `namespace` may be that of an exporter.

use std::net::IpAddr;

use gjallarhorn_daemon::catalogue;
use gjallarhorn_daemon::names::without_port;
use gjallarhorn_engine::Labels;
use gjallarhorn_rules::shown::Placeholder;

/// What is known of an alert.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Values<'a> {
    pub(crate) labels: &'a Labels,
    /// Its annotations `guid`, `new_device` and `address`.
    pub(crate) annotations: &'a Labels,
}

impl<'a> Values<'a> {
    /// The value of the placeholder `name` at the end of `text` in a runbook, as it is in the
    /// alert.
    pub(super) fn get(self, runbook: &str, text: &str, name: &str) -> Option<&'a str> {
        let mut listed = catalogue::entry(runbook)?.placeholders.iter();
        let (_, placeholder) = listed.find(|(end, _)| {
            text.ends_with(end.as_str()) && end.rsplit([' ', '/']).next() == Some(name)
        })?;

        let label = |name: &str| filled(self.labels, name);
        let data = |kind: &str| label("data").filter(|_| label("type") == Some(kind));
        match placeholder {
            Placeholder::Label(name) => label(name),
            Placeholder::OwnNamespace => label("exported_namespace").or(label("namespace")),
            Placeholder::Host => label("instance").map(without_port),
            Placeholder::HostName => label("instance")
                .map(without_port)
                .filter(|host| host.trim_matches(['[', ']']).parse::<IpAddr>().is_err()),
            Placeholder::Guid => {
                filled(self.annotations, "guid").filter(|guid| guid.parse::<u64>().is_ok())
            }
            Placeholder::Address => filled(self.annotations, "address"),
            Placeholder::DatasetOfData => data("dataset"),
            Placeholder::NamespaceOfClaim => Some(data("claim")?.split_once('/')?.0),
            Placeholder::NameOfClaim => Some(data("claim")?.split_once('/')?.1),
        }
    }

    /// A `zpool` command of a runbook for a whole new disk, changed to the partition or mapped
    /// device that the alert has for its pool.
    pub(super) fn with_new_device(self, line: &str) -> Option<String> {
        if !without_sudo(line).starts_with("zpool ") {
            return None;
        }

        // It gets into the command without quotes.
        let new = filled(self.annotations, "new_device")?;
        let number = new.strip_prefix("/dev/disk/by-id/NEW-part");
        let is_known = new == "/dev/mapper/NEW"
            || number.is_some_and(|number| number == "N" || number.parse::<u8>().is_ok());
        is_known.then(|| line.replace("/dev/disk/by-id/NEW", new))
    }
}

fn filled<'a>(all: &'a Labels, name: &str) -> Option<&'a str> {
    let value = all.get(name).map(String::as_str);
    value.filter(|value| !value.is_empty())
}

fn without_sudo(command: &str) -> &str {
    command.trim_start().trim_start_matches("sudo ")
}
