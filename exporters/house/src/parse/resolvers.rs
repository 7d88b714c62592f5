//! `/etc/resolv.conf`: the DNS servers of the host. Format: resolv.conf(5).

use std::net::IpAddr;

/// The C library uses no more (`MAXNS`).
const MOST: usize = 3;

/// The addresses of the DNS servers. Those with an interface (`fe80::1%eth0`) are left out.
#[must_use]
pub fn addresses(text: &str) -> Vec<IpAddr> {
    let servers = text.lines().filter_map(|line| {
        let mut words = line.split_whitespace();
        words.next().filter(|word| *word == "nameserver")?;
        words.next()?.parse().ok()
    });
    servers.take(MOST).collect()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn comments_and_other_lines_are_skipped() {
        let text = "# nameserver 1.2.3.4\nsearch lan\nnameserver 192.168.1.2 # Pi-hole\nnameserver fe80::1%eth0\n\
                    nameserver\t2001:db8::1\noptions edns0\nnameserver\n";
        assert_eq!(
            addresses(text)
                .iter()
                .map(ToString::to_string)
                .collect::<Vec<_>>(),
            ["192.168.1.2", "2001:db8::1"]
        );
        assert!(addresses("").is_empty());
    }

    proptest! {
        #[test]
        fn there_are_never_more_than_three(text in "(nameserver [0-9.]{1,9}\n|.*\n){0,9}") {
            prop_assert!(addresses(&text).len() <= MOST);
        }
    }
}
