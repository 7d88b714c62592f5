//! The real server of NUT with its driver for tests.

use anyhow::Result;
use gjallarhorn_rig::ups::Ups;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_role_house::Flag;
use gjallarhorn_role_house::UpsAddress;
use gjallarhorn_role_house::parse::nut;
use gjallarhorn_role_house::source::ups;
use gjallarhorn_service::failure::chain;

/// Waits until the UPS reports this.
fn reports(
    address: &UpsAddress,
    what: &str,
    is_good: impl Fn(&nut::Ups) -> bool,
) -> Result<nut::Ups> {
    until(what, DEFAULT_TIMEOUT, || {
        ups::read(address).ok().filter(&is_good)
    })
}

/// Waits until the UPS cannot be read for this reason.
fn fails(address: &UpsAddress, why: &str) -> Result<()> {
    let error = || ups::read(address).err().map(|failure| chain(&failure));
    until(why, DEFAULT_TIMEOUT, || {
        error().filter(|text| text.contains(why))
    })?;
    Ok(())
}

#[test]
#[ignore = "needs Network UPS Tools"]
fn a_power_cut_is_told_from_a_silent_ups() -> Result<()> {
    let mut ups = Ups::start()?;
    let address = UpsAddress::try_from(ups.address()).map_err(anyhow::Error::msg)?;
    let online = reports(&address, "mains", |ups| ups.status == [Flag::Online])?;
    assert_eq!(
        (online.charge, online.runtime, online.load),
        (Some(0.9), Some(1560.0), None)
    );
    assert_eq!(ups::names("127.0.0.1", ups.port)?, ["rack"]);
    ups.set_status("OB DISCHRG")?;
    reports(&address, "a power cut", |ups| {
        ups.status.contains(&Flag::OnBattery)
    })?;

    ups.hang_driver()?;
    fails(&address, "DATA-STALE")?;
    ups.kill_driver()?;
    fails(&address, "DRIVER-NOT-CONNECTED")
}
