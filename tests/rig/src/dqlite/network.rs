//! The network between the hosts: two bridges in a namespace of their own. All hosts are on the
//! first one; the second is for network partitions.
//!
//! The kernel may have no packet filter. So a host is disconnected by setting its link down, a
//! partition moves links to the second bridge, and one direction is blocked by a wrong MAC address
//! in the sender's neighbour table.

use anyhow::Result;

use crate::namespaces::Namespaces;

/// Both bridges. Programs in its namespaces are connected to the first one.
#[derive(Debug)]
pub(crate) struct Network {
    namespaces: Namespaces,
}

/// The IP network of all hosts.
const PREFIX: &str = "10.77.0";

/// The last number of the address of the namespace with the bridges.
const HUB: u8 = 254;

/// The IP address of a host.
pub(crate) fn address(number: u8) -> String {
    format!("{PREFIX}.{number}")
}

impl Network {
    /// Creates both bridges without links.
    pub(crate) fn new() -> Result<Self> {
        let namespaces = Namespaces::new("network")?;
        let hub = address(HUB);
        namespaces.shell(&format!(
            "for one in lan partition; do ip link add $one type bridge && ip link set $one up || exit; done
             ip address add {hub}/24 dev lan"
        ))?;
        Ok(Self { namespaces })
    }

    /// The namespaces for clients. They reach every host that is connected to the first bridge.
    pub(crate) fn namespaces(&self) -> &Namespaces {
        &self.namespaces
    }

    /// Creates the link and the address of a host.
    pub(crate) fn add_host(&self, number: u8, host: &Namespaces) -> Result<()> {
        let pid = host.pid();
        self.namespaces.shell(&format!(
            "ip link add link{number} type veth peer name eth0 netns {pid} && ip link set link{number} master lan up"
        ))?;
        host.shell(&format!(
            "ip address add {}/24 dev eth0 && ip link set eth0 up",
            address(number)
        ))?;
        Ok(())
    }

    /// Disconnects a host.
    pub(crate) fn disconnect(&self, number: u8) -> Result<()> {
        self.namespaces
            .shell(&format!("ip link set link{number} down"))
            .map(drop)
    }

    /// Connects a host to the first bridge again.
    pub(crate) fn connect(&self, number: u8) -> Result<()> {
        self.namespaces
            .shell(&format!("ip link set link{number} master lan up"))
            .map(drop)
    }

    /// Moves a host to the second bridge.
    pub(crate) fn move_to_partition(&self, number: u8) -> Result<()> {
        self.namespaces
            .shell(&format!("ip link set link{number} master partition up"))
            .map(drop)
    }
}

/// Drops all packets from a host to host `to`: their MAC address does not exist.
pub(crate) fn block(host: &Namespaces, to: u8) -> Result<()> {
    let to = address(to);
    host.shell(&format!(
        "ip neigh replace {to} lladdr 02:00:00:00:00:99 dev eth0 nud permanent"
    ))
    .map(drop)
}

/// Ends a block.
pub(crate) fn unblock(host: &Namespaces, to: u8) -> Result<()> {
    host.shell(&format!("ip neigh del {} dev eth0", address(to)))
        .map(drop)
}
