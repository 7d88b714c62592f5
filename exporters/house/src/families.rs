//! The metrics of the house role: name, help, type, unit and labels of every metric.

use gjallarhorn_metrics::families;

use crate::labels::{Flag, Layer};

families! {
    /// Errors that ext4 found on this device since it was last repaired. The number is kept in the
    /// file system, also over a reboot.
    pub FILESYSTEM_ERRORS = gauge "house_filesystem_errors" None [device];
    /// When ext4 last found an error on this device. No sample if there never was one.
    pub FILESYSTEM_LAST_ERROR = gauge "house_filesystem_last_error_timestamp_seconds" Seconds [device];
    /// Where the ext4 file system on this device is mounted. No sample if the exporter cannot see
    /// that.
    pub(crate) FILESYSTEM_INFO = gauge "house_filesystem_info" None [device, mountpoint];
    /// Whether the kernel reports errors of the ECC memory (1), or not because it has no driver for
    /// the memory controller (0). No sample if the memory has no ECC, or if that is unknown.
    pub ECC_REPORTED = gauge "house_ecc_reported" None [];

    /// Whether the UPS can be read (1) or not (0). A UPS that cannot be read has no other samples.
    pub UPS_UP = gauge "house_ups_up" None [ups];
    /// Whether this status of NUT is set (1) or not (0): OL is on mains, OB on battery, LB battery
    /// low, RB replace battery.
    pub UPS_STATUS = gauge "house_ups_status" None [ups, status: Flag::WORDS];
    /// How full the battery of the UPS is, from 0 to 1.
    pub UPS_CHARGE = gauge "house_ups_battery_charge_ratio" Ratio [ups];
    /// How long the battery of the UPS lasts at the current load, as the UPS itself estimates it.
    pub UPS_RUNTIME = gauge "house_ups_battery_runtime_seconds" Seconds [ups];
    /// Load of the UPS. 1 is the most that it can supply.
    pub UPS_LOAD = gauge "house_ups_load_ratio" Ratio [ups];

    /// Whether the target answers (1) or not (0): the gateway (`gateway`), an address outside
    /// (`internet`), a DNS server (`dns`), a website (`web`) or a port (`tcp`). No sample for a
    /// website that shows only a login.
    pub PROBE_SUCCESS = gauge "house_probe_success" None [layer: Layer::WORDS, target];
    /// How long the answer took. No sample if there was none.
    pub PROBE_DURATION = gauge "house_probe_duration_seconds" Seconds [layer: Layer::WORDS, target];
    /// 1 if the website answers with 401 or 403, or redirects to another host, so that nothing is
    /// known about the app behind it. No sample otherwise.
    pub LOGIN_ONLY = gauge "house_website_login_only" None [target];
    /// The HTTP status of the website after its redirects. No sample if the last request got no
    /// answer, or a certificate for another name.
    pub WEBSITE_STATUS = gauge "house_website_status" None [target];
    /// When the certificate of the website ends, also if it is expired or not trusted; the earliest
    /// of those on the way of its redirects. No sample if it is for another name.
    pub CERTIFICATE_EXPIRY = gauge "house_certificate_expiry_timestamp_seconds" Seconds [target];
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_table_is_good() {
        let findings = gjallarhorn_metrics::lint::tables(&[TABLE]);
        assert!(
            findings.is_empty(),
            "{}",
            findings
                .iter()
                .map(|finding| format!("{finding}\n"))
                .collect::<String>()
        );
    }
}
