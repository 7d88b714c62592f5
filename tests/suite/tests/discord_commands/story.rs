//! A disk fails while the owner is away, with the real exporter, Prometheus and Alertmanager.

#![expect(clippy::print_stdout, reason = "a person reads the answers")]

use gjallarhorn_rig::chain::{Alertmanager, Exporter, Machine, Pace, Prometheus};
use gjallarhorn_rig::place::free_port;

use super::*;

/// From a state of the pool to the phone, on a busy machine.
const TOLD: Duration = Duration::from_secs(180);

/// `/house`, once it has this first line. It must agree with `status` and the page `/`.
fn house(home: &Home, line: &str) -> Result<Shown> {
    let mut last = String::new();
    let found = until(line, TOLD, || {
        let answer = home.owner.ask("house", &[]).ok()?;
        let (printed, page) = (
            status(&home.router).ok()?,
            http::get(&home.router.url("/")).ok()?.text(),
        );
        last = format!("{answer}\n{printed}");

        let (_, title) = answer.content().split_once(' ')?;
        // The age of an alert may have grown since.
        let lines = answer
            .field("Open")
            .into_iter()
            .chain(answer.field("Muted"));
        let mut facts = lines.filter_map(|line| {
            line.trim_start_matches("• ")
                .split(" (began")
                .next()?
                .split(". Undo")
                .next()
        });
        let agrees = printed.starts_with(title)
            && page.contains(title)
            && facts.all(|fact| printed.contains(fact));
        (answer.content() == line && agrees).then_some(answer)
    });
    found.map(told).context(last)
}

fn told(answer: Shown) -> Shown {
    println!("{answer}\nanswer: {}\n", answer.body);
    answer
}

#[test]
#[ignore = "needs Prometheus and Alertmanager"]
fn the_owner_reads_mutes_hears_of_a_second_disk_and_sees_the_house_healthy() -> Result<()> {
    let machine = Machine::new("2.3.9/healthy")?;
    let exporter = Exporter::start(&machine.root())?;
    let port = free_port()?;
    let mut home = Home::start(&format!("alertmanagers: ['http://127.0.0.1:{port}']\n"))?;
    let alertmanager = Alertmanager::start_at(port, &home.router)?;
    let chain = Some((&home.router, &alertmanager));
    let prometheus = Prometheus::start(&[(exporter.port, "odin".into())], Pace::InOrder, chain)?;
    home.edit(|text| format!("{text}prometheus: http://127.0.0.1:{}\n", prometheus.port))?;
    home.reload()?;
    home.wait_for_connection()?;
    home.owner.is_in_server = false;
    let ring = |text: &str| {
        let is_it = |message: &Message| message.rang() && message.first_content().contains(text);
        home.discord.wait_for_message(text, TOLD, is_it)
    };
    house(&home, "✅ All is well")?;

    machine.swap("2.3.9/disk-gone")?;
    assert!(
        ring("lost a disk")?
            .everything()
            .contains("Away from home: /alert")
    );
    let alert = told(home.owner.ask("alert", &[])?);
    assert!(status(&home.router)?.contains(alert.content()), "{alert}");
    let runbook = told(home.owner.press(&alert, "Runbook")?);
    has(&runbook, "sudo zpool status tank");
    told(home.owner.press(&runbook, "Replace a disk")?);
    has(
        &told(home.owner.press(&alert, "Until it is fixed")?),
        "Undo the 🔕",
    );
    has(&house(&home, "🟠 1 warning")?, "🔕 until");

    machine.swap("2.3.9/exhausted")?;
    ring("can lose 0 more")?;
    let worse = told(
        home.owner
            .press(&house(&home, "🔴 1 critical")?, "can lose 0 more")?,
    );
    has(&home.owner.press(&worse, "I'm on it")?, "Somebody is on it");

    let maintain = |host| {
        home.owner
            .ask("maintenance", &[("host", host), ("time", "2h")])
            .map(told)
    };
    has(&maintain("oddin")?, "Did you mean odin?");
    assert!(!status(&home.router)?.contains("No messages about"));
    let started = maintain(&home.owner.begin("maintenance", "od")?.choices()?[0].1)?;
    has(
        &house(&home, "🔴 1 critical")?,
        "No messages about odin until",
    );
    // The journal may be ten seconds behind.
    told(until("the user in the story", DEFAULT_TIMEOUT, || {
        let story = home.owner.ask("explain", &[("words", "odin tank")]).ok()?;
        story.has("pressed “I'm on it”").then_some(story)
    })?);

    // A disk that is back within a minute would get a warning about its cable.
    until("a minute without the disks", TOLD, || {
        let house = home.owner.ask("house", &[]).ok()?.to_string();
        let worst = house.lines().find(|line| line.contains("can lose 0"))?;
        worst.contains(" min ago").then_some(())
    })?;
    machine.swap("2.3.9/healthy")?;
    house(&home, "✅ All is well")?;
    has(
        &told(home.owner.press(&started, "End the maintenance")?),
        "has ended",
    );
    assert!(house(&home, "✅ All is well")?.field("Muted").is_empty());
    until("both orders in the history", DEFAULT_TIMEOUT, || {
        let history = home
            .router
            .program("history")
            .ok()?
            .run(DEFAULT_TIMEOUT)
            .ok()?;
        let has_order = |verb| history.contains(&format!("owner ({OWNER}) {verb}"));
        (has_order("started a maintenance") && has_order("ended the maintenance")).then_some(())
    })?;
    assert_eq!(home.rings().len(), 2, "{:#?}", home.rings());
    home.is_clean()
}
