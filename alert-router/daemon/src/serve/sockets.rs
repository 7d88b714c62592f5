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
            None => Ok(Sockets {
                listeners: Listeners::bind(addresses)?,
                addresses: Some(addresses.to_vec()),
            }),
        }
    }

    /// The same sockets, for one run of the server.
    pub(super) fn listeners(&self) -> Result<Listeners> {
        Ok(self.listeners.try_clone()?)
    }

    /// Listens on these addresses from now on. After an error the old ones stay. The server must
    /// have closed its sockets.
    pub(super) fn change_to(&mut self, addresses: &[String]) -> Result<()> {
        let Some(own) = &mut self.addresses else {
            return Ok(());
        };
        // A change that failed may have cost an address that the machine lacked at that moment.
        let is_complete = self.listeners.addresses().len() == own.len();
        if own == addresses && is_complete {
            return Ok(());
        }

        self.listeners.rebind(addresses)?;
        *own = addresses.to_vec();
        Ok(())
    }
}
