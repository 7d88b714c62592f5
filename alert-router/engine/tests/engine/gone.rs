//! Alertmanager's API no longer lists an alert whose end it never reported.

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{AlertKey, DecisionKind, Kind, Webhook};

use crate::support::{HOUR, World, critical, discord, hook, over, policy, warning};

fn firing(world: &World) -> Vec<AlertKey> {
    world
        .engine
        .reported_groups("am")
        .into_iter()
        .flat_map(|group| group.alerts)
        .collect()
}

#[test]
fn an_alert_that_the_sender_has_lost_ends() {
    let mut world = World::new(policy());
    world.receive(hook("odin", &[critical("tank"), warning("usb")]));
    world.deliver_all(&discord());
    let keys = firing(&world);
    assert_eq!(keys.len(), 2);
    let gone = |keys: &[AlertKey]| Event::Gone {
        source: "am".into(),
        alerts: keys.to_vec(),
    };

    // One of two: the message is edited without a sound.
    world.wait(HOUR).apply(&gone(&keys[..1]));
    assert_eq!(world.deliver_all(&discord()), [Kind::Edit]);
    assert_eq!(firing(&world), keys[1..]);
    world.wait(HOUR).apply(&gone(&keys));
    let sent = world.deliver_all(&discord());
    assert!(sent.contains(&Kind::Edit), "{sent:?}");
    assert_eq!(
        (firing(&world), world.decided(DecisionKind::Closed)),
        (vec![], 1)
    );

    // The late report of Alertmanager changes nothing, and neither does an alert of another sender.
    world.apply(&Event::Gone {
        source: "other".into(),
        alerts: keys,
    });
    assert_eq!(world.deliver_all(&discord()), []);
}

/// The comparison with the API tells the alerts of an Alertmanager from those of other senders by
/// this address.
#[test]
fn a_webhook_that_was_made_from_the_api_keeps_the_address_of_the_sender() {
    let mut world = World::new(policy());
    world.receive(Webhook {
        external_url: "http://pi-1:9093".into(),
        ..hook("odin", &[critical("tank")])
    });
    world
        .wait(HOUR)
        .receive(hook("odin", &[critical("tank"), warning("usb")]));
    let origins: Vec<_> = world
        .engine
        .reported_alerts("am")
        .into_iter()
        .map(|alert| alert.origin)
        .collect();
    assert_eq!(origins, ["http://pi-1:9093"; 2]);
}

/// Alertmanager believes that the router still has such an alert, and sends nothing at its return.
#[test]
fn an_end_that_no_webhook_has_reported_is_marked_for_the_comparison() {
    let tank = critical("tank");
    for is_inferred in [true, false] {
        let mut world = World::new(policy());
        world.receive(hook("odin", std::slice::from_ref(&tank)));
        if is_inferred {
            let alerts = firing(&world);
            let source = "am".into();
            world.wait(HOUR).apply(&Event::Gone { source, alerts });
        } else {
            world.wait(HOUR).receive(hook("odin", &[over(&tank)]));
        }
        assert_eq!(world.engine.ended_unsent("am", &tank), is_inferred);
    }
}
