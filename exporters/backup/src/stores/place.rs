//! What the address of a server says about where backups are stored.

use gjallarhorn_service::address::host_of;

use crate::model::Storage;

/// Domains of companies that rent out storage.
const PROVIDERS: [&str; 16] = [
    "amazonaws.com",
    "backblazeb2.com",
    "borgbase.com",
    "cloud.ovh.net",
    "contabostorage.com",
    "core.windows.net",
    "digitaloceanspaces.com",
    "googleapis.com",
    "linodeobjects.com",
    "r2.cloudflarestorage.com",
    "rsync.net",
    "scw.cloud",
    "storjshare.io",
    "wasabisys.com",
    "your-objectstorage.com",
    "your-storagebox.de",
];

/// Where the backups on the server with this address are.
pub(crate) fn storage_at(address: &str) -> Storage {
    let host = host_of(address).unwrap_or_default();
    let is_in = |domain: &&str| {
        host.strip_suffix(domain)
            .is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
    };
    match host.as_str() {
        "" => Storage::Unknown,
        _ if PROVIDERS.iter().any(is_in) => Storage::Cloud,
        _ => Storage::Server(host),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_server_is_named_by_its_host_unless_it_is_rented() {
        for (address, storage) in [
            (
                "http://odin@NAS.lan:8000/photos/",
                Storage::Server("nas.lan".into()),
            ),
            ("http://[fd00::1]:9000", Storage::Server("fd00::1".into())),
            ("s3.eu-central-003.backblazeb2.com", Storage::Cloud),
            (
                "https://not-rsync.net",
                Storage::Server("not-rsync.net".into()),
            ),
            ("", Storage::Unknown),
        ] {
            assert_eq!(storage_at(address), storage);
        }
    }
}
