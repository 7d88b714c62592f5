//! `/proc/net/route`: the IPv4 routes. Format: `fib_route_seq_show` of the kernel; addresses are
//! hexadecimal numbers in the byte order of the machine.

use std::net::Ipv4Addr;

/// `RTF_GATEWAY` of the kernel: the route leads to a gateway.
const TO_GATEWAY: u16 = 2;

/// The gateway of the default route with the lowest metric.
#[must_use]
pub fn gateway(text: &str) -> Option<Ipv4Addr> {
    let gateways = text.lines().skip(1).filter_map(|line| {
        let mut fields = line.split_whitespace().skip(1);
        let (destination, gateway) = (fields.next()?, fields.next()?);
        let flags = u16::from_str_radix(fields.next()?, 16).ok()?;
        let (metric, mask): (u32, _) = (fields.nth(2)?.parse().ok()?, fields.next()?);
        let address = u32::from_str_radix(gateway, 16).ok()?;
        let is_default = destination == "00000000" && mask == "00000000" && flags & TO_GATEWAY != 0;
        is_default.then(|| (metric, Ipv4Addr::from(address.to_ne_bytes())))
    });
    gateways.min().map(|(_, address)| address)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const HEAD: &str =
        "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT\n";

    #[test]
    fn the_default_route_with_the_lowest_metric_counts() {
        let text = format!(
            "{HEAD}wlan0\t00000000\t0101A8C0\t0003\t0\t0\t600\t00000000\t0\t0\t0\n\
             eth0\t00000000\tFE01A8C0\t0003\t0\t0\t100\t00000000\t0\t0\t0\n\
             tun0\t00000000\t0100000A\t0003\t0\t0\t0\t00000080\t0\t0\t0\n\
             eth0\t0001A8C0\t00000000\t0001\t0\t0\t100\t00FFFFFF\t0\t0\t0\n"
        );
        assert_eq!(gateway(&text), Some(Ipv4Addr::new(192, 168, 1, 254)));
        assert_eq!(gateway(HEAD), None);
        assert_eq!(
            gateway(&format!(
                "{HEAD}ppp0\t00000000\t00000000\t0001\t0\t0\t0\t00000000\t0\t0\t0\n"
            )),
            None
        );
    }

    proptest! {
        #[test]
        fn no_text_makes_it_panic(text in "([a-z0-9]{1,4}(\t[0-9A-F]{1,9}){0,9}\n|.*\n){0,9}") {
            let _ = gateway(&text);
        }
    }
}
