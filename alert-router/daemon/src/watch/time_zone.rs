//! Keeps the time zone of the quiet hours the same as that of the machine, which the pages show.

use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Engine, Policy};
use jiff::tz::TimeZone;
use tracing::info;

use crate::event_loop::EventSender;
use crate::shared::Shared;
use crate::time;

/// How often the zone is looked at. The library notices a change within five minutes.
const LOOK: Duration = Duration::from_secs(30);

pub(crate) async fn watch(shared: Arc<Shared>, events: EventSender) {
    loop {
        tokio::time::sleep(LOOK).await;
        let zone = TimeZone::system();
        let event = follow(&mut shared.engine(), &zone);
        if let Some(event) = event {
            info!(name = zone.iana_name(), "the time zone has changed");
            let _ = events.apply(event).await;
        }
    }
}

/// Gives the engine this zone, and returns the event for that; `None` if it has the zone already.
fn follow(engine: &mut Engine, zone: &TimeZone) -> Option<Event> {
    let known = &engine.policy().zone;
    let (from, _) = known.offsets.first()?;
    let zone = time::offsets(zone, *from);
    if zone == *known {
        return None;
    }

    engine.set_policy(Policy {
        zone,
        ..engine.policy().clone()
    });
    Some(engine.event_for_reload())
}

#[cfg(test)]
mod tests {
    use gjallarhorn_engine::Timestamp;

    use super::*;

    #[test]
    fn the_engine_gets_the_zone_that_a_start_would_give_it() {
        let now = Timestamp::from_secs(1_800_000_000);
        let new_york = TimeZone::posix("EST5EDT,M3.2.0,M11.1.0").unwrap();
        let mut engine = Engine::new(Policy {
            zone: time::offsets(&TimeZone::UTC, now),
            ..Policy::default()
        });

        assert_eq!(follow(&mut engine, &TimeZone::UTC), None);
        assert!(follow(&mut engine, &new_york).is_some());
        assert_eq!(engine.policy().zone, time::offsets(&new_york, now));
        assert_eq!(follow(&mut engine, &new_york), None);
    }
}
