//! The host in an address, such as the label `instance`. Nothing is validated: any other text stays
//! as it is.

/// `odin.lan` for `odin.lan:9100`. An IPv6 address keeps its brackets, as a URL needs them.
#[must_use]
pub fn without_port(address: &str) -> &str {
    match address.rsplit_once(':') {
        // The end of `fd00::1` is not a port.
        Some((host, port)) if port.bytes().all(|byte| byte.is_ascii_digit()) && !is_ip(address) => {
            host
        }
        _ => address,
    }
}

/// The host without port and brackets.
#[must_use]
pub fn bare(address: &str) -> &str {
    without_port(address).trim_matches(['[', ']'])
}

/// Whether a host is an IP address, with or without brackets.
#[must_use]
pub fn is_ip(host: &str) -> bool {
    host.trim_matches(['[', ']'])
        .parse::<std::net::IpAddr>()
        .is_ok()
}

/// `Odin` for `Odin.home.arpa`. An IP address stays whole.
#[must_use]
pub fn short(host: &str) -> &str {
    match host.split_once('.') {
        Some((name, _)) if !is_ip(host) => name,
        _ => host,
    }
}

/// Whether two names mean the same host: `odin` and `Odin.home.arpa`.
#[must_use]
pub fn is_same(one: &str, other: &str) -> bool {
    // With the dot, `odin` is not the beginning of `odin2`.
    let one = one.to_ascii_lowercase() + ".";
    let other = other.to_ascii_lowercase() + ".";
    one.starts_with(&other) || other.starts_with(&one)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_port_and_a_domain_are_cut_off() {
        let addresses = ["3d.lan:80", "10.0.0.2:80", "[fd00::1]:80", "fd00::1", "a:b"];
        assert_eq!(
            addresses.map(without_port),
            ["3d.lan", "10.0.0.2", "[fd00::1]", "fd00::1", "a:b"]
        );
        assert_eq!(
            addresses.map(bare).map(short),
            ["3d", "10.0.0.2", "fd00::1", "fd00::1", "a:b"]
        );
    }
}
