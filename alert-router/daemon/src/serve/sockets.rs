//! The router's sockets. They stay open over a reload, so that no webhook is refused meanwhile.

use anyhow::Result;
use gjallarhorn_service::http::Listeners;

/// The sockets on which the router listens.
#[derive(Debug)]
pub struct Sockets {
    listeners: Listeners,
    /// The value of `listen`; `None` if systemd has passed the sockets.
    addresses: Option<Vec<String>>,
}

impl Sockets {
    pub(super) fn open(addresses: &[String]) -> Result<Sockets> {
        match Listeners::from_systemd()? {
            Some(listeners) => Ok(Sockets {
                listeners,
                addresses: None,
            }),
            None => Ok(Sockets::bound(Listeners::bind(addresses)?, addresses)),
        }
    }

    pub(crate) fn bound(listeners: Listeners, addresses: &[String]) -> Sockets {
        Sockets {
            listeners,
            addresses: Some(addresses.to_vec()),
        }
    }

    /// The same sockets, for one run of the server.
    pub(super) fn listeners(&self) -> Result<Listeners> {
        Ok(self.listeners.try_clone()?)
    }

    fn differ_from(&self, addresses: &[String]) -> bool {
        self.addresses.as_ref().is_some_and(|own| own != addresses)
    }

    /// Tries whether [`Sockets::change_to`] will work.
    pub(super) fn may_change_to(&self, addresses: &[String]) -> Result<()> {
        if !self.differ_from(addresses) {
            return Ok(());
        }
        let own = self.listeners.addresses();
        let mut probes = Vec::new();
        for address in addresses {
            let (host, port) = address.rsplit_once(':').unwrap_or_default();
            // Our own port is free by then, so only the address must be one of this machine.
            if own.iter().any(|own| port.parse() == Ok(own.port())) {
                probes.push(format!("{host}:0"));
            } else {
                probes.push(address.clone());
            }
        }
        Listeners::bind(&probes)?;
        Ok(())
    }

    /// Listens on these addresses from now on. The server must have ended.
    pub(super) fn change_to(&mut self, addresses: &[String]) -> Result<()> {
        if self.differ_from(addresses) {
            // The old sockets are closed first, because they may have the same port.
            self.listeners = Listeners::bound(Vec::new());
            *self = Sockets::bound(Listeners::bind(addresses)?, addresses);
        }
        Ok(())
    }
}
